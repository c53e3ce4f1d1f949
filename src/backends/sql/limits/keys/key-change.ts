/** Changes the overrides and pauses of concurrency keys, and removes the state of idle keys. */

import type { Reply, Request } from '../../../protocol/index.ts'
import { keyWithLabels, listDeferredTypes } from '../../jobs/deferred-types.ts'
import { atomically, change, concurrently, defer, type Plan, read } from '../../plan.ts'
import { unlessLocked } from '../../skip-locked.ts'
import type { Fence, PolicyDialect } from '../policy.ts'
import { type QueueRow, storedLimits } from '../policy-row.ts'
import { KEYS_PER_BATCH, pluckKeys } from './key-status.ts'
import { KeyTable } from './key-table.ts'

function* serveByKey(queue: string, fence: Fence): Plan<void> {
  // Claims on an ordinary queue lock no row, so only the fence waits for them.
  if (fence !== null) yield* defer(fence())
  yield* defer(change('queue_rescan', [{ queue }]))
}

/**
 * Runs `plan` under the lock on the queue's policy. Claims read `key_state` only if the policy has `by_key` set. If it
 * does not, a second transaction sets it with `queue_rescan`, and then runs `plan`.
 */
function* withKeyedQueue<T>(queue: string, fence: Fence, plan: (row: QueueRow) => Plan<T>): Plan<T> {
  for (let isFenced = false; ; isFenced = true) {
    const result = yield* atomically(function* () {
      if (isFenced) yield* serveByKey(queue, fence)
      const [row] = yield* read<QueueRow>('queue_lock', [{ queue }])
      return row?.by_key === 1 ? { value: yield* plan(row) } : null
    })
    if (result !== null) return result.value
  }
}

export function* changeKeys({ queue, changes }: Request<'key.change'>, fence: Fence): Plan<Reply<'key.change'>> {
  if (changes.length === 0) return {}
  return yield* withKeyedQueue(queue, fence, function* (row) {
    const table = new KeyTable(queue, storedLimits(row, undefined), row.now, row.last_turn)
    const keys = pluckKeys(changes)
    yield* table.load(keys)
    for (const keyChange of changes) table.get(keyChange.key).apply(keyChange, table.now)
    const types = yield* listDeferredTypes(queue)
    yield* table.refresh(keys.flatMap((key) => keyWithLabels(key, types)))
    yield* table.save()
    if (table.lastTurn !== row.last_turn) yield* defer(change('queue_advance', [{ ...row, last_turn: table.lastTurn }]))
    return {}
  })
}

/** Removes expired key state and indexes one batch of keys per queue. Returns true if some queue has more work. */
export function* maintainKeys(
  queues: readonly QueueRow[],
  limit: number,
  { fence, indexKeys }: PolicyDialect,
): Plan<boolean> {
  const keyedQueues = new Set(queues.filter(({ by_key }) => by_key === 1).map(({ queue }) => queue))
  // An enqueue that saw a fair queue can commit after the queue has become an ordinary one again.
  // @guard sql-late-hint-reopens-keys
  for (const { queue } of yield* read<{ queue: string }>('hint_queues', [{}])) keyedQueues.add(queue)
  const results = yield* concurrently([...keyedQueues], (queue) => {
    // Claims on this queue wait for the batch, so it is no larger than theirs.
    const request = { queue, keysMax: KEYS_PER_BATCH, expiredMax: Math.min(limit, KEYS_PER_BATCH) }
    const plan = function* (): Plan<boolean | null> {
      const hasMoreKeys = yield* indexKeys(request)
      if (hasMoreKeys !== null) return hasMoreKeys
      yield* atomically(() => serveByKey(queue, fence))
      return yield* indexKeys(request)
    }
    return unlessLocked('maintain keys', plan, queue)
  })
  return results.includes(true)
}
