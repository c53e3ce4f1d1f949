/** Reads whether a queue and some of its concurrency keys are paused or have a rate limit. It takes no lock. */
import type { Reply, Request } from '../../protocol/index.ts'
import { type Plan, read } from '../plan.ts'
import { readKeyStatus } from './keys/key-index.ts'
import { KeyTable } from './keys/key-table.ts'
import { type QueueRow, storedLimits } from './policy-row.ts'

export function* restrictions({ queue, keys }: Request<'queue.restrictions'>): Plan<Reply<'queue.restrictions'>> {
  const row = (yield* read<QueueRow>('queue_list', [{}])).find((row) => row.queue === queue)
  const limits = storedLimits(row, undefined)
  const ofQueue = { isPaused: row?.paused === 1, hasRateLimit: limits.rate !== null }
  if (keys.length === 0) return { queue: ofQueue, keys: [] }
  const { now } = row ?? (yield* readKeyStatus(queue))
  const table = new KeyTable(queue, limits, now)
  yield* table.load(keys)
  const states = keys.map((key) => table.get(key))
  return {
    queue: ofQueue,
    keys: states.map(({ pause, rate }) => ({ isPaused: pause !== null, hasRateLimit: rate !== null })),
  }
}
