/** The events of a consumer. */
import type { BatchFailure } from '../actors/streams/batch-run.ts'
import type { HoldfastError } from '../core/errors.ts'
import type { Failure } from '../core/job.ts'
import type { EventPlace } from '../definitions/stream.ts'
import { Listeners } from './listeners.ts'

/** What an event of a consumer tells. */
export interface ConsumerEvents {
  /** Every attempt that failed. */
  failed: [BatchFailure]
  /** A partition stands still, since these events have failed for the last time. `seek` makes it go on. */
  stopped: [BatchFailure]
  /** An event has failed for the last time and is a dead letter now, with the id of its job. */
  skipped: [EventPlace & { readonly jobId: string; readonly failure: Failure }]
  /** So many events of a partition were removed before they were consumed. */
  missed: [{ readonly partition: number; readonly events: number }]
  /** Another consumer was given the partition, or the group was moved there: what its handler did last was not acknowledged. */
  lost: [{ readonly partition: number }]
  /** The store did not answer, and the consumer goes on by itself; or somebody has dropped its group, and it has stopped. */
  error: [HoldfastError]
}

const EVENTS = new Set<string>([
  'failed',
  'stopped',
  'skipped',
  'missed',
  'lost',
  'error',
] satisfies (keyof ConsumerEvents)[])

export class ConsumerListeners extends Listeners<ConsumerEvents> {
  constructor(onThrow: (event: string, error: unknown) => void) {
    super(EVENTS, onThrow)
  }
}
