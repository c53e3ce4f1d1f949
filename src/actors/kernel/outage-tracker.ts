/**
 * When a store was asked and said nothing, as this process saw it: from the first call that was not answered until the next answer to
 * any. Whoever judges others by their silence asks here whether they could have been heard at all. Times are monotonic.
 */

interface Span {
  readonly from: number
  readonly to: number
}

/** Shorter ones cost nobody a lease: the shortest is 100 ms. */
const SHORTEST_MS = 30
const KEPT = 20

export class OutageTracker {
  private readonly spans: Span[] = []
  private since: number | null = null

  asked(now: number): void {
    this.since ??= now
  }

  /** `isWaiting`: others have been asked and not been answered. */
  answered(now: number, isWaiting: boolean): void {
    if (this.since !== null) this.add(this.since, now)
    this.since = isWaiting ? now : null
  }

  /** A time in which nobody was heard, such as one in which this process stood still. */
  add(from: number, to: number): void {
    if (to - from < SHORTEST_MS) return
    this.spans.push({ from, to })
    if (this.spans.length > KEPT) this.spans.shift()
  }

  /** The longest of those that reached into this time, in milliseconds, with what they lasted before and after. */
  longest(from: number, to: number): number {
    const lengths = this.spans.filter((span) => span.from < to && span.to > from).map((span) => span.to - span.from)
    return Math.max(0, ...lengths)
  }
}
