/** Lists the features that attach to a worker, each with the condition under which the worker needs it. */
import type { AttemptEnvironment } from '../actors/attempt/attempt.ts'
import type { AttemptExtensions, JobActor, StartGate } from '../actors/attempt/job-actor.ts'
import { waitForReplacedJobs } from '../actors/attempt/replacement-delay.ts'
import {
  definesKeys,
  failIfExhausted,
  requireReadableInput,
  restoreEarlierRun,
  warnOfMissingKeys,
} from '../actors/attempt/start-gates.ts'
import type { FailedUploads } from '../actors/blobs/failed-uploads.ts'
import { attachBlobs, loadBlobInput } from '../actors/blobs/worker-blobs.ts'
import { attachEntity } from '../actors/entities/worker-entities.ts'
import { attachMissingHooks } from '../actors/hooks/worker-hooks.ts'
import { waitForEarlierRuns } from '../actors/schedules/replay-delay.ts'
import type { Handler } from '../definitions/handler.ts'
import type { Engine } from './engine.ts'

export function extensionsOf(engine: Engine, env: AttemptEnvironment, failedUploads: FailedUploads): AttemptExtensions {
  const { blobs } = engine.backend
  const handlers = env.handlers.values()
  const onClaimed = [
    handlers.some(({ entity }) => entity !== undefined) && ((actor: JobActor) => attachEntity(actor, env.entities)),
    blobs !== null && ((actor: JobActor) => attachBlobs(actor, blobs, failedUploads)),
  ].filter((listener) => listener !== false)
  return { onClaimed, gates: startGatesOf(engine, handlers) }
}

/** A gate without a condition depends on the job alone, and any producer can enqueue such a job. */
function startGatesOf({ backend, lateHooks }: Engine, handlers: readonly Handler<unknown>[]): readonly StartGate[] {
  return [
    // Hooks come first, because a later gate may dead-letter the job.
    handlers.some(({ contract }) => contract.hooks !== undefined) && attachMissingHooks(lateHooks),
    failIfExhausted,
    backend.blobs !== null && loadBlobInput,
    requireReadableInput,
    handlers.some(definesKeys) && warnOfMissingKeys,
    restoreEarlierRun,
    waitForReplacedJobs,
    waitForEarlierRuns,
  ].filter((gate) => gate !== false)
}
