/** Deletes jobs and all their data before retention would: one job by id, or the jobs of a queue by state and age. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { Reply } from '../../backends/protocol/index.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { JobId, JobState } from '../../core/job.ts'
import { parseName, refuseUnknown } from '../../core/options/config.ts'
import { type Duration, parseDuration } from '../../core/time/duration.ts'
import type { Engine } from '../../worker/engine.ts'
import type { HookTrigger } from '../hooks/hook-trigger.ts'
import { notFound } from '../results/result-outcome.ts'
import type { ResultWaiters } from '../results/result-waiters.ts'
import { isJobId } from './job-id.ts'
import { parseStates } from './job-list.ts'

/** Selects the jobs that `purge()` deletes. */
export interface PurgeOptions {
  /** The states of the jobs to delete. Any state except `running`. */
  readonly state: JobState | readonly JobState[] | 'succeeded' | 'canceled' | 'failed'
  /**
   * Only jobs that finished at least this long ago. For an unfinished job, the age is measured from when it was
   * enqueued. Default: any age.
   */
  readonly olderThan?: Duration
}

const PURGE_OPTIONS = new Set(['state', 'olderThan'])
/** Jobs per store call. Each call blocks other clients for a few milliseconds. */
const PURGE_BATCH_SIZE = 200

export interface RemovalContext {
  readonly namespace: string
  readonly backend: BackendActor
  readonly results: ResultWaiters
  readonly hooks: HookTrigger
}

const isFailed = (state: JobState | null | undefined): boolean => state === 'dlq' || state === 'cancelled'

export async function removeJob(id: JobId, { namespace, backend, results, hooks }: RemovalContext): Promise<void> {
  if (!isJobId(id)) throw notFound(id, namespace)
  // Check first that the job exists, because a resend after a lost reply reports `not_found` for a job that it
  // removed.
  const { states } = await backend.ask('job.states', { ids: [id] })
  // A hook job is built from the job's record, so a job that has just failed must get it before the record is deleted.
  if (isFailed(states[0])) await hooks.enqueueBeforeRemoval(id)
  const { outcomes } = await backend.ask('job.remove', { ids: [id] })
  if (outcomes[0] === 'running') {
    const problem = 'the job is running; cancel it first, with force if its handler does not stop, then remove it'
    throw invalidState(problem, { jobId: id, state: 'running' })
  }
  if (outcomes[0] === 'not_found' && states[0] === null) throw notFound(id, namespace)
  results.notify(id)
}

export async function purgeJobs(
  { backend, dependencyResolver }: Pick<Engine, 'backend' | 'dependencyResolver'>,
  name: string,
  options: Partial<PurgeOptions> = {},
): Promise<number> {
  const queue = parseName(name, 'queue')
  refuseUnknown(options, PURGE_OPTIONS, 'options')
  if (options.state === undefined)
    throw invalidState("state is missing: pass the states to delete, such as { state: ['completed', 'dlq'] }")
  const states = parseStates(options.state)
  if (states.includes('running')) throw invalidState('state: running jobs cannot be removed; cancel them first')
  const olderThanMs = options.olderThan === undefined ? 0 : parseDuration(options.olderThan, 'olderThan')
  // Enqueue the pending hook jobs first, as `removeJob` does.
  if (states.some(isFailed)) await dependencyResolver.processDue()
  let removed = 0
  let cursor: string | null = null
  do {
    const request = { queue, states, olderThanMs, limit: PURGE_BATCH_SIZE, cursor }
    const reply: Reply<'queue.purge'> = await backend.ask('queue.purge', request)
    removed += reply.removed
    cursor = reply.cursor
  } while (cursor !== null)
  return removed
}

const invalidState = (problem: string, details: Record<string, unknown> = { field: 'state' }): HoldfastError =>
  new HoldfastError('INVALID_STATE', problem, { details })
