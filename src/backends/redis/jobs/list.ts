/**
 * Pages of jobs, newest first, of one queue or merged from all. Each queue has its own order: the one whose next job is youngest goes first, and of a queue
 * no more is read than may come onto the page.
 */
import type { Clock } from '../../../core/clock.ts'
import type { Reply, Request, StoredJob } from '../../protocol/index.ts'
import type { RedisSession } from '../session.ts'
import { readCursor, writeCursor } from './list-cursor.ts'
import { type Candidate, type Front, isSieve, openFronts, readOn, type Sieve, sieveOf } from './list-queue.ts'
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
  const endsAt = clock.monotonic() + (query.budgetMs ?? Number.POSITIVE_INFINITY)
  const sieve = sieveOf(query)
  const place = query.cursor === null ? null : readCursor(query.cursor)
  const merge = new Merge(session, sieve, await openFronts(session, queues, { place, sources: sieve.sources }))
  const jobs: StoredJob[] = []
  let isOver = false
  do {
    const picked: Candidate[] = []
    const room = query.limit - jobs.length
    // One more than there is room for tells whether there is a next page.
    while (!merge.pick(picked, room) && !isOver) {
      await merge.readMore(room + 1 - picked.length)
      isOver = clock.monotonic() >= endsAt
    }
    jobs.push(...(await readPicked(session, picked, query)))
    // Some may have gone, or moved on to another state, since they were found.
  } while (jobs.length < query.limit && merge.next !== null && !isOver)
  // Without a sieve each one that was looked at fits.
  return { jobs, cursor: merge.cursor, ...(isSieve(sieve) && { looked: merge.looked }) }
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

/** With fewer looks in one round the next one reaches further back, with more it does less so. */
const FEW_LOOKS = 2_000
const MANY_LOOKS = 10_000
const SHARE_MIN = 10

/** The order over all queues, as far as it is known. */
class Merge {
  looked = 0
  private readonly session: RedisSession
  private readonly sieve: Sieve
  private readonly fronts: readonly Front[]
  /** How much further back than it seems necessary is read on, where hardly anything fits. */
  private reach = 1

  constructor(session: RedisSession, sieve: Sieve, fronts: readonly Front[]) {
    this.session = session
    this.sieve = sieve
    this.fronts = fronts.filter(({ before }) => before > 0)
  }

  /** The queue whose next job is the youngest, the first by name of several; null: all are read to their ends. */
  get next(): Front | null {
    let best: Front | null = null
    for (const front of this.fronts) if (!isRead(front) && (best === null || ageOf(front) > ageOf(best))) best = front
    return best
  }

  /** Takes what comes next, up to `limit` in all. False: what comes then has to be read first. */
  pick(picked: Candidate[], limit: number): boolean {
    for (let front = this.next; front !== null; front = this.next) {
      const [first, ...others] = front.found
      if (first === undefined) return false
      if (picked.length >= limit) return true
      picked.push(first)
      front.found = others
    }
    return true
  }

  /** Reads on wherever one of the next `count` jobs may be. */
  async readMore(count: number): Promise<void> {
    const ages = this.fronts.filter((front) => !isRead(front)).map(ageOf)
    ages.sort((a, b) => b - a)
    const [newest = 0, last = 0] = [ages[0], ages[count - 1]]
    const since = newest === Number.POSITIVE_INFINITY ? 0 : Math.max(0, newest - (newest - last + 1) * this.reach)
    const open = this.fronts.filter((front) => !isRead(front) && front.found.length === 0 && front.madeBy >= since)
    // Most of what is ready has never been aside, so that the first round counts on it to fit.
    const { type, sources } = this.sieve
    const isRare = isSieve(this.sieve) && (type !== '' || !sources.includes('f') || this.looked > 0)
    // Twice its share of each queue: one that has more of the page is read on in the next round.
    const share = Math.min(count, Math.max(SHARE_MIN, Math.ceil((2 * count) / open.length)))
    const look = { ...this.sieve, count: isRare ? count : share, since, isRare }
    const looks = await Promise.all(open.map((front) => readOn(this.session, front, look)))
    const looked = looks.reduce((sum, each) => sum + each, 0)
    this.looked += looked
    if (looked < FEW_LOOKS) this.reach *= 4
    else if (looked > MANY_LOOKS) this.reach = Math.max(1, this.reach / 4)
  }

  get cursor(): string | null {
    const { next } = this
    if (next === null) return null
    const open = this.fronts.filter((front) => !isRead(front))
    return writeCursor(
      open.map((front) => [front.queue, placeOf(front)]),
      { madeBy: ageOf(next), queue: next.queue, before: placeOf(next) },
    )
  }
}

const isRead = ({ found, before }: Front): boolean => found.length === 0 && before === 0
const ageOf = ({ found, madeBy }: Front): number => found[0]?.madeAt ?? madeBy
const placeOf = ({ found, before }: Front): number => (found[0] === undefined ? before : found[0].sequence + 1)
