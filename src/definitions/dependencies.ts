/** Jobs that wait for others, as a caller writes them and as a handler reads them. */

import { invalidArgument } from '../core/errors.ts'
import type { Failure, JobId, JobState, ParentPolicy } from '../core/job.ts'
import { show } from '../core/options/config.ts'

/** A job by its id, or whatever carries one, such as its handle. */
export type JobRef = JobId | { readonly id: JobId }

/** What a job waits for. */
export interface AfterChoice {
  /**
   * It starts when these have ended well, and not before: a job, an id, or up to 1,000 of them. In `enqueueMany` also the names (`as`) of other entries.
   * A `delay` counts from then.
   */
  readonly after?: JobRef | readonly JobRef[]
  /**
   * What becomes of it when one of them is dead-lettered or cancelled: `cancel` it too, `run` it all the same, or `wait` until a replay of that one
   * ends well. Default `cancel`.
   */
  readonly onParentFailure?: ParentPolicy
}

/** A job that this one waited for. */
export interface ParentJob {
  readonly id: JobId
  /** null: it is not there any more. */
  readonly type: string | null
  readonly state: JobState | null
  /** undefined: it has none, or none is kept. Of one that failed and was replayed with success: that of the replay. */
  readonly output: unknown
  /** The last one of a job that has not ended well. */
  readonly failure: Failure | null
}

const PARENTS_MAX = 1_000
const POLICIES: readonly unknown[] = ['cancel', 'run', 'wait'] satisfies readonly ParentPolicy[]

/** What it waits for as it was written: ids, and perhaps names; null: nothing. */
export function parseAfter({ after, onParentFailure }: AfterChoice): {
  readonly parents: readonly string[]
  readonly onFailure: ParentPolicy
} | null {
  if (onParentFailure !== undefined && !POLICIES.includes(onParentFailure))
    throw invalidArgument('onParentFailure', `expected cancel, run or wait; got ${show(onParentFailure)}`)
  if (after === undefined) {
    if (onParentFailure === undefined) return null
    throw invalidArgument('onParentFailure', 'only a job that waits for others has one: give after too')
  }
  const refs: readonly unknown[] = Array.isArray(after) ? after : [after]
  if (refs.length > PARENTS_MAX) throw invalidArgument('after', `a job waits for at most ${PARENTS_MAX} others`)
  const parents = [...new Set(refs.map(textOf))]
  return parents.length === 0 ? null : { parents, onFailure: onParentFailure ?? 'cancel' }
}

function textOf(ref: unknown): string {
  const text: unknown = typeof ref === 'object' && ref !== null ? Reflect.get(ref, 'id') : ref
  if (typeof text === 'string' && text !== '') return text
  throw invalidArgument('after', `expected a job, or the id of one; got ${show(ref)}`)
}
