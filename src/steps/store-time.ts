/** The clock of the store beside the monotonic one of this process, which no change of the time of day moves. */
export class StoreTime {
  #nowMs = 0
  #at = 0

  /** The store's clock showed `nowMs` at that monotonic time, or a little later. */
  seen(nowMs: number, at: number): void {
    this.#nowMs = nowMs
    this.#at = at
  }

  get seenAt(): number {
    return this.#at
  }

  monotonicAt(storeMs: number): number {
    return this.#at + storeMs - this.#nowMs
  }

  storeAt(monotonicMs: number): number {
    return this.#nowMs + monotonicMs - this.#at
  }
}
