/** Job dependencies: the `after` option of `enqueue`, and the parents that a handler reads. */

import { invalidArgument } from '../core/errors.ts'
import type { Failure, JobId, JobState, ParentPolicy } from '../core/job.ts'
import { show } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'

/** A job id, or any object with an `id`, such as a job handle. */
export type JobRef = JobId | { readonly id: JobId }

/** The dependency options of a job. */
export interface AfterChoice {
  /**
   * The parents of this job: up to 1,000 job handles or ids. The job starts only after all parents have completed, and
   * any `delay` is measured from that time. In `enqueueMany`, a parent can also be the name (`as`) of another entry.
   */
  readonly after?: JobRef | readonly JobRef[] | Unset
  /**
   * What happens to this job if a parent is dead-lettered or cancelled. `cancel` cancels this job, `run` runs it
   * anyway, and `wait` keeps it waiting until a replay of that parent completes. Default `cancel`.
   */
  readonly onParentFailure?: ParentPolicy | Unset
}

/** A parent of the running job, as returned by `ctx.parents()`. */
export interface ParentJob {
  /** The id of the parent. */
  readonly id: JobId
  /** The job type, or null if the parent no longer exists. */
  readonly type: string | null
  /** The parent's state, or null if it no longer exists. */
  readonly state: JobState | null
  /**
   * The parent's output. Undefined if the parent returned nothing or failed. If the parent failed and a replay of it
   * completed, this is the output of the replay. Reading it throws RESULT_NOT_KEPT if the output is not stored.
   */
  readonly output: unknown
  /** The parent's last failure. Null if the parent completed. */
  readonly failure: Failure | null
}

const PARENTS_MAX = 1_000
const POLICIES: readonly unknown[] = ['cancel', 'run', 'wait'] satisfies readonly ParentPolicy[]

/** Returns the parent ids and entry names as the caller gave them, or null if the job has no parents. */
export function parseAfter({ after, onParentFailure }: AfterChoice): {
  readonly parents: readonly string[]
  readonly onFailure: ParentPolicy
} | null {
  if (onParentFailure !== undefined && !POLICIES.includes(onParentFailure))
    throw invalidArgument('onParentFailure', `expected cancel, run or wait; got ${show(onParentFailure)}`)
  if (after === undefined) {
    if (onParentFailure === undefined) return null
    throw invalidArgument('onParentFailure', 'requires the option after')
  }
  const refs: readonly unknown[] = Array.isArray(after) ? after : [after]
  if (refs.length > PARENTS_MAX) throw invalidArgument('after', `a job can have at most ${PARENTS_MAX} parents`)
  const parents = [...new Set(refs.map(parseJobRef))]
  return parents.length === 0 ? null : { parents, onFailure: onParentFailure ?? 'cancel' }
}

function parseJobRef(ref: unknown): string {
  const text: unknown = typeof ref === 'object' && ref !== null ? Reflect.get(ref, 'id') : ref
  if (typeof text === 'string' && text !== '') return text
  throw invalidArgument('after', `expected a job handle or a job id; got ${show(ref)}`)
}
