/**
 * The messages about streams: events in partitions, kept in the order in which they were committed, read as often as somebody likes, and shared by
 * groups, each of which has its own place in every partition.
 */

import type { JobId, JobState, Payload, TerminalState } from '../../core/job.ts'
import type { LaneAlias } from '../../core/lane-aliases.ts'

export interface NewEvent {
  readonly partition: number
  readonly type: string
  /** Events of one key are in one partition; null: whoever published it chose one. */
  readonly key: string | null
  readonly payload: Payload
  /** The publisher's trace context, as JSON. Absent when the publisher does not trace. */
  readonly trace?: string
}

export interface StoredEvent extends NewEvent {
  /** 1, 2, 3 … in each partition, without a gap and in the order of commits; never used twice, also when all before is pruned. */
  readonly offset: number
  /** When it was published, by the store's clock. */
  readonly at: number
}

/** Until when events are kept; null: for ever. No group that has not read one loses it by this. */
export interface StreamKeep {
  readonly ageMs: number | null
  /** The newest so many of each partition. */
  readonly events: number | null
}

/** Makes a stream that is not there, with one partition where `partitions` is null. One that is there keeps its partitions, and takes over `keep`; null: as it was. */
export interface StreamChange {
  readonly stream: string
  readonly partitions: number | null
  readonly keep: StreamKeep | null
  /** Only of `FEED`: whether the end of every job is written to it from now on, by whoever ends one; absent: as it was. */
  readonly isFed?: boolean
  /** Beside `isFed: true`: whether moves are written too, the changes of state that end no job; absent: as it was. `isFed: false` ends it. */
  readonly hasMoves?: boolean
}

export interface StreamPartition {
  /** The last offset that was given; 0: none. */
  readonly end: number
  /** The oldest event that is kept; `end` + 1: none is. */
  readonly first: number
}

/** Where a group is in a partition. */
export interface GroupPosition {
  /** The last event that it has acknowledged; 0: none. */
  readonly offset: number
  /** Of the last consumer that held it, above all before; 0: nobody did. */
  readonly epoch: number
  /** Who holds it now; null: nobody. */
  readonly holder: string | null
  /** For how long, on the store's clock. */
  readonly heldMs: number | null
  /** The text of the last `record` change. Consumers use it to count crashes; the store does not interpret it. */
  readonly crashRecord?: string
}

export interface StreamGroup {
  readonly group: string
  /** By partition. */
  readonly positions: readonly GroupPosition[]
}

export interface Stream {
  readonly stream: string
  readonly keep: StreamKeep
  readonly partitions: readonly StreamPartition[]
  /** By name. */
  readonly groups: readonly StreamGroup[]
}

export interface EventRead {
  readonly stream: string
  readonly partition: number
  /** Only events behind this offset. */
  readonly after: number
  readonly limit: number
  /** No more is given once the payloads come to so many bytes, so that the first event always goes; absent: any number. */
  readonly bytes?: number
}

export interface EventsRead extends StreamPartition {
  readonly events: readonly StoredEvent[]
}

/** Where a group begins that was not there: before all that is kept, or behind all that is published. */
export type GroupStart = 'start' | 'end'

/**
 * `join`: the group is there from now on, in all partitions, and pruning waits for it.
 * `hold`: makes `holder` the one consumer of a partition for `leaseMs`. With `epoch`, only if it holds it with that one still; without, only if nobody
 * else does, and one that holds it already is given the same epoch again. It joins the group too.
 * `free`: gives it back, if `epoch` is still the last one.
 * `ack`: all up to `offset` is done. Never moves back. With `epoch` only if that is the last one, whether its time is over or not; with null only while nobody holds the partition.
 * `seek`: moves the group, also back, and takes the partition from whoever holds it: its epoch is not the last one any more.
 * `record`: stores the crash record, or deletes it if `text` is null. It applies only if `epoch` is the last one. `seek` deletes the record too.
 * `drop`: forgets the group, and whatever its consumers do after that is refused.
 */
