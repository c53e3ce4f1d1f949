/**
 * Serves the calls that a thread or process makes after its attempt. The worker does not retain finished attempts, so
 * these calls work like those of the client, unless an earlier run has made them already.
 */
import type { ThreadEnqueue } from '../../../workers/handler-protocol.ts'
import { logDropped } from '../../core/steps/late-calls.ts'
import { fromCloneable } from '../../core/values/structured-clone.ts'
import type { PublishOptions } from '../../definitions/stream.ts'
import type { TraceCarrier } from '../kernel/spans.ts'
import type { LateServices } from '../pool/run-services.ts'
import type { AttemptEnvironment } from './attempt.ts'
import { restoreEnqueue } from './steps/thread-steps.ts'

type Parts = Pick<AttemptEnvironment, 'enqueue' | 'publish' | 'logger' | 'spans' | 'inContext' | 'workerId'>

export function lateServices({ enqueue, publish, logger, spans, inContext, workerId }: Parts): LateServices {
  const inCallerSpan = <T>(trace: TraceCarrier | undefined, call: () => T): T =>
    inContext(() => (spans.on === null || trace === undefined ? call() : spans.on.continueFrom(trace, call)))
  return {
    writes: (earlier) => ({
      async enqueue(type, input, sent) {
        const { step, trace } = sent as ThreadEnqueue
        const request = restoreEnqueue(type, input, sent as ThreadEnqueue)
        const result = step === undefined ? earlier?.enqueued(request) : undefined
        return result ?? inCallerSpan(trace, () => enqueue(request.job, input, request.options))
      },
      async publish({ stream, event: type, step, trace, ...sent }) {
        const value = fromCloneable(sent.value)
        const options = (fromCloneable(sent.options) as PublishOptions | null) ?? undefined
        const result = step === undefined ? earlier?.published({ stream, type, value, options }) : undefined
        return result ?? inCallerSpan(trace, () => publish(stream, { type, value }, options))
      },
    }),
    reportDropped({ jobId, type, attempt }, call) {
      logDropped(logger.child({ job_id: jobId, type, attempt, worker_id: workerId }), call)
    },
  }
}
