/** Reads from the buckets of a queue's archive, and deletes the parts that no job needs. */
import type { ScriptName } from '../../../lua/catalog.ts'
import { Flag } from '../../../lua/key-map/codes.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import type { RedisArgument, RedisReply } from '../connection/servers.ts'
import { bufferOf, listOf, numberOf, textOf } from '../reply.ts'
import { BATCH, type RedisSession } from '../session.ts'

export interface QueueContext {
  readonly session: RedisSession
  readonly queue: string
}

/** Runs a script whose last key is `archive_bucket`. */
export function runOnBucket(
  { session, queue }: QueueContext,
  name: ScriptName,
  bucket: string,
  args: readonly RedisArgument[],
): Promise<RedisReply> {
  const [keys, script] = [session.keys(queue), session.scripts[name]]
  return session.servers.run(script, keys.of(script).with(-1, keys.bucket(bucket)), args)
}

/** Returns null if one of the parts is missing. */
export async function readParts(
  { session, queue }: QueueContext,
  bucket: string,
  fields: readonly string[],
): Promise<readonly Buffer[] | null> {
  const key = session.keys(queue).bucket(bucket)
  const parts = listOf(await session.servers.command('HMGET', key, [key, ...fields]))
  return parts.includes(null) ? null : parts.map(bufferOf)
}

export async function readBucket(
  { session, queue }: QueueContext,
  bucket: string,
): Promise<ReadonlyMap<string, Buffer>> {
  const key = session.keys(queue).bucket(bucket)
  return toMap(listOf(await session.servers.command('HGETALL', key, [key])))
}

export function toMap(pairs: readonly RedisReply[]): Map<string, Buffer> {
  const map = new Map<string, Buffer>()
  for (let index = 0; index < pairs.length; index += 2) map.set(textOf(pairs[index]), bufferOf(pairs[index + 1]))
  return map
}

/** Returns up to `limit` buckets that were last audited at or before `auditedAt`. */
export async function listBuckets(
  { session, queue }: QueueContext,
  auditedAt: number | '+inf',
  limit: number,
): Promise<readonly string[]> {
  const key = session.keys(queue).key(Key.archive)
  return listOf(await session.servers.command('ZRANGEBYSCORE', key, [key, '-inf', auditedAt, 'LIMIT', 0, limit])).map(
    textOf,
  )
}

/** Returns the number of parts that it has checked. */
async function drop(context: QueueContext, bucket: string, fields: readonly string[] | 'all'): Promise<number> {
  const args = fields === 'all' ? [bucket, Flag.ON] : [bucket, Flag.OFF, ...fields]
  const run = (): Promise<RedisReply> => runOnBucket(context, 'archive_drop', bucket, args)
  return numberOf((await run()) ?? ((await context.session.detectTopic(context.queue)) ? await run() : null) ?? 0)
}

/**
 * Deletes the parts whose jobs were deleted without the trash: by hand, or by a release that has no archive. Returns the
 * number of parts that it has checked.
 */
export const auditBucket = (context: QueueContext, bucket: string): Promise<number> => drop(context, bucket, 'all')

/** Deletes the archived values of the jobs that have been deleted. */
export async function emptyTrash(context: QueueContext): Promise<void> {
  const { session, queue } = context
  const key = session.keys(queue).key(Key.archive_trash)
  for (let after = '-'; ; ) {
    const range = [key, after, '+', 'LIMIT', 0, BATCH.leases]
    const members = listOf(await session.servers.command('ZRANGEBYLEX', key, range)).map(textOf)
    const fieldsByBucket = new Map<string, string[]>()
    for (const member of members) {
      const bucket = member.slice(0, member.indexOf(' '))
      const fields = fieldsByBucket.get(bucket) ?? []
      fields.push(member.slice(bucket.length + 1))
      fieldsByBucket.set(bucket, fields)
    }
    for (const [bucket, fields] of fieldsByBucket) await drop(context, bucket, fields)
    if (members.length < BATCH.leases) return
    after = `(${members.at(-1)}`
  }
}

/** The jobs are already deleted, so a failure must not fail the call. Maintenance empties the trash again. */
export const afterDeletion = (context: QueueContext): Promise<void> => emptyTrash(context).catch(() => {})
