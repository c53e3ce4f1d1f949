/**
 * Limits the read-only tools of one client, together, to about 5 % of the store's time. An allowance covers a store of
 * ordinary size. Beyond it, each read must be paid for with a pause of 19 times its cost. The cost is the read's
 * duration without the network's latency, which does not load the store.
 */
import type { BackendActor } from './backend-actor.ts'

/** The tools may use one of this many milliseconds. */
export const BUDGET_FACTOR = 20
export const ALLOWANCE_MS = 250
/** Reads beyond this overdraft are free, so that the tools recover soon after a burst. */
export const OVERDRAFT_MAX_MS = 120_000
/** A longer read has waited for a lock or for the end of an outage. */
const COST_MAX_MS = 2_000
/** A poll of this duration pauses for half of the overdraft. */
const HALF_PAUSE_READ_MS = 100
/** The latency is the lowest round trip of a period, so that a slow moment cannot make later reads look free. */
const PING = { everyMs: 5_000, recentMs: 60_000 } as const

export type BudgetStore = Pick<BackendActor, 'clock' | 'readHealth'>

export class ReadBudget {
  /** When the cost of all reads so far will have been earned back. */
  #repaidAt = Number.NEGATIVE_INFINITY
  /** The reads in flight. */
  readonly #reads = new Set<{ readonly roundTrips: number }>()
  #startedCount = 0
  /** The time up to which the reads in flight have been charged. */
  #chargedUntil = 0
  #pings: readonly { readonly at: number; readonly ms: number }[] = []
  #isPinging = false
  #nextPingAt = 0
  /** The round trips that were charged in full, because the latency was not known. */
  #chargedTrips = 0

  constructor(private readonly store: BudgetStore) {}

  /** The time until the reads so far are paid for. Zero while the allowance lasts. */
  overdraftMs(allowanceMs = ALLOWANCE_MS): number {
    return Math.max(0, this.#repaidAt - this.store.clock.monotonic() - BUDGET_FACTOR * allowanceMs)
  }

  /**
   * The least time before a poll that has just taken `durationMs` may repeat. It is a part of the overdraft that grows
   * with the duration, so cheap polls stay frequent, and none starves.
   */
  pauseAfter(durationMs: number): number {
    return durationMs > 0 ? Math.ceil((this.overdraftMs() * durationMs) / (durationMs + HALF_PAUSE_READ_MS)) : 0
  }

  /** Like `charge`, and measures the latency in the background if that is due. */
  async spend<T>(read: () => Promise<T>, roundTrips?: number): Promise<T> {
    const result = await this.charge(read, roundTrips)
    void this.updateLatency()
    return result
  }

  /**
   * Runs `read` now. `roundTrips` counts the requests that it sends one after another. Time in which several reads
   * overlap is charged once, because they often wait for each other. A failed read is free, so that the tools recover
   * promptly from an outage.
   */
  async charge<T>(read: () => Promise<T>, roundTrips = 1): Promise<T> {
    const entry = { roundTrips }
    const startedAt = this.store.clock.monotonic()
    if (this.#reads.size === 0) this.#chargedUntil = startedAt
    this.#reads.add(entry)
    this.#startedCount += 1
    try {
      const result = await read()
      if (this.overdraftMs() < OVERDRAFT_MAX_MS) this.#chargePeriod()
      // The network may have become faster, but the read may also have come from a cache.
      if (this.store.clock.monotonic() - startedAt < (this.#latencyMs ?? 0)) this.#nextPingAt = startedAt
      return result
    } finally {
      this.#reads.delete(entry)
      this.#chargedUntil = this.store.clock.monotonic()
    }
  }

  /** Most clients never use up the allowance, so they need not measure the latency. Never rejects. */
  async updateLatency(): Promise<void> {
    const isKnown = this.#latencyMs !== null
    const now = this.store.clock.monotonic()
    const isDue = isKnown ? now >= this.#nextPingAt : this.overdraftMs() > 0
    if (!isDue || this.#isPinging || this.#reads.size > 0) return
    this.#isPinging = true
    const startedCount = this.#startedCount
    const ms = await (isKnown ? this.#ping() : this.#firstPing())
    this.#isPinging = false
    // A ping that waits behind a read overstates the latency.
    if (!Number.isFinite(ms) || (startedCount !== this.#startedCount && ms >= (this.#latencyMs ?? 0))) return
    this.#nextPingAt = now + PING.everyMs
    this.#pings = [...this.#recentPings(), { at: now, ms }]
    this.#repaidAt -= BUDGET_FACTOR * this.#chargedTrips * (this.#latencyMs ?? 0)
    this.#chargedTrips = 0
  }

  /** For a caller that cannot wait for other reads to end. The result may therefore be too high. */
  async estimateLatencyMs(): Promise<number> {
    const ms = this.#latencyMs ?? (await this.#firstPing())
    return Number.isFinite(ms) ? ms : 0
  }

  #chargePeriod(): void {
    const startedAt = this.#chargedUntil
    const latencyMs = this.#latencyMs
    const roundTrips = Math.max(...[...this.#reads].map((read) => read.roundTrips))
    const costMs = costOf(this.store.clock.monotonic() - startedAt - roundTrips * (latencyMs ?? 0))
    if (this.#repaidAt < startedAt) this.#chargedTrips = 0
    this.#repaidAt = Math.max(this.#repaidAt, startedAt) + BUDGET_FACTOR * costMs
    if (latencyMs === null) this.#chargedTrips += roundTrips
  }

  get #latencyMs(): number | null {
    const pings = this.#recentPings()
    return pings.length === 0 ? null : Math.min(...pings.map(({ ms }) => ms))
  }

  #recentPings(): readonly { readonly at: number; readonly ms: number }[] {
    const since = this.store.clock.monotonic() - PING.recentMs
    return this.#pings.filter(({ at }) => at > since)
  }

  /** The first call may have to open a connection. */
  async #firstPing(): Promise<number> {
    return Math.min(await this.#ping(), await this.#ping())
  }

  #ping(): Promise<number> {
    const { clock } = this.store
    const startedAt = clock.monotonic()
    return this.store.readHealth().then(
      () => clock.monotonic() - startedAt,
      () => Number.POSITIVE_INFINITY,
    )
  }
}

export const costOf = (ms: number): number => Math.min(COST_MAX_MS, Math.max(0, ms))

const budgets = new WeakMap<BudgetStore, ReadBudget>()

export function readBudgetOf(store: BudgetStore): ReadBudget {
  const budget = budgets.get(store) ?? new ReadBudget(store)
  budgets.set(store, budget)
  return budget
}
