/**
 * Converts between the store's clock and this process's monotonic clock, which changes to the system time do not
 * affect. The store read its clock at some point between the request and the reply, and those may be far apart. Each
 * conversion therefore uses the bound that never cuts a wait short.
 */
export class StoreTime {
  #nowMs = 0
  #requestedAt = 0
  #repliedAt = 0

  /** Records the store's time from a reply, with the monotonic times of the request and the reply. */
  seen(nowMs: number, requestedAt: number, repliedAt: number): void {
    this.#nowMs = nowMs
    this.#requestedAt = requestedAt
    this.#repliedAt = repliedAt
  }

  /** The store's time at the last read. */
  get seenMs(): number {
    return this.#nowMs
  }

  /** Returns the latest monotonic time at which the store's clock can reach `storeMs`. */
  monotonicAt(storeMs: number): number {
    return this.#repliedAt + storeMs - this.#nowMs
  }

  /** Returns the highest value that the store's clock can show at `monotonicMs`. */
  storeAt(monotonicMs: number): number {
    return this.#nowMs + monotonicMs - this.#requestedAt
  }
}
