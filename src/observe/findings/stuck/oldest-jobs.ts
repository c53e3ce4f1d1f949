/**
 * Searches for the oldest job of each queue and type in a state. Every page excludes the types that were already found,
 * so a numerous type takes one page. No index has the type, though, and the store scans past that type's jobs. A search
 * that runs out of pages or time therefore continues in the client's next check.
 */
import type { BackendActor } from '../../../actors/kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../../actors/kernel/job-reads.ts'
import type { StoredJob } from '../../../backends/protocol/index.ts'
import type { JobId, JobState } from '../../../core/job.ts'
import { STUCK_MS, typeKey } from '../../../core/suspect-jobs.ts'
import { batchesOf } from '../../../core/values/chunks.ts'
import type { ScanBudget } from '../scan-budget.ts'

const PAGE_JOBS = 200
/** A queue's page is often all of one type, so it has only this many jobs for each type that the queue has shown. */
const JOBS_PER_TYPE = 5
const PAGE_MS = { ordinary: 200, huge: 50 } as const
const PAGES_MAX = 8
const CONCURRENT_QUEUES = 10
const ROUND_TRIPS_PER_PAGE = 3
const JOBS_PER_READ = 500

/** A queue, or null for all queues at once. */
type Scope = string | null

class Search {
  /** The scopes that the current pass has not finished. */
  #cursors = new Map<Scope, string | null>()
  #found = new Map<string, JobId>()
  /** The result of the last complete pass. It stands in for the types that the current pass has not reached. */
  #previous: ReadonlyMap<string, JobId> = new Map()
  #completedAt = Number.NEGATIVE_INFINITY
  /** True if a pass has ended in this round. A round lasts until every state has had a complete pass. */
  isDoneForRound = false

  constructor(
    readonly state: JobState,
    private readonly backend: BackendActor,
  ) {}

  get isRunning(): boolean {
    return this.#cursors.size > 0
  }

