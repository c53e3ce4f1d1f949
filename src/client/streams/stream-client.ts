/** The public interfaces of event streams. */
import type { EndedJob, FEED } from '../../backends/protocol/index.ts'
import type { TerminalState } from '../../core/job.ts'
import type { Unset } from '../../core/options/unset.ts'
import type { Duration } from '../../core/time/duration.ts'
import type { ConsumeHandler, ConsumeOptions, LoopOptions } from '../../definitions/consumer.ts'
import type {
  EventName,
  EventPlace,
  EventSchemas,
  EventsOf,
  GroupInfo,
  NewStreamEvent,
  PublishOptions,
  StreamEvent,
  StreamInfo,
  StreamOptions,
} from '../../definitions/stream.ts'
import type { Transaction } from '../../transactions/caller-transaction.ts'
import type { Consumer } from '../../worker/consumer.ts'
import type { EventBatch } from './stream-groups.ts'
import type { PruneResult } from './stream-log.ts'
import type { EventLoop } from './stream-loop.ts'

/** Options of `read()`. */
export interface ReadOptions {
  /** The partition to read. Optional if the stream has only one. */
  readonly partition?: number | Unset
  /** Returns only events after this offset. Default 0, which starts at the oldest retained event. */
  readonly after?: number | Unset
  /** Maximum number of events, 1 to 1,000. Fewer are returned if the events are large. Default 100. */
  readonly limit?: number | Unset
}

/** Selects the events that `prune()` deletes. Without `through` and `olderThan`, the stream's retention applies. */
export interface PruneOptions {
  /**
   * Deletes events up to and including this position. If you pass a number, it is used as the offset in every
   * partition. If you pass one or more events or positions, each applies only to its own partition.
   */
  readonly through?: number | EventPlace | readonly EventPlace[] | Unset
  /** Deletes events that are at least this old. */
  readonly olderThan?: Duration | Unset
  /** Also deletes events that a group has not acknowledged. Default false. */
  readonly force?: boolean | Unset
}

/** Options of `deleteStream()`. */
export interface DeleteStreamOptions {
  /** Deletes the stream even if consumers are active. The consumers stop with an error. Default false. */
  readonly force?: boolean | Unset
}

/**
 * An event stream. The first operation creates the stream if it does not exist. That operation rejects with
 * INVALID_ARGUMENT if the stream exists and its partition count differs from the `partitions` option.
 */
export interface EventStream<Events = Record<string, unknown>> {
  /** The name of the stream. */
  readonly name: string
  /**
   * Appends an event to its partition and resolves when it is stored. Within a partition, the events from one process
   * are stored in the order of the `publish()` calls. As with `enqueue()`, invalid input is rejected before anything is
   * written.
   */
  publish<Type extends EventName<Events>>(
    type: Type,
    value: Events[Type],
    options?: PublishOptions,
  ): Promise<EventPlace>
  /**
   * Publishes several events in order. Events without a key all go to one partition. If you pass more than 10,000
   * events, Holdfast stores them in several batches.
   */
  publishMany(events: readonly NewStreamEvent<Events>[]): Promise<readonly EventPlace[]>
  /** Reads the events of a partition in order, without changing the position of any consumer group. */
  read(options?: ReadOptions): Promise<readonly StreamEvent<Events>[]>
  /**
   * Returns the events that the group has not acknowledged, oldest first in each partition. The same events are
   * returned until you call `ack`. `limit` is 1 to 1,000, default 100. If the group does not exist, the call creates it
   * and reads from the start of the stream.
   */
  readNext(group: string, limit?: number): Promise<EventBatch<Events>>
  /**
   * Acknowledges an event and all earlier events in its partition. If you pass several events, the highest offset in
   * each partition is acknowledged. `ack()` never moves a group's position backwards. Rejects with INVALID_ARGUMENT if
   * the group, partition or event does not exist, and with INVALID_STATE if a consumer holds the partition.
   */
  ack(group: string, events: EventPlace | readonly EventPlace[]): Promise<void>
  /**
   * Starts a consumer that passes the group's events to a handler in order, and acknowledges them when the handler
   * succeeds. Holdfast divides the stream's partitions among all consumers of the group, in all processes. Resolves
   * when the consumer is ready. The consumer runs until you call `consumer.stop()` or `hf.close()`.
   */
  consume(group: string, handler: ConsumeHandler<Events>, options?: ConsumeOptions): Promise<Consumer>
  /**
   * Consumes events in a loop: `for await (const event of orders.each('billing'))`. An event is acknowledged when the
   * loop requests the next one. After `break` or an error, the current event is delivered again.
   */
  each(group: string, options?: LoopOptions): EventLoop<Events>
  /** Returns the number of events that the group has not acknowledged. */
  lag(group: string): Promise<number>
  /** Lists all groups with their offset and consumer in each partition. */
  groups(): Promise<readonly GroupInfo[]>
  /**
   * Moves a consumer group's position to the start of the stream, to its end, or to just after a given event. Creates
   * the group if it does not exist. Running consumers continue from the new position.
   */
  seek(group: string, to: 'start' | 'end' | EventPlace): Promise<void>
  /**
   * Deletes a consumer group, so that its unacknowledged events no longer have to be retained. Returns false if the
   * group does not exist.
   */
  dropGroup(group: string): Promise<boolean>
  /** Deletes the oldest events. Events that a group has not acknowledged are deleted only with `force`. */
  prune(options?: PruneOptions): Promise<PruneResult>
}

/** The stream methods of a client. */
export interface StreamClient {
  /**
   * Returns an event stream, a durable log that can be read repeatedly. The type parameter declares its events:
   * `stream<{ created: { id: string } }>('orders')`. The store is not called until the first operation. Throws
   * INVALID_NAME, INVALID_ARGUMENT or INVALID_DURATION for an invalid name or option.
   */
  stream(name: typeof FEED, options?: StreamOptions): EventStream<Readonly<Record<TerminalState, EndedJob>>>
  stream<const Schemas extends EventSchemas>(
    name: string,
    options: StreamOptions & { readonly events: Schemas },
  ): EventStream<EventsOf<Schemas>>
  stream<Events = Record<string, unknown>>(name: string, options?: StreamOptions): EventStream<Events>
  /**
   * Publishes an event inside your own database transaction, on its connection. The event exists only if the
   * transaction commits. On PostgreSQL `offset` is null, because offsets are assigned after the commit. Rejects with
   * the same errors as `enqueueTx()`. In a synchronous transaction, errors are thrown synchronously. On SQLite, the
   * stream must already exist.
   */
  publishTx(
    transaction: Transaction,
    stream: string,
    type: string,
    value: unknown,
    options?: PublishOptions,
  ): Promise<{ readonly partition: number; readonly offset: number | null }>
  /**
   * Publishes several events in order inside your own database transaction, like `publishTx()`. All events are
   * validated before any is written. On PostgreSQL, each statement writes up to 1,000 events.
   */
  publishManyTx(
    transaction: Transaction,
    stream: string,
    events: readonly NewStreamEvent[],
  ): Promise<readonly { readonly partition: number; readonly offset: number | null }[]>
  /** Lists all streams with their groups. */
  streams(): Promise<readonly StreamInfo[]>
  /**
   * Deletes a stream with its events, consumer groups and settings. Returns false if the stream does not exist. If the
   * call is interrupted, call it again. The next use of the name creates a new stream, whose offsets start at 1.
   * Rejects with INVALID_STATE if a consumer holds a partition, unless you pass `force`, and with INVALID_ARGUMENT for
   * the job event feed.
   */
  deleteStream(name: string, options?: DeleteStreamOptions): Promise<boolean>
}
