/**
 * Chooses the buckets to audit. The bucket with the oldest audit in the namespace goes first, so every bucket gets its
 * turn, and no position has to be stored.
 */
import { Key } from '../../../lua/key-map/keys.ts'
import { listOf, numberOf, textOf } from '../reply.ts'
import { type RedisSession, serverTimeMs } from '../session.ts'
import { auditBucket, listBuckets } from './buckets.ts'
import { type ArchivedQueue, PAGE_JOBS, type QueueRound } from './queue-archiver.ts'

const AUDIT_AFTER_MS = 86_400_000
const BUCKETS_PER_QUEUE = 20
/** A round audits about one page of parts. A small bucket counts as this many, because it costs as many round trips. */
const BUCKET_PARTS_MIN = 25

export async function auditBuckets(
  session: RedisSession,
  queues: readonly ArchivedQueue[],
  onError: (error: unknown) => undefined,
): Promise<void> {
  if (queues.length === 0) return
  const dueAt = (await serverTimeMs(session)) - AUDIT_AFTER_MS
  const due: DueBucket[] = []
  for (const { round, hasJobs, hasLittleRoom } of queues) {
    if (!(await round.proceed())) return
    // Otherwise the audit probably frees memory, or the memory is needed soon.
    if (hasJobs && !hasLittleRoom) due.push(...((await listDue(round, dueAt).catch(onError)) ?? []))
    else await auditAtOnce(round, hasJobs ? dueAt : '+inf').catch(onError)
  }
  let partCount = 0
  // The audit of a damaged bucket fails in every round, so its queue must not use up the turns of the others.
  const damaged = new Set<QueueRound>()
  for (const { round, bucket } of due.sort((left, right) => left.auditedAt - right.auditedAt)) {
    if (partCount >= PAGE_JOBS || !(await round.proceed())) return
    if (damaged.has(round)) continue
    try {
      const readCount = await auditBucket(round, bucket)
      // An audit that deletes its bucket is not repeated, so it does not count.
      const key = session.keys(round.queue).bucket(bucket)
      if ((await session.servers.command('EXISTS', key, [key])) === 1)
        partCount += Math.max(readCount, BUCKET_PARTS_MIN)
    } catch (error) {
      damaged.add(round)
      onError(error)
    }
  }
}

interface DueBucket {
  readonly round: QueueRound
  readonly bucket: string
  readonly auditedAt: number
}

async function listDue(round: QueueRound, dueAt: number): Promise<readonly DueBucket[]> {
  const key = round.session.keys(round.queue).key(Key.archive)
  const range = [key, '-inf', dueAt, 'WITHSCORES', 'LIMIT', 0, BUCKETS_PER_QUEUE]
  const pairs = listOf(await round.session.servers.command('ZRANGEBYSCORE', key, range))
  return pairs.flatMap((bucket, index) =>
    index % 2 === 0 ? { round, bucket: textOf(bucket), auditedAt: numberOf(pairs[index + 1]) } : [],
  )
}

async function auditAtOnce(round: QueueRound, dueAt: number | '+inf'): Promise<void> {
  for (const bucket of await listBuckets(round, dueAt, BUCKETS_PER_QUEUE)) await auditBucket(round, bucket)
}
