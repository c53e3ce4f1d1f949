/** Sums the attempt statistics that workers report. A bucket has one point per queue and job type. */
import type { SeriesBucket, SeriesPoint } from '../../backends/protocol/index.ts'
import { addNumbers, bucketsIn, outcomeIn, type SeriesNumbers, stepTriesIn } from '../../core/series.ts'

export type PointFilter = (point: SeriesPoint) => boolean

export function sumBuckets(buckets: readonly SeriesBucket[], matches: PointFilter = () => true): SeriesNumbers {
  const sum: number[] = []
  for (const { points } of buckets) for (const point of points) if (matches(point)) addNumbers(sum, point.numbers)
  return sum
}

/** The number of finished jobs: completed, dead-lettered or cancelled. */
export const finishedCount = (numbers: SeriesNumbers): number =>
  outcomeIn(numbers, 'completed') + outcomeIn(numbers, 'dlq') + outcomeIn(numbers, 'cancelled')

/** The number of failed attempts, including final ones. */
export const failedCount = (numbers: SeriesNumbers): number => outcomeIn(numbers, 'failed') + outcomeIn(numbers, 'dlq')

/** The failures that the dashboard shows. A step with a durable backoff fails without failing an attempt. */
export const failedWithSteps = (numbers: SeriesNumbers): number =>
  failedCount(numbers) + stepTriesIn(numbers, 'retried')

/** Estimates for how long the attempts have held their slots, in milliseconds. */
export const slotTime = (numbers: SeriesNumbers): number =>
  bucketsIn(numbers, 'run').reduce((sum, { ms, count }) => sum + ms * count, 0)

export const withMostSlotTime = (points: readonly SeriesPoint[]): SeriesPoint | undefined =>
  points
    .map((point) => ({ point, ms: slotTime(point.numbers) }))
    .filter(({ ms }) => ms > 0)
    .sort((a, b) => b.ms - a.ms)[0]?.point

export function byQueue(buckets: readonly SeriesBucket[]): ReadonlyMap<string, readonly SeriesBucket[]> {
  const queues = new Map<string, { at: number; points: SeriesPoint[] }[]>()
  for (const { at, points } of buckets) {
    for (const point of points) {
      const queueBuckets = queues.get(point.queue) ?? []
      queues.set(point.queue, queueBuckets)
      const lastBucket = queueBuckets.at(-1)
      if (lastBucket?.at === at) lastBucket.points.push(point)
      else queueBuckets.push({ at, points: [point] })
    }
  }
  return queues
}

/** Sums the buckets by queue and job type. Points without a queue or type are skipped. */
export function sumByType(buckets: readonly SeriesBucket[]): readonly SeriesPoint[] {
  const sums = new Map<string, SeriesPoint & { readonly numbers: number[] }>()
  for (const { points } of buckets) {
    for (const { queue, type, numbers } of points) {
      if (queue === '' || type === '') continue
      const key = `${queue}\n${type}`
      const sum = sums.get(key) ?? { queue, type, numbers: [] }
      addNumbers(sum.numbers, numbers)
      sums.set(key, sum)
    }
  }
  return [...sums.values()]
}

/** The job types of a queue with an attempt in the minute that contains `sinceMs`, or later. */
export const typesFinishedSince = (minutes: readonly SeriesBucket[], queue: string, sinceMs: number): Set<string> =>
  new Set(
    minutes
      .filter(({ at }) => at + 60_000 > sinceMs)
      .flatMap(({ points }) => points.filter((point) => point.queue === queue).map(({ type }) => type)),
  )
