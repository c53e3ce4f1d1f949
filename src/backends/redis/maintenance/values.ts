/** Scans and replaces stored values, key by key. `lua/key-map` describes the formats. */
import type { Payload } from '../../../core/job.ts'
import { Flag } from '../../../lua/key-map/codes.ts'
import { Key, StepField } from '../../../lua/key-map/keys.ts'
import { Encoding, SortsAfter } from '../../../lua/key-map/records.ts'
import { FEED, type Reply, type Request, type StoredField, type SwapSeries } from '../../protocol/index.ts'
import { replyWordOf } from '../connection/errors.ts'
import type { EnqueueContext } from '../jobs/enqueue.ts'
import { QueueKeys, scheduleJobsKey, streamsKey } from '../key.ts'
import { bufferOf, listOf, textOf } from '../reply.ts'
import type { Outbox } from '../sequences/outbox.ts'
import { eventsAfter, partitionQueueName } from '../streams/stream-partition.ts'
import { StreamRecords } from '../streams/stream-record.ts'
import { valueArgument } from '../value-argument.ts'

type Context = Pick<EnqueueContext, 'session' | 'registry'>
type Page = Reply<'value.scan'>
type Split = (record: Buffer, field: string) => readonly Payload[]

/** One Redis key. `read` starts with an empty position, and returns the next position as its cursor. */
interface Source {
  readonly name: string
  read(position: string, limit: number): Promise<Page>
}

const OUTBOX_LOCATION = 'outbox'

/** Returns the value that follows `count` separators, if it is binary. */
function valueAfter(record: Buffer, count: number, separator = '\n'): readonly Payload[] {
  let start = 0
  for (let skipped = 0; skipped < count; skipped += 1) start = record.indexOf(separator, start) + 1
  return record[start] === Encoding.BYTES.charCodeAt(0) ? [record.subarray(start + 1)] : []
}

const lines: Split = (record) => record.toString().split('\n')

const QUEUE_HASHES: Readonly<Record<string, Split>> = {
  [Key.definitions]: (record) => valueAfter(record, 3),
  [Key.entities]: (record) => valueAfter(record, 2),
  [Key.outputs]: (record) => valueAfter(record, 0),
  [Key.progress]: (record) => valueAfter(record, 0),
  [Key.failures]: lines,
  [Key.history]: lines,
  [Key.logs]: lines,
  [Key.steps]: (record, [kind]) => {
    if (kind === StepField.OUTPUT_CHUNK) return valueAfter(record, 1, ' ')
    if (kind !== StepField.CHECKPOINT && kind !== StepField.SIGNAL) return []
    return [record.toString('utf8', 0, record.indexOf('\n')), ...valueAfter(record, 1)]
  },
}

const hashSource = ({ session }: Context, key: string, split: Split): Source => ({
  name: key,
  async read(position, limit) {
    const [next, entries] = listOf(await session.servers.command('HSCAN', key, [key, position || 0, 'COUNT', limit]))
    const pairs = listOf(entries)
    const fields: StoredField[] = []
    for (let index = 0; index < pairs.length; index += 2) {
      const field = textOf(pairs[index])
      const location = JSON.stringify([key, field])
      for (const data of split(bufferOf(pairs[index + 1]), field)) fields.push({ location, data })
    }
    return { fields, cursor: textOf(next) === '0' ? null : textOf(next) }
  },
})

const outboxSource = ({ session }: Context, key: string): Source => ({
  name: key,
  async read(position, limit) {
    const range = [key, position || '-', '+', 'LIMIT', 0, limit]
    const members = listOf(await session.servers.command('ZRANGEBYLEX', key, range)).map(textOf)
    const targetAndNumber = members[limit - 1]?.split(' ', 2).join(' ')
    return {
      fields: members.map((data) => ({ location: OUTBOX_LOCATION, data })),
      cursor: targetAndNumber === undefined ? null : `(${targetAndNumber}${SortsAfter.SPACE}`,
    }
  },
})

const eventSource = ({ session }: Context, stream: string, partition: number): Source => ({
  name: `${stream}/${partition}`,
  async read(position, limit) {
    const events = await eventsAfter(session, { stream, partition, after: Number(position), limit })
    const fields = events
      .filter(({ payload }) => typeof payload !== 'string')
      .map(({ payload, offset }) => ({ location: `${stream}/${partition}/${offset}`, data: payload }))
    return {
      fields,
      cursor: events[limit - 1]?.offset.toString() ?? null,
      partition: partitionQueueName(stream, partition),
    }
  },
})

