/**
 * Lists jobs newest first, from one queue or merged from all. Each queue has its own order, and the merge takes the
 * queue with the newest next job. A queue is read only as far as it can contribute to the page, and the cursor's
 * forecast spares most queues a visit.
 */

import type { Clock } from '../../../core/clock.ts'
import { chunksOf } from '../../../core/values/chunks.ts'
import { Source } from '../../../lua/key-map/codes.ts'
import type { Reply, Request, StoredJob } from '../../protocol/index.ts'
import type { RedisSession } from '../session.ts'
import { readCursor, writeQueuePositions, writeTimePosition } from './list-cursor.ts'
import { Forecast } from './list-forecast.ts'
import {
  buildFilter,
  type Candidate,
  continueScan,
  FEW_QUEUES,
  type Filter,
  isFiltering,
  locateScans,
  openScans,
  type QueueScan,
} from './list-queue.ts'
import { type JobView, readJobs } from './read.ts'

export interface ListContext {
  readonly session: RedisSession
  readonly clock: Pick<Clock, 'monotonic'>
}

/** Redis must copy a job's input to read the job. A call stops at this total, so that it stays within its deadline. */
const CALL_BYTES_MAX = 64 * 1024 * 1024
/** Redis runs scripts that arrive together without serving another client, so they share this many bytes. */
const ROUND_BYTES_MAX = 4 * 1024 * 1024

export async function listJobs(
  { session, clock }: ListContext,
  query: Request<'job.list'>,
  allQueues: readonly string[],
): Promise<Reply<'job.list'>> {
  const deadline = clock.monotonic() + (query.timeLimitMs ?? Number.POSITIVE_INFINITY)
  const filter = buildFilter(query)
  const visible = new Set(query.visibleQueues ?? allQueues)
  const queues = allQueues.filter((queue) => visible.has(queue))
  const position = query.cursor === null ? null : readCursor(query.cursor)
  const forecast = queues.length > FEW_QUEUES ? await Forecast.open(session, query, queues, position) : null
  const scans = openScans(queues, position, forecast?.bounds ?? null)
  if (!forecast?.bounds) await locateScans(session, scans, filter)
  const merge = new ScanMerger(session, filter, scans, forecast)
  const jobs: StoredJob[] = []
  let isOutOfTime = false
  do {
    const picked: Candidate[] = []
    const remaining = query.limit - jobs.length
    // Reading one extra job shows whether there is a next page.
    while (!merge.pick(picked, remaining) && !isOutOfTime && !merge.isOverBytes) {
      await merge.readMore(remaining + 1 - picked.length)
      isOutOfTime = clock.monotonic() >= deadline
    }
    jobs.push(...(await readPicked(session, picked, query)))
    // Some jobs may have been removed or changed state since the scan.
  } while (jobs.length < query.limit && merge.next !== null && !isOutOfTime && !merge.isOverBytes)
  // Without a filter every scanned job matches, so the count is not reported.
  return {
    jobs,
    cursor: await merge.writeCursor(),
    ...(merge.isOverBytes && { isCutShort: true }),
    ...(isFiltering(filter) && { scannedCount: merge.scannedCount }),
  }
}

async function readPicked(
  session: RedisSession,
  picked: readonly Candidate[],
  { states }: Request<'job.list'>,
): Promise<readonly StoredJob[]> {
  const sizes = new Map(picked.map(({ id, bytes }) => [id, bytes]))
  const sizeOf = (id: string): number => sizes.get(id) ?? 0
  const views: (JobView | null)[] = []
  for (const ids of chunksOf([...sizes.keys()], sizeOf, { size: ROUND_BYTES_MAX }))
    views.push(...(await readJobs(session, ids, 'plain', { sizeOf })))
  return views.flatMap((view) =>
    view === null || states?.includes(view.job.state) === false ? [] : { ...view.job, payload: '', output: null },
  )
}

/** The scan counts below which the next round widens its time range, and above which it narrows the range. */
const FEW_SCANNED = 2_000
const MANY_SCANNED = 5_000
/** The calls of a round reach the server together, and other clients wait for them. They share this many jobs. */
const SCANNED_PER_ROUND = 10_000
const JOBS_PER_QUEUE_MIN = 10

const withSpare = (queueCount: number): number => Math.floor(queueCount * 1.25) + 2

/** Merges the scans of all queues. */
class ScanMerger {
  scannedCount = 0
  private pickedBytes = 0
  /** A factor that widens a round, in time and in queues, when few jobs match. */
  private rangeFactor = 1
  private lastRound: { readonly scans: readonly QueueScan[]; readonly since: number; readonly scanned: number } | null =
    null
  /** The queues that had the next job at some point, or whose jobs were scanned in vain. */
  private readonly needed = new Set<QueueScan>()

  constructor(
    private readonly session: RedisSession,
    private readonly filter: Filter,
    private readonly scans: readonly QueueScan[],
    private readonly forecast: Forecast | null,
  ) {}

  /** The queue with the newest next job, or the first by name on a tie. null when all queues are exhausted. */
  get next(): QueueScan | null {
    let best: QueueScan | null = null
    for (const scan of this.scans)
      if (!isExhausted(scan) && (best === null || nextCreatedAt(scan) > nextCreatedAt(best))) best = scan
    return best
  }

  get isOverBytes(): boolean {
    return this.pickedBytes >= CALL_BYTES_MAX
  }

