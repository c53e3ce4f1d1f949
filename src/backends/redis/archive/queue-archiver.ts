/**
 * Chooses the jobs of a queue to archive. It stores no cursor: a walk goes from newer jobs to older ones, until a page
 * has nothing to move. Finished jobs are listed in enqueue order, so a job that finishes late can be anywhere. Walks
 * from random places find such jobs, and the rest of an interrupted walk.
 */
import type { Random } from '../../../core/random.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { listOf, numberOf, optionalText, textOf } from '../reply.ts'
import { serverTimeMs } from '../session.ts'
import { auditBucket, emptyTrash, listBuckets, type QueueContext } from './buckets.ts'
import { archiveJobs, JOB_BYTES_MIN, type MoveContext } from './move.ts'

/** A queue starts an archive once the values of its finished jobs are this large. */
export const HISTORY_BYTES_MIN = 8_000_000
export const FINISHED_SETS: readonly string[] = [Key.completed, Key.cancelled, Key.dlq]
/** The newest jobs are read most often, so they stay where one call reads them. */
const NEWEST = { jobs: 1_000, bytes: 1_000_000 } as const
/** Replaces both sizes in an urgent round. */
const URGENT_BYTES = 100_000
const PAGE_JOBS = 250
/** A round checks this share of a queue's history for jobs that have finished late. */
const RECHECKED_SHARE = 1 / 30
const AUDIT = { everyMs: 86_400_000, bucketsPerRound: 20 } as const

export interface History {
  readonly archiveBytes: number
  readonly bucketCount: number
  /** The estimated size of the values of all finished jobs, before compression. */
  readonly estimatedBytes: number
  readonly sets: readonly { readonly role: string; readonly count: number; readonly jobBytes: number }[]
}

export async function measureHistory({ session, queue }: QueueContext): Promise<History> {
  const [archiveBytes, bucketCount, rows] = listOf(await session.run('archive_probe', queue, [JOB_BYTES_MIN]))
  const sets = FINISHED_SETS.map((role, index) => {
    const [count = 0, jobBytes = 0] = listOf(listOf(rows)[index]).map(numberOf)
    return { role, count, jobBytes }
  })
  const estimatedBytes = sets.reduce((sum, { count, jobBytes }) => sum + count * jobBytes, 0)
  return { archiveBytes: numberOf(archiveBytes), bucketCount: numberOf(bucketCount), estimatedBytes, sets }
}

interface Round extends MoveContext {
  /** A small server reaches its ceiling long before a queue has `HISTORY_BYTES_MIN`. */
  readonly isUrgent: boolean
  readonly random: Random
  readonly proceed: () => Promise<boolean>
  readonly confirmOn: () => Promise<boolean>
}

/** Returns the number of jobs that it has archived. */
export async function archiveQueue(round: Round): Promise<number> {
  const { bucketCount, estimatedBytes, sets } = await measureHistory(round)
  const bytesMin = round.isUrgent ? URGENT_BYTES : HISTORY_BYTES_MIN
  if (bucketCount === 0 && (estimatedBytes < bytesMin || !(await round.confirmOn()))) return 0
  await emptyTrash(round)
  const newestBytes = round.isUrgent ? URGENT_BYTES : NEWEST.bytes
  let movedCount = 0
  for (const { role, count, jobBytes } of sets) {
    const olderCount = count - Math.min(NEWEST.jobs, Math.ceil(newestBytes / jobBytes))
    if (olderCount <= 0) continue
    movedCount += await walk(round, role, olderCount - 1)
    const pageCount = Math.ceil(olderCount / PAGE_JOBS) - 1
    for (let checked = 0; checked < pageCount * RECHECKED_SHARE; checked += 1)
      movedCount += await walk(round, role, (1 + Math.floor(round.random.next() * pageCount)) * PAGE_JOBS - 1)
  }
  const hasJobs = sets.some(({ count }) => count > 0)
  const auditedAt = hasJobs ? (await serverTimeMs(round.session)) - AUDIT.everyMs : '+inf'
  for (const bucket of await listBuckets(round, auditedAt, AUDIT.bucketsPerRound)) await auditBucket(round, bucket)
  return movedCount
}

async function walk(round: Round, role: string, firstRank: number): Promise<number> {
  const { servers } = round.session
  const key = round.session.keys(round.queue).key(role)
  let movedCount = 0
  if (!(await round.proceed())) return movedCount
  let from = optionalText(listOf(await servers.command('ZRANGE', key, [key, firstRank, firstRank, 'WITHSCORES']))[1])
  while (from !== null) {
    const range = [key, from, '-inf', 'WITHSCORES', 'LIMIT', 0, PAGE_JOBS]
    const page = listOf(await servers.command('ZREVRANGEBYSCORE', key, range))
    const movedInPage = await archiveJobs(round, page.filter((_each, index) => index % 2 === 0).map(textOf))
    movedCount += movedInPage
    from = movedInPage > 0 && (await round.proceed()) ? `(${textOf(page.at(-1))}` : null
  }
  return movedCount
}
