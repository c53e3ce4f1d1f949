/** Time series of finished attempts in the memory store. */
import { addNumbers } from '../../../core/series.ts'
import { type Reply, type Request, SERIES_BUCKETS, type SeriesPoint } from '../../protocol/index.ts'

interface Summed {
  readonly queue: string
  readonly type: string
  readonly numbers: number[]
}

export class Series {
  /** The retained buckets of each size, keyed by their start time. */
  private readonly kinds = SERIES_BUCKETS.map((kind) => ({ ...kind, buckets: new Map<number, Map<string, Summed>>() }))

  add(points: readonly SeriesPoint[], now: number): void {
    for (const { everyMs, keepMs, buckets } of this.kinds) {
      for (const at of buckets.keys()) if (at < now - keepMs) buckets.delete(at)
      const at = now - (now % everyMs)
      const bucket = buckets.get(at) ?? new Map<string, Summed>()
      buckets.set(at, bucket)
      for (const { queue, type, numbers } of points) {
        const name = `${queue}\n${type}`
        const sum = bucket.get(name) ?? { queue, type, numbers: [] }
        bucket.set(name, sum)
        addNumbers(sum.numbers, numbers)
      }
    }
  }

  read({ everyMs, since }: Request<'store.series'>, now: number): Reply<'store.series'> {
    const buckets =
      this.kinds.find((kind) => kind.everyMs === everyMs)?.buckets ?? new Map<number, Map<string, Summed>>()
    const found = [...buckets].filter(([at]) => at >= since).sort(([a], [b]) => a - b)
    return {
      buckets: found.map(([at, points]) => ({
        at,
        points: [...points.values()].map((point) => ({ ...point, numbers: [...point.numbers] })),
      })),
      nowMs: now,
    }
  }
}
