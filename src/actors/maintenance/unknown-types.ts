/**
 * What becomes of jobs that wait for a worker with a handler for their type: dead letters once no live worker has known the type for long
 * enough. Who is alive, and what each knows, is what workers say of themselves every few seconds.
 */
import type { QueueType, SeenWorker, TypeRoll } from '../../backends/protocol/index.ts'
import { DEFAULTS } from '../../core/options/config.ts'

const knows =
  ({ queue, type }: QueueType) =>
  (worker: SeenWorker): boolean =>
    (worker.queues.includes(queue) || worker.moreQueues > 0) && (worker.types.includes(type) || worker.moreTypes > 0)

/** `workers`: those heard of lately, at most `DEFAULTS.workerListMax`; when that many are listed there may be one more that knows a type. */
export function rollOf(aside: readonly QueueType[], workers: readonly SeenWorker[], deadAfterMs: number): TypeRoll {
  const isWhole = workers.length < DEFAULTS.workerListMax
  const isKnown = (one: QueueType): boolean => !isWhole || workers.some(knows(one))
  return {
    known: aside.filter(isKnown),
    unknown: aside.filter((one) => !isKnown(one)),
    gapMs: DEFAULTS.unknownTypeGapMs,
    deadAfterMs,
  }
}
