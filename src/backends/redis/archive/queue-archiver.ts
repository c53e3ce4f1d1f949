/**
 * Chooses the jobs of a queue to archive. A walk goes from newer jobs to older ones, until a page has nothing to move.
 * Finished jobs are listed in enqueue order, so a job that finishes late can be anywhere. The pass in `recheck.ts` finds
 * such jobs, and the rest of an interrupted walk. On a server with little room, walks from random places find them sooner.
 */
import type { Random } from '../../../core/random.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { listOf, numberOf, optionalText, textOf } from '../reply.ts'
import { emptyTrash, type QueueContext } from './buckets.ts'
import { archiveJobs, JOB_BYTES_MIN, type MoveContext } from './move.ts'

/** A queue starts an archive once the values of its finished jobs are this large. */
export const HISTORY_BYTES_MIN = 8_000_000
export const FINISHED_SETS: readonly string[] = [Key.completed, Key.cancelled, Key.dlq]
/** The newest jobs are read most often, so they stay where one call reads them. */
const NEWEST = { jobs: 1_000, bytes: 1_000_000 } as const
/** Replaces both sizes in an urgent round. */
const URGENT_BYTES = 100_000
export const PAGE_JOBS = 250
/** On a server with little room, this many rounds check as many pages as a queue has, for jobs that finished late. */
const RECHECK_ROUNDS = 30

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

/** A server has little room from 70% of its limit, and none above 90%. */
export type Room = 'ample' | 'little' | 'none'

export interface QueueRound extends MoveContext {
  readonly proceed: () => Promise<boolean>
}

interface Round extends QueueRound {
  /** A small server reaches its ceiling long before a queue has `HISTORY_BYTES_MIN`. */
  readonly isUrgent: boolean
  /** Set if the walk must read every page. */
  readonly isComplete: boolean
  readonly random: Random
  readonly confirmOn: () => Promise<boolean>
  readonly roomOf: (queue: string) => Promise<Room>
  /** By set: its size and the start of the last walk in this process. The same walk would find nothing to move. */
  readonly lastWalks: Map<string, string>
  /** By queue: the rounds of this process that have left their random places unchecked, because there was room. */
  readonly skippedRounds: Map<string, number>
}

/** The jobs of a finished set that belong in the archive. */
export interface OlderJobs {
  readonly role: string
  /** The score of the newest one. */
  readonly from: string
}

export interface ArchivedQueue {
  readonly round: QueueRound
  readonly movedCount: number
  readonly older: readonly OlderJobs[]
  readonly hasJobs: boolean
  readonly hasLittleRoom: boolean
}

/** Returns null if the queue is too small for an archive. */
export async function archiveQueue(round: Round, history: History): Promise<ArchivedQueue | null> {
  const { bucketCount, estimatedBytes, sets } = history
  const bytesMin = round.isUrgent ? URGENT_BYTES : HISTORY_BYTES_MIN
  if (bucketCount === 0 && (estimatedBytes < bytesMin || !(await round.confirmOn()))) return null
  await emptyTrash(round)
  const room = await round.roomOf(round.queue)
  const hasLittleRoom = room !== 'ample'
  // The pass can be hours behind, so the skipped checks are made up for before history may have to be deleted. A
  // full server cannot wait for them.
  const skippedCount = round.skippedRounds.get(round.queue) ?? 0
  const share = hasLittleRoom ? (1 + (room === 'little' ? skippedCount : 0)) / RECHECK_ROUNDS : 0
  const isComplete = round.isComplete || share >= 1
  const newestBytes = round.isUrgent ? URGENT_BYTES : NEWEST.bytes
  const older: OlderJobs[] = []
  let movedCount = 0
  for (const { role, count, jobBytes } of sets) {
    const olderCount = count - Math.min(NEWEST.jobs, Math.ceil(newestBytes / jobBytes))
    const from = olderCount > 0 ? await scoreAt(round, role, olderCount - 1) : null
    if (from === null) continue
    older.push({ role, from })
    const [set, start] = [`${round.queue} ${role}`, `${count} ${from}`]
    if (isComplete || hasLittleRoom || round.lastWalks.get(set) !== start)
      movedCount += await walk({ ...round, isComplete }, role, from)
    if (await round.proceed()) round.lastWalks.set(set, start)
    const pageCount = isComplete ? 0 : Math.ceil(olderCount / PAGE_JOBS) - 1
    for (let checked = 0; checked < pageCount * share && (await round.proceed()); checked += 1) {
      const rank = (1 + Math.floor(round.random.next() * pageCount)) * PAGE_JOBS - 1
      movedCount += await walk(round, role, await scoreAt(round, role, rank))
    }
  }
  if (room === 'ample') round.skippedRounds.set(round.queue, skippedCount + 1)
  else if (room === 'little') round.skippedRounds.delete(round.queue)
  return { round, movedCount, older, hasJobs: sets.some(({ count }) => count > 0), hasLittleRoom }
}

async function scoreAt({ session, queue }: QueueContext, role: string, rank: number): Promise<string | null> {
  const key = session.keys(queue).key(role)
  return optionalText(listOf(await session.servers.command('ZRANGE', key, [key, rank, rank, 'WITHSCORES']))[1])
}

async function walk(round: Round, role: string, start: string | null): Promise<number> {
  let total = 0
  for (let from = start; from !== null && (await round.proceed()); ) {
    const { movedCount, next } = await archivePage(round, role, from)
    total += movedCount
    from = movedCount > 0 || round.isComplete ? next : null
  }
  return total
}

export interface ArchivedPage {
  readonly movedCount: number
  /** The `from` of the next page, or null after the oldest job. */
  readonly next: string | null
}

/** `from` is the upper bound of a range of scores. */
export async function archivePage(round: QueueRound, role: string, from: string): Promise<ArchivedPage> {
  const key = round.session.keys(round.queue).key(role)
  const range = [key, from, '-inf', 'WITHSCORES', 'LIMIT', 0, PAGE_JOBS]
  const page = listOf(await round.session.servers.command('ZREVRANGEBYSCORE', key, range))
  const ids = page.filter((_each, index) => index % 2 === 0).map(textOf)
  return { movedCount: await archiveJobs(round, ids), next: ids.length < PAGE_JOBS ? null : `(${textOf(page.at(-1))}` }
}
