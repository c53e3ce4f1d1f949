/** Checks the format of job ids. */

import { invalidArgument } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import { show } from '../../core/options/config.ts'

const JOB_ID = /^[A-Za-z0-9_.-]{1,128}\/[0-9A-Z]{26}$/

/** Returns false for a string that cannot be a job id. Throws INVALID_ARGUMENT for other types. */
export function isJobId(id: unknown): id is JobId {
  if (typeof id === 'string') return JOB_ID.test(id)
  throw invalidArgument('id', `expected a job id; got ${show(id)}`)
}
