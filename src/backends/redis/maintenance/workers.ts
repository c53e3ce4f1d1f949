/** Stores one record for each worker, with the time of its last heartbeat, under the namespace's hash tag. */
import type { Reply, Request, StoredWorker } from '../../protocol/index.ts'
import { readWorker, writeWorker } from '../../shared/worker-record.ts'
import { listOf, numberOf, optionalNumber, textOf } from '../reply.ts'
import { chunksOf, type RedisSession } from '../session.ts'
import { addSeries } from './series.ts'

const HEARTBEATS_PER_CALL = 50

/**
 * Stores heartbeats. The reply includes the time until the next schedule check, which saves workers a separate poll.
 */
export async function heartbeat(
  session: RedisSession,
  { workers, stoppedWorkerIds, forgetAfterMs, series }: Request<'worker.heartbeat'>,
): Promise<Reply<'worker.heartbeat'>> {
  if (stoppedWorkerIds.length > 0) await session.runShared('worker_remove', stoppedWorkerIds)
  let scheduleInMs: number | null = null
  for (const chunk of chunksOf(workers, HEARTBEATS_PER_CALL)) {
    const records = chunk.flatMap((worker) => [worker.id, writeWorker(worker)])
    scheduleInMs = optionalNumber(listOf(await session.runShared('worker_heartbeat', [forgetAfterMs, ...records]))[1])
  }
  // A gap in a chart is better than a failed heartbeat, so errors are ignored.
  if (series !== undefined && series.length > 0) await addSeries(session, series).catch(() => {})
  return { recorded: workers.length, ...(scheduleInMs !== null && { scheduleInMs }) }
}

export async function listWorkers(
  session: RedisSession,
  { forgetAfterMs, limit }: Request<'worker.list'>,
): Promise<Reply<'worker.list'>> {
  const [now, ...rows] = listOf(await session.runShared('worker_list', [forgetAfterMs, limit]))
  const nowMs = numberOf(now)
  const workers: StoredWorker[] = []
  for (let offset = 0; offset + 2 < rows.length; offset += 3) {
    const [id, heartbeatAt, record] = rows.slice(offset, offset + 3)
    workers.push(...readWorker(textOf(id), textOf(record), nowMs - numberOf(heartbeatAt)))
  }
  return { workers, nowMs }
}
