/** Checks, before a worker starts, that the steps of its workflows will find a retry policy. */

import { invalidArgument } from '../core/errors.ts'
import { policyFunctionProblem } from '../definitions/workflow.ts'
import type { WorkerSettings } from './engine.ts'

/** Every queue that a handler serves counts, because an enqueue can choose another queue than the definition. */
export function requireStepPolicies({
  handlers,
  queues,
  queueRetry,
  retry,
}: Pick<WorkerSettings, 'handlers' | 'queues' | 'queueRetry' | 'retry'>): void {
  for (const handler of handlers.values()) {
    const { type, workflowSettings, retry: ownRetry } = handler.contract
    if (workflowSettings?.stepRetry !== null || ownRetry !== null) continue
    for (const queue of queues) {
      if (handlers.get({ queue, type }) !== handler || typeof (queueRetry.get(queue) ?? retry) !== 'function') continue
      throw invalidArgument(queueRetry.has(queue) ? `queues.${queue}.retry` : 'retry', policyFunctionProblem(type), {
        type,
      })
    }
  }
}
