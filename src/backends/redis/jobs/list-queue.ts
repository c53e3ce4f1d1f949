/**
 * Tracks the scan of each queue while a page of jobs is built. `queue_newest` positions many queues at once, and
 * `job_list` reads from one. For an oldest-first list, the scripts mirror all sequences and times, so this code and
 * the merge always see the newest job first.
 */

import type { JobState } from '../../../core/job.ts'
import { Flag, Source, StateCode } from '../../../lua/key-map/codes.ts'
import type { Request } from '../../protocol/index.ts'
import { typesByQueue } from '../../shared/listed-types.ts'
import type { RedisReply } from '../connection/servers.ts'
import { listOf, numberOf, textOf } from '../reply.ts'
import { chunksOf, type RedisSession } from '../session.ts'
import type { CursorPosition } from './list-cursor.ts'

/** The keys that can hold jobs of each state. */
const SOURCES: Readonly<Record<JobState, string>> = {
  waiting: Source.WAITING_INDEX,
  scheduled: Source.WAITING_INDEX,
  queued: Source.FIFO + Source.WAITING_INDEX,
  running: Source.LEASES,
  retry_wait: Source.WAITING_INDEX,
  completed: Source.COMPLETED,
  cancelled: Source.CANCELLED,
  dlq: Source.DLQ,
}
/** The states that share the secondary index of waiting jobs, as letters for `job_list.lua` and `queue_purge.lua`. */
export const WAITING_STATE_LETTERS: Readonly<Partial<Record<JobState, string>>> = {
  waiting: StateCode.BLOCKED,
  scheduled: StateCode.SCHEDULED,
  queued: StateCode.QUEUED,
  retry_wait: StateCode.RETRYING,
}

export interface Filter {
  readonly sources: string
  /** Empty means every state. */
  readonly waitingStates: string
  /** Empty means every type. */
  readonly type: string
  /** Text that a job's definition must contain. It may be empty. */
  readonly hint: string
  /** Empty means every job. */
  readonly sequenceKey: string
  /** The types to skip, by queue. */
  readonly exceptTypes: ReadonlyMap<string, readonly string[]>
  readonly skipsUnstarted: boolean
  readonly order: 'newest' | 'oldest'
}

/** Returns whether the filter can reject jobs from its sources. */
export const isFiltering = ({ waitingStates, type, skipsUnstarted }: Filter): boolean =>
  waitingStates !== '' || type !== '' || skipsUnstarted

export function buildFilter(query: Request<'job.list'>): Filter {
  const { states, type, isOldestFirst, metadataHint, sequenceHint, startedHint } = query
  const selectedStates = states ?? (Object.keys(SOURCES) as JobState[])
  const waitingStates = selectedStates.flatMap((state) => WAITING_STATE_LETTERS[state] ?? [])
  const sources = new Set(selectedStates.flatMap((state) => [...SOURCES[state]]))
  // A job never returns to `fifo` after a claim.
  if (startedHint) sources.delete(Source.FIFO)
  return {
    sources: [...sources].join(''),
    waitingStates: waitingStates.length === Object.keys(WAITING_STATE_LETTERS).length ? '' : waitingStates.join(''),
    type: type ?? '',
    hint: metadataHint ?? '',
    sequenceKey: sequenceHint ?? '',
    exceptTypes: typesByQueue(query.exceptTypes),
    skipsUnstarted: startedHint === true,
    order: isOldestFirst ? 'oldest' : 'newest',
  }
}

export interface Candidate {
  readonly id: string
  readonly sequence: number
  readonly createdAt: number
  /** The size of the definition, including the payload. */
  readonly bytes: number
}

export interface QueueScan {
  readonly queue: string
  /** Matching jobs that are not on a page yet, newest first. */
  matches: readonly Candidate[]
  /** Unscanned jobs have sequences below this. 0 means that none is left. */
  before: number
  /** An upper bound on the creation time of the unscanned jobs. */
  createdBy: number
  /** False while only `createdBy` is known. `locateScans` then finds `before`. */
  isLocated: boolean
}

/** Up to this many queues are scanned without first checking which of them can contribute to the page. */
export const FEW_QUEUES = 25
const QUEUES_PER_CALL = 50

/**
 * Starts a scan of each queue at the cursor's position, or at the newest job if `position` is null. `bounds` come from
 * the cursor's forecast.
 */
