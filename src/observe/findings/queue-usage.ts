/** Reads how much of their limits some queues use. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { QueueUsage } from '../../backends/protocol/index.ts'
import { batchesOf } from '../../core/values/chunks.ts'

const CONCURRENT_READS = 10

/** A SQL store needs several round trips per queue, so one call for all queues could exceed its deadline. */
export async function readQueueUsage(queues: Iterable<string>, backend: BackendActor): Promise<readonly QueueUsage[]> {
  const usage: QueueUsage[] = []
  for (const batch of batchesOf([...new Set(queues)], CONCURRENT_READS)) {
    const replies = await Promise.all(
      batch.map((queue) => backend.ask('queue.policy', { changes: [], usage: [queue] })),
    )
    usage.push(...replies.flatMap((reply) => reply.usage))
  }
  return usage
}