async function pendingJobSources(context: Context): Promise<readonly Source[]> {
  const { session, registry } = context
  const outboxes = (await registry.readEffectQueues()).map((queue) => session.keys(queue).key(Key.outbox))
  const ticks = hashSource(context, scheduleJobsKey(session.namespace), lines)
  return [ticks, ...outboxes.map((key) => outboxSource(context, key))]
}

async function queueSources(context: Context): Promise<readonly Source[]> {
  const { session, registry } = context
  // A queue with only dormant entities may have left the list of queues.
  const queues = new Set([...(await registry.list()), ...(await registry.readEffectQueues())])
  return [...queues]
    .flatMap((queue) => [
      new QueueKeys(session.namespace, queue),
      ...(session.isTopic(queue) ? [session.keys(queue)] : []),
    ])
    .flatMap((keys) => Object.entries(QUEUE_HASHES).map(([role, split]) => hashSource(context, keys.key(role), split)))
}

async function streamSources(context: Context): Promise<readonly Source[]> {
  const { session } = context
  const key = streamsKey(session.namespace)
  // An application without streams does not need the permissions for their commands.
  if ((await session.servers.command('EXISTS', key, [key])) === 0) return []
  return [...(await new StreamRecords(session).all())]
    .filter(([stream]) => stream !== FEED)
    .flatMap(([stream, { partitions }]) =>
      Array.from({ length: partitions }, (_, partition) => eventSource(context, stream, partition)),
    )
}

/** Pending jobs move into queues, so they come first. */
const PHASES = [pendingJobSources, queueSources, streamSources]

/** `position` is null once the source `name` has been read completely. */
type Cursor = readonly [phase: number, name: string, position: string | null]

export async function scanValues(context: Context, { cursor, limit }: Request<'value.scan'>): Promise<Page> {
  const [phase, name, position]: Cursor = cursor === null ? [0, '', null] : JSON.parse(cursor)
  const sources = await PHASES[phase]?.(context)
  if (sources === undefined) return { fields: [], cursor: null }
  const unread = sources
    .filter((each) => each.name > name || (each.name === name && position !== null))
    .sort((left, right) => (left.name < right.name ? -1 : 1))
  const fields: StoredField[] = []
  // Listing the sources is slow with thousands of queues, so small keys share a page. A partition has its own pages.
  for (const [index, source] of unread.entries()) {
    const page = await source.read(source.name === name ? (position ?? '') : '', limit)
    for (const field of page.fields) fields.push(field)
    const isFull = page.cursor !== null || fields.length >= limit || index + 1 >= limit
    if (isFull || page.partition !== undefined)
      return { ...page, fields, cursor: JSON.stringify([phase, source.name, page.cursor]) }
  }
  return { fields, cursor: JSON.stringify([phase + 1, '', null]) }
}

export async function swapValue(
  { session, registry }: Context,
  outbox: Outbox,
  swap: Request<'value.swap'>,
): Promise<Reply<'value.swap'>> {
  const { location, from, to, series } = swap
  if (series !== undefined) return swapEvent(session, swap, series)
  if (location === OUTBOX_LOCATION) {
    // A slow relay could still deliver the old value. So the job is delivered now, and the scan finds it in its queue.
    await registry.list()
    await outbox.relayAll()
    return { isSwapped: false }
  }
  const [key, field]: readonly [string, string] = JSON.parse(location)
  return { isSwapped: (await session.servers.run(session.scripts.value_swap, [key], [field, from, to])) === 1 }
}

async function swapEvent(
  session: Context['session'],
  { location, from, to }: Request<'value.swap'>,
  { partition, token, isFirst }: SwapSeries,
): Promise<Reply<'value.swap'>> {
  const offset = location.slice(location.lastIndexOf('/') + 1)
  const args = [token, isFirst ? Flag.ON : Flag.OFF, offset, valueArgument(from), valueArgument(to)]
  try {
    const [isDone, hasMore] = listOf(await session.run('stream_rewrite', partition, args))
    return { isSwapped: isDone === 1, more: hasMore === 1 }
  } catch (error) {
    // A copy that has filled the server would block enqueues until it expires.
    const copy = session.keys(partition).key(Key.events_copy)
    if (replyWordOf(error) === 'OOM') await session.servers.command('UNLINK', copy, [copy])
    throw error
  }
}
