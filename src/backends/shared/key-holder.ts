/**
 * An idempotency key is scoped to its queue, so a job can meet the key of an unrelated job. Every store reports that in
 * the result of the enqueue, because a caller inside a transaction could not read the holder afterwards.
 */
import type { JobDefinition, JobId, JobState } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import type { EnqueueResult, JobKind } from '../protocol/index.ts'

type TypedJob = Pick<JobDefinition, 'type' | 'metadata'>

/** The type of a job that only stands for the key of a deleted job, whose own type is unknown (see `kept-keys.ts`). */
export const DELETED_TYPE = 'holdfast.deleted'

export function kindOf({ type, metadata }: TypedJob): JobKind {
  const message = originOf(metadata)?.entity?.message
  return message === undefined ? { type } : { type, message }
}

/** Returns the result of a job whose idempotency key `holder` has. */
export function keyHeldBy(job: TypedJob, holder: TypedJob, id: JobId, state: JobState): EnqueueResult {
  const [own, heldBy] = [kindOf(job), kindOf(holder)]
  const isDuplicate = heldBy.type === DELETED_TYPE || (heldBy.type === own.type && heldBy.message === own.message)
  return isDuplicate ? { outcome: 'deduplicated', id, state } : { outcome: 'deduplicated', id, state, heldBy }
}
