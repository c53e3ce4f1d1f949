/** The fields of a write that several callers share. See `actors/kernel/shared-calls.ts`. */
import type { JobId } from '../../core/job.ts'

/**
 * Marks a write whose jobs come from different callers. A store must not fail it for one job after it has changed
 * another, whose caller would lose its outcome. It lists the jobs that it has left unchanged in `skippedIds` instead.
 */
export interface SharedRequest {
  readonly isShared?: true
}

export interface SharedReply {
  /** The outcomes of these jobs have no meaning. */
  readonly skippedIds?: readonly JobId[]
}
