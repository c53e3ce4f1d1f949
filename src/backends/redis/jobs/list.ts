/**
 * Lists jobs newest first, from one queue or merged from all. Each queue has its own order, and the merge takes the
 * queue with the newest next job. A queue is read only as far as it can contribute to the page.
 */

import type { Clock } from '../../../core/clock.ts'
import { Source } from '../../../lua/key-map/codes.ts'
import type { Reply, Request, StoredJob } from '../../protocol/index.ts'
import type { RedisSession } from '../session.ts'
import {
  buildFilter,
  type Candidate,
  continueScan,
  type Filter,
  isFiltering,
  openScans,
  type QueueScan,
  readCursor,
  writeCursor,
} from './list-queue.ts'
import { readJobs } from './read.ts'

export interface ListContext {
  readonly session: RedisSession
  readonly clock: Pick<Clock, 'monotonic'>
}

/** Redis must copy a job's input to read the job. A call stops at this total, so that it stays within its deadline. */
const CALL_BYTES_MAX = 64 * 1024 * 1024

export async function listJobs(
  { session, clock }: ListContext,
  query: Request<'job.list'>,
  queues: readonly string[],
): Promise<Reply<'job.list'>> {
  const deadline = clock.monotonic() + (query.timeLimitMs ?? Number.POSITIVE_INFINITY)
  const filter = buildFilter(query)
  const cursorPosition = query.cursor === null ? null : readCursor(query.cursor)
  const scans = await openScans(session, queues, cursorPosition, filter)
  const merge = new ScanMerger(session, filter, scans)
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
    cursor: merge.cursor,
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
  const views = await readJobs(session, [...sizes.keys()], 'plain', { sizeOf: (id) => sizes.get(id) ?? 0 })
  return views.flatMap((view) =>
    view === null || states?.includes(view.job.state) === false ? [] : { ...view.job, payload: '', output: null },
  )
}

/** The scan counts below which the next round widens its time range, and above which it narrows the range. */
const FEW_SCANNED = 2_000
const MANY_SCANNED = 10_000
const JOBS_PER_QUEUE_MIN = 10

/** Merges the scans of all queues. */
class ScanMerger {
  scannedCount = 0
  private pickedBytes = 0
  private readonly scans: readonly QueueScan[]
  /** A factor that widens the time range of a round when few jobs match. */
  private rangeFactor = 1

  constructor(
    private readonly session: RedisSession,
    private readonly filter: Filter,
    scans: readonly QueueScan[],
  ) {
    this.scans = scans.filter(({ before }) => before > 0)
  }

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
      const [first, ...others] = scan.matches
      if (first === undefined) return false
      if (picked.length >= limit) return true
      picked.push(first)
      this.pickedBytes += first.bytes
      scan.matches = others
    }
    return true
  }

  /** Continues the scan of every queue that may hold one of the next `count` jobs. */
  async readMore(count: number): Promise<void> {
    const unfinished = this.scans.filter((scan) => !isExhausted(scan))
    const creationTimes = unfinished.map(nextCreatedAt).sort((a, b) => b - a)
    const [newest = 0, oldestNeeded = 0] = [creationTimes[0], creationTimes[count - 1]]
    // Jobs older than the next job of the `count`-th queue are not needed, unless the filter rejects newer ones. An
    // infinite time belongs to a queue that has not been read yet, so no bound is known.
    const since =
      newest === Number.POSITIVE_INFINITY ? 0 : Math.max(0, newest - (newest - oldestNeeded + 1) * this.rangeFactor)
    const activeScans = unfinished.filter((scan) => scan.matches.length === 0 && scan.createdBy >= since)
    // Most queued jobs are in `fifo` and always match, so the first round assumes that matches are common.
    const { type, sources } = this.filter
    const isRare = isFiltering(this.filter) && (type !== '' || !sources.includes(Source.FIFO) || this.scannedCount > 0)
    // Read twice the average share from each queue. A queue that contributes more is read again in the next round.
    const jobsPerQueue = Math.min(count, Math.max(JOBS_PER_QUEUE_MIN, Math.ceil((2 * count) / activeScans.length)))
    const request = { ...this.filter, count: isRare ? count : jobsPerQueue, since, isRare }
    const scanCounts = await Promise.all(activeScans.map((scan) => continueScan(this.session, scan, request)))
    const scanned = scanCounts.reduce((sum, each) => sum + each, 0)
    this.scannedCount += scanned
    if (scanned < FEW_SCANNED) this.rangeFactor *= 4
    else if (scanned > MANY_SCANNED) this.rangeFactor = Math.max(1, this.rangeFactor / 4)
  }

  get cursor(): string | null {
    const { next } = this
    if (next === null) return null
    const activeScans = this.scans.filter((scan) => !isExhausted(scan))
    return writeCursor(
      activeScans.map((scan) => [scan.queue, continueBefore(scan)]),
      { createdBy: nextCreatedAt(next), queue: next.queue, before: continueBefore(next) },
    )
  }
}

const isExhausted = ({ matches, before }: QueueScan): boolean => matches.length === 0 && before === 0
const nextCreatedAt = ({ matches, createdBy }: QueueScan): number => matches[0]?.createdAt ?? createdBy
const continueBefore = ({ matches, before }: QueueScan): number =>
  matches[0] === undefined ? before : matches[0].sequence + 1
