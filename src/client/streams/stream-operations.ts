/** Client operations on streams: opening, listing and publishing. */

import { requireFeature } from '../../backends/capabilities.ts'
import { decodeValue } from '../../backends/codec.ts'
import { FEED } from '../../backends/protocol/index.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { LIMITS, parseFlag, parseInteger, parseName, refuseUnknown } from '../../core/options/config.ts'
import { parseDuration } from '../../core/time/duration.ts'
import type { ConsumeHandler, ConsumeOptions, LoopOptions } from '../../definitions/consumer.ts'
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
import type { Transaction } from '../../transactions/caller-transaction.ts'
import { BatchSizeGuard } from '../jobs/bulk-limit.ts'
import { publishTx } from './publish-tx.ts'
import type { EventStream, PruneOptions, ReadOptions, StreamClient } from './stream-client.ts'
import type { StreamConsumers } from './stream-consumers.ts'
import { infoOf, parseLimit, READ_DEFAULT, StreamGroups, toPlaces } from './stream-groups.ts'
import { type PruneResult, type StreamContext, StreamLog } from './stream-log.ts'

const READ_OPTIONS = new Set(['partition', 'after', 'limit'])
const PRUNE_OPTIONS = new Set(['through', 'olderThan', 'force'])

interface Opened {
  readonly log: StreamLog
  readonly groups: StreamGroups
}

interface Checked {
  readonly log: StreamLog
  /** If absent, any value is accepted. */
  readonly schemas?: EventSchemas | undefined
}

export class StreamOperations {
  readonly #context: StreamContext
  /** Caches streams by name and options, so that calling `hf.stream()` repeatedly is cheap. */
  readonly #opened = new Map<string, Opened>()

  constructor(context: StreamContext) {
    this.#context = context
  }

  #require(): void {
    requireFeature('streams', this.#context.backend.backend, 'streams')
  }