  /** Picks jobs in order until there are `limit`. Returns false if more must be read first. */
  pick(picked: Candidate[], limit: number): boolean {
    for (let scan = this.next; scan !== null; scan = this.next) {
      this.needed.add(scan)
      const [first, ...others] = scan.matches
      if (first === undefined) return false
      if (picked.length >= limit) return true
      picked.push(first)
      this.pickedBytes += first.bytes
      scan.matches = others
    }
    return true
  }

  /** The scans that may have further jobs, in the order of `next`. */
  private get unfinished(): readonly QueueScan[] {
    return this.scans.filter((scan) => !isExhausted(scan)).sort((a, b) => nextCreatedAt(b) - nextCreatedAt(a) || 0)
  }

  /** Locates the first `count` scans. A list that has reached the horizon of its forecast needs all scans there. */
  private locate(count: number): Promise<void> {
    const { unfinished } = this
    const newest = unfinished[0]?.isLocated === false ? unfinished[0].createdBy : null
    const scans = unfinished.filter((scan, index) => index < count || scan.createdBy === newest)
    return locateScans(this.session, scans, this.filter)
  }

  /** Continues the scans of the queues that are likely to hold the next `count` jobs. */
  async readMore(count: number): Promise<void> {
    this.adjustRange()
    // A page needs about as many queues as the previous one, and at most one for each job.
    const likelyQueues = Math.min(count, withSpare(this.forecast?.neededQueues ?? count))
    const queuesMax = this.forecast?.bounds ? likelyQueues * this.rangeFactor : Number.POSITIVE_INFINITY
    await this.locate(queuesMax)
    const front = this.unfinished.slice(0, queuesMax)
    const creationTimes = front.map(nextCreatedAt)
    const [newest = 0, oldestNeeded = 0] = [creationTimes[0], creationTimes[likelyQueues - 1]]
    // Jobs older than the next job of the last of those queues can wait for another round. An infinite time belongs to
    // a queue that has not been read yet, so no bound is known.
    const since =
      newest === Number.POSITIVE_INFINITY ? 0 : Math.max(0, newest - (newest - oldestNeeded + 1) * this.rangeFactor)
    const activeScans = front.filter((scan) => scan.isLocated && scan.matches.length === 0 && scan.createdBy >= since)
    // Most queued jobs are in `fifo` and always match, so the first round assumes that matches are common.
    const { type, sources } = this.filter
    const isRare = isFiltering(this.filter) && (type !== '' || !sources.includes(Source.FIFO) || this.scannedCount > 0)
    // Read twice the average share from each queue. A queue that contributes more is read again in the next round.
    const jobsPerQueue = Math.min(count, Math.max(JOBS_PER_QUEUE_MIN, Math.ceil((2 * count) / activeScans.length)))
    const share = Math.max(JOBS_PER_QUEUE_MIN, Math.floor(SCANNED_PER_ROUND / activeScans.length))
    const amounts = isRare ? { count, scanMax: share } : { count: jobsPerQueue, scanMax: jobsPerQueue }
    const request = { ...this.filter, ...amounts, since }
    const scanCounts = await Promise.all(activeScans.map((scan) => continueScan(this.session, scan, request)))
    const scanned = scanCounts.reduce((sum, each) => sum + each, 0)
    this.scannedCount += scanned
    for (const [index, scan] of activeScans.entries())
      if (scanCounts[index] !== 0 && scan.matches.length === 0) this.needed.add(scan)
    this.lastRound = { scans: front, since, scanned }
  }

  private adjustRange(): void {
    const { lastRound, next } = this
    if (lastRound === null || next === null) return
    // A wider range does not help if a queue within the range has more jobs than the round has read.
    const isUsedUp = !lastRound.scans.includes(next) || nextCreatedAt(next) < lastRound.since
    if (isUsedUp && lastRound.scanned < FEW_SCANNED) this.rangeFactor *= 4
    else if (lastRound.scanned > MANY_SCANNED) this.rangeFactor = Math.max(1, this.rangeFactor / 4)
  }

  async writeCursor(): Promise<string | null> {
    // The cursor needs the position of the next job.
    if (this.next?.isLocated === false) await this.locate(1)
    if (this.next?.isLocated === false) await this.locate(Number.POSITIVE_INFINITY)
    const { next, scans } = this
    if (next === null) return null
    const unfinished = scans.filter((scan) => !isExhausted(scan))
    const exact = unfinished.every(({ isLocated }) => isLocated)
      ? writeQueuePositions(unfinished.map((scan) => [scan.queue, continueBefore(scan)]))
      : null
    const createdBy = nextCreatedAt(next)
    const bounds = scans.map((scan) => (isExhausted(scan) ? 0 : nextCreatedAt(scan)))
    const forecastOf = (room: number): string => this.forecast?.write(bounds, createdBy, this.needed.size, room) ?? ''
    return exact ?? writeTimePosition({ createdBy, queue: next.queue, before: continueBefore(next) }, forecastOf)
  }
}

const isExhausted = ({ matches, before }: QueueScan): boolean => matches.length === 0 && before === 0
const nextCreatedAt = ({ matches, createdBy }: QueueScan): number => matches[0]?.createdAt ?? createdBy
const continueBefore = ({ matches, before }: QueueScan): number =>
  matches[0] === undefined ? before : matches[0].sequence + 1
