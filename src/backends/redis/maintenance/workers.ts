/** Stores one record for each worker, with the time of its last heartbeat, under the namespace's hash tag. */
import { DEFAULTS } from '../../../core/options/config.ts'
import type { MemberChanges, MemberUpdate, Reply, Request, StoredWorker } from '../../protocol/index.ts'
import { readWorker, writeWorker } from '../../shared/worker-record.ts'
import type { RedisReply } from '../connection/servers.ts'
import { listOf, numberOf, optionalNumber, textOf } from '../reply.ts'
import { chunksOf, type RedisSession } from '../session.ts'
import { addSeries } from './series.ts'

const HEARTBEATS_PER_CALL = 50
const COUNTED_AGES = [DEFAULTS.ownerSilentMs, DEFAULTS.workerLiveMs, DEFAULTS.workerForgetMs]
const NO_MEMBER: MemberUpdate = { record: '', since: 0, locks: [], unlocks: [], lockMs: 0 }

/**
 * Stores heartbeats. The reply includes the time until the next schedule check, which saves workers a separate poll.
 */
export async function heartbeat(
  session: RedisSession,
  { workers, stoppedWorkerIds, forgetAfterMs, series, member = NO_MEMBER }: Request<'worker.heartbeat'>,
): Promise<Reply<'worker.heartbeat'>> {
  if (stoppedWorkerIds.length > 0) await session.runShared('worker_remove', stoppedWorkerIds)
  const { since, record, locks, unlocks, lockMs } = member
  const args = [forgetAfterMs, since, ...COUNTED_AGES, record, locks.join(' '), unlocks.join(' '), lockMs]
  let reply: readonly RedisReply[] = []
  for (const chunk of chunksOf(workers, HEARTBEATS_PER_CALL)) {
    const records = chunk.flatMap((worker) => [worker.id, writeWorker(worker)])
    reply = listOf(await session.runShared('worker_heartbeat', [...args, ...records]))
  }
  const [, checkInMs, changes, granted] = reply
  const membership = changes === undefined ? undefined : toChanges(changes)
  // A gap in a chart is better than a failed heartbeat, so errors are ignored.
  if (series !== undefined && series.length > 0) await addSeries(session, series, membership?.nowMs).catch(() => {})
  const scheduleInMs = checkInMs === undefined ? null : optionalNumber(checkInMs)
  return {
    recorded: workers.length,
    ...(scheduleInMs !== null && { scheduleInMs }),
    ...(membership !== undefined && { membership, locks: listOf(granted).map(textOf) }),
  }
}

export async function readMembers(session: RedisSession, { since }: Request<'worker.members'>): Promise<MemberChanges> {
  return toChanges(await session.runShared('worker_members', [since, ...COUNTED_AGES]))
}

function toChanges(reply: RedisReply): MemberChanges {
  const [now, counts, formerIds, records] = listOf(reply)
  const [members = 0, recent = 0, live = 0, listed = 0] = listOf(counts).map(numberOf)
  const former = listOf(formerIds).map((id) => [textOf(id), null] as const)
  const changed = listOf(records)
    .map(listOf)
    .map(([id, record]) => [textOf(id), textOf(record)] as const)
  return { changes: [...former, ...changed], counts: { members, recent, live, listed }, nowMs: numberOf(now) }
}

export async function listWorkers(
  session: RedisSession,
  { forgetAfterMs, limit, ids = [], withLoading }: Request<'worker.list'>,
): Promise<Reply<'worker.list'>> {
  const [now, ...rows] = listOf(await session.runShared('worker_list', [forgetAfterMs, limit, ...ids]))
  const nowMs = numberOf(now)
  const workers: StoredWorker[] = []
  for (let offset = 0; offset + 2 < rows.length; offset += 3) {
    const [id, heartbeatAt, record] = rows.slice(offset, offset + 3)
    workers.push(...readWorker(textOf(id), textOf(record), nowMs - numberOf(heartbeatAt), withLoading))
  }
  return { workers: workers.sort((a, b) => a.heartbeatAgoMs - b.heartbeatAgoMs), nowMs }
}
