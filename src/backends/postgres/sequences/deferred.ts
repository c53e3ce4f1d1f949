/**
 * Advances deferred sequences, which releases the first waiting job of each. The application's transaction, for
 * example, only marks a sequence as deferred, because locking it would block acks. sequences.sql has the details.
 */

import type { JobId } from '../../../core/job.ts'
import { atomically, byQueue, defer, type Plan, read } from '../../sql/plan.ts'
import { advanceSequences } from '../../sql/sequences/sequences.ts'
import { skipLocked } from '../../sql/skip-locked.ts'

/** Bounds how long one transaction locks its sequences. The next claim continues the work. */
const DEFERRED_PER_QUEUE_MAX = 5_000

/** Returns the heads (the first jobs of the sequences) that need a worker. */
export function* advanceDeferred(queues: readonly string[]): Plan<readonly JobId[]> {
  const { parts } = yield* skipLocked({ task: 'advance sequences', items: queues, keyOf: String, plan: advanceIn })
  return parts.flatMap(({ value }) => value)
}

function* advanceIn(queues: readonly string[]): Plan<readonly JobId[]> {
  const pages = byQueue(queues, { limit: DEFERRED_PER_QUEUE_MAX })
  const heads = yield* atomically(function* () {
    const sequences = yield* read<{ queue: string; sequence: string }>('sequence_take_deferred', pages)
    return yield* defer(advanceSequences(sequences))
  })
  return yield* heads
}
