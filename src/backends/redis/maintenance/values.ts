/** Scans and replaces stored values, key by key. `lua/key-map` describes the formats. */
import type { Payload } from '../../../core/job.ts'
import { Flag } from '../../../lua/key-map/codes.ts'
import { Key, StepField } from '../../../lua/key-map/keys.ts'
import { Encoding, SortsAfter, ValueKind } from '../../../lua/key-map/records.ts'
import { storeMoved } from '../../mover.ts'
import { FEED, type Reply, type Request, type StoredField, type SwapSeries } from '../../protocol/index.ts'
import { toMap } from '../archive/buckets.ts'
import { isArchivedDefinition } from '../archive/parts.ts'
import { readAllValues, restoreMark, swapArchived } from '../archive/scan.ts'
import { replyWordOf } from '../connection/errors.ts'
import type { EnqueueContext } from '../jobs/enqueue.ts'
import { QueueKeys, scheduleJobsKey, streamsKey } from '../key.ts'
import { listOf, textOf } from '../reply.ts'
import type { Outbox } from '../sequences/outbox.ts'
import { isClosedByMove } from '../session.ts'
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

const wholeValue: Split = (record) => valueAfter(record, 0)

const stepValues: Split = (record, [kind]) => {
  if (kind === StepField.OUTPUT_CHUNK) return valueAfter(record, 1, ' ')
  if (kind !== StepField.CHECKPOINT && kind !== StepField.SIGNAL) return []
  return [record.toString('utf8', 0, record.indexOf('\n')), ...valueAfter(record, 1)]
}

const QUEUE_HASHES: Readonly<Record<string, Split>> = {
  [Key.entities]: (record) => valueAfter(record, 2),
  [Key.outputs]: wholeValue,
  [Key.progress]: wholeValue,
  [Key.failures]: lines,
  [Key.history]: lines,
  [Key.logs]: lines,
  [Key.steps]: stepValues,
}

const ARCHIVED_KINDS: Readonly<Record<string, Split>> = {
  [ValueKind.INPUT]: wholeValue,
  [ValueKind.OUTPUT]: wholeValue,
  [ValueKind.PROGRESS]: wholeValue,
  [ValueKind.FAILURE]: lines,
  [ValueKind.ATTEMPTS]: lines,
  [ValueKind.LOG]: lines,
  [ValueKind.CHECKPOINT]: stepValues,
  [ValueKind.LIVE_OUTPUT]: stepValues,
} satisfies Record<(typeof ValueKind)[keyof typeof ValueKind], Split>

type Location = readonly [key: string, field: string] | readonly [queue: string, id: string, archivedValue: string]

const fieldsAt = (location: Location, values: readonly Payload[]): readonly StoredField[] =>
  values.map((data) => ({ location: JSON.stringify(location), data }))

async function scanHash({ session }: Context, key: string, position: string, limit: number) {
  const [next, entries] = listOf(await session.servers.command('HSCAN', key, [key, position || 0, 'COUNT', limit]))
  return { records: [...toMap(listOf(entries))], cursor: textOf(next) === '0' ? null : textOf(next) }
}

const hashSource = (context: Context, key: string, split: Split): Source => ({
  name: key,
  async read(position, limit) {
    const { records, cursor } = await scanHash(context, key, position, limit)
    return { fields: records.flatMap(([field, record]) => fieldsAt([key, field], split(record, field))), cursor }
  },
})

/**
 * Reads the inputs, and all values of archived jobs. Its name sorts after the queue's other hashes (and before those of
 * a topic), so it finds a value that was archived before the scan reached that value's hash.
 */
const definitionSource = (context: Context, keys: QueueKeys): Source => ({
  name: keys.key(`${Key.steps}${SortsAfter.ALL}`),
  async read(position, limit) {
    const [key, queue] = [keys.key(Key.definitions), keys.queue]
    const { records, cursor } = await scanHash(context, key, position, limit)
    const fields = records.map(async ([id, record]) => {
      if (!isArchivedDefinition(record)) return fieldsAt([key, id], valueAfter(record, 3))
      return [...(await readAllValues({ session: context.session, queue }, id))].flatMap(([name, value]) =>
        fieldsAt([queue, id, name], ARCHIVED_KINDS[name.charAt(0)]?.(value, name) ?? []),
      )
    })
    return { fields: (await Promise.all(fields)).flat(), cursor }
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
  // A move replaces the hash of ticks with a string. Scans serve only to rewrite values and to delete blobs.
  if (await isClosedByMove(session)) throw storeMoved()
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
    .flatMap((keys) => [
      ...Object.entries(QUEUE_HASHES).map(([role, split]) => hashSource(context, keys.key(role), split)),
      definitionSource(context, keys),
    ])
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
type Cursor = readonly [phase: number, name: string, position: string | null, restoreMark?: string]

export async function scanValues(context: Context, { cursor, limit }: Request<'value.scan'>): Promise<Page> {
  const [phase, name, position, mark]: Cursor = cursor === null ? [0, '', null] : JSON.parse(cursor)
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
      return { ...page, fields, cursor: JSON.stringify([phase, source.name, page.cursor, mark]) }
  }
  // A rollback moves values against the order of the scan, so the queues are then scanned again.
  const newMark =
    PHASES[phase] === streamSources ? mark : await restoreMark(context.session, await context.registry.list())
  const isComplete = PHASES[phase] !== queueSources || newMark === mark
  return { fields, cursor: JSON.stringify([isComplete ? phase + 1 : phase, '', null, newMark]) }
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
  const place: Location = JSON.parse(location)
  if (place.length === 3) {
    const [queue, id, name] = place
    return { isSwapped: await swapArchived({ session, queue }, { id, name, from, to }) }
  }
  const [key, field] = place
  const keys = key === scheduleJobsKey(session.namespace) ? [key] : [key, key.replace(/[^:]+$/, Key.meta)]
  return { isSwapped: (await session.servers.run(session.scripts.value_swap, keys, [field, from, to])) === 1 }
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