  isRecent(nowMs: number): boolean {
    return Math.abs(nowMs - this.#completedAt) < STUCK_MS
  }

  get scopes(): readonly Scope[] {
    return [...this.#cursors.keys()]
  }

  get ids(): Iterable<JobId> {
    return new Map([...this.#previous, ...this.#found]).values()
  }

  start(queues: readonly string[]): void {
    // Merging the queues would scan each of them again for every page.
    const scopes = this.backend.backend.limits.listsByQueue ? queues : [null]
    this.#previous = new Map([...this.#previous, ...this.#found])
    this.#found = new Map()
    this.#cursors = new Map(scopes.map((scope) => [scope, null]))
  }

  /** Adds the oldest jobs of new types to `listed`. A page is `short` if it has run out of time. */
  async readPage(queue: Scope, timeLimitMs: number, check: Check): Promise<'full' | 'short' | 'last'> {
    const { nowMs, listed, budget } = check
    const [cursors, found, cursor] = [this.#cursors, this.#found, this.#cursors.get(queue)]
    if (cursor === undefined) return 'last'
    const exceptTypes = [...found.keys()].filter((key) => queue === null || key.startsWith(`${queue}/`))
    const limit = queue === null ? PAGE_JOBS : Math.min(PAGE_JOBS, JOBS_PER_TYPE * (exceptTypes.length + 1))
    const page = { type: null, isOldestFirst: true, limit, timeLimitMs } as const
    const reply = await this.backend.ask('job.list', { ...page, queue, states: [this.state], cursor, exceptTypes })
    budget?.countPage(reply)
    // The dashboard and `hf.findings()` can advance a search at the same time.
    if (cursors !== this.#cursors || cursors.get(queue) !== cursor) return 'short'
    const old = reply.jobs.filter(({ createdAt }) => nowMs - createdAt >= STUCK_MS)
    for (const job of old) {
      if (found.has(typeKey(job))) continue
      found.set(typeKey(job), job.id)
      listed.set(job.id, job)
    }
    // The queues take turns, so that a check soon has the oldest job of each.
    cursors.delete(queue)
    if (reply.cursor !== null && old.length === reply.jobs.length) {
      cursors.set(queue, reply.cursor)
      return old.length < limit ? 'short' : 'full'
    }
    if (!this.isRunning) {
      this.#previous = found
      this.#completedAt = nowMs
      this.isDoneForRound = true
    }
    return 'last'
  }
}

const searches = new WeakMap<BackendActor, readonly Search[]>()

/** True if the last check left old jobs unread that neither this round nor a recent search has covered. */
export const hasUnfinishedSearch = (backend: BackendActor, nowMs: number): boolean =>
  searches.get(backend)?.some((search) => search.isRunning && !search.isDoneForRound && !search.isRecent(nowMs)) ??
  false

interface SearchRequest {
  readonly backend: BackendActor
  readonly nowMs: number
  /** The states to search, each with the queues that may have an old job in it. */
  readonly queuesByState: ReadonlyMap<JobState, readonly string[]>
  /** Set if the backlog is huge. */
  readonly budget: ScanBudget | null
  /** True if the caller waits for the whole of an ordinary backlog, unless a recent search has covered it. */
  readonly canWait: boolean
}

interface Check extends SearchRequest {
  /** The jobs that this check has read, and need not read again. */
  readonly listed: Map<JobId, StoredJob>
}

/** A job that an earlier check has found may have changed its state. */
export async function searchOldestJobs(request: SearchRequest): Promise<readonly StoredJob[]> {
  const { backend, queuesByState, budget } = request
  // This ends the searches of all other states, which would otherwise stay unfinished.
  const current = [...queuesByState.keys()].map(
    (state) => searches.get(backend)?.find((search) => search.state === state) ?? new Search(state, backend),
  )
  searches.set(backend, current)
  if (current.every(({ isDoneForRound }) => isDoneForRound)) for (const search of current) search.isDoneForRound = false
  const listed = new Map<JobId, StoredJob>()
  const check = { ...request, listed }
  if (budget === null) await Promise.all(current.map((search) => searchOrdinary(search, check)))
  else await searchHuge(current, budget, check)
  const earlierIds = current.flatMap(({ ids }) => [...ids]).filter((id) => !listed.has(id))
  return [...(await readJobs(earlierIds, backend)), ...listed.values()]
}

async function searchOrdinary(search: Search, check: Check): Promise<void> {
  const mustFinish = check.canWait && !search.isRecent(check.nowMs)
  if (mustFinish || !search.isRunning) search.start(check.queuesByState.get(search.state) ?? [])
  const searchIn = async (scope: Scope): Promise<void> => {
    for (let pages = 0; mustFinish || pages < PAGES_MAX; pages += 1) {
      const page = await search.readPage(scope, PAGE_MS.ordinary, check)
      if (page === 'last' || (page === 'short' && !mustFinish)) return
    }
  }
  for (const batch of batchesOf(search.scopes, CONCURRENT_QUEUES)) await Promise.all(batch.map(searchIn))
}

/** The states take turns, so that a long backlog in one of them hides no other. */
async function searchHuge(all: readonly Search[], budget: ScanBudget, check: Check): Promise<void> {
  for (const search of all) if (!search.isRunning) search.start(check.queuesByState.get(search.state) ?? [])
  while (all.some(({ isRunning }) => isRunning) && !budget.isSpent)
    for (const search of all) {
      const [scope] = search.scopes
      if (scope !== undefined)
        await budget.step(() => search.readPage(scope, PAGE_MS.huge, check), ROUND_TRIPS_PER_PAGE)
    }
}

/** Omits inputs, outputs, and the jobs that no longer exist. */
export async function readJobs(all: readonly JobId[], backend: BackendActor): Promise<readonly StoredJob[]> {
  const jobs: (StoredJob | null)[] = []
  for (const ids of batchesOf([...new Set(all)], JOBS_PER_READ))
    jobs.push(...(await backend.ask('job.get', { ids, ...WITHOUT_VALUES })).jobs)
  return jobs.filter((job) => job !== null)
}
