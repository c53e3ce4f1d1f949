/** The data that heartbeats write to the memory store: worker records and time series of finished attempts. */

import { addNumbers } from '../../../core/series.ts'
import { type Heartbeat, type Reply, type Request, SERIES_BUCKETS, type SeriesPoint } from '../../protocol/index.ts'
import type { Schedules } from '../schedules/schedules.ts'

interface LastHeartbeat {
  readonly worker: Heartbeat
  readonly at: number
}

export class Workers {
  /** Ordered from the oldest heartbeat to the newest. */
  private readonly heartbeats = new Map<string, LastHeartbeat>()

  heartbeat(
    { workers, gone, forgetAfterMs }: Request<'worker.heartbeat'>,
    now: number,
    schedules: Pick<Schedules, 'nextInMs'>,
  ): Reply<'worker.heartbeat'> {
    for (const [id, { at }] of this.heartbeats) if (Math.abs(now - at) > forgetAfterMs) this.heartbeats.delete(id)
    for (const id of gone) this.heartbeats.delete(id)
    for (const worker of workers) {
      this.heartbeats.delete(worker.id)
      this.heartbeats.set(worker.id, { worker, at: now })
    }
    const scheduleInMs = schedules.nextInMs(now)
    return { recorded: workers.length, ...(scheduleInMs !== null && { scheduleInMs }) }
  }

  list({ forgetAfterMs, limit }: Request<'worker.list'>, now: number): Reply<'worker.list'> {
    const workers = [...this.heartbeats.values()]
      .map(({ worker, at }) => ({ ...worker, heartbeatAgoMs: Math.max(0, now - at) }))
      .filter(({ heartbeatAgoMs }) => heartbeatAgoMs <= forgetAfterMs)
      .sort((a, b) => a.heartbeatAgoMs - b.heartbeatAgoMs)
    return { workers: workers.slice(0, limit), nowMs: now }
  }
}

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