  #open(name: string, options: StreamOptions): Opened {
    this.#require()
    const stream = name === FEED ? name : parseName(name, 'stream')
    const parsed = parseStream(options)
    if (stream === FEED && (parsed.partitions !== null || parsed.keep !== null))
      throw invalidArgument(
        'options',
        `partitions and keep cannot be set for ${FEED}. Set its retention with the feed option of connect()`,
      )
    const key = JSON.stringify([stream, parsed])
    const known = this.#opened.get(key)
    if (known !== undefined) return known
    const log = new StreamLog(stream, parsed, this.#context)
    const opened = { log, groups: new StreamGroups(log, this.#context.backend) }
    this.#opened.set(key, opened)
    return opened
  }

  stream(name: string, options: StreamOptions, consumers: StreamConsumers): EventStream {
    const { log, groups } = this.#open(name, options)
    const checked = { log, schemas: options.events }
    return Object.freeze({
      name: log.name,
      publish: (type: string, value: unknown, own?: PublishOptions) => this.#publish(checked, { type, value }, own),
      publishMany: (events: readonly NewStreamEvent[]) => this.#publishMany(checked, events),
      read: (own?: ReadOptions) => read(log, groups, own),
      readNext: async (group: string, limit: number = READ_DEFAULT) => groups.next(group, parseLimit(limit)),
      ack: (group: string, events: EventPlace | readonly EventPlace[]) => groups.ack(group, events),
      consume: (group: string, handler: ConsumeHandler, own: ConsumeOptions = {}) =>
        consumers.consume(log, { group, handler, options: own }),
      each: (group: string, own: LoopOptions = {}) => consumers.loop(log, group, own),
      lag: (group: string) => groups.lag(group),
      groups: async () => infoOf(await log.describe()),
      seek: (group: string, to: 'start' | 'end' | EventPlace) => groups.seek(group, to),
      dropGroup: (group: string) => groups.drop(group),
      prune: (own?: PruneOptions) => prune(log, own),
    })
  }

  /** Implements `ctx.publish`. */
  async publish(stream: string, event: NewStreamEvent, options?: PublishOptions): Promise<EventPlace> {
    return this.#publish({ log: this.#open(stream, {}).log }, event, options)
  }

  /** Errors are thrown inside a synchronous transaction, and are rejections otherwise. */
  publishTx(transaction: unknown, stream: string, event: NewStreamEvent, options: PublishOptions = {}) {
    const { backend, payloadBytesMax } = this.#context
    const take = () => {
      const { log } = this.#open(stream, {})
      refuseFeed(log)
      checkPublishOptions(options)
      return { log, events: [prepareEvent({ ...event, ...options }, payloadBytesMax)] }
    }
    return publishTx(backend, transaction, take).then(onlyOf)
  }

  publishManyTx(transaction: unknown, stream: string, events: readonly NewStreamEvent[]) {
    const { backend, payloadBytesMax } = this.#context
    return publishTx(backend, transaction, () => {
      const { log } = this.#open(stream, {})
      refuseFeed(log)
      return { log, events: prepareEvents(events, payloadBytesMax) }
    })
  }

  async #publish({ log, schemas }: Checked, event: NewStreamEvent, options: PublishOptions = {}): Promise<EventPlace> {
    refuseFeed(log)
    checkPublishOptions(options)
    const taken = prepareEvent({ ...event, ...options }, this.#context.payloadBytesMax)
    const checking = checkEvent(schemas, taken)
    if (checking !== undefined) await checking
    return onlyOf(await log.publish([taken]))
  }

  async #publishMany({ log, schemas }: Checked, events: readonly NewStreamEvent[]): Promise<readonly EventPlace[]> {
    refuseFeed(log)
    const taken = prepareEvents(events, this.#context.payloadBytesMax)
    for (const [index, event] of schemas === undefined ? [] : taken.entries()) {
      try {
        await checkEvent(schemas, event)
      } catch (error) {
        throw inEntry(index, error)
      }
    }
    return taken.length === 0 ? [] : log.publish(taken)
  }

  async list(): Promise<readonly StreamInfo[]> {
    this.#require()
    const { streams } = await this.#context.backend.ask('stream.describe', { changes: [], names: null })
    return streams.map((found) => ({
      stream: found.stream,
      keep: found.keep,
      partitions: found.partitions.map(({ first, end }, partition) => ({ partition, first, end })),
      groups: infoOf(found),
    }))
  }
}

function prepareEvents(events: readonly NewStreamEvent[], payloadBytesMax: number) {
  if (!Array.isArray(events)) throw invalidArgument('events', 'expected an array')
  if (events.length > LIMITS.enqueueBatch * 100)
    throw invalidArgument('events', `at most ${LIMITS.enqueueBatch * 100} events per call`)
  const sizeGuard = new BatchSizeGuard(payloadBytesMax)
  return events.map((event, index) => {
    try {
      checkEventInput(event)
      const own = prepareEvent(event, payloadBytesMax)
      sizeGuard.take(own.payload)
      return own
    } catch (error) {
      throw inEntry(index, error)
    }
  })
}

function onlyOf<Place>([place]: readonly Place[]): Place {
  if (place === undefined) throw new HoldfastError('INTERNAL', 'the store returned no offset for an event')
  return place
}

function refuseFeed({ name }: StreamLog): void {
  if (name === FEED) throw invalidArgument('stream', `cannot publish to ${FEED}: the job event feed is read-only`)
}

function inEntry(index: number, error: unknown): unknown {
  if (!(error instanceof HoldfastError)) return error
  const details = { ...error.details, index }
  return new HoldfastError(error.code, `events[${index}]: ${error.message}`, { details, cause: error })
}

async function read(log: StreamLog, groups: StreamGroups, options: ReadOptions = {}): Promise<readonly StreamEvent[]> {
  refuseUnknown(options, READ_OPTIONS, 'options')
  const { partition, after = 0, limit = READ_DEFAULT } = options
  const bounds = { after: parseInteger(after, 'after', 0, Number.MAX_SAFE_INTEGER), limit: parseLimit(limit) }
  const count = await log.open()
  if (partition === undefined && count > 1)
    throw invalidArgument(
      'partition',
      `the stream ${log.name} has ${count} partitions. Pass a partition, or use readNext with a group`,
    )
  const chosen = partition === undefined ? 0 : parseInteger(partition, 'partition', 0, count - 1)
  const [part] = await groups.read([{ partition: chosen, ...bounds }])
  return (part?.read.events ?? []).map((event) => toStreamEvent(event, log.name))
}

async function prune(log: StreamLog, options: PruneOptions = {}): Promise<PruneResult> {
  refuseUnknown(options, PRUNE_OPTIONS, 'options')
  const { through, olderThan } = options
  const force = parseFlag(options.force, 'force')
  const olderThanMs = olderThan === undefined ? null : parseDuration(olderThan, 'olderThan')
  if (through === undefined && olderThan === undefined) return log.pruneOld(force)
  const upTo = through === undefined ? null : throughOf(through, await log.open())
  return log.prune({ through: upTo, olderThanMs, events: null, force })
}

/** Returns the last offset to delete in each partition. */
function throughOf(through: NonNullable<PruneOptions['through']>, count: number): readonly number[] {
  if (typeof through !== 'object')
    return Array<number>(count).fill(parseInteger(through, 'through', 0, Number.MAX_SAFE_INTEGER))
  const upTo = Array<number>(count).fill(0)
  for (const { partition, offset } of toPlaces(through, 'through')) {
    parseInteger(partition, 'through.partition', 0, count - 1)
    upTo[partition] = Math.max(upTo[partition] ?? 0, offset)
  }
  return upTo
}

export const streamCalls = (streams: StreamOperations, consumers: StreamConsumers): StreamClient => ({
  stream: <Events>(name: string, options: StreamOptions = {}) =>
    streams.stream(name, options, consumers) as unknown as EventStream<Events>,
  publishTx: (transaction: Transaction, stream: string, type: string, value: unknown, options?: PublishOptions) =>
    streams.publishTx(transaction, stream, { type, value }, options),
  publishManyTx: (transaction, stream, events) => streams.publishManyTx(transaction, stream, events),
  streams: () => streams.list(),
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
