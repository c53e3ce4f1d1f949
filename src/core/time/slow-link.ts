/**
 * Lets the connections of a client report that calls are late because a large value is being transferred. Resending
 * such a call would queue another copy of the value behind the first, and none would arrive in time.
 */
import type { Clock } from '../clock.ts'

/** A connection reports the next transfer only when its timeout passes, which takes up to 5 s. */
const SLACK_MS = 6_000

export class SlowLink {
  #until = Number.NEGATIVE_INFINITY

  constructor(private readonly clock: Pick<Clock, 'monotonic'>) {}

  extendBy(ms: number): void {
    this.#until = Math.max(this.#until, this.clock.monotonic() + ms + SLACK_MS)
  }

  get remainingMs(): number {
    return Math.max(0, this.#until - this.clock.monotonic())
  }
}
