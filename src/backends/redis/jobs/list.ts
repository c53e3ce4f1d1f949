/**
 * Lists jobs newest first, from one queue or merged from all. Each queue has its own order, and the merge takes the
 * queue with the newest next job. A queue is read only as far as it can contribute to the page.
 */
import type { Clock } from '../../../core/clock.ts'
import type { Reply, Request, StoredJob } from '../../protocol/index.ts'
import type { RedisSession } from '../session.ts'
import {
  type Candidate,
  continueScan,
  type Filter,
  filterOf,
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

export async function listJobs(
  { session, clock }: ListContext,
  query: Request<'job.list'>,
  queues: readonly string[],
): Promise<Reply<'job.list'>> {
  const deadline = clock.monotonic() + (query.budgetMs ?? Number.POSITIVE_INFINITY)
  const filter = filterOf(query)
  const place = query.cursor === null ? null : readCursor(query.cursor)
  const merge = new Merge(session, filter, await openScans(session, queues, { place, sources: filter.sources }))
  const jobs: StoredJob[] = []
  let isOver = false
  do {
    const picked: Candidate[] = []
    const remaining = query.limit - jobs.length
    // Reading one extra job shows whether there is a next page.
    while (!merge.pick(picked, remaining) && !isOver) {
      await merge.readMore(remaining + 1 - picked.length)
      isOver = clock.monotonic() >= deadline
    }
    jobs.push(...(await readPicked(session, picked, query)))
    // Some jobs may have been removed or changed state since the scan.
  } while (jobs.length < query.limit && merge.next !== null && !isOver)
  // Without a filter every scanned job matches, so the count is not reported.
  return { jobs, cursor: merge.cursor, ...(isFiltering(filter) && { looked: merge.looked }) }
}

async function readPicked(
  session: RedisSession,
  picked: readonly Candidate[],
  { states }: Request<'job.list'>,
): Promise<readonly StoredJob[]> {
  const sizes = new Map(picked.map(({ id, bytes }) => [id, bytes]))
  const views = await readJobs(session, [...sizes.keys()], 'plain', (id) => sizes.get(id) ?? 0)
  return views.flatMap((view) =>
    view === null || states?.includes(view.job.state) === false ? [] : { ...view.job, payload: '', output: null },
  )
}

/**
 * After a round that scanned few jobs the next one reaches further back in time, and after many it reaches less far.
 */
const FEW_SCANNED = 2_000
const MANY_SCANNED = 10_000
const SHARE_MIN = 10

/** Merges the scans of all queues. */
class Merge {
  looked = 0
  private readonly scans: readonly QueueScan[]
  /** A factor that widens the time range of a round when few jobs match. */
  private reach = 1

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
    for (const scan of this.scans) if (!isExhausted(scan) && (best === null || ageOf(scan) > ageOf(best))) best = scan
    return best
  }

  /** Picks jobs in order until there are `limit`. Returns false if more must be read first. */
  pick(picked: Candidate[], limit: number): boolean {
    for (let scan = this.next; scan !== null; scan = this.next) {
      const [first, ...others] = scan.found
      if (first === undefined) return false
      if (picked.length >= limit) return true
      picked.push(first)
      scan.found = others
    }
    return true
  }

  /** Continues the scan of every queue that may hold one of the next `count` jobs. */
  async readMore(count: number): Promise<void> {
    const ages = this.scans.filter((scan) => !isExhausted(scan)).map(ageOf)
    ages.sort((a, b) => b - a)
    const [newest = 0, last = 0] = [ages[0], ages[count - 1]]
    const since = newest === Number.POSITIVE_INFINITY ? 0 : Math.max(0, newest - (newest - last + 1) * this.reach)
    const open = this.scans.filter((scan) => !isExhausted(scan) && scan.found.length === 0 && scan.createdBy >= since)
    // Most queued jobs are in `fifo` and always match, so the first round assumes that matches are common.
    const { type, sources } = this.filter
    const isRare = isFiltering(this.filter) && (type !== '' || !sources.includes('f') || this.looked > 0)
    // Read twice the average share from each queue. A queue that contributes more is read again in the next round.
    const share = Math.min(count, Math.max(SHARE_MIN, Math.ceil((2 * count) / open.length)))
    const request = { ...this.filter, count: isRare ? count : share, since, isRare }
    const scanCounts = await Promise.all(open.map((scan) => continueScan(this.session, scan, request)))
    const scanned = scanCounts.reduce((sum, each) => sum + each, 0)
    this.looked += scanned
    if (scanned < FEW_SCANNED) this.reach *= 4
    else if (scanned > MANY_SCANNED) this.reach = Math.max(1, this.reach / 4)
  }

  get cursor(): string | null {
    const { next } = this
    if (next === null) return null
    const open = this.scans.filter((scan) => !isExhausted(scan))
    return writeCursor(
      open.map((scan) => [scan.queue, placeOf(scan)]),
      { createdBy: ageOf(next), queue: next.queue, before: placeOf(next) },
    )
  }
}

const isExhausted = ({ found, before }: QueueScan): boolean => found.length === 0 && before === 0
const ageOf = ({ found, createdBy }: QueueScan): number => found[0]?.createdAt ?? createdBy
const placeOf = ({ found, before }: QueueScan): number => (found[0] === undefined ? before : found[0].sequence + 1)
