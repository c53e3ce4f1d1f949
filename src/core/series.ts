/**
 * The time series that workers record about finished attempts, for charts. A data point is an array of counters in a
 * fixed order, so a store can sum points without interpreting them. Durations are counted in histogram buckets of
 * growing width, from which percentiles are estimated.
 *
 * The order is a stored format: the outcomes, the run buckets, the wait buckets, the fine buckets, and then the step
 * counters. A release that does not know the later counters preserves them when it adds to a point.
 */

/** The first counters of a point. `failed` counts attempts that will be retried. The others count finished jobs. */
export const SERIES_OUTCOMES = ['completed', 'failed', 'dlq', 'cancelled'] as const
export type SeriesOutcome = (typeof SERIES_OUTCOMES)[number]

/** The upper bounds of the buckets, in milliseconds. One extra bucket counts longer durations. */
const BUCKET_BOUNDS_MS: readonly number[] = [
  1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 30_000, 60_000, 300_000, 1_800_000, 7_200_000,
]
const BUCKET_COUNT = BUCKET_BOUNDS_MS.length + 1
const OFFSETS = { run: SERIES_OUTCOMES.length, wait: SERIES_OUTCOMES.length + BUCKET_COUNT } as const

/** The number of counters before the fine buckets. Trailing zeros may be omitted. */
export const SERIES_NUMBERS = SERIES_OUTCOMES.length + 2 * BUCKET_COUNT

/** A longer duration is counted twice: in its bucket, and in one of the fine buckets that subdivide that bucket. */
const FINE_FROM_MS = 500
/**
 * The upper bounds of the fine buckets, which include every bound above. Each is at most 1.5 times the previous one. The
 * last bucket also counts longer durations.
 */
const FINE_BOUNDS_MS: readonly number[] = [
  ...[700, 1_000, 1_400, 2_000, 2_700, 3_700, 5_000, 7_000, 10_000, 14_000, 20_000, 30_000, 42_000, 60_000],
  ...[90_000, 135_000, 200_000, 300_000],
  ...[7, 10, 14, 20, 30, 42, 60, 85, 120, 180, 270].map((minutes) => minutes * 60_000),
  ...[6, 9, 12, 17, 24, 34, 48, 72, 108, 162, 240].map((hours) => hours * 3_600_000),
]

/** Run and wait counters alternate, so that the length of a point depends only on its longest duration. */
const fineIndex = (span: SeriesSpan, fineBucket: number): number =>
  SERIES_NUMBERS + 2 * fineBucket + (span === 'run' ? 0 : 1)

const FINE_BUCKETS = FINE_BOUNDS_MS.map((high, position) => {
  const low = FINE_BOUNDS_MS[position - 1] ?? FINE_FROM_MS
  // The harmonic mean has the same relative error at both bounds, which is at most 20%.
  return { position, parent: bucketOf(high, BUCKET_BOUNDS_MS), ms: Math.round((2 * low * high) / (low + high)) }
})

/** The fine buckets of each bucket. */
const SUBDIVISIONS = Array.from({ length: BUCKET_COUNT }, (_, index) =>
  FINE_BUCKETS.filter(({ parent }) => parent === index),
)

/**
 * `retried` counts the failed tries of steps that a durable backoff follows. `recovered` counts those tries again when
 * their step succeeds. Neither is an attempt, so the outcomes omit them.
 */
export type StepCounter = 'retried' | 'recovered'

const stepIndex = (counter: StepCounter): number =>
  SERIES_NUMBERS + 2 * FINE_BOUNDS_MS.length + (counter === 'retried' ? 0 : 1)

export const countStepTries = (sum: number[], counter: StepCounter, count: number): void =>
  addAt(sum, stepIndex(counter), count)

export const stepTriesIn = (numbers: SeriesNumbers, counter: StepCounter): number => numbers[stepIndex(counter)] ?? 0

