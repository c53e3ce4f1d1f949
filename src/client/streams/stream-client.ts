/** What a client offers about streams, and a stream as its user sees it. */
import type { EndedJob, FEED } from '../../backends/protocol/index.ts'
import type { TerminalState } from '../../core/job.ts'
import type { Duration } from '../../core/time/duration.ts'
import type { ConsumeHandler, ConsumeOptions, LoopOptions } from '../../definitions/consumer.ts'
import type {
  EventName,
  EventPlace,
  EventSchemas,
  EventsOf,
  NewStreamEvent,
  PublishOptions,
  StreamEvent,
  StreamOptions,
} from '../../definitions/stream.ts'
import type { Transaction } from '../../transactions/caller-transaction.ts'
import type { Consumer } from '../../worker/consumer.ts'
import type { EventBatch, GroupInfo } from './stream-groups.ts'
import type { PruneResult } from './stream-log.ts'
import type { EventLoop } from './stream-loop.ts'

/** Which events to read. */
export interface ReadOptions {
  /** May be left out where the stream has a single one. */
  readonly partition?: number
  /** Only events behind this offset. Default 0: from the oldest that is kept. */
  readonly after?: number
  /** 1 to 1,000, and fewer where events are large. Default 100. */
  readonly limit?: number
}

/** Which events to remove; without `through` and `olderThan` those that the stream does not keep. */
export interface PruneOptions {
  /** All up to this offset, in each partition; or up to this event in its own, or to each of several. */
  readonly through?: number | EventPlace | readonly EventPlace[]
  /** All that are at least so old. */
  readonly olderThan?: Duration
  /** Also those that groups have not acknowledged. */
  readonly force?: boolean
}

/** A stream. Its first use makes it where it is not there, and rejects with INVALID_ARGUMENT where it has another number of partitions than was asked for. */
export interface EventStream<Events = Record<string, unknown>> {
  readonly name: string
  /**
   * Stores an event behind all others of its partition. Resolves when it is stored; events that one process publishes one after the other stay in that order. Rejects as `enqueue` does
   * before anything is written.
   */
  publish<Type extends EventName<Events>>(
    type: Type,
    value: Events[Type],
    options?: PublishOptions,
  ): Promise<EventPlace>
  /** The same for many, in their order; those without a key stay together. More than 10,000 are stored in several steps. */
  publishMany(events: readonly NewStreamEvent<Events>[]): Promise<readonly EventPlace[]>
  /** Events of a partition in order. Moves no group. */
  read(options?: ReadOptions): Promise<readonly StreamEvent<Events>[]>
  /**
   * What the group has not acknowledged, the oldest of each partition first; the same again until it is. `limit` is 1 to 1,000, by default 100. The first call makes the group, at the
   * beginning of the stream.
   */
  readNext(group: string, limit?: number): Promise<EventBatch<Events>>
  /**
   * This event is done with, and all before it in its partition; of several the last of each partition counts. Never moves a group back. Rejects with INVALID_ARGUMENT for what is not
   * there, and with INVALID_STATE where a consumer has the partition.
   */
  ack(group: string, events: EventPlace | readonly EventPlace[]): Promise<void>
  /**
   * Gives the events of a group to a handler, in order, and acknowledges them when it has ended well. The consumers of a group, in whatever processes, share the partitions. Resolves when it is ready;
   * it goes on until `stop`, or `close` of the client.
   */
  consume(group: string, handler: ConsumeHandler<Events>, options?: ConsumeOptions): Promise<Consumer>
  /**
   * The same as a loop: `for await (const event of orders.each('billing'))`. An event is acknowledged when the loop asks for the next one; what `break` or an error leaves comes again.
   */
  each(group: string, options?: LoopOptions): EventLoop<Events>
  /** How many events the group has not acknowledged. */
  lag(group: string): Promise<number>
  /** All groups, with where they are in each partition and which consumer has it. */
  groups(): Promise<readonly GroupInfo[]>
  /**
   * Moves a group to the beginning, to the end, or behind an event, forward or back; makes one that is not there. A consumer that works there begins anew from there.
   */
  seek(group: string, to: 'start' | 'end' | EventPlace): Promise<void>
  /** Forgets a group, so that no event is kept for it any more. False when there is none. */
  dropGroup(group: string): Promise<boolean>
  /** Removes the oldest events, up to the slowest group and no further unless `force` says so. */
  prune(options?: PruneOptions): Promise<PruneResult>
}

/** A stream in `streams()`. */
export interface StreamInfo {
  readonly stream: string
  /** In milliseconds, and events of each partition; null: any. */
  readonly keep: { readonly ageMs: number | null; readonly events: number | null }
  /** The offsets of the first event that is kept and of the last; an empty partition has `first` = `end` + 1. */
  readonly partitions: readonly { readonly partition: number; readonly first: number; readonly end: number }[]
  readonly groups: readonly GroupInfo[]
}

/** The calls of a client about streams. */
export interface StreamClient {
  /**
   * A stream of events that are kept and can be read again. `stream<{ created: { id: string } }>('orders')` says which events there are. Throws UNSUPPORTED unless `capabilities.streams`,
   * and INVALID_NAME, INVALID_ARGUMENT or INVALID_DURATION; the store is asked at the first use.
   */
  stream(name: typeof FEED, options?: StreamOptions): EventStream<Readonly<Record<TerminalState, EndedJob>>>
  stream<const Schemas extends EventSchemas>(
    name: string,
    options: StreamOptions & { readonly events: Schemas },
  ): EventStream<EventsOf<Schemas>>
  stream<Events = Record<string, unknown>>(name: string, options?: StreamOptions): EventStream<Events>
  /**
   * Publishes inside the caller's own transaction, on its connection: the event is there when it commits, and never was when it does not. On PostgreSQL `offset` is null, since the event gets it after the
   * commit. Rejects as `enqueueTx` does; in a synchronous transaction errors are thrown.
   */
  publishTx(
    transaction: Transaction,
    stream: string,
    type: string,
    value: unknown,
    options?: PublishOptions,
  ): Promise<{ readonly partition: number; readonly offset: number | null }>
  /** As `publishTx` for many events, in their order; all are checked before one is written. On PostgreSQL up to 1,000 share a statement. */
  publishManyTx(
    transaction: Transaction,
    stream: string,
    events: readonly NewStreamEvent[],
  ): Promise<readonly { readonly partition: number; readonly offset: number | null }[]>
  /** All streams, with their groups. Rejects with UNSUPPORTED unless `capabilities.streams`. */
  streams(): Promise<readonly StreamInfo[]>
}
