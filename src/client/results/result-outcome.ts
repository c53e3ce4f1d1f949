/** Converts a finished job, or a timeout, into the value or error of `result()`. */
import { decodeOutput } from '../../backends/codec.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { Failure, JobId, JobState } from '../../core/job.ts'
import { show } from '../../core/options/config.ts'

/** Returns the job's output. Throws JOB_CANCELLED, JOB_DEAD with the failure, or RESULT_NOT_KEPT. */
export function outputOrThrow(job: StoredJob): unknown {
  const { id: jobId, state, lastFailure: failure } = job
  switch (state) {
    case 'completed':
      if (job.output === null) throw outputMissing(job)
      return decodeOutput(job.output, `the job ${jobId}`)
    case 'cancelled':
      throw new HoldfastError('JOB_CANCELLED', `the job was cancelled${cancelReason(failure)}`, {
        details: { jobId, failure },
      })
    default: {
      const { dlqCode } = job
      const message = `the job was dead-lettered with ${dlqCode ?? 'no code'}: ${failure?.message ?? ''}`
      throw new HoldfastError('JOB_DEAD', message, { details: { jobId, dlqCode, failure } })
    }
  }
}

/** Adds the job's id and type to an error of `result()`. The type is unknown if only the job's state was read. */
export function namingJob(
  error: HoldfastError,
  { id, type }: { readonly id: JobId; readonly type: string | undefined },
): Pick<HoldfastError, 'message' | 'details'> {
  if (error.code === 'JOB_NOT_FOUND') return error
  return {
    message: `job ${id}${type === undefined ? '' : ` of type '${type}'`}: ${error.message}`,
    details: { jobId: id, ...(type !== undefined && { jobType: type }), ...error.details },
  }
}

/** Explains a cancellation that a failed parent caused. */
const cancelReason = (failure: Failure | null): string =>
  failure?.code === 'PARENT_FAILED' ? ` because ${failure.message}` : ''

/** The message names the namespace, because a wrong namespace is a common cause. */
export const notFound = (id: string, namespace: string): HoldfastError =>
  new HoldfastError('JOB_NOT_FOUND', `no job has the id ${show(id)} in the namespace ${namespace}`, {
    details: { jobId: id, namespace },
  })

/** The record does not say why an output is missing, so the message names every cause that the job's options allow. */
export function whyOutputIsMissing({ keepResultMs }: StoredJob): string {
  const dropped =
    'is larger than payloadBytesMax or cannot be serialized. The job log has the reason. Raise payloadBytesMax in connect(), or store the output elsewhere and return its location'
  if (keepResultMs === 0) return 'The job has keepResult: 0'
  if (keepResultMs !== null) return `Its output has expired (keepResult is ${keepResultMs} ms), or it ${dropped}`
  return `Its output ${dropped}. If the log has no reason, check keepResult in the worker's definition`
}

const outputMissing = (job: StoredJob): HoldfastError =>
  new HoldfastError('RESULT_NOT_KEPT', `the job completed, but its result was not kept. ${whyOutputIsMissing(job)}.`, {
    details: { jobId: job.id },
  })

/** `hasServerChanged` is true if the client saw a failover or restart after it last knew that the job existed. */
export function resultLost(jobId: JobId, hasServerChanged: boolean): HoldfastError {
  const problem = hasServerChanged
    ? 'the job is missing after a failover or restart of the store, so it may have been lost before it ran. It may also have finished without being retained, or have been removed. Check whether its work was done before you enqueue it again.'
    : 'the job has finished or was removed, and its result was not kept. Set keepCompleted in connect(), or retention in the job definition, to retain finished jobs.'
  return new HoldfastError('RESULT_NOT_KEPT', problem, { details: { jobId } })
}

/**
 * `state` is the last state that was read, or null if the job was missing or could not be read. `failure` is the job's
 * last failure, if it was read.
 */
export function resultTimedOut(
  { id: jobId, timeoutMs, mayAppear }: { readonly id: JobId; readonly timeoutMs: number; readonly mayAppear: boolean },
  state: JobState | null,
  failure: Failure | null,
): HoldfastError {
  const lastFailure = failure === null ? '' : `; its last failure was ${failure.code}: ${failure.message}`
  let problem = `could not read the job's state from the store within ${timeoutMs} ms`
  if (state !== null) problem = `the job is ${state}; it did not finish within ${timeoutMs} ms${lastFailure}`
  else if (mayAppear) problem = `the transaction of the job was not committed within ${timeoutMs} ms`
  return new HoldfastError('RESULT_TIMEOUT', problem, { details: { jobId, state, failure } })
}
