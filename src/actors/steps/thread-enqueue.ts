/** Restores the arguments of an enqueue that a handler in a thread or process has sent to the main thread. */
import type { ThreadEnqueue } from '../../../workers/handler-protocol.ts'
import { fromCloneable } from '../../core/values/structured-clone.ts'
import type { EnqueueOptions, JobContract } from '../../definitions/job-definition.ts'
import type { StepEnqueue } from '../../steps/key.ts'

export function restoreEnqueue(type: string, input: unknown, request: ThreadEnqueue): StepEnqueue {
  const { contract } = request
  // Schemas cannot be cloned, so the thread has already validated the input. `leaseMs` matters only to workers.
  const job: JobContract | string =
    contract === null ? type : { type, input: null, output: null, leaseMs: null, ...contract }
  const options = (fromCloneable(request.options) as EnqueueOptions | null) ?? {}
  if (!('metadata' in request)) return { job, input, options }
  const metadata = fromCloneable(request.metadata) as NonNullable<EnqueueOptions['metadata']>
  return { job, input, options: { ...options, metadata }, handlerOptions: options }
}
