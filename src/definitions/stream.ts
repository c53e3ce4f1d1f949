/** Streams as an application declares them: how many partitions, how long events are kept, and what an event is. */

import type { StandardSchemaV1 } from '@standard-schema/spec'
import { decodeValue, encodeValue } from '../backends/codec.ts'
import { FEED, type NewEvent, type StoredEvent, type StreamKeep } from '../backends/protocol/index.ts'
import { invalidArgument } from '../core/errors.ts'
import type { LaneAlias } from '../core/lane-aliases.ts'
import { LIMITS, parseInteger, parseJobType, parseText, refuseUnknown } from '../core/options/config.ts'
import { type Duration, parseDuration } from '../core/time/duration.ts'
import { PARTITIONS_MAX } from '../partitions/partition.ts'
import { parseSchema } from './schema.ts'
import { parseTopicKey, type TopicKey } from './topic.ts'

/** What a stream is made with. */
export interface StreamOptions {
  /** 1 to 256. Events of one key are in one partition, and each partition has one order. Stored at the first use. Default: as it is stored, 1 for a new one. */
  readonly partitions?: number
  /** Any Standard Schema v1 for each type of event, checked by `publish`; then there are no other types. */
  readonly events?: EventSchemas
  /** How long events are kept, such as `30d` or `{ age: '30d', events: 1_000_000 }`, the number being that of each partition. None goes before all groups have acknowledged it. Default: as it is stored, for ever for a new one. */
  readonly keep?: Duration | 'forever' | { readonly age?: Duration | 'forever'; readonly events?: number }
}

/** What the value of each event has to satisfy, by the type of the event. */
export type EventSchemas = Readonly<Record<string, StandardSchemaV1>>

/** The types that follow from schemas. What is stored is what was published, whatever a schema makes of it. */
export type EventsOf<Schemas extends EventSchemas> = {
  readonly [Type in keyof Schemas]: StandardSchemaV1.InferInput<Schemas[Type]>
}

/** How an event is published. */
export interface PublishOptions {
  /** Events with one key stay in order, since they are in one partition. */
  readonly key?: TopicKey | null
}

/** The names of the events in `Events`, which has the type of each one's value. */
export type EventName<Events> = keyof Events & string

/** An entry of `publishMany`. */
export type NewStreamEvent<Events = Record<string, unknown>> = {
  readonly [Type in EventName<Events>]: PublishOptions & { readonly type: Type; readonly value: Events[Type] }
}[EventName<Events>]

/** Where an event is, and how far a group has come. */
export interface EventPlace {
  readonly partition: number
  /** 1, 2, 3 … in each partition, without a gap. */
  readonly offset: number
}

/** An event as it is read. */
export type StreamEvent<Events = Record<string, unknown>> = {
  readonly [Type in EventName<Events>]: EventPlace & {
    readonly type: Type
    readonly value: Events[Type]
    readonly key: string | null
    /** When it was published, in epoch milliseconds of the store. */
    readonly at: number
  }
}[EventName<Events>]

/** What `ctx.publish` does. */
export type PublishEvent = (
  stream: string,
  event: { readonly type: string; readonly value: unknown },
  options?: PublishOptions,
) => Promise<EventPlace>

export interface ParsedStream {
  /** null: as it is stored. */
  readonly partitions: number | null
  readonly keep: StreamKeep | null
}

const OPTIONS = new Set(['partitions', 'keep', 'events'])
const KEEP_OPTIONS = new Set(['age', 'events'])
const EVENT_OPTIONS = new Set(['type', 'value', 'key'])
const PUBLISH_OPTIONS = new Set(['key'])
const EVENTS_MAX = 1_000_000_000

/** Throws INVALID_ARGUMENT or INVALID_DURATION naming the option. */
export function parseStream(options: StreamOptions): ParsedStream {
  refuseUnknown(options, OPTIONS, 'options')
  const { partitions, keep, events = {} } = options
  for (const [type, schema] of Object.entries(events)) parseSchema(schema, `events.${type}`)
  return {
    partitions: partitions === undefined ? null : parseInteger(partitions, 'partitions', 1, PARTITIONS_MAX),
    keep: keep === undefined ? null : parseKeep(keep),
  }
}

function parseKeep(keep: NonNullable<StreamOptions['keep']>): StreamKeep {
  if (typeof keep !== 'object' || keep === null) return { ageMs: parseAge(keep, 'keep'), events: null }
  refuseUnknown(keep, KEEP_OPTIONS, 'keep')
  const { age, events } = keep
  if (age === undefined && events === undefined) throw invalidArgument('keep', 'expected age, events or both')
  return {
    ageMs: age === undefined ? null : parseAge(age, 'keep.age'),
    events: events === undefined ? null : parseInteger(events, 'keep.events', 0, EVENTS_MAX),
  }
}

const parseAge = (age: unknown, field: string): number | null =>
  age === 'forever' ? null : parseDuration(age, field, 'forever')

/** An event that has no partition yet. */
export type UnplacedEvent = Omit<NewEvent, 'partition'>

interface GivenEvent extends PublishOptions {
  readonly type: string
  readonly value: unknown
}

/** Throws INVALID_NAME, INVALID_ARGUMENT, INVALID_PAYLOAD or PAYLOAD_TOO_LARGE. */
export function takeEvent({ type, value, key = null }: GivenEvent, payloadBytesMax: number): UnplacedEvent {
  return {
    type: parseJobType(type),
    key: key === null ? null : parseText(parseTopicKey(key), 'key', LIMITS.idempotencyKeyChars),
    payload: encodeValue(value, 'value', payloadBytesMax),
  }
}

export const checkPublishOptions = (options: unknown): void => refuseUnknown(options, PUBLISH_OPTIONS, 'options')
export const checkGivenEvent = (event: unknown): void => refuseUnknown(event, EVENT_OPTIONS, 'event')

/** `stream` may be null for any stream but the job feed. Throws STORE_CORRUPT if the stored value is corrupt. */
export function toStreamEvent(
  { partition, offset, type, key, at, payload }: StoredEvent,
  stream: string | null,
): StreamEvent {
  const value = decodeValue(payload)
  if (stream !== FEED) return { partition, offset, type, key, at, value }
  const change = value as LaneAlias
  return { partition, offset, type, key, at, value: { ...change, queue: change.lane } }
}
