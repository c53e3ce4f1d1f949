/**
 * An idempotency key is scoped to its queue, so a job can meet the key of an unrelated job. Every store reports that in
 * the result of the enqueue, because a caller inside a transaction could not read the holder afterwards.
 */
import type { JobDefinition } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import type { JobKind } from '../protocol/index.ts'

export type TypedJob = Pick<JobDefinition, 'type' | 'metadata'>

/** The type of a job that only stands for the key of a deleted job, whose own type is unknown (see `kept-keys.ts`). */
export const DELETED_TYPE = 'holdfast.deleted'

export function kindOf({ type, metadata }: TypedJob): JobKind {
  const message = originOf(metadata)?.entity?.message
  return message === undefined ? { type } : { type, message }
}

/** Returns the field that the result of `job` needs if `holder` has its idempotency key. It is empty for a duplicate. */
export function conflictWith(job: TypedJob, holder: TypedJob): { readonly heldBy?: JobKind } {
  const [own, heldBy] = [kindOf(job), kindOf(holder)]
  const isDuplicate = heldBy.type === DELETED_TYPE || (heldBy.type === own.type && heldBy.message === own.message)
  return isDuplicate ? {} : { heldBy }
}
