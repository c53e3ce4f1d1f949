/** The hooks and the codec that workers have recorded for their job types (see `type-messages.ts`). */
import { OWNER_RETENTION_MS, type Reply, type TypeRecord } from '../../protocol/index.ts'
import type { RedisReply } from '../connection/servers.ts'
import { listOf, textOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'

const PAGE_SIZE = 2_000

export async function recordTypes(session: RedisSession, types: readonly TypeRecord[]): Promise<void> {
  const perType = types.flatMap(({ queue, type, facts }) => [`${queue}/${type}`, facts ?? ''])
  if (types.length > 0) await session.runShared('type_record', [OWNER_RETENTION_MS, ...perType])
}

export async function listTypes(session: RedisSession): Promise<Reply<'type.list'>> {
  const records: RedisReply[] = []
  for (let offset = 0; records.length === offset; offset += PAGE_SIZE)
    records.push(...listOf(await session.runShared('type_list', [offset, PAGE_SIZE])))
  const types = records.map((record) => {
    const [field = '', expiry, facts = ''] = listOf(record).map(textOf)
    // A queue name has no slash, but a type can.
    const slash = field.indexOf('/')
    return { queue: field.slice(0, slash), type: field.slice(slash + 1), facts, expiresAt: Number(expiry) }
  })
  return { types }
}
