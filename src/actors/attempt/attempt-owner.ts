/**
 * Defines the view of an attempt that a handler's `ctx` and its steps need, and the helpers that they share for lost
 * leases and undecodable values. `JobActor` implements the view.
 */

import type { Ack, ClaimedJob } from '../../backends/protocol/index.ts'
import { isUnreadableError } from '../../backends/value/envelope.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { Failure } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import type { Stopwatch } from '../../core/time/stopwatch.ts'
import type { Resources } from '../../definitions/resources.ts'
import type { AttemptEnvironment, Refusal, Suspension } from './attempt.ts'
import type { AttemptUpdates, UploadListener } from './attempt-updates.ts'
import type { Activity } from './progress-watch.ts'

/** Keeps slow transfers of values that are stored outside of the store from failing an attempt. */
export interface Transfers extends UploadListener {
  /** Runs while the attempt waits for a call and the client transfers a value. */
  readonly waits: Stopwatch
  /** Runs a `ctx` call that may upload values. */
  send<T>(call: () => Promise<T>, isUrgent: boolean): Promise<T>
  /** Returns the waiting time that has not been added to the timeout yet, in whole milliseconds. */
  takeCredit(): number
  onAbort(reason: HoldfastError): void
  /** Called when the attempt is aborted or over, because the handler no longer waits for its upload. */
  takeSlotBack(): void
  /** Returns an ack that postpones the job if a transfer has caused the failure, and null otherwise. */
  ackIfUnavailable(failure: Failure): Ack | null
  /** Waits for the remaining live output. Resolves with false if it still needs an upload `killGrace` after an abort. */
  waitForOutput(drained: Promise<void>): Promise<boolean>
}

/** Lets other jobs use the slot of a running handler. `LentSlots` implements it. */
export interface SlotLender {
  /** True while the slot of the attempt is lent. */
  has(attempt: AttemptOwner): boolean
  lend(attempt: AttemptOwner): void
  /** Resolves when an attempt whose slot is lent has one again. */
  waitForSlot(attempt: AttemptOwner): Promise<void>
  /** Counts the attempt as running again, even if no slot is free. Does nothing unless its slot is lent. */
  takeBack(attempt: AttemptOwner): void
}

export interface AttemptOwner {
  /** Absent if all values are in the store. */
  readonly transfers?: Transfers
  readonly job: ClaimedJob
  readonly env: AttemptEnvironment
  readonly isOver: boolean
  /** How long the attempt has been running, or its final duration once it is over. */
  readonly durationMs: number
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
  abort(reason: HoldfastError, suspension?: Suspension | Refusal): void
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
 * Requeues the job with a delay if `error` means that this worker cannot decode a stored value. The attempt ends at
 * once, so that a handler that catches the error cannot continue without the value.
 */
export function postponeIfUnreadable(owner: AttemptOwner, error: unknown): void {
  if (!isUnreadableError(error) || owner.isOver || owner.abortedBy?.code === 'LEASE_LOST') return
  owner.abort(error, { kind: 'release', delayMs: owner.env.unreadableJobs.report(owner.job, error) })
}
