/**
 * Defines the view of an attempt that a handler's `ctx` and its steps need, and the helpers that they share for lost
 * leases, failure hooks and undecodable values. `JobActor` implements the view.
 */

import type { ClaimedJob } from '../../backends/protocol/index.ts'
import { isUnreadableError } from '../../backends/value/envelope.ts'
import { HoldfastError } from '../../core/errors.ts'
import { warnOfHookOverlap } from '../../core/hooks.ts'
import { originOf } from '../../core/origin.ts'
import type { Stopwatch } from '../../core/time/stopwatch.ts'
import type { Resources } from '../../definitions/resources.ts'
import type { AttemptEnvironment, Suspension } from './attempt.ts'
import type { AttemptUpdates } from './attempt-updates.ts'
import type { Activity } from './progress-watch.ts'

export interface AttemptOwner {
  /** Absent unless the client has a blob store. */
  readonly blobs?: {
    readonly waits: Stopwatch
    /** See `AttemptBlobs.send`. */
    send<T>(call: () => Promise<T>, isUrgent: boolean): Promise<T>
  }
  readonly job: ClaimedJob
  readonly env: AttemptEnvironment
  readonly isOver: boolean
  readonly updates: AttemptUpdates
  /** Why the attempt was aborted, or null if it was not. After LEASE_LOST, nothing more can be written for the job. */
  readonly abortedBy: HoldfastError | null
  /** The progress that earlier runs have stored, or undefined. It is set before the handler starts. */
  readonly lastProgress: unknown
  /** Null unless the job definition has a `progressTimeout`. */
  readonly activity: Activity | null
  /** The named devices that an inline handler holds, by resource, or null. */
  readonly devices: Resources | null
  signal(): AbortSignal
  /** Returns the attempt's temporary folder. Must not be called once the attempt is over. */
  tempDir(): Promise<string>
  /** Aborts the attempt. With `suspension`, the attempt ends immediately, without waiting for the handler. */
  abort(reason: HoldfastError, suspension?: Suspension): void
  /**
   * Called after a failure. Aborts the attempt if the signal of a shutdown has ended one of its programs, so that the
   * failure is not stored. Resolves once that is known, and returns null if no program got a signal.
   */
  abortIfSignalled?(): Promise<void> | null
}

/** A lease token starts with `<epoch>:`. The epoch grows with every claim of the job. */
export function leaseEpochOf(job: Pick<ClaimedJob, 'token'>): number {
  return Number(job.token.slice(0, job.token.indexOf(':')))
}

export function leaseLost(job: ClaimedJob, reason: string): HoldfastError {
  return new HoldfastError('LEASE_LOST', `the lease on job ${job.id} was lost: ${reason}`, {
    details: { jobId: job.id, attempt: job.attempt },
  })
}

/** Only a sub-job has a caller that can catch its error, so other jobs do not store the properties of their errors. */
export const isSubJob = ({ job }: AttemptOwner): boolean => originOf(job.metadata)?.invokedBy !== undefined

/**
 * Warns that code which outlives its attempt may overlap an `onDead` or `onCancelled` hook. A completed job runs
 * neither hook. A sub-job always warns, because it does not know its callers' hooks.
 */
export function warnIfHookMayOverlap({ env, job }: AttemptOwner, cause: string, hasCompleted = false): void {
  const { hooks = env.handlers.get(job)?.contract.hooks, invokedBy } = originOf(job.metadata) ?? {}
  if (invokedBy !== undefined || (hooks !== undefined && !hasCompleted)) warnOfHookOverlap(job.id, cause, env.warn)
}

/**
 * Requeues the job with a delay if `error` means that this worker cannot decode a stored value. The attempt ends at
 * once, so that a handler that catches the error cannot continue without the value.
 */
export function postponeIfUnreadable(owner: AttemptOwner, error: unknown): void {
  if (!isUnreadableError(error) || owner.isOver || owner.abortedBy?.code === 'LEASE_LOST') return
  owner.abort(error, { kind: 'release', delayMs: owner.env.unreadableJobs.report(owner.job, error) })
}
