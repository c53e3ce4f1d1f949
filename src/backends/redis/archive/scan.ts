/** Lets `value.scan` and `value.swap` reach archived values. */
import type { Payload } from '../../../core/job.ts'
import { Key, Meta } from '../../../lua/key-map/keys.ts'
import { ValueKind } from '../../../lua/key-map/records.ts'
import type { RedisReply } from '../connection/servers.ts'
import { optionalText } from '../reply.ts'
import type { RedisSession } from '../session.ts'
import { type QueueContext, readParts, runOnBucket } from './buckets.ts'
import { withArchived } from './lookup.ts'
import { decodeParts, digestOf, encodePart, pointerOf, type Values } from './parts.ts'

const SWAP_TRIES_MAX = 100

async function readRun({ session, queue }: QueueContext, id: string): Promise<RedisReply> {
  const read = (key = session.keys(queue).key(Key.runs)) => session.servers.command('HGET', key, [key, id])
  return (await read()) ?? ((await session.detectTopic(queue)) ? read() : null)
}

/** Returns no values if the job has left the archive. */
export async function readAllValues(context: QueueContext, id: string): Promise<Values> {
  const read = async () => ({ run: await readRun(context, id), values: new Map() as Values })
  const found = await withArchived(context, id, await read(), {
    kinds: Object.values(ValueKind).join(''),
    runOf: ({ run }) => run,
    reread: read,
    merge: ({ run }, values) => ({ run, values }),
  })
  return found.values
}

/** Returns a text that changes whenever a job of these queues is moved back from the archive. */
export async function restoreMark(session: RedisSession, queues: readonly string[]): Promise<string> {
  const keys = queues.map((queue) => session.keys(queue).key(Key.meta))
  const marks = await Promise.all(keys.map((key) => session.servers.command('HGET', key, [key, Meta.LAST_RESTORE])))
  return digestOf(marks.filter((mark) => Buffer.isBuffer(mark)))
}

/** Replaces `from` in the value `name` of an archived job. Returns false if the value no longer contains it. */
export async function swapArchived(
  context: QueueContext,
  { id, name, from, to }: { readonly id: string; readonly name: string; readonly from: Payload; readonly to: Payload },
): Promise<boolean> {
  const pointer = pointerOf(optionalText(await readRun(context, id)))
  if (pointer === null) return false
  const fields = [...pointer.letters]
    .filter((letter, index) => index === 0 || name.startsWith(letter))
    .map((letter) => letter + id)
  // Concurrent swaps of a job's other values replace the same part.
  for (let tries = 0; tries < SWAP_TRIES_MAX; tries += 1) {
    const parts = (await readParts(context, pointer.bucket, fields)) ?? []
    const holder = parts
      .map((part, index) => ({ part, field: fields[index] ?? '', values: decodeParts([part]) }))
      .find(({ values }) => values.has(name))
    const replaced = replaceIn(holder?.values.get(name), Buffer.from(from), Buffer.from(to))
    if (holder === undefined || replaced === null) return false
    const args = [holder.field, digestOf([holder.part]), await encodePart(holder.values.set(name, replaced))]
    if ((await runOnBucket(context, 'archive_swap', pointer.bucket, args)) === 1) return true
  }
  return false
}

function replaceIn(value: Buffer | undefined, from: Buffer, to: Buffer): Buffer | null {
  const start = value?.indexOf(from) ?? -1
  if (value === undefined || start === -1) return null
  return Buffer.concat([value.subarray(0, start), to, value.subarray(start + from.length)])
}
