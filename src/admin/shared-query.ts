/**
 * A cached store query that all viewers share. It refreshes on demand, so a process without viewers sends no queries.
 * The refresh interval is at least 20 times the query's duration, which limits the load on a slow store to 5 %. A
 * budget applies that limit to the sum of several queries. While the store is unavailable, the last value is served with
 * its timestamp.
 */

import { BUDGET_FACTOR, type ReadBudget } from '../actors/kernel/read-budget.ts'
import type { DataSource } from './data-source.ts'

/** If a refresh takes longer than this, callers get the previous value. */
const REFRESH_WAIT_MS = 300
/** A value is too old to rely on if its refresh has been due for this long. */
const OVERDUE_MS = 10_000

/** The typical number of requests that a query sends one after another. */
const ROUND_TRIPS = 3

export interface Cached<T> {
  readonly value: T
  /** When the query started. */
  readonly at: number
}

type Load<T> = (previous: T | null) => Promise<T>
type Interval<T> = number | ((value: T) => number)

/** Creates a query that charges the client's read budget. */
export const pageQuery = <T>(source: DataSource, load: Load<T>, everyMs: Interval<T>): SharedQuery<T> =>
  new SharedQuery(load, everyMs, () => source.now(), source.readBudget)

export class SharedQuery<T> {
  readonly #load: Load<T>
  readonly #budget: ReadBudget | undefined
  readonly #everyMs: (value: T) => number
  readonly #now: () => number
  #cached: Cached<T> | null = null
  #error: unknown = null
  #refresh: Promise<void> | null = null
  #nextRefreshAt = Number.NEGATIVE_INFINITY
  #startedAt = Number.NEGATIVE_INFINITY
  #isStale = false
  /** True from an invalidation until a later refresh has succeeded. */
  isOutdated = false

  constructor(load: Load<T>, everyMs: Interval<T>, now: () => number, budget?: ReadBudget) {
    this.#load = budget === undefined ? load : (previous) => budget.spend(() => load(previous), ROUND_TRIPS)
    this.#budget = budget
    this.#everyMs = typeof everyMs === 'number' ? () => everyMs : everyMs
    this.#now = now
  }

  /** Returns the value, and refreshes it if it is due. Rejects only if the query has never succeeded. */
  async latest(): Promise<Cached<T>> {
    this.peek()
    if (this.#cached === null) await this.#refresh
    else if (this.#refresh !== null) await waitBriefly(this.#refresh)
    // The refresh that just finished started before the invalidation, so its result may be stale.
    if (this.#isStale && this.#refresh === null) await waitBriefly(this.#startRefresh())
    if (this.#cached === null) throw this.#error
    return this.#cached
  }

  /** Returns the cached value without waiting, or null if there is none. Starts a background refresh if one is due. */
  peek(): Cached<T> | null {
    if (this.#refresh === null && this.#isDue()) void this.#startRefresh()
    return this.#cached
  }

  /** Tells whether callers are served an outdated value or none. An unused query is `ok`. */
  get status(): 'ok' | 'pending' | 'failed' {
    if (this.#error !== null && (this.#refresh !== null || !this.#isDue())) return 'failed'
    return this.#refresh !== null && this.#now() - this.#nextRefreshAt > OVERDUE_MS ? 'pending' : 'ok'
  }

  /** The error of the last refresh, or null if it succeeded. */
  get error(): unknown {
    return this.#error
  }

  /** Marks the value as stale, so that the next caller triggers a refresh. */
  invalidate(): void {
    this.#isStale = true
    this.isOutdated = true
  }

  /** Stores a value that the caller has just fetched itself. */
  set(value: T): void {
    this.#cached = { value, at: this.#now() }
  }

  /** A refresh is also due if the clock went backwards. */
  #isDue(): boolean {
    const now = this.#now()
    return this.#isStale || now >= this.#nextRefreshAt || now < this.#startedAt
  }

  #startRefresh(): Promise<void> {
    const startedAt = this.#now()
    this.#startedAt = startedAt
    this.#isStale = false
    const finish = (everyMs: number): void => {
      const durationMs = this.#now() - startedAt
      const pauseMs = this.#budget?.pauseAfter(durationMs) ?? 0
      this.#nextRefreshAt = startedAt + Math.max(everyMs, BUDGET_FACTOR * durationMs, pauseMs)
      this.#refresh = null
    }
    this.#refresh = this.#load(this.#cached?.value ?? null).then(
      (value) => {
        this.#cached = { value, at: startedAt }
        this.#error = null
        this.isOutdated = this.#isStale
        finish(this.#everyMs(value))
      },
      (error: unknown) => {
        this.#error = error
        // The time was spent waiting for an unavailable store, so retry soon instead of scaling the interval.
        this.#nextRefreshAt = this.#now() + RETRY_MS
        this.#refresh = null
      },
    )
    return this.#refresh
  }
}

const RETRY_MS = 2_000

function waitBriefly(work: Promise<void>): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, REFRESH_WAIT_MS)
    void work.then(() => {
      clearTimeout(timer)
      resolve()
    })
  })
}
