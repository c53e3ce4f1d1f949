/**
 * Serves the calls that a thread or process makes after its attempt. The worker does not retain finished attempts, so
 * these calls work like those of the client, and have no receipts.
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
    enqueue(type, sentInput, request) {
      const { job, input, options } = restoreEnqueue(type, sentInput, request as ThreadEnqueue)
      return inCallerSpan((request as ThreadEnqueue).trace, () => enqueue(job, input, options))
    },
    publish({ stream, event: type, value, options, trace }) {
      const publishOptions = (fromCloneable(options) as PublishOptions | null) ?? undefined
      return inCallerSpan(trace, () => publish(stream, { type, value: fromCloneable(value) }, publishOptions))
    },
    reportDropped({ jobId, type, attempt }, call) {
      logDropped(logger.child({ job_id: jobId, type, attempt, worker_id: workerId }), call)
    },
  }
}
