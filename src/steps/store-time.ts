/**
 * The clock of the store beside the monotonic one of this process, which no change of the time of day moves. It was read somewhere between question and
 * answer, which may be far apart, so each way takes the end by which no wait is cut short.
 */
export class StoreTime {
  #nowMs = 0
  #askedAt = 0
  #answeredAt = 0

  seen(nowMs: number, askedAt: number, answeredAt: number): void {
    this.#nowMs = nowMs
    this.#askedAt = askedAt
    this.#answeredAt = answeredAt
  }

  /** What the store's clock showed then. */
  get seenMs(): number {
    return this.#nowMs
  }

  /** At the latest. */
  monotonicAt(storeMs: number): number {
    return this.#answeredAt + storeMs - this.#nowMs
  }

  /** At the most. */
  storeAt(monotonicMs: number): number {
    return this.#nowMs + monotonicMs - this.#askedAt
  }
}
