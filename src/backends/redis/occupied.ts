/** Of many lanes most are empty. One plain command tells that of a whole group, at a twentieth of what it costs a script to look at each. */
import { numberOf } from './reply.ts'
import { chunksOf, type RedisSession } from './session.ts'

const LANES_A_GROUP = 32

/** All that waits in an ordinary lane is in one of these. */
export const WAITING = ['fifo', 'aside'] as const

/** In their order, without those that surely have none of these keys; topics stay. Not for Clusters: the keys have many tags. */
export async function occupied(
  session: RedisSession,
  lanes: readonly string[],
  roles: readonly string[],
): Promise<readonly string[]> {
  if (lanes.length <= LANES_A_GROUP) return lanes
  const groups = chunksOf(lanes, LANES_A_GROUP, () => 0).map(async (group) => {
    const keys: string[] = []
    for (const lane of group) for (const role of roles) keys.push(session.keys(lane).key(role))
    const found = numberOf(await session.servers.command('EXISTS', keys[0] ?? '', keys))
    return found > 0 ? group : group.filter((lane) => session.isTopic(lane))
  })
  return (await Promise.all(groups)).flat()
}
