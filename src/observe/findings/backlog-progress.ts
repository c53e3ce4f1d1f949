/** Decides whether a job's backlog makes progress. `explain` and the search for stalled jobs share this rule. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { ListQuery, SeriesBucket, StoredJob } from '../../backends/protocol/index.ts'
import type { JobRecord } from '../../core/job.ts'
import { mayRun } from '../../core/worker-handlers.ts'
import { slotsFor } from '../../core/worker-usage.ts'
import type { ListedWorker } from '../../worker/worker-list.ts'
import { GRACE_MS, LONG_WAIT_MS, workersServing } from './rules.ts'
import { typesFinishedSince } from './series-totals.ts'

const RIVALS_MAX = 5
const PAGE_JOBS = 100
const SEARCH = { timeLimitMs: 200, pages: 3 } as const

interface Backlog {
  readonly queue: string
  readonly type: string | null
  /** False selects the delayed jobs and retries that were due by `dueBy`. Only a claim makes them `queued`. */
  readonly isQueued: boolean
  readonly dueBy: number
  /** A `queued` job that was ready by this time may stand in for the oldest. */
  readonly frontReadyBy?: number
}

/** Returns undefined if the search did not finish. */
export async function readOldest(
  { queue, type, isQueued, dueBy, frontReadyBy }: Backlog,
  backend: BackendActor,
): Promise<StoredJob | null | undefined> {
  const states: ListQuery['states'] = isQueued ? ['queued'] : ['scheduled', 'retry_wait']
  const { timeLimitMs, pages } = SEARCH
  const limit = isQueued ? 1 : PAGE_JOBS
  let query: ListQuery = { queue, type, states, isOldestFirst: true, limit, timeLimitMs, cursor: null }
  if (isQueued && frontReadyBy !== undefined) query = { ...query, frontReadyBy }
  for (let page = 0; page < pages; page += 1) {
    const { jobs, cursor } = await backend.ask('job.list', query)
    const job = jobs.find(({ runAt }) => isQueued || runAt <= dueBy)
    if (job !== undefined || cursor === null) return job ?? null
    query = { ...query, cursor }
  }
  return undefined
}

interface Wait {
  readonly nowMs: number
  readonly workers: readonly ListedWorker[]
  readonly minutes: readonly SeriesBucket[]
  /** A limit or busy workers hold the job back. */
  readonly isLimited: boolean
  /** Other jobs are known to be ahead. A skipped job or one with a key has no reliable position. */
  readonly isBehind: boolean
}

/** True if neither the job's type nor a type that is ahead of it has made progress for long. */
export async function isStalled(job: JobRecord, wait: Wait, backend: BackendActor): Promise<boolean> {
  const { nowMs, workers, minutes, isLimited, isBehind } = wait
  const { queue, state } = job
  const since = nowMs - (isLimited ? LONG_WAIT_MS : GRACE_MS)
  if (job.runAt > since) return false
  const moving = typesFinishedSince(minutes, queue, since)
  if (!isLimited) for (const type of await readRunningTypes(queue, nowMs, backend)) moving.add(type)
  if (moving.has(job.type)) return false
  const capable = workersServing(queue, workers).filter((worker) => mayRun(worker, job))
  // Workers with short jobs can seem idle in every heartbeat. A type that lacks capacity cannot be what occupies them.
  const competes = (type: string): boolean =>
    capable.some((it) => mayRun(it, { queue, type }) && (isLimited || slotsFor(it, { queue, type }).free > 0))
  for (const type of [...moving].filter(competes).slice(0, RIVALS_MAX)) {
    if (isBehind) return false
    const rival = await readOldest({ queue, type, isQueued: state === 'queued', dueBy: nowMs }, backend)
    if (rival && (rival.priority - job.priority || job.runAt - rival.runAt) >= 0) return false
  }
  return (await backend.ask('job.states', { ids: [job.id] })).states[0] === state
}

/**
 * The statistics lack the attempts that are still running, and those that have suspended. An attempt counts for as long
 * as a batch can take to fill, so one that hangs cannot hide a stalled backlog forever.
 */
async function readRunningTypes(queue: string, nowMs: number, backend: BackendActor): Promise<readonly string[]> {
  const query: ListQuery = { queue, type: null, states: ['running'], limit: PAGE_JOBS, cursor: null }
  const { jobs } = await backend.ask('job.list', query)
  return jobs.flatMap(({ type, startedAt }) => (nowMs - (startedAt ?? nowMs) < LONG_WAIT_MS ? type : []))
}
