/** Skips empty queues cheaply. One EXISTS checks a group of queues at a twentieth of the cost of probing each. */
import { Key } from '../../../lua/key-map/keys.ts'
import { numberOf } from '../reply.ts'
import { chunksOf, type RedisSession } from '../session.ts'

const QUEUES_PER_GROUP = 32

/** Every waiting job of an ordinary queue is in one of these keys. */
export const WAITING = [Key.fifo, Key.waiting_index] as const

/**
 * Drops the groups of queues that have none of these keys, and keeps the order. Topics are never dropped. It cannot be
 * used on a cluster, because the keys span hash slots.
 */
export async function nonEmptyQueues(
  session: RedisSession,
  queues: readonly string[],
  roles: readonly string[],
): Promise<readonly string[]> {
  if (queues.length <= QUEUES_PER_GROUP) return queues
  const groups = chunksOf(queues, QUEUES_PER_GROUP).map(async (group) => {
    const keys: string[] = []
    for (const queue of group) for (const role of roles) keys.push(session.keys(queue).key(role))
    const existingKeyCount = numberOf(await session.servers.command('EXISTS', keys[0] ?? '', keys))
    return existingKeyCount > 0 ? group : group.filter((queue) => session.isTopic(queue))
  })
  return (await Promise.all(groups)).flat()
}
