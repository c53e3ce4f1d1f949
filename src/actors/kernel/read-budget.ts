/**
 * Limits one read-only tool to about 5 % of the store's time. The tool starts with an allowance that covers a store of
 * ordinary size. Beyond it, each read is followed by a pause of 19 times its cost. The cost is the read's duration
 * without the network's latency, which does not load the store.
 */
import { delay } from '../../core/clock.ts'
import type { BackendActor } from './backend-actor.ts'

/** A tool may use one of this many milliseconds. */
export const BUDGET_FACTOR = 20
const ALLOWANCE_MS = 250
/** A longer read has waited for a lock or for the end of an outage. */
const COST_MAX_MS = 2_000
/** A pause ends this soon after the client closes. */
const SLICE_MS = 500

type Store = Pick<BackendActor, 'clock' | 'timers' | 'isClosed' | 'readHealth'>

export class ReadBudget {
  /** When the cost of all reads so far will have been earned back. */
  #repaidAt = Number.NEGATIVE_INFINITY
  #latencyMs: number | null = null
  /** The round trips that were charged in full, because the latency was not known yet. */
  #chargedTrips = 0

  constructor(
    private readonly store: Store,
    private readonly allowanceMs = ALLOWANCE_MS,
  ) {}

  /** The time until the next read may start. Zero while the allowance lasts. */
  get waitMs(): number {
    return Math.max(0, this.#repaidAt - this.store.clock.monotonic() - BUDGET_FACTOR * this.allowanceMs)
  }

  /** Waits for the budget, and then runs `read`. */
  async pace<T>(read: () => Promise<T>, roundTrips?: number): Promise<T> {
    while (this.waitMs > 0 && !this.store.isClosed) await delay(Math.min(SLICE_MS, this.waitMs + 1), this.store.timers)
    return this.spend(read, roundTrips)
  }

  /**
   * Runs `read` now. `roundTrips` counts the requests that it sends one after another. A failed read is free, so that
   * the tool recovers promptly from an outage.
   */
  async spend<T>(read: () => Promise<T>, roundTrips?: number): Promise<T> {
    const result = await this.charge(read, roundTrips)
    await this.refundLatency()
    return result
  }

  /** Like `spend`, for a caller with a deadline. It calls `refundLatency` after its last read. */
  async charge<T>(read: () => Promise<T>, roundTrips = 1): Promise<T> {
    const { clock } = this.store
    const startedAt = clock.monotonic()
    const result = await read()
    const costMs = clock.monotonic() - startedAt - roundTrips * (this.#latencyMs ?? 0)
    if (this.#repaidAt < startedAt) this.#chargedTrips = 0
    this.#repaidAt = Math.max(this.#repaidAt, startedAt) + BUDGET_FACTOR * Math.min(COST_MAX_MS, Math.max(0, costMs))
    if (this.#latencyMs === null) this.#chargedTrips += roundTrips
    return result
  }

  /** Most tools never use up their allowance, so they need not measure the latency. */
  async refundLatency(): Promise<void> {
    if (this.#latencyMs !== null || this.waitMs === 0) return
    // The first call may have to open a connection, or wait behind another read.
    const latencyMs = Math.min(await this.#ping(), await this.#ping())
    if (!Number.isFinite(latencyMs)) return
    this.#latencyMs = latencyMs
    this.#repaidAt -= BUDGET_FACTOR * this.#chargedTrips * latencyMs
    this.#chargedTrips = 0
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
