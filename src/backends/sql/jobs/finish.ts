/**
 * Describes how a job finishes. The `job_finish` statement records the attempt and moves the job from the hot table to
 * the archive, or deletes it if it is not retained. It writes nothing unless the row still has the expected state and
 * the full expected token.
 */
import type { AttemptOutcome, Failure, JobId, Payload, TerminalState } from '../../../core/job.ts'
import type { CompletionEffects } from '../../protocol/index.ts'
import type { Row } from '../plan.ts'
import { writeObject } from './row.ts'

export interface JobFinish {
  readonly id: JobId
  /** The state that the job must be in. Its token must equal `token`, too. */
  readonly from: string
  readonly token: string | null
  readonly to: TerminalState
  /** How long the finished job is retained. 0 deletes it at once, and null sets no expiry. */
  readonly retentionMs: number | null
  /** The attempt to record. Null if the attempt succeeded or the job was not running. */
  readonly attempt: { readonly outcome: AttemptOutcome; readonly failure: Failure } | null
  readonly durationMs: number | null
  /** Replaces the job's last failure. */
  readonly failure: Failure | null
  /** Becomes the job's last failure, unless it already has one. */
  readonly failureIfNone: Failure | null
  readonly crashes: number | null
  readonly dlqCode: string | null
  readonly output: Payload | null
  readonly outputRetentionMs: number | null
  /** False clears the token, so that the worker that had the lease can no longer acknowledge the job. */
  readonly keepsToken: boolean
  /** If true, the job finishes only if its lease has expired. */
  readonly ifExpired: boolean
  /** The job is being removed, so it is deleted even if children wait for it. */
  readonly isRemoval?: true
  /** The ack asks that the dead letter holds its sequence. */
  readonly holdsSequence?: true | undefined
  /** The changes that must commit together with the completion. */
  readonly effects?: CompletionEffects | undefined
}

/** Default values for a `JobFinish`. */
export const FINISH_DEFAULTS = {
  attempt: null,
  durationMs: null,
  failure: null,
  failureIfNone: null,
  crashes: null,
  dlqCode: null,
  output: null,
  outputRetentionMs: null,
  keepsToken: true,
  ifExpired: false,
} as const satisfies Partial<JobFinish>

/** Returns the output to write, or null if the job or its output is not retained. */
export const retainedOutput = (
  jobFinish: Pick<JobFinish, 'output' | 'retentionMs' | 'outputRetentionMs'>,
): Payload | null => (jobFinish.retentionMs === 0 || jobFinish.outputRetentionMs === 0 ? null : jobFinish.output)

/**
 * Returns the parameters of `job_finish`. Without `callerFollowsUp`, the statement skips jobs whose outcome affects
 * other jobs (see `parent.ts`).
 */
export function finishRow({ attempt, ...jobFinish }: JobFinish, { callerFollowsUp = false } = {}): Row {
  const isRetained = jobFinish.retentionMs === null || jobFinish.retentionMs > 0
  return {
    id: jobFinish.id,
    from: jobFinish.from,
    token: jobFinish.token,
    to: jobFinish.to,
    keep_ms: jobFinish.retentionMs,
    is_retained: isRetained ? 1 : 0,
    is_deleted: isRetained ? 0 : 1,
    outcome: attempt?.outcome ?? null,
    attempt_failure: writeObject(attempt?.failure ?? null),
    duration_ms: jobFinish.durationMs,
    failure: writeObject(jobFinish.failure),
    failure_if_none: writeObject(jobFinish.failureIfNone),
    crashes: jobFinish.crashes,
    dlq_code: jobFinish.dlqCode,
    output: retainedOutput(jobFinish),
    keep_output_ms: jobFinish.outputRetentionMs,
    keeps_token: jobFinish.keepsToken ? 1 : 0,
    if_expired: jobFinish.ifExpired ? 1 : 0,
    caller_follows_up: callerFollowsUp ? 1 : 0,
  }
}
