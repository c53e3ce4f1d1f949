/** Client operations on streams: opening, listing, publishing, reading, pruning and deleting. */

import { readHolder } from '../../actors/features/streams/lease.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { decodeForDisplay, decodeValue } from '../../backends/codec.ts'
import { FEED, type Stream } from '../../backends/protocol/index.ts'
import { HoldfastError, invalidArgument, withEntryIndex } from '../../core/errors.ts'
import type { Caller } from '../../core/job.ts'
import { LIMITS, parseFlag, parseInteger, parseName, refuseUnknown } from '../../core/options/config.ts'
import { parseDuration } from '../../core/time/duration.ts'
import { checkInput } from '../../definitions/input-validation.ts'
import {
  checkEventInput,
  checkPublishOptions,
  type EventPlace,
  type EventSchemas,
  type NewStreamEvent,
  type PublishOptions,
  parseStream,
  prepareEvent,
  type StreamEvent,
  type StreamInfo,
  type StreamOptions,
  toStreamEvent,
  type UnplacedEvent,
} from '../../definitions/stream.ts'
import { BatchSizeGuard } from '../jobs/bulk-limit.ts'
import type { Overdraft } from '../jobs/overdraft.ts'
import { publishTx } from './publish-tx.ts'
import type { DeleteStreamOptions, EventStream, PruneOptions, ReadOptions, StreamClient } from './stream-client.ts'
import type { StreamConsumers } from './stream-consumers.ts'
import { parseLimit, parsePositions, READ_DEFAULT, StreamGroups, toGroupInfos } from './stream-groups.ts'
import { PRUNE_BATCH_SIZE, type PruneResult, type StreamContext, StreamLog } from './stream-log.ts'

const PUBLISH_MANY_MAX = LIMITS.enqueueBatch * 100
const READ_OPTIONS = new Set(['partition', 'after', 'limit'])
const PRUNE_OPTIONS = new Set(['through', 'olderThan', 'force'])
const DELETE_OPTIONS = new Set(['force'])

interface OpenedStream {
  readonly log: StreamLog
  readonly groups: StreamGroups
}

interface TypedStream {
  readonly log: StreamLog
  /** If absent, any value is accepted. */
  readonly schemas?: EventSchemas | undefined
}

export class StreamOperations {
  readonly #context: StreamContext
  readonly #overdraft: Overdraft
  /** Caches streams by name and options, so that calling `hf.stream()` repeatedly is cheap. */
  readonly #opened = new Map<string, OpenedStream>()

  constructor(context: StreamContext & { readonly overdraft: Overdraft }) {
    this.#overdraft = context.overdraft
    this.#context = context
  }

