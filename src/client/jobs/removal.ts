/** Deletes jobs and all their data before retention would: one job by id, or the jobs of a queue by state and age. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { Reply } from '../../backends/protocol/index.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { JobId, JobState } from '../../core/job.ts'
import { parseName, refuseUnknown } from '../../core/options/config.ts'
import { type Duration, parseDuration } from '../../core/time/duration.ts'
import { notFound } from '../results/result-outcome.ts'
import type { ResultWaiters } from '../results/result-waiters.ts'
import { isJobId } from './job-id.ts'
import { parseStates } from './job-list.ts'

/** Selects the jobs that `purge()` deletes. */
export interface PurgeOptions {
  /** The states of the jobs to delete. Any state except `running`. */
  readonly state: JobState | readonly JobState[] | 'succeeded' | 'canceled' | 'failed'
  /**
   * Only jobs that finished at least this long ago. For unfinished jobs, the age counts from the enqueue. Default: any
   * age.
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
}

export class Removal {
  readonly #context: RemovalContext

  constructor(context: RemovalContext) {
    this.#context = context
  }

  async remove(id: JobId): Promise<void> {
    const { namespace, backend, results } = this.#context
    if (!isJobId(id)) throw notFound(id, namespace)
    // Check first that the job exists, because a resend after a lost reply reports `not_found` for a job that it
    // removed.
    const { states } = await backend.ask('job.states', { ids: [id] })
    const { outcomes } = await backend.ask('job.remove', { ids: [id] })
    if (outcomes[0] === 'running') throw jobRunningError(id)
    if (outcomes[0] === 'not_found' && states[0] === null) throw notFound(id, namespace)
    results.notify(id)
  }

  async purge(name: string, options: Partial<PurgeOptions> = {}): Promise<number> {
    const queue = parseName(name, 'queue')
    refuseUnknown(options, PURGE_OPTIONS, 'options')
    if (options.state === undefined) throw missingStateError()
    const states = parseStates(options.state)
    if (states.includes('running')) throw runningStateError()
    const olderThanMs = options.olderThan === undefined ? 0 : parseDuration(options.olderThan, 'olderThan')
    let removed = 0
    let cursor: string | null = null
    do {
      const request = { queue, states, olderThanMs, limit: PURGE_BATCH_SIZE, cursor }
      const reply: Reply<'queue.purge'> = await this.#context.backend.ask('queue.purge', request)
      removed += reply.removed
      cursor = reply.cursor
    } while (cursor !== null)
    return removed
  }
}

function jobRunningError(jobId: JobId): HoldfastError {
  const state: JobState = 'running'
  const problem = 'the job is running; cancel it first, with force if its handler does not stop, then remove it'
  return new HoldfastError('INVALID_STATE', problem, { details: { jobId, state } })
}

const runningStateError = (): HoldfastError =>
  new HoldfastError('INVALID_STATE', 'state: running jobs cannot be removed; cancel them first', {
    details: { field: 'state' },
  })

const missingStateError = (): HoldfastError =>
  new HoldfastError(
    'INVALID_STATE',
    "state is missing: pass the states to delete, such as { state: ['completed', 'dlq'] }",
    {
      details: { field: 'state' },
    },
  )