/** `run` is the handler's run time. `wait` is the queue latency, from when the job was ready until it started. */
export type SeriesSpan = keyof typeof OFFSETS

export type SeriesNumbers = readonly number[]

/** Adds `numbers` to `sum` in place. */
export function addNumbers(sum: number[], numbers: SeriesNumbers): void {
  for (const [index, amount] of numbers.entries()) addAt(sum, index, amount)
}

/** Counts one finished attempt. A null duration is unknown and is not counted. */
export function countAttempt(
  sum: number[],
  { outcome, runMs, waitMs }: { outcome: SeriesOutcome; runMs: number | null; waitMs: number | null },
): void {
  addAt(sum, SERIES_OUTCOMES.indexOf(outcome))
  if (runMs !== null) countDuration(sum, 'run', runMs)
  if (waitMs !== null) countDuration(sum, 'wait', waitMs)
}

function countDuration(sum: number[], span: SeriesSpan, ms: number): void {
  addAt(sum, OFFSETS[span] + bucketOf(ms, BUCKET_BOUNDS_MS))
  if (ms > FINE_FROM_MS) addAt(sum, fineIndex(span, Math.min(bucketOf(ms, FINE_BOUNDS_MS), FINE_BOUNDS_MS.length - 1)))
}

function addAt(sum: number[], index: number, amount = 1): void {
  while (sum.length <= index) sum.push(0)
  sum[index] = (sum[index] ?? 0) + amount
}

/** Uses a plain loop because it runs for every finished job. */
function bucketOf(ms: number, boundsMs: readonly number[]): number {
  let index = 0
  for (const upperBoundMs of boundsMs) {
    if (ms <= upperBoundMs) return index
    index += 1
  }
  return index
}

export const outcomeIn = (numbers: SeriesNumbers, outcome: SeriesOutcome): number =>
  numbers[SERIES_OUTCOMES.indexOf(outcome)] ?? 0

/** `count` durations that are assumed to be spread evenly from `low` to `high` milliseconds. */
interface Range {
  readonly low: number
  readonly high: number
  readonly count: number
}

/**
 * Returns the buckets that have samples, shortest first. Fine buckets replace a bucket only if they have all of its
 * samples, which they lack if a point without fine buckets was added to it.
 */
function rangesIn(numbers: SeriesNumbers, span: SeriesSpan): readonly Range[] {
  return SUBDIVISIONS.flatMap((fineBuckets, index) => {
    const count = numbers[OFFSETS[span] + index] ?? 0
    if (count === 0) return []
    const fine = fineBuckets
      .map(({ position, ms }) => ({ low: ms, high: ms, count: numbers[fineIndex(span, position)] ?? 0 }))
      .filter((range) => range.count > 0)
    if (totalOf(fine) === count) return fine
    const low = BUCKET_BOUNDS_MS[index - 1] ?? 0
    return { low, high: BUCKET_BOUNDS_MS[index] ?? low * 2, count }
  })
}

const totalOf = (ranges: readonly Range[]): number => ranges.reduce((sum, { count }) => sum + count, 0)

/** Returns the count and the typical duration of each bucket that has samples. */
export const bucketsIn = (
  numbers: SeriesNumbers,
  span: SeriesSpan,
): readonly { readonly ms: number; readonly count: number }[] =>
  rangesIn(numbers, span).map(({ low, high, count }) => ({ ms: (low + high) / 2, count }))

/** Estimates the quantile `share` (0 to 1). Returns null if there are no samples. */
export function quantileIn(numbers: SeriesNumbers, span: SeriesSpan, share: number): number | null {
  const ranges = rangesIn(numbers, span)
  const rank = share * totalOf(ranges)
  let countBelow = 0
  for (const { low, high, count } of ranges) {
    if (countBelow + count >= rank) return low + (high - low) * ((rank - countBelow) / count)
    countBelow += count
  }
  return null
}
