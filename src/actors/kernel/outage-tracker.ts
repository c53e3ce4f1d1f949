/**
 * Records the periods in which the store did not respond to this process. A period lasts from the first unanswered call
 * until the next reply to any call. The crash detector uses these periods, so that it does not blame a worker for
 * heartbeats missed during an outage. All times are monotonic.
 */

interface Span {
  readonly from: number
  readonly to: number
}

/** Shorter outages are ignored. They cannot cost a worker its lease, because the shortest lease is 100 ms. */
const SHORTEST_MS = 30
const MAX_SPANS = 20

export class OutageTracker {
  private readonly spans: Span[] = []
  private since: number | null = null

  asked(now: number): void {
    this.since ??= now
  }

  /** `isWaiting` means that other calls are still unanswered, which starts a new period. */
  answered(now: number, isWaiting: boolean): void {
    if (this.since !== null) this.add(this.since, now)
    this.since = isWaiting ? now : null
  }

  /** Records a period without contact to the store, for example while this process was paused. */
  add(from: number, to: number): void {
    if (to - from < SHORTEST_MS) return
    this.spans.push({ from, to })
    if (this.spans.length > MAX_SPANS) this.spans.shift()
  }

  /** Returns the full length in milliseconds of the longest outage that overlaps the given period. */
  longest(from: number, to: number): number {
    const lengths = this.spans.filter((span) => span.from < to && span.to > from).map((span) => span.to - span.from)
    return Math.max(0, ...lengths)
  }
}
