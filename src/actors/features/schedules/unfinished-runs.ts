/** Finds the unfinished jobs of a schedule, including the jobs that are chained after its runs. */
import type { Reply } from '../../../backends/protocol/index.ts'
import { isTerminal, JOB_STATES, type JobId, type JobState } from '../../../core/job.ts'
import { originOf } from '../../../core/origin.ts'
import type { JobTemplate, Schedule } from '../../../rules/schedules/schedule.ts'
import type { ActorServices, BackendActor } from '../../kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../kernel/job-reads.ts'
import { childrenOf } from '../../kernel/store-reads.ts'

/** The maximum chain depth to follow. A longer chain counts as finished if it has finished up to this depth. */
const DEPTH_MAX = 1_000

/** Replaces each finished job by its unfinished descendants. Keeps the order, because replays start in this order. */
export async function findUnfinishedJobs(backend: BackendActor, ids: readonly JobId[]): Promise<readonly JobId[]> {
  const unfinished = new Set<JobId>()
  let candidates = [...new Set(ids)]
  for (let depth = 0; depth < DEPTH_MAX; depth += 1) {
    const unchecked = candidates.filter((id) => !unfinished.has(id))
    if (unchecked.length === 0) break
    const { states } = await backend.ask('job.states', { ids: unchecked })
    const finishedIds: JobId[] = []
    unchecked.forEach((id, index) => {
      const state = states[index] ?? null
      // A job that no longer exists has finished and has no waiting children.
      if (state === null) return
      if (isTerminal(state)) finishedIds.push(id)
      else unfinished.add(id)
    })
    const children = await childrenByParent(backend, finishedIds)
    candidates = [...new Set(candidates.flatMap((id) => (unfinished.has(id) ? [id] : (children.get(id) ?? []))))]
  }
  return candidates.filter((id) => unfinished.has(id))
}

/**
 * Returns whether a unique job would be dropped as a duplicate now. The store enforces the key in any case, but does
 * not tell the schedule, which must count or postpone the tick.
 */
export async function isKeyTaken(backend: BackendActor, { queue, type, deduplication }: JobTemplate): Promise<boolean> {
  if (deduplication === undefined) return false
  const { ids } = await backend.ask('job.keyHolders', { queue, type, key: deduplication.key })
  if (ids.length === 0 || deduplication.kind === 'throttle') return ids.length > 0
  return (await backend.ask('job.states', { ids })).states.some((state) => state !== null && !isTerminal(state))
}

async function childrenByParent(
  backend: BackendActor,
  finishedIds: readonly JobId[],
): Promise<ReadonlyMap<JobId, readonly JobId[]>> {
  if (finishedIds.length === 0) return new Map()
  const { jobs } = await backend.ask('job.get', { ids: finishedIds, ...WITHOUT_VALUES })
  const existingJobs = jobs.filter((job) => job !== null)
  return new Map(await Promise.all(existingJobs.map(async (job) => [job.id, await childrenOf(job, backend)] as const)))
}

const UNFINISHED_STATES = JOB_STATES.filter((state) => !isTerminal(state))
/** In the order in which jobs move, so that a job that moves between two searches is still found. */
const SEARCHES: readonly { readonly states: readonly JobState[]; readonly pages: number }[] = [
  { states: UNFINISHED_STATES, pages: 10 },
  // A deep backlog can fill the first search.
  { states: ['running'], pages: 10 },
  // Their descendants may be unfinished.
  { states: ['completed'], pages: 1 },
]
const PAGE = { limit: 100, timeLimitMs: 200 }

/**
 * Searches the schedule's queue for its unfinished jobs. A schedule only tracks its jobs while overlap is forbidden, so
 * this search provides the first list. It is bounded, because it delays `hf.schedule()`.
 */
export async function searchUnfinished(
  { backend, warn }: Pick<ActorServices, 'backend' | 'warn'>,
  scheduleId: string,
  { plan, progress }: Schedule,
): Promise<readonly JobId[]> {
  const { queue, type } = plan.job
  const ids = [...progress.running, ...(progress.lastJobId === null ? [] : [progress.lastJobId])]
  for (const { states, pages } of SEARCHES) {
    let cursor: string | null = null
    for (let page = 0; page === 0 || (page < pages && cursor !== null); page += 1) {
      const reply: Reply<'job.list'> = await backend.ask('job.list', { queue, type, states, cursor, ...PAGE })
      for (const { id, state, metadata } of reply.jobs) {
        const origin = originOf(metadata)?.schedule
        // A replay adds itself to the list when its next attempt starts.
        const addsItself = origin?.replayedAt !== undefined && state !== 'running' && state !== 'completed'
        if (origin?.id === scheduleId && !addsItself) ids.push(id)
      }
      cursor = reply.cursor
    }
    if (cursor !== null && states === UNFINISHED_STATES)
      warn(
        { code: 'SCHEDULE_OVERLAP_UNCHECKED', schedule_id: scheduleId, queue, type },
        'the queue has too many unfinished jobs to search them all, so jobs that this schedule enqueued earlier may overlap its next runs. If it has such jobs, pause the schedule until they have finished',
      )
  }
  return findUnfinishedJobs(backend, ids)
}
