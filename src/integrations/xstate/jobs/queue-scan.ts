/**
 * Finds the jobs of a queue that have run since the previous poll. Stores list jobs by enqueue time, so a short job
 * with a low priority, of another tenant or with a long delay can finish far from the top of any list. The scan
 * therefore watches the oldest unfinished jobs by id. Every other job that can have run is newer than those, and the
 * lists are read back to that time.
 */
import { storeTime } from '../../../actors/kernel/store-reads.ts'
import type { ListQuery, Reply, StoredJob } from '../../../backends/protocol/index.ts'
import { UNFINISHED_STATES } from '../../../client/jobs/list-pages.ts'
import { isTerminal, type JobId } from '../../../core/job.ts'
import type { InspectionHost } from '../inspection/polling.ts'

/** The most jobs that one poll adds to the inspector. */
export const SAMPLE_JOBS = 50
const PAGE_JOBS = 100
/** In a queue that runs in order, the first job of a list is already older than the watched ones. */
const FIRST_PAGE_JOBS = 10
const LIST_TIME_LIMIT_MS = 50
const LIST_JOBS_MAX = 1_000
/** A change becomes visible when it is committed, which can be later than its timestamp. */
const COMMIT_LAG_MS = 5_000
/** In the order of a job's life, so that the later record of a job replaces the earlier one. */
const LISTS: readonly Pick<ListQuery, 'states' | 'startedHint'>[] = [
  { states: ['running'] },
  { states: ['scheduled'], startedHint: true },
  // Failures have a list of their own, so that completed jobs do not hide them.
  { states: ['retry_wait', 'dlq'] },
  { states: ['completed', 'cancelled'] },
]

export interface Scan {
  /** The latest record of every job that the scan has read. */
  readonly jobs: ReadonlyMap<JobId, StoredJob>
  /** The jobs that have run or finished since the previous scan, failures first. */
  readonly moved: readonly StoredJob[]
  /** Jobs to show if there is room: all jobs of a short queue, and at first the latest jobs that have run. */
  readonly extras: readonly StoredJob[]
  /** False if a list was too long to be read far enough. */
  readonly isComplete: boolean
  /** Call this once the jobs are reported. Otherwise the next scan finds them again. */
  commit(): void
}

interface ListPart {
  readonly jobs: readonly StoredJob[]
  readonly isComplete: boolean
}

/** The jobs of one batch have the same creation time, and their ids ascend. */
type Age = Pick<StoredJob, 'createdAt' | 'id'>

interface Baseline {
  readonly firstAt: number
  readonly at: number
  readonly watched: readonly JobId[]
  /** Every unfinished job outside of `watched` is newer than this. */
  readonly horizon: Age
}

const ageAt = (createdAt: number): Age => ({ createdAt, id: '' })
const isNewer = (a: Age, b: Age): boolean => (a.createdAt === b.createdAt ? a.id > b.id : a.createdAt > b.createdAt)
const versionOf = ({ state, leaseEpoch }: StoredJob): string => `${state} ${leaseEpoch}`
const hasRun = ({ state, leaseEpoch }: StoredJob): boolean => leaseEpoch !== null || isTerminal(state)

/** A sample takes the lowest ranks first. */
function rankOf({ state, lastFailure }: StoredJob): number {
  if (state === 'dlq') return 0
  if (state === 'cancelled') return 4
  if (lastFailure !== null) return 1
  return state === 'running' ? 2 : 3
}

export class QueueScanner {
  #baseline: Baseline | undefined
  /** The recent changes that earlier scans have found. */
  readonly #known = new Map<JobId, { readonly version: string; readonly at: number }>()

  constructor(
    private readonly queue: string,
    private readonly reader: InspectionHost['reader'],
    private readonly readJobs: (ids: readonly JobId[]) => Promise<readonly StoredJob[]>,
  ) {}

  async scan(): Promise<Scan> {
    const [now, front] = await Promise.all([
      storeTime({ backend: this.reader }),
      this.#list({ states: UNFINISHED_STATES, isOldestFirst: true }, null, PAGE_JOBS),
    ])
    const previous = this.#baseline ?? { firstAt: now, at: now, watched: [], horizon: ageAt(Number.POSITIVE_INFINITY) }
    // A job that moves from one list to another during these reads is found by the next scan.
    const lists = await Promise.all(LISTS.map((list) => this.#readBack(list, previous)))
    const jobs = new Map([front, ...lists].flatMap((list) => list.jobs).map((job) => [job.id, job]))
    const isComplete = lists.every((list) => list.isComplete)
    for (const job of await this.readJobs(previous.watched.filter((id) => !jobs.has(id)))) jobs.set(job.id, job)

    const since = previous.at - COMMIT_LAG_MS
    const changedAt = (job: StoredJob): number =>
      job.state === 'running' ? now : Math.max(job.updatedAt, job.finishedAt ?? 0)
    const ran = [...jobs.values()].filter(hasRun).sort((a, b) => changedAt(b) - changedAt(a))
    const recent = ran.filter((job) => changedAt(job) >= since).sort((a, b) => rankOf(a) - rankOf(b))
    const moved = recent.filter(
      (job) => changedAt(job) >= previous.firstAt && this.#known.get(job.id)?.version !== versionOf(job),
    )
    const isShort = front.cursor === null && front.jobs.length <= SAMPLE_JOBS
    const waiting = isShort ? front.jobs.map((job) => jobs.get(job.id) ?? job) : []
    const extras = this.#baseline === undefined ? [...recent, ...waiting, ...ran] : waiting
    const commit = (): void => {
      const horizon = front.cursor === null ? ageAt(now - COMMIT_LAG_MS) : (front.jobs.at(-1) ?? ageAt(0))
      this.#baseline = { firstAt: previous.firstAt, at: now, watched: front.jobs.map(({ id }) => id), horizon }
      for (const job of recent) this.#known.set(job.id, { version: versionOf(job), at: changedAt(job) })
      for (const [id, { at }] of this.#known) if (at < since) this.#known.delete(id)
    }
    return { jobs, moved, extras, isComplete, commit }
  }

  /** Reads a list from its newest job back to the horizon, within the limits. */
  async #readBack(list: (typeof LISTS)[number], { at, horizon }: Baseline): Promise<ListPart> {
    const jobs: StoredJob[] = []
    let cursor: string | null = null
    for (let limit = this.#baseline === undefined ? PAGE_JOBS : FIRST_PAGE_JOBS; ; limit = PAGE_JOBS) {
      const page: Reply<'job.list'> = await this.#list(list, cursor, limit)
      jobs.push(...page.jobs)
      cursor = page.cursor
      const last = page.jobs.at(-1)
      const isComplete = cursor === null || (last !== undefined && !isNewer(last, horizon))
      // Completed jobs come last in a sample, so more of them would not be shown.
      const fillsSample =
        jobs.filter((job) => job.state === 'completed' && (job.finishedAt ?? 0) > at).length > SAMPLE_JOBS
      // A short page means that the store has reached its time limit.
      if (isComplete || fillsSample || page.jobs.length < limit || jobs.length >= LIST_JOBS_MAX)
        return { jobs, isComplete }
    }
  }

  #list(
    filter: Pick<ListQuery, 'states' | 'isOldestFirst'>,
    cursor: string | null,
    limit: number,
  ): Promise<Reply<'job.list'>> {
    const { queue } = this
    return this.reader.ask('job.list', { ...filter, queue, type: null, cursor, limit, timeLimitMs: LIST_TIME_LIMIT_MS })
  }
}
