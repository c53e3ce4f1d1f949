/** Reads entity records, and encodes the effects that write them. `EntityRecord` in the key map has the format. */
import { HoldfastError } from '../../../core/errors.ts'
import type { JobId } from '../../../core/job.ts'
import { EffectCode, KnownWriter } from '../../../lua/key-map/codes.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import type { CompletionEffects, ListedEntity, Reply, Request, StoredEntity } from '../../protocol/index.ts'
import { ANY_WRITER } from '../../protocol/index.ts'
import type { RedisArgument } from '../connection/servers.ts'
import { encodeJobs } from '../jobs/job-json.ts'
import { bufferOf, listOf, numberOf, storedValue, textOf } from '../reply.ts'
import { BATCH, groupByQueue, type RedisSession, serverTimeMs } from '../session.ts'
import { valueArgument } from '../value-argument.ts'
import { afterPrefix, readGroups } from './member-groups.ts'

/** An entity's name is a job type, so it contains no line feed. */
const SEPARATOR = '\n'
export const memberOf = (name: string, key: string): string => name + SEPARATOR + key

/** Encodes the effects of the ack at `position`, as `completion_effects.lua` decodes them. */
export function effectArguments(id: JobId, { entity, jobs }: CompletionEffects, position: number): RedisArgument[] {
  const args: RedisArgument[] = []
  for (const job of jobs) args.push(position, EffectCode.ENQUEUE, job.queue, encodeJobs([job]))
  if (entity === null) return args
  const { name, key, content } = entity
  const record = content === null ? '' : valueArgument(content.state, ` ${id}\n${content.header}\n`)
  args.push(
    position,
    content === null ? EffectCode.DELETE_ENTITY : EffectCode.WRITE_ENTITY,
    memberOf(name, key),
    record,
  )
  return args
}

/** The cost of saving a job in the outbox, expressed in bytes of payload. */
const OUTBOX_JOB_BYTES = 500

/** Estimates how much the effects add to the size of a call. */
export function effectBytes({ entity, jobs }: CompletionEffects): number {
  const entityBytes = entity?.content ? entity.content.header.length + entity.content.state.length : 0
  return jobs.reduce((bytes, { payload }) => bytes + OUTBOX_JOB_BYTES + payload.length, entityBytes)
}

const NEWLINE = 10

function decodeRecord(key: string, record: Buffer): StoredEntity {
  const stateStart = record.indexOf(NEWLINE, record.indexOf(NEWLINE) + 1) + 1
  const [, updatedAt, writtenBy, header = ''] =
    /^(\d+) ([^\n]+)\n([^\n]*)/.exec(record.toString('utf8', 0, stateStart)) ?? []
  const state = storedValue(record.subarray(stateStart)) ?? ''
  if (writtenBy !== undefined) return { key, header, state, writtenBy, updatedAt: Number(updatedAt) }
  throw new HoldfastError('STORE_CORRUPT', `The stored record of the entity with the key '${key}' is corrupt`, {
    details: { outcome: 'refused' },
  })
}

export async function getEntities(
  session: RedisSession,
  { queries }: Request<'entity.get'>,
): Promise<Reply<'entity.get'>> {
  const entities: (StoredEntity | null)[] = queries.map(() => null)
  let nowMs: number | undefined
  // `groupByQueue` expects job ids, which start with the queue and a slash.
  const calls = groupByQueue(queries, ({ queue }) => `${queue}/`).map(async ({ queue, items }) => {
    for (let readCount = 0; readCount < items.length; ) {
      const batch = items.slice(readCount, readCount + BATCH.claimJobs)
      const args: RedisArgument[] = [BATCH.bytes]
      for (const { item } of batch) args.push(memberOf(item.name, item.key), item.unlessWrittenBy ?? KnownWriter.NONE)
      const [now, ...records] = listOf(await session.run('entity_read', queue, args))
      batch.forEach(({ item, index }, position) => {
        const record = records[position]
        if (record) entities[index] = decodeRecord(item.key, bufferOf(record))
      })
      nowMs = numberOf(now)
      readCount += records.length
    }
  })
  await Promise.all(calls)
  return { entities, nowMs: nowMs ?? (await serverTimeMs(session)) }
}

export async function listEntities(
  session: RedisSession,
  { queue, name, prefix, after, limit }: Request<'entity.list'>,
): Promise<Reply<'entity.list'>> {
  const index = session.keys(queue).key(Key.entity_index)
  const startsAtPrefix = after === null || Buffer.compare(Buffer.from(after), Buffer.from(prefix)) < 0
  let from = startsAtPrefix ? `[${memberOf(name, prefix)}` : `(${memberOf(name, after)}`
  const entities: ListedEntity[] = []
  // An entity can be deleted between the two reads. A short page would end the listing, so it is filled up.
  while (entities.length < limit) {
    const count = Math.min(limit - entities.length, BATCH.reads)
    const range = [index, from, afterPrefix(memberOf(name, prefix)), 'LIMIT', 0, count]
    const members = listOf(await session.servers.command('ZRANGEBYLEX', index, range)).map(textOf)
    if (members.length === 0) break
    const keys = members.map((member) => member.slice(memberOf(name, '').length))
    const queries = keys.map((key) => ({ queue, name, key, unlessWrittenBy: ANY_WRITER }))
    const found = (await getEntities(session, { queries })).entities.filter((entity) => entity !== null)
    for (const { state: _state, ...listed } of found) entities.push(listed)
    from = `(${members.at(-1)}`
  }
  return { entities }
}

export async function readEntityKinds(
  session: RedisSession,
  { countMax }: Request<'entity.kinds'>,
  queues: readonly string[],
): Promise<Reply<'entity.kinds'>> {
  const kinds: Reply<'entity.kinds'>['kinds'][number][] = []
  for (const queue of queues) {
    const index = session.keys(queue).key(Key.entity_index)
    for (const name of await readGroups(session.servers, index, SEPARATOR)) {
      const prefix = memberOf(name, '')
      const count = numberOf(
        await session.servers.command('ZLEXCOUNT', index, [index, `[${prefix}`, afterPrefix(prefix)]),
      )
      if (count > 0) kinds.push({ queue, name, count: Math.min(count, countMax) })
    }
  }
  return { kinds }
}
