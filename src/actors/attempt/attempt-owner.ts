/** What the `ctx` of a handler asks of the attempt that it belongs to. */
import type { ClaimedJob } from '../../backends/protocol/index.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { AttemptEnvironment, Leaving } from './attempt.ts'
import type { AttemptUpdates } from './attempt-updates.ts'

export interface AttemptOwner {
  readonly job: ClaimedJob
  readonly env: AttemptEnvironment
  readonly isOver: boolean
  readonly notes: AttemptUpdates
  /** Why it was told to end; with LEASE_LOST nothing more can be written for it. null: it was not. */
  readonly abortedBy: HoldfastError | null
  signal(): AbortSignal
  /** Tells it to end. With `leaving` it is over at once, and its handler is left where it is. */
  abort(reason: HoldfastError, leaving?: Leaving): void
}

export function leaseEpochOf(job: ClaimedJob): number {
  return Number(job.token.slice(0, job.token.indexOf(':')))
}

export function leaseLost(job: ClaimedJob, why: string): HoldfastError {
  return new HoldfastError('LEASE_LOST', `the lease of ${job.id} is gone: ${why}`, {
    details: { jobId: job.id, attempt: job.attempt },
  })
}
