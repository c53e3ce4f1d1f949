/**
 * Time series of finished jobs. There is one row per queue, job type and time bucket, and each worker adds its counts
 * with its heartbeat.
 */
import { addNumbers } from '../../../core/series.ts'
import { type Reply, type Request, SERIES_BUCKETS, type SeriesBucket, type SeriesPoint } from '../../protocol/index.ts'
import { corrupt } from '../jobs/row.ts'
import { change, type Plan, read } from '../plan.ts'

/** Adds each point to the current bucket of every resolution, and deletes expired buckets. */
export function* addSeries(points: readonly SeriesPoint[]): Plan<void> {
  const sums = summed(points)
  const rows = SERIES_BUCKETS.flatMap(({ everyMs, keepMs }) =>
    sums.map(({ queue, type, numbers }, index) => ({
      every_ms: everyMs,
      keep_ms: index === 0 ? keepMs : null,
      queue,
      type,
      numbers: JSON.stringify(numbers),
    })),
  )
  yield* change('series_add', rows)
}

/** Sums the points per queue and job type, because one statement can write a row only once. */
function summed(points: readonly SeriesPoint[]): readonly SeriesPoint[] {
  const sums = new Map<string, SeriesPoint & { readonly numbers: number[] }>()
  for (const { queue, type, numbers } of points) {
    const name = `${queue}\n${type}`
    const sum = sums.get(name) ?? { queue, type, numbers: [] }
    sums.set(name, sum)
    addNumbers(sum.numbers, numbers)
  }
  return [...sums.values()]
}

interface SeriesRow {
  /** Null if there are no buckets. The row then only carries the store's time. */
  readonly at: number | null
  readonly lane: string
  readonly type: string
  readonly numbers: string
  readonly now: number
}

export function* listSeries({ everyMs, since }: Request<'store.series'>): Plan<Reply<'store.series'>> {
  const rows = yield* read<SeriesRow>('series_list', [{ every_ms: everyMs, since }])
  const buckets: (SeriesBucket & { readonly points: SeriesPoint[] })[] = []
  for (const { at, lane: queue, type, numbers } of rows) {
    if (at === null) continue
    const last = buckets.at(-1)
    const bucket = last?.at === at ? last : { at, points: [] }
    if (bucket !== last) buckets.push(bucket)
    bucket.points.push({ queue, type, numbers: readNumbers(numbers, at) })
  }
  return { buckets, nowMs: rows[0]?.now ?? 0 }
}

function readNumbers(text: string, at: number): readonly number[] {
  try {
    const numbers: unknown = JSON.parse(text)
    if (Array.isArray(numbers)) return numbers as readonly number[]
  } catch {
    // Reported as corrupt below.
  }
  throw corrupt('bucket of a series', { at, column: 'numbers' })
}
