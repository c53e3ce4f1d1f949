/** The events that a stream consumer emits. */
import type { BatchFailure } from '../actors/features/streams/batch-run.ts'
import type { HoldfastError } from '../core/errors.ts'
import type { Failure } from '../core/job.ts'
import type { EventPlace } from '../definitions/stream.ts'

/** Maps each consumer event to the arguments of its listeners. */
export interface ConsumerEvents {
  /** An attempt to process a batch failed. */
  failed: [BatchFailure]
  /** A partition stopped because a batch failed its last attempt. Call `seek` to continue. */
  stopped: [BatchFailure]
  /** An event failed its last attempt and was dead-lettered. `jobId` is the id of the dead letter. */
  skipped: [EventPlace & { readonly jobId: string; readonly failure: Failure }]
  /** Events in a partition were deleted before the group consumed them. `events` is the number of missed events. */
  missed: [{ readonly partition: number; readonly events: number }]
  /**
   * The partition was assigned to another consumer, or `seek` moved the group. The handler's last batch was not
   * acknowledged.
   */
  lost: [{ readonly partition: number }]
  /**
   * A store call failed, and the consumer will retry it. The consumer also emits this event, and then stops, if its
   * group is deleted with `dropGroup()`.
   */
  error: [HoldfastError]
}

export const CONSUMER_EVENTS = new Set<string>([
  'failed',
  'stopped',
  'skipped',
  'missed',
  'lost',
  'error',
] satisfies (keyof ConsumerEvents)[])
