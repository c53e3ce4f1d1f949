/** Reads sorted sets whose members are `<group><separator><rest>`, all with the score 0. */
import type { RedisServers } from '../connection/servers.ts'
import { listOf, textOf } from '../reply.ts'

/** The ZRANGEBYLEX bound that follows every member with this prefix. UTF-8 never contains the byte 255. */
export const afterPrefix = (prefix: string): Buffer => Buffer.concat([Buffer.from(`(${prefix}`), Buffer.of(255)])

/** Returns the names of the groups, with one command per group. */
export async function readGroups(servers: RedisServers, key: string, separator: string): Promise<readonly string[]> {
  const groups: string[] = []
  let from: string | Buffer = '-'
  for (;;) {
    const [member] = listOf(await servers.command('ZRANGEBYLEX', key, [key, from, '+', 'LIMIT', 0, 1]))
    if (member === undefined) return groups
    const [group = ''] = textOf(member).split(separator, 1)
    groups.push(group)
    from = afterPrefix(group + separator)
  }
}
