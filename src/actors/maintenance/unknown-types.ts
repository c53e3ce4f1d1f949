/**
 * Finds the waiting job types that no live worker handles, from the queues and types in the workers' heartbeats. The
 * store dead-letters such jobs once their type has had no handler for long enough.
 */
import type { QueueType, StoredWorker, TypeReport } from '../../backends/protocol/index.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { mayRun } from '../../core/worker-handlers.ts'

/**
 * Splits job types into known and unknown. `workers` holds at most `DEFAULTS.workerListMax` live workers. A full list
 * may be incomplete, so every type then counts as known.
 */
export function classifyTypes(
  waitingTypes: readonly QueueType[],
  workers: readonly StoredWorker[],
  deadAfterMs: number,
): TypeReport {
  const isComplete = workers.length < DEFAULTS.workerListMax
  const isKnown = (queueType: QueueType): boolean => !isComplete || workers.some((worker) => mayRun(worker, queueType))
  return {
    known: waitingTypes.filter(isKnown),
    unknown: waitingTypes.filter((queueType) => !isKnown(queueType)),
    maxReportGapMs: DEFAULTS.unknownTypeGapMs,
    deadAfterMs,
  }
}
