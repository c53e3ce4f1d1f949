/**
 * Converts between the store's clock and this process's monotonic clock, which changes to the system time do not
 * affect. The store read its clock at some point between the request and the reply, and those may be far apart. Each
 * conversion therefore uses the bound that never cuts a wait short.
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

  /** The store's time at the last read. */
  get seenMs(): number {
    return this.#nowMs
  }

  /** Returns the latest monotonic time at which the store's clock can reach `storeMs`. */
  monotonicAt(storeMs: number): number {
    return this.#answeredAt + storeMs - this.#nowMs
  }

  /** Returns the highest value that the store's clock can show at `monotonicMs`. */
  storeAt(monotonicMs: number): number {
    return this.#nowMs + monotonicMs - this.#askedAt
  }
}
