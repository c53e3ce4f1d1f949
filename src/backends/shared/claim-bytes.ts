/** How much of the payloads that a claim may carry it has been given. Full only behind a job, so that one always goes. */
export class Load {
  private left: number
  private bytes = 0
  private count = 0

  /** Absent: any number of bytes. */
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

  /** What is left of it, as a claim says it. */
  get rest(): { readonly bytes?: number } {
    return this.left === Number.POSITIVE_INFINITY ? {} : { bytes: Math.max(1, this.left) }
  }

  /** How many to look at next, judged by those so far, where `wanted` are. */
  next(wanted: number): number {
    if (this.left === Number.POSITIVE_INFINITY) return wanted
    const likely = this.count === 0 ? FIRST_LOOK : Math.floor(this.left / (this.bytes / this.count + 1))
    return Math.max(1, Math.min(wanted, likely))
  }
}

const FIRST_LOOK = 4
