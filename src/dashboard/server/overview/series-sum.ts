/** What workers have counted of ended attempts, added up and drawn as charts. Pure. */
import type { SeriesBucket, SeriesPoint } from '../../../backends/protocol/index.ts'
import { addNumbers, outcomeIn, quantileIn, type SeriesNumbers } from '../../../core/series.ts'
import type { Chart } from '../../api.ts'

type IsMeant = (point: SeriesPoint) => boolean

export function sumOf(buckets: readonly SeriesBucket[], isMeant: IsMeant = () => true): SeriesNumbers {
  const sum: number[] = []
  for (const { points } of buckets) for (const point of points) if (isMeant(point)) addNumbers(sum, point.numbers)
  return sum
}

/** Jobs that ended, however. */
export const endedIn = (numbers: SeriesNumbers): number =>
  outcomeIn(numbers, 'completed') + outcomeIn(numbers, 'dlq') + outcomeIn(numbers, 'cancelled')

/** Attempts that failed, for good or not. */
export const failedIn = (numbers: SeriesNumbers): number => outcomeIn(numbers, 'failed') + outcomeIn(numbers, 'dlq')

export interface Steps {
  readonly from: number
  readonly everyMs: number
  readonly count: number
}

/** Whole steps up to the one that `now` is in. */
export function stepsUntil(now: number, everyMs: number, spanMs: number): Steps {
  const count = Math.ceil(spanMs / everyMs)
  return { from: Math.floor(now / everyMs) * everyMs - (count - 1) * everyMs, everyMs, count }
}

interface Drawn {
  readonly buckets: readonly SeriesBucket[]
  readonly steps: Steps
  /** The first bucket that the store has; null: none. Before that nothing is known. */
  readonly knownFrom: number | null
  readonly isMeant?: IsMeant
}

/** null where nothing is known. */
function sumsAt({ buckets, steps: { from, everyMs, count }, knownFrom, isMeant = () => true }: Drawn) {
  const sums = Array.from({ length: count }, (_, index): number[] | null =>
    knownFrom === null || from + (index + 1) * everyMs <= knownFrom ? null : [],
  )
  for (const { at, points } of buckets) {
    const sum = sums[Math.floor((at - from) / everyMs)]
    if (sum) for (const point of points) if (isMeant(point)) addNumbers(sum, point.numbers)
  }
  return sums
}

/** What ended a second, and how long starts had to wait. The last step is not over at `now`. */
export function chartsOf(drawn: Drawn, now: number): { readonly ended: Chart; readonly wait: Chart } {
  const { from, everyMs } = drawn.steps
  const sums = sumsAt(drawn)
  const line = (name: string, of: (sum: SeriesNumbers, index: number) => number | null) => ({
    name,
    values: sums.map((sum, index) => (sum === null ? null : of(sum, index))),
  })
  const aSecond = (name: string, of: (sum: SeriesNumbers) => number) =>
    line(name, (sum, index) =>
      rounded((of(sum) * 1_000) / Math.min(everyMs, Math.max(1_000, now - from - index * everyMs))),
    )
  const ended = [
    aSecond('completed', (sum) => outcomeIn(sum, 'completed')),
    aSecond('failed', failedIn),
    aSecond('dead letters', (sum) => outcomeIn(sum, 'dlq')),
  ]
  const wait = [line('p50', (sum) => quantileIn(sum, 'wait', 0.5)), line('p95', (sum) => quantileIn(sum, 'wait', 0.95))]
  return { ended: { from, everyMs, lines: ended }, wait: { from, everyMs, lines: wait } }
}

/** Ended jobs of each step. */
export const endedAt = (drawn: Drawn): (number | null)[] =>
  sumsAt(drawn).map((sum) => (sum === null ? null : endedIn(sum)))

/** The same buckets for each queue, without the points of others. */
export function byQueue(buckets: readonly SeriesBucket[]): ReadonlyMap<string, readonly SeriesBucket[]> {
  const queues = new Map<string, { at: number; points: SeriesPoint[] }[]>()
  for (const { at, points } of buckets) {
    for (const point of points) {
      const own = queues.get(point.queue) ?? []
      queues.set(point.queue, own)
      const last = own.at(-1)
      if (last?.at === at) last.points.push(point)
      else own.push({ at, points: [point] })
    }
  }
  return queues
}

export interface TypeSum {
  readonly queue: string
  readonly type: string
  readonly numbers: SeriesNumbers
}

/** Of each type in each queue; what a worker did not name is left out. */
export function typesIn(buckets: readonly SeriesBucket[]): readonly TypeSum[] {
  const sums = new Map<string, TypeSum & { readonly numbers: number[] }>()
  for (const { points } of buckets) {
    for (const { queue, type, numbers } of points) {
      if (type === '') continue
      const key = `${queue}\n${type}`
      const sum = sums.get(key) ?? { queue, type, numbers: [] }
      addNumbers(sum.numbers, numbers)
      sums.set(key, sum)
    }
  }
  return [...sums.values()]
}

export const rounded = (value: number): number => Number(value.toPrecision(4))
