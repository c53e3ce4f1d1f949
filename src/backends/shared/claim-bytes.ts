/** Tracks the payload bytes of a claim against its limit. It is never full while empty, so one job always fits. */
export class Load {
  private left: number
  private bytes = 0
  private count = 0

  /** Without `bytes`, there is no limit. */
  constructor(bytes = Number.POSITIVE_INFINITY) {
    this.left = bytes
  }

  add(bytes: number): void {
    this.left -= bytes
    this.bytes += bytes
    this.count += 1
  }

  get isFull(): boolean {
    return this.count > 0 && this.left <= 0
  }

  /** The remaining bytes, as the `bytes` field of a claim. */
  get rest(): { readonly bytes?: number } {
    return this.left === Number.POSITIVE_INFINITY ? {} : { bytes: Math.max(1, this.left) }
  }

  /** Estimates how many of the `requested` jobs still fit, from the average payload size so far. */
  next(requested: number): number {
    if (this.left === Number.POSITIVE_INFINITY) return requested
    const likely = this.count === 0 ? FIRST_BATCH : Math.floor(this.left / (this.bytes / this.count + 1))
    return Math.max(1, Math.min(requested, likely))
  }
}

const FIRST_BATCH = 4
