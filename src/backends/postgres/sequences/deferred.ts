/** Advances the sequences that could not be advanced when they changed. sequences.sql explains when that happens. */
import type { JobId } from '../../../core/job.ts'
import { atomically, byQueue, type Plan, read } from '../../sql/plan.ts'
import { advanceSequences } from '../../sql/sequences/sequences.ts'

/** Bounds how long one transaction locks its sequences. The next claim continues the work. */
const DEFERRED_PER_QUEUE_MAX = 5_000

/** Returns the heads that need a worker. */
export function* advanceDeferred(queues: readonly string[]): Plan<readonly JobId[]> {
  if (queues.length === 0) return []
  const pages = byQueue(queues, { limit: DEFERRED_PER_QUEUE_MAX })
  return yield* atomically(function* () {
    return yield* advanceSequences(yield* read<{ queue: string; sequence: string }>('sequence_take_deferred', pages))
  })
}
