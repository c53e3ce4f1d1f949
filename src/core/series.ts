/**
 * The time series that workers record about finished attempts, for charts. A data point is an array of counters in a
 * fixed order, so a store can sum points without interpreting them. Durations are counted in histogram buckets of
 * growing width, from which percentiles are estimated.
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

/** The maximum number of counters in a point. Trailing zeros may be omitted. */
export const SERIES_NUMBERS = SERIES_OUTCOMES.length + 2 * BUCKET_COUNT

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
  if (runMs !== null) addAt(sum, OFFSETS.run + bucketOf(runMs))
  if (waitMs !== null) addAt(sum, OFFSETS.wait + bucketOf(waitMs))
}

function addAt(sum: number[], index: number, amount = 1): void {
  while (sum.length <= index) sum.push(0)
  sum[index] = (sum[index] ?? 0) + amount
}

/** Uses a plain loop because it runs for every finished job. */
function bucketOf(ms: number): number {
  let index = 0
  for (const upperBoundMs of BUCKET_BOUNDS_MS) {
    if (ms <= upperBoundMs) return index
    index += 1
  }
  return index
}

export const outcomeIn = (numbers: SeriesNumbers, outcome: SeriesOutcome): number =>
  numbers[SERIES_OUTCOMES.indexOf(outcome)] ?? 0

/** Returns the count and the midpoint of each bucket. */
export const bucketsIn = (
  numbers: SeriesNumbers,
  span: SeriesSpan,
): readonly { readonly ms: number; readonly count: number }[] =>
  Array.from({ length: BUCKET_COUNT }, (_, index) => {
    const low = BUCKET_BOUNDS_MS[index - 1] ?? 0
    return { ms: (low + (BUCKET_BOUNDS_MS[index] ?? low * 2)) / 2, count: numbers[OFFSETS[span] + index] ?? 0 }
  })

/** Estimates the quantile `share` (0 to 1) by interpolating within its bucket. Returns null if there are no samples. */
export function quantileIn(numbers: SeriesNumbers, span: SeriesSpan, share: number): number | null {
  const counts = Array.from({ length: BUCKET_COUNT }, (_, index) => numbers[OFFSETS[span] + index] ?? 0)
  const total = counts.reduce((sum, count) => sum + count, 0)
  if (total === 0) return null
  let countBelow = 0
  for (const [index, count] of counts.entries()) {
    if (count > 0 && countBelow + count >= share * total) {
      const low = BUCKET_BOUNDS_MS[index - 1] ?? 0
      const high = BUCKET_BOUNDS_MS[index] ?? low * 2
      return low + (high - low) * Math.min(1, Math.max(0, (share * total - countBelow) / count))
    }
    countBelow += count
  }
  return null
}
