/** The worker registry: one row per worker, rewritten on each heartbeat. */
import type { Reply, Request } from '../../protocol/index.ts'
import { readWorker, writeWorker } from '../../shared/worker-record.ts'
import { byId, change, type Plan, read } from '../plan.ts'
import { type NextCheckRow, nextCheckIn } from '../schedules/schedule.ts'
import { addSeries } from './series.ts'

export function* heartbeat({
  workers,
  gone,
  forgetAfterMs,
  series = [],
}: Request<'worker.heartbeat'>): Plan<Reply<'worker.heartbeat'>> {
  yield* change('worker_gone', byId(gone))
  const rows = yield* read<NextCheckRow>(
    'worker_heartbeat',
    workers.map((worker) => ({ id: worker.id, info: writeWorker(worker), forget_ms: forgetAfterMs })),
  )
  if (series.length > 0) yield* addSeries(series)
  const scheduleInMs = nextCheckIn(rows.at(-1))
  return { recorded: workers.length, ...(scheduleInMs !== null && { scheduleInMs }) }
}

interface WorkerRow {
  /** Null if there are no workers. The row then only carries the store's time. */
  readonly id: string | null
  readonly info: string | null
  readonly beat_at: number
  readonly now: number
}

export function* workers({ forgetAfterMs, limit }: Request<'worker.list'>): Plan<Reply<'worker.list'>> {
  const rows = yield* read<WorkerRow>('worker_list', [{ forget_ms: forgetAfterMs, limit }])
  return {
    workers: rows.flatMap(({ id, info, beat_at, now }) =>
      id === null || info === null ? [] : readWorker(id, info, now - beat_at),
    ),
    nowMs: rows[0]?.now ?? 0,
  }
}