  #open(name: string, options: StreamOptions): OpenedStream {
    const stream = name === FEED ? name : parseName(name, 'stream')
    const parsed = parseStream(options)
    if (stream === FEED && (parsed.partitions !== null || parsed.keep !== null))
      throw invalidArgument(
        'options',
        `partitions and keep cannot be set for ${FEED}. Set its retention with the feed option of connect()`,
      )
    const key = JSON.stringify([stream, parsed])
    const cached = this.#opened.get(key)
    if (cached !== undefined) return cached
    const log = new StreamLog(stream, parsed, this.#context)
    const opened = { log, groups: new StreamGroups(log, this.#context) }
    this.#opened.set(key, opened)
    return opened
  }

  stream(name: string, options: StreamOptions, consumers: StreamConsumers): EventStream {
    const { log, groups } = this.#open(name, options)
    const typedStream = { log, schemas: options.events }
    return Object.freeze<EventStream>({
      name: log.name,
      publish: (type, value, callOptions) => this.#publish(typedStream, { type, value }, callOptions),
      publishMany: (events) => this.#publishMany(typedStream, events),
      read: (callOptions) => read(log, groups, callOptions),
      readNext: async (group, limit = READ_DEFAULT) => groups.next(group, parseLimit(limit)),
      ack: (group, events) => groups.ack(group, events),
      consume: (group, handler, callOptions = {}) => consumers.consume(log, { group, handler, options: callOptions }),
      each: (group, callOptions = {}) => consumers.loop(log, group, callOptions),
      lag: (group) => groups.lag(group),
      groups: async () => toGroupInfos(await log.describe()),
      seek: (group, to) => groups.seek(group, to),
      dropGroup: (group) => groups.drop(group),
      prune: (callOptions) => prune(log, callOptions),
    })
  }

  /** Implements `ctx.publish`. */
  async publish(stream: string, event: NewStreamEvent, options?: PublishOptions, caller?: Caller): Promise<EventPlace> {
    return this.#publish({ log: this.#open(stream, {}).log }, event, options, caller)
  }

  /** Errors are thrown inside a synchronous transaction, and are rejections otherwise. */
  publishTx(transaction: unknown, stream: string, event: NewStreamEvent, options: PublishOptions = {}) {
    return publishTx(this.#context, transaction, () => {
      const { log } = this.#open(stream, {})
      return { log, events: [this.#prepare(log, event, options)] }
    }).then(firstPosition)
  }

  async create(stream: string): Promise<void> {
    await this.#open(stream, {}).log.reopen()
  }

  publishManyTx(transaction: unknown, stream: string, events: readonly NewStreamEvent[]) {
    return publishTx(this.#context, transaction, () => {
      const { log } = this.#open(stream, {})
      return { log, events: prepareEvents(log, events, this.#context) }
    })
  }

  #prepare(log: StreamLog, event: NewStreamEvent, options: PublishOptions): UnplacedEvent {
    refuseFeed(log)
    checkPublishOptions(options)
    return prepareEvent({ ...event, ...options }, this.#context.payloadBytesMax)
  }

  async #publish({ log, schemas }: TypedStream, event: NewStreamEvent, options: PublishOptions = {}, caller?: Caller) {
    const prepared = this.#prepare(log, event, options)
    const validation = checkEvent(schemas, prepared)
    if (validation !== undefined) await validation
    const whenFull = caller && this.#overdraft.ruleForEvent(caller, prepared.payload)
    return firstPosition(await log.publish([prepared], whenFull))
  }

  async #publishMany({ log, schemas }: TypedStream, events: readonly NewStreamEvent[]) {
    const prepared = prepareEvents(log, events, this.#context)
    for (const [index, event] of schemas === undefined ? [] : prepared.entries()) {
      try {
        await checkEvent(schemas, event)
      } catch (error) {
        throw withEntryIndex('events', index, error)
      }
    }
    return prepared.length === 0 ? [] : log.publish(prepared)
  }

  async delete(name: string, options: DeleteStreamOptions = {}): Promise<boolean> {
    const { log } = this.#open(name, {})
    if (log.name === FEED)
      throw invalidArgument(
        'stream',
        `cannot delete ${FEED}. To turn the job event feed off, pass { feed: false } to connect()`,
      )
    refuseUnknown(options, DELETE_OPTIONS, 'options')
    const existed = await deleteStream(log, this.#context.backend, parseFlag(options.force, 'force'))
    for (const opened of this.#opened.values()) if (opened.log.name === log.name) opened.log.onDeleted()
    return existed
  }

  async list(): Promise<readonly StreamInfo[]> {
    const { streams } = await this.#context.backend.ask('stream.describe', { changes: [], names: null })
    return streams.map((described) => ({
      stream: described.stream,
      keep: described.keep,
      partitions: described.partitions.map(({ first, end }, partition) => ({ partition, first, end })),
      groups: toGroupInfos(described),
    }))
  }
}

function prepareEvents(log: StreamLog, events: readonly NewStreamEvent[], { payloadBytesMax }: StreamContext) {
  refuseFeed(log)
  if (!Array.isArray(events)) throw invalidArgument('events', 'expected an array')
  if (events.length > PUBLISH_MANY_MAX) throw invalidArgument('events', `at most ${PUBLISH_MANY_MAX} events per call`)
  const sizeGuard = new BatchSizeGuard(payloadBytesMax)
  return events.map((event, index) => {
    try {
      checkEventInput(event)
      const prepared = prepareEvent(event, payloadBytesMax)
      sizeGuard.take(prepared.payload)
      return prepared
    } catch (error) {
      throw withEntryIndex('events', index, error)
    }
  })
}

function firstPosition<Position>([position]: readonly Position[]): Position {
  if (position === undefined) throw new HoldfastError('INTERNAL', 'the store returned no offset for an event')
  return position
}

function refuseFeed({ name }: StreamLog): void {
  if (name === FEED) throw invalidArgument('stream', `cannot publish to ${FEED}: the job event feed is read-only`)
}

async function read(log: StreamLog, groups: StreamGroups, options: ReadOptions = {}): Promise<readonly StreamEvent[]> {
  refuseUnknown(options, READ_OPTIONS, 'options')
  const { partition, after = 0, limit = READ_DEFAULT } = options
  const bounds = { after: parseInteger(after, 'after', 0, Number.MAX_SAFE_INTEGER), limit: parseLimit(limit) }
  const partitionCount = await log.open()
  if (partition === undefined && partitionCount > 1)
    throw invalidArgument(
      'partition',
      `the stream ${log.name} has ${partitionCount} partitions. Pass a partition, or use readNext with a group`,
    )
  const partitionNumber = partition === undefined ? 0 : parseInteger(partition, 'partition', 0, partitionCount - 1)
  const [page] = await groups.read([{ partition: partitionNumber, ...bounds }])
  return (page?.events ?? []).map((event) => toStreamEvent(event, log.name, decodeForDisplay))
}

async function prune(log: StreamLog, options: PruneOptions = {}): Promise<PruneResult> {
  refuseUnknown(options, PRUNE_OPTIONS, 'options')
  const { through, olderThan } = options
  const force = parseFlag(options.force, 'force')
  const olderThanMs = olderThan === undefined ? null : parseDuration(olderThan, 'olderThan')
  if (through === undefined && olderThan === undefined) {
    await log.open()
    return log.pruneOld(force)
  }
  const lastOffsets = through === undefined ? null : lastOffsetsToPrune(through, await log.open())
  return log.prune({ through: lastOffsets, olderThanMs, events: null, force })
}

/** Returns the last offset to delete in each partition. */
function lastOffsetsToPrune(through: NonNullable<PruneOptions['through']>, partitionCount: number): readonly number[] {
  if (typeof through !== 'object')
    return Array<number>(partitionCount).fill(parseInteger(through, 'through', 0, Number.MAX_SAFE_INTEGER))
  const lastOffsets = Array<number>(partitionCount).fill(0)
  for (const { partition, offset } of parsePositions(through, 'through')) {
    parseInteger(partition, 'through.partition', 0, partitionCount - 1)
    lastOffsets[partition] = Math.max(lastOffsets[partition] ?? 0, offset)
  }
  return lastOffsets
}

export const streamCalls = (streams: StreamOperations, consumers: StreamConsumers): StreamClient => ({
  stream: <Events>(name: string, options: StreamOptions = {}) =>
    streams.stream(name, options, consumers) as unknown as EventStream<Events>,
  publishTx: (transaction, stream, type, value, options) =>
    streams.publishTx(transaction, stream, { type, value }, options),
  publishManyTx: (transaction, stream, events) => streams.publishManyTx(transaction, stream, events),
  streams: () => streams.list(),
  deleteStream: (name, options) => streams.delete(name, options),
})

/** Validates an event against its schema. Throws VALIDATION_FAILED. Returns a promise only for an async schema. */
function checkEvent(schemas: EventSchemas | undefined, { type, payload }: UnplacedEvent): void | Promise<void> {
  if (schemas === undefined) return
  const schema = Object.hasOwn(schemas, type) ? schemas[type] : undefined
  if (schema !== undefined) return checkInput({ type, input: schema }, decodeValue(payload))
  throw invalidArgument(
    'type',
    `the stream has no event type '${type}'; expected one of ${Object.keys(schemas).join(', ')}`,
  )
}

/**
 * The stream's definition is deleted last, so a repeated call finds what an interrupted call left behind. Returns false
 * if the stream does not exist.
 */
async function deleteStream(log: StreamLog, backend: BackendActor, force: boolean): Promise<boolean> {
  const described = await log.find()
  if (described === undefined) return false
  if (!force) refuseActiveConsumers(described)
  const { stream, groups } = described
  // Dropping the groups first stops their consumers.
  for (const { group } of groups) await backend.ask('stream.group', { stream, group, changes: [{ kind: 'drop' }] })
  for (let more = true; more; ) {
    await log.prune({ through: null, olderThanMs: null, events: 0, force: true })
    more = (await backend.ask('stream.delete', { stream, limit: PRUNE_BATCH_SIZE })).more
  }
  return true
}

function refuseActiveConsumers({ stream, groups }: Stream): void {
  for (const { group, positions } of groups) {
    const { consumer } = readHolder(positions.find(({ holder }) => holder !== null)?.holder ?? null)
    if (consumer === null) continue
    const problem = `cannot delete the stream ${stream}: consumer ${consumer} of the group ${group} is active. Stop the consumer, or pass force`
    throw new HoldfastError('INVALID_STATE', problem, { details: { stream, group, consumer } })
  }
}