export type GroupChange =
  | { readonly kind: 'join'; readonly from: GroupStart }
  | {
      readonly kind: 'hold'
      readonly partition: number
      readonly holder: string
      readonly leaseMs: number
      readonly epoch: number | null
      readonly from: GroupStart
    }
  | { readonly kind: 'free'; readonly partition: number; readonly epoch: number }
  | { readonly kind: 'ack'; readonly partition: number; readonly offset: number; readonly epoch: number | null }
  | { readonly kind: 'seek'; readonly partition: number; readonly offset: number | GroupStart }
  | { readonly kind: 'record'; readonly partition: number; readonly epoch: number; readonly text: string | null }
  | { readonly kind: 'drop' }

/**
 * `done`: also when it was so before. `held`: another consumer holds the partition. `lost`: the epoch is not the last one, or its group is gone.
 * `beyond`: the offset is behind the end, or before 0. `unknown`: there is no such partition, or no such group to acknowledge or seek in.
 */
export type GroupOutcome = 'done' | 'held' | 'lost' | 'beyond' | 'unknown'

export interface StreamPrune {
  readonly stream: string
  /** By partition: events up to this offset; null: `olderThanMs` and `events` alone decide. */
  readonly through: readonly number[] | null
  /** Events that are at least so old; null: none for their age. */
  readonly olderThanMs: number | null
  /** All but the newest so many of each partition; null: none for their number. */
  readonly events: number | null
  /** Also what groups have not acknowledged. */
  readonly force: boolean
  /** Events that one call removes, about. */
  readonly limit: number
}

export interface StreamProtocol {
  /** Makes changes, then tells of streams: of those named, of all (null). What came of a change is seen from what is told. */
  'stream.describe': {
    request: { readonly changes: readonly StreamChange[]; readonly names: readonly string[] | null }
    reply: { readonly streams: readonly Stream[]; readonly nowMs: number }
  }
  /**
   * Appends events, those of one partition all or none, and gives their offsets in the order of the request. `offsets` is null when the stream is not there or has no
   * such partition, and nothing was stored. With `resend` the same `nonce` may have been sent within the last minute: what was stored then is not stored again.
   */
  'stream.publish': {
    request: {
      readonly stream: string
      readonly nonce: string
      readonly resend: boolean
      readonly events: readonly NewEvent[]
    }
    reply: { readonly offsets: readonly number[] | null }
  }
  /** null: there is no such stream or partition. */
  'stream.read': {
    request: { readonly reads: readonly EventRead[] }
    reply: { readonly parts: readonly (EventsRead | null)[] }
  }
  /**
   * Makes changes to one group in their order, then tells where it is; no positions: there is no such group. Of a partition that no change is about and that cannot be
   * reached it tells what it last knew.
   */
  'stream.group': {
    request: { readonly stream: string; readonly group: string; readonly changes: readonly GroupChange[] }
    reply: { readonly outcomes: readonly GroupOutcome[]; readonly positions: readonly GroupPosition[] }
  }
  /** Removes the oldest events. `missed`: how many that each group had not acknowledged. */
  'stream.prune': {
    request: StreamPrune
    reply: {
      readonly removed: number
      readonly more: boolean
      readonly missed: readonly { readonly group: string; readonly events: number }[]
    }
  }
}

/**
 * The stream to which the store itself writes how jobs end, in the step that ends them, and which `store.maintain` prunes, also ahead of groups. All events of a job are in
 * one partition. No other stream or queue can have this name.
 */
export const FEED = '$jobs'

/** The value of an event in `FEED`; its type is the state, and its key the id. */
export interface JobChange extends LaneAlias {
  readonly id: JobId
  readonly queue: string
  readonly type: string
  readonly state: JobState
  /** How many it has had, with the one that runs. */
  readonly attempt: number
  /** Of a dead letter: why. */
  readonly code?: string
  readonly at: number
}

/** The last change of a job. */
export interface EndedJob extends JobChange {
  readonly state: TerminalState
}

/** The events of a feed with `changes: 'all'`: `hf.stream<JobChanges>('$jobs')`. */
export type JobChanges = Readonly<Record<JobState, JobChange>>

/** The name under which `Backend.awaitEnds` gives hints that events were published; no queue can have it. */
export const streamHint = (stream: string): string => `$${stream}`
