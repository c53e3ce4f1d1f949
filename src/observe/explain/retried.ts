/**
 * Determines from a job's record and attempts whether it was retried. After a retry, `runAt` is the time of the retry
 * and no longer shows whether the job was enqueued with a delay.
 */
import { type AttemptRecord, isTerminal, type JobRecord } from '../../core/job.ts'

type FinishedJob = Pick<JobRecord, 'state' | 'finishedAt'>

/** Whether this attempt is the job's current or final one. False if the job finished while waiting for a retry. */
export const finishedWith = ({ state, finishedAt }: FinishedJob, attempt: AttemptRecord): boolean =>
  state === 'running' || (isTerminal(state) && (attempt.finishedAt === null || finishedAt === attempt.finishedAt))

/** Whether an attempt with this outcome is followed by a retry, provided that it was not the final attempt. */
export const isRetried = ({ outcome, failure }: AttemptRecord): boolean =>
  outcome === 'failed' || (outcome === 'crashed' && failure?.code !== 'LEASE_EXPIRED')

export const wasRetried = (job: FinishedJob, attempts: readonly AttemptRecord[]): boolean =>
  attempts.some((attempt) => isRetried(attempt) && !finishedWith(job, attempt))
