/** Attaches the blob store to a worker whose client has one. */

import { isBlobRef } from '../../../backends/value/blob-ref.ts'
import type { WorkerProblem } from '../../../core/worker-problem.ts'
import type { JobActor, StartGate } from '../../attempt/job-actor.ts'
import { LentSlots } from '../../dispatch/lent-slots.ts'
import { type Blobs, loadField } from '../../kernel/blobs.ts'
import type { ServiceHost, WorkerService } from '../../worker-service.ts'
import { AttemptBlobs } from './attempt-blobs.ts'
import { FailedUploads } from './failed-uploads.ts'

/** The input is loaded in the job's slot, so memory follows the slots and not the prefetched jobs. */
export const loadBlobInput: StartGate = (actor) => (isBlobRef(actor.job.payload) ? load(actor) : null)

/** After a failure the reference stays, and `requireReadableInput` postpones the job. */
async function load(actor: JobActor): Promise<null> {
  const job = await loadField(actor.env.backend, actor.job, 'payload')
  if (!actor.isOver) actor.job = job
  return null
}

export function serveBlobs(
  { env, dispatcher, heartbeatNow }: ServiceHost,
  blobs: Blobs,
  lendsSlots: boolean,
): WorkerService {
  const { jobs, slots } = dispatcher
  const failedUploads = new FailedUploads(heartbeatNow)
  // A handler can run other code during an upload, and lending would then exceed `concurrency`. It is therefore opt-in.
  if (lendsSlots)
    jobs.addHooks({ slots: dispatcher.attach(new LentSlots(slots, jobs.withoutSlot, () => dispatcher.wake())) })
  return {
    onClaimed(actor: JobActor): void {
      const transfers = new AttemptBlobs(blobs, actor, failedUploads)
      actor.transfers = transfers
      actor.beforeAck(transfers.uploadAck)
    },
    // Failed uploads and unreadable values share one list of limited length.
    heartbeatFields: () => env.unreadableJobs.heartbeatFields(failedUploads.blobErrors),
    get reportedProblems(): readonly WorkerProblem[] {
      return failedUploads.blobErrors.map(({ type, message }) => ({
        kind: 'blob_error',
        type,
        text: `cannot upload the values of some ${type} jobs`,
        error: { code: 'BLOB_UNAVAILABLE', message },
      }))
    },
    get problems(): readonly string[] {
      return failedUploads.problems
    },
  }
}
