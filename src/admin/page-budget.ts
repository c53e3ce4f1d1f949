/**
 * One read budget for everything that the open pages of a client repeat. While the budget is overdrawn, each read
 * pauses for a part of the overdraft that grows with its own duration. Cheap reads therefore stay frequent, and no read
 * starves. A first read never waits.
 */

import { ReadBudget } from '../actors/kernel/read-budget.ts'
import { systemTimers } from '../core/clock.ts'
import type { DataSource } from './data-source.ts'

/** A read of this duration pauses for half of the overdraft. */
const HALF_PAUSE_READ_MS = 100
/** Reads beyond this overdraft are free, so that the pages recover soon after a burst. */
const OVERDRAFT_MAX_MS = 120_000

export class PageBudget {
  #budget: ReadBudget
  /** The reads in flight. */
  readonly #reads = new Set<{ readonly roundTrips: number }>()
  #endPeriod: ((isCharged: boolean) => void) | null = null
  #chargedAt = Number.NEGATIVE_INFINITY

  constructor(private readonly source: DataSource) {
    this.#budget = this.#createBudget()
  }

  get overdraftMs(): number {
    // A clock that was set back must not count as an overdraft.
    if (this.source.now() < this.#chargedAt) this.#budget = this.#createBudget()
    return this.#budget.waitMs
  }

  /** The least time before a read that has just taken `durationMs` may repeat. */
  pauseAfter(durationMs: number): number {
    return durationMs > 0 ? Math.ceil((this.overdraftMs * durationMs) / (durationMs + HALF_PAUSE_READ_MS)) : 0
  }

  /**
   * Runs `read` now. Time in which several reads overlap is charged once, because they often wait for each other.
   * `roundTrips` is the typical number of requests that the read sends one after another.
   */
  async spend<T>(read: () => Promise<T>, roundTrips = 3): Promise<T> {
    const entry = { roundTrips }
    this.#reads.add(entry)
    if (this.#endPeriod === null) this.#startPeriod()
    let hasSucceeded = false
    try {
      const result = await read()
      hasSucceeded = true
      return result
    } finally {
      this.#reads.delete(entry)
      this.#endPeriod?.(hasSucceeded && this.overdraftMs < OVERDRAFT_MAX_MS)
      this.#endPeriod = null
      if (this.#reads.size > 0) this.#startPeriod()
    }
  }

  /** A period lasts until the next read finishes. */
  #startPeriod(): void {
    const period = new Promise<void>((charge, skip) => {
      this.#endPeriod = (isCharged) => (isCharged ? charge() : skip())
    })
    this.#chargedAt = this.source.now()
    const roundTrips = Math.max(...[...this.#reads].map((read) => read.roundTrips))
    this.#budget.spend(() => period, roundTrips).catch(() => {})
  }

  /** The budget uses the same clock as the cached queries. */
  #createBudget(): ReadBudget {
    const { source } = this
    this.#chargedAt = Number.NEGATIVE_INFINITY
    return new ReadBudget({
      clock: { now: () => source.now(), monotonic: () => source.now() },
      timers: systemTimers,
      isClosed: false,
      readHealth: () => this.#ping(),
    })
  }

  /** A ping that waits behind a read would overstate the latency. It fails instead, and the budget tries again later. */
  async #ping() {
    const chargedAt = this.#chargedAt
    const health = this.#reads.size === 0 ? await this.source.explainReader.backend.readHealth() : null
    if (health === null || chargedAt !== this.#chargedAt) throw new Error('a read was in flight')
    return health
  }
}

const budgets = new WeakMap<DataSource, PageBudget>()

export function pageBudgetOf(source: DataSource): PageBudget {
  const budget = budgets.get(source) ?? new PageBudget(source)
  budgets.set(source, budget)
  return budget
}
