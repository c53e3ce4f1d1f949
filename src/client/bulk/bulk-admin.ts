/** The bulk calls of a client, with the hooks that the CLI needs to report on them. */
import type { EnqueueRequest } from '../../definitions/job-requests.ts'
import type { Holdfast } from '../client.ts'
import { clientInternals } from '../client-internals.ts'
import type { BatchObserver } from '../jobs/enqueue-many.ts'
import type { JobHandle } from '../jobs/job-handle.ts'
import { type BulkClient, bulkCalls } from './bulk-client.ts'
import type { StateCounts } from './bulk-run.ts'

export type { BatchObserver, StateCounts }

export const countedBulkCalls = (hf: Holdfast, onCounted: (counts: StateCounts) => Promise<void>): BulkClient =>
  bulkCalls(hf, clientInternals(hf).engine, onCounted)

/** Like `replayMany`, but with the default of `replay`: without `resume`, a job with finished steps counts as failed. */
export const plainReplayMany = (hf: Holdfast): BulkClient['replayMany'] =>
  bulkCalls(hf, clientInternals(hf).engine, undefined, {}).replayMany

export const observedEnqueueMany = (
  hf: Holdfast,
  requests: readonly EnqueueRequest[],
  observer: BatchObserver,
): Promise<JobHandle[]> => clientInternals(hf).jobs.enqueueMany(requests, observer)
