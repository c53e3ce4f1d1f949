/**
 * Handles a payload that should be JSON but is not, which only external corruption can cause. PostgreSQL rejects the
 * whole batch in that case. The payload is stored as bytes instead, so that the other jobs are accepted and the error
 * surfaces when this job is read.
 */
import type { Payload } from '../../../../core/job.ts'
import type { Request } from '../../../protocol/index.ts'
import { sqlStateOf } from '../../connection/errors.ts'

/** 22P02 is invalid_text_representation. */
export const isInvalidJson = (error: unknown): boolean => sqlStateOf(error) === '22P02'

/** Returns the request with its invalid JSON payloads converted to bytes, or null if all payloads are valid. */
export function asBytes({ jobs, ...rest }: Request<'job.enqueue'>): Request<'job.enqueue'> | null {
  const converted = jobs.map((job) =>
    isJson(job.payload) ? job : { ...job, payload: Buffer.from(String(job.payload)) },
  )
  return converted.every((job, index) => job === jobs[index]) ? null : { ...rest, jobs: converted }
}

function isJson(payload: Payload): boolean {
  if (typeof payload !== 'string' || payload === '') return true
  try {
    JSON.parse(payload)
    return true
  } catch {
    return false
  }
}
