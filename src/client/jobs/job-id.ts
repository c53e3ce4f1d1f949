/** What is an id of a job, and what cannot be one. */

import { invalidArgument } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import { show } from '../../core/options/config.ts'

const JOB_ID = /^[A-Za-z0-9_.-]{1,128}\/[0-9A-Z]{26}$/

/** False for a text that names no job of any store. Throws INVALID_ARGUMENT for what is no text. */
export const isJobId = (id: unknown): id is JobId => JOB_ID.test(parseId(id))

function parseId(id: unknown): string {
  if (typeof id === 'string') return id
  throw invalidArgument('id', `expected a job id; got ${show(id)}`)
}
