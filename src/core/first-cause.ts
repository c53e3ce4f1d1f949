/** Follows the failure of a caller back to the sub-job that failed first. */
import type { Failure, JobId } from './job.ts'

/** A stored failure has no `details`, so only its message names the sub-job. */
const FAILED_SUB_JOB = /^the sub-job (\S+) of '/

/** The handler may have wrapped the error of `ctx.invoke` in an error of its own. */
const invokeFailureIn = (failure: Failure | null | undefined): Failure | undefined =>
  failure == null ? undefined : failure.code === 'INVOKE_FAILED' ? failure : invokeFailureIn(failure.cause)

export const failedSubJobId = (failure: Failure | null): JobId | undefined =>
  FAILED_SUB_JOB.exec(invokeFailureIn(failure)?.message ?? '')?.[1]

/** Returns the failure of the deepest sub-job that is recorded in `failure`, or else `failure` itself. */
export function firstFailure(failure: Failure): Failure {
  const cause = invokeFailureIn(failure)?.cause
  return cause == null ? failure : firstFailure(cause)
}
