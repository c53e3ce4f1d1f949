/** Indexes a batch of a queue's concurrency keys in one statement, because the queue's claims wait for it. */
import type { KeyBatchRequest } from '../../../sql/limits/keys/key-status.ts'
import { type Plan, read } from '../../../sql/plan.ts'

export function* indexKeys({ queue, keysMax, expiredMax }: KeyBatchRequest): Plan<boolean | null> {
  const args = { queue, keys_max: keysMax, expired_max: expiredMax }
  const [row] = yield* read<{ has_more: number | null }>('key_maintain', [args])
  return row === undefined || row.has_more === null ? null : row.has_more === 1
}
