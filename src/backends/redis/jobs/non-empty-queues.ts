/** Of many queues most are empty. One plain command tells that of a whole group, at a twentieth of what it costs a script to look at each. */
import { numberOf } from '../reply.ts'
import { chunksOf, type RedisSession } from '../session.ts'

const QUEUES_A_GROUP = 32

/** All that waits in an ordinary queue is in one of these. */
export const WAITING = ['fifo', 'aside'] as const

/** In their order, without those that surely have none of these keys; topics stay. Not for Clusters: the keys have many tags. */
export async function occupied(
  session: RedisSession,
  queues: readonly string[],
  roles: readonly string[],
): Promise<readonly string[]> {
  if (queues.length <= QUEUES_A_GROUP) return queues
  const groups = chunksOf(queues, QUEUES_A_GROUP, () => 0).map(async (group) => {
    const keys: string[] = []
    for (const queue of group) for (const role of roles) keys.push(session.keys(queue).key(role))
    const found = numberOf(await session.servers.command('EXISTS', keys[0] ?? '', keys))
    return found > 0 ? group : group.filter((queue) => session.isTopic(queue))
  })
  return (await Promise.all(groups)).flat()
}