export function openScans(
  queues: readonly string[],
  position: CursorPosition | null,
  bounds: readonly number[] | null,
): readonly QueueScan[] {
  return queues.map((queue, index): QueueScan => {
    const scan = { queue, matches: [], before: Number.MAX_SAFE_INTEGER, createdBy: Number.POSITIVE_INFINITY }
    if (position === null) return { ...scan, isLocated: queues.length <= FEW_QUEUES }
    if ('queues' in position) return { ...scan, before: position.queues.get(queue) ?? 0, isLocated: true }
    if (queue === position.queue)
      return { ...scan, before: position.before, createdBy: position.createdBy, isLocated: true }
    // Jobs with the same creation time are listed in the order of queue names.
    const createdBy = Math.min(position.createdBy - (queue > position.queue ? 0 : 1), bounds?.[index] ?? scan.createdBy)
    return createdBy > 0 ? { ...scan, createdBy, isLocated: false } : { ...scan, before: 0, isLocated: true }
  })
}

/** Moves each scan that is not located yet to the newest job within its `createdBy`. */
export async function locateScans(session: RedisSession, scans: readonly QueueScan[], filter: Filter): Promise<void> {
  const script = session.scripts.queue_newest
  const queuesPerCall = session.servers.facts().isCluster ? 1 : QUEUES_PER_CALL
  const unlocated = scans.filter(({ isLocated }) => !isLocated)
  const locate = async (chunk: readonly QueueScan[]): Promise<void> => {
    const keys = chunk.flatMap(({ queue }) => script.repeatedKeys.map((role) => session.keys(queue).key(role)))
    const times = chunk.map(({ createdBy }) => Math.min(createdBy + 1, Number.MAX_SAFE_INTEGER))
    const reply = await session.servers.run(script, keys, [filter.sources, filter.order, ...times])
    const newestJobs = listOf(reply).map(numberOf)
    // The script stops early if the jobs are large.
    const searchedCount = newestJobs.length / 2
    for (const [index, scan] of chunk.slice(0, searchedCount).entries()) {
      const [sequence = 0, createdBy = 0] = newestJobs.slice(index * 2, index * 2 + 2)
      scan.before = sequence === 0 ? 0 : sequence + 1
      scan.createdBy = createdBy
      scan.isLocated = true
    }
    if (searchedCount < chunk.length) await locate(chunk.slice(searchedCount))
  }
  await Promise.all(chunksOf(unlocated, queuesPerCall).map(locate))
}

export interface ScanRequest extends Filter {
  /** The number of matching jobs to return. */
  readonly count: number
  /** Stop at jobs created before this time. */
  readonly since: number
  /** The most jobs to scan, up to `SCAN_MAX`. If matches are rare, it is higher than `count`. */
  readonly scanMax: number
}

/** The most jobs that one call scans. This takes the server about two milliseconds. */
const SCAN_MAX = 1_000
/** The reply of `job_list.lua` has this many lists, followed by numbers. */
const LIST_COLUMNS = 4

/** Continues the scan of one queue. Returns how many jobs were scanned. */
export async function continueScan(session: RedisSession, scan: QueueScan, request: ScanRequest): Promise<number> {
  const { queue, before } = scan
  const { count, since, sources, waitingStates, type, order, hint, sequenceKey } = request
  const scanMax = Math.min(request.scanMax, SCAN_MAX)
  const except = request.exceptTypes.get(queue)?.join('\n') ?? ''
  const started = request.skipsUnstarted ? Flag.ON : Flag.OFF
  const args = [before, since, count, scanMax, sources, waitingStates, type, order, hint, sequenceKey, except, started]
  const isQueueEmpty = (reply: RedisReply): boolean => {
    const [next, , scanned] = listOf(reply).slice(LIST_COLUMNS).map(numberOf)
    return next === 0 && scanned === 0
  }
  const reply = listOf(await session.runOnJobs('job_list', queue, args, isQueueEmpty))
  const [ids = [], sequences = [], times = [], sizes = []] = reply.slice(0, LIST_COLUMNS).map(listOf)
  const [next = 0, createdBy = 0, scanned = 0] = reply.slice(LIST_COLUMNS).map(numberOf)
  scan.matches = ids.map((id, index) => ({
    id: `${queue}/${textOf(id)}`,
    sequence: numberOf(sequences[index]),
    createdAt: numberOf(times[index]),
    bytes: numberOf(sizes[index]),
  }))
  scan.before = next
  // The time is 0 if none of the scanned jobs had a definition.
  if (createdBy > 0) scan.createdBy = createdBy
  return scanned
}
