/**
 * Decides which jobs are hidden from a user. A job's id starts with its queue, so no decision needs a read, and it also
 * holds after the job has been deleted.
 */
import { queueOf } from '../../backends/shared/retention.ts'
import type { Failure, JobId } from '../../core/job.ts'
import type { Access } from '../context.ts'
import { canView, OPERATIONS_QUEUE } from '../jobs/job-access.ts'

type Scope = Pick<Access, 'queues'>

export const HIDDEN = '(hidden)'
export const HIDDEN_FAILURE = 'a hidden job failed'

const JOB_ID = String.raw`[\w.-]{1,128}/[0-9A-Z]{26}\b`
const WHOLE_ID = new RegExp(`^${JOB_ID}$`)
const ANY_ID = new RegExp(String.raw`(?<![\w./-])(${JOB_ID})`, 'g')
/** Holdfast puts one of these words before an id. Without it, a file such as `uploads/<ULID>` would count as a job. */
const NAMED_ID = new RegExp(String.raw`\b(?:job|parent|child|caller|letter|output of|holdfast \w+) (${JOB_ID})`, 'g')

/** The route of an operation checks the access to it. */
export const isHiddenJob = (scope: Scope, id: JobId): boolean =>
  !canView(scope, queueOf(id)) && queueOf(id) !== OPERATIONS_QUEUE

export const isHiddenId = (scope: Scope, value: unknown): boolean =>
  typeof value === 'string' && WHOLE_ID.test(value) && isHiddenJob(scope, value)

const hasHiddenMatch = (scope: Scope, text: string, pattern: RegExp): boolean =>
  scope.queues !== null && [...text.matchAll(pattern)].some(([, id = '']) => isHiddenJob(scope, id))

/** For a text that an application may have written. */
export const namesHiddenJob = (scope: Scope, text: string): boolean => hasHiddenMatch(scope, text, NAMED_ID)

/** For a text that Holdfast has written. */
export const containsHiddenId = (scope: Scope, text: string): boolean => hasHiddenMatch(scope, text, ANY_ID)

/** The failure of a caller or a child records the id of the job that failed first only in its message. */
export const isCausedByHiddenJob = (scope: Scope, { message, cause, errors = [] }: Failure): boolean =>
  namesHiddenJob(scope, message) || [...(cause ? [cause] : []), ...errors].some((it) => isCausedByHiddenJob(scope, it))
