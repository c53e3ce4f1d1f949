/**
 * Finds the jobs of a queue that have run since the previous poll. Stores list jobs by enqueue time, so a short job
 * with a low priority, of another tenant or with a long delay can finish far from the top of any list. The scan
 * therefore watches the oldest unfinished jobs by id. Every other job that can have run is newer than those, and the
 * lists are read back to that time.
 */
import type { PacedReader } from '../../../actors/kernel/paced-reader.ts'
import { storeTime } from '../../../actors/kernel/store-reads.ts'
import type { ListQuery, Reply, StoredJob } from '../../../backends/protocol/index.ts'
import { UNFINISHED_STATES } from '../../../client/jobs/list-pages.ts'
import { isTerminal, type JobId } from '../../../core/job.ts'

/** The most jobs that one poll adds to the inspector. */
export const SAMPLE_JOBS = 50
const PAGE = { type: null, limit: 100, timeLimitMs: 50 } as const
const PAGES_MAX = 10
/** A change becomes visible when it is committed, which can be later than its timestamp. */
const COMMIT_LAG_MS = 5_000
/** In the order of a job's life, so that a job that moves between two reads is not missed. */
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

interface Baseline {
  readonly firstAt: number
  readonly at: number
  readonly watched: readonly JobId[]
  /** No unfinished job outside of `watched` was created before this time. */
  readonly createdFrom: number
}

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
    private readonly reader: PacedReader,
    private readonly readJobs: (ids: readonly JobId[]) => Promise<readonly StoredJob[]>,
  ) {}

  async scan(): Promise<Scan> {
    const now = await storeTime({ backend: this.reader })
    const previous = this.#baseline ?? { firstAt: now, at: now, watched: [], createdFrom: Number.POSITIVE_INFINITY }
    const front = await this.#list({ states: UNFINISHED_STATES, isOldestFirst: true }, null)
    const jobs = new Map(front.jobs.map((job) => [job.id, job]))
    let isComplete = true
    for (const list of LISTS) isComplete = (await this.#readBack(list, previous.createdFrom, jobs)) && isComplete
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
      const createdFrom = front.cursor === null ? now : (front.jobs.at(-1)?.createdAt ?? 0)
      this.#baseline = { firstAt: previous.firstAt, at: now, watched: front.jobs.map(({ id }) => id), createdFrom }
      for (const job of recent) this.#known.set(job.id, { version: versionOf(job), at: changedAt(job) })
      for (const [id, { at }] of this.#known) if (at < since) this.#known.delete(id)
    }
    return { jobs, moved, extras, isComplete, commit }
  }

  /** Adds the newest jobs of a list to `jobs`. Returns false if it has not reached the time `createdFrom`. */
  async #readBack(list: (typeof LISTS)[number], createdFrom: number, jobs: Map<JobId, StoredJob>): Promise<boolean> {
    let cursor: string | null = null
    for (let count = 0; count < PAGES_MAX; count += 1) {
      const page: Reply<'job.list'> = await this.#list(list, cursor)
      for (const job of page.jobs) jobs.set(job.id, job)
      cursor = page.cursor
      if (cursor === null || (page.jobs.at(-1)?.createdAt ?? createdFrom) < createdFrom) return true
      // The store has reached its time limit.
      if (page.jobs.length < PAGE.limit) break
    }
    return false
  }

  #list(filter: Pick<ListQuery, 'states' | 'isOldestFirst'>, cursor: string | null): Promise<Reply<'job.list'>> {
    return this.reader.ask('job.list', { ...PAGE, ...filter, queue: this.queue, cursor })
  }
}
