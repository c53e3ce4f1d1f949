/** The streams of the memory store: the events of each partition, and the positions of each consumer group. */
import { toStored } from '../../../core/lane-aliases.ts'
import {
  type EventsRead,
  FEED,
  type JobChange,
  type NewEvent,
  type Reply,
  type Request,
  type StoredEvent,
  type Stream,
  type StreamChange,
  type StreamPartition,
  type StreamRetention,
} from '../../protocol/index.ts'
import { PUBLISH_DEDUP_MS } from '../../rules.ts'
import { Load } from '../../shared/claim-bytes.ts'
import { changeGroup, positionOf, type StoredPosition } from '../../shared/group-changes.ts'
import { feedPruning, Pruning } from '../../shared/stream-pruning.ts'
import type { JobRow } from '../jobs/row.ts'

interface Partition {
  /** Oldest first. */
  events: StoredEvent[]
  /**
   * The number of pruned events at the front of `events`. They are cut off only when they make up an eighth of the
   * array, so that a small prune does not copy it.
   */
  pruned: number
  end: number
}

interface Log {
  readonly partitions: readonly Partition[]
  keep: StreamRetention
  readonly groups: Map<string, readonly StoredPosition[]>
  /** Recent publishes by nonce, oldest first, for deduplicating a resend. */
  readonly sent: Map<string, { readonly at: number; readonly offsets: readonly number[] }>
}

const KEEP_FOREVER: StreamRetention = { ageMs: null, events: null }
const firstOf = ({ events, pruned, end }: Partition): number => events[pruned]?.offset ?? end + 1
const boundsOf = (part: Partition): StreamPartition => ({ first: firstOf(part), end: part.end })
const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

export class Streams {
  private readonly logs = new Map<string, Log>()
  /** The job event feed, or null if it is disabled. */
  private feed: Log | null = null
  private hasMoves = false

  describe({ changes, names }: Request<'stream.describe'>, now: number): Reply<'stream.describe'> {
    for (const change of changes) this.change(change)
    const selected = names ?? [...this.logs.keys()].sort(compare)
    return {
      streams: selected.flatMap((stream) => {
        const log = this.logs.get(stream)
        return log === undefined ? [] : viewOf(stream, log, now)
      }),
      nowMs: now,
    }
  }

  private change({ stream, partitions, keep, isFed, hasMoves }: StreamChange): void {
    const known = this.logs.get(stream)
    if (known !== undefined) known.keep = keep ?? known.keep
    else
      this.logs.set(stream, {
        partitions: Array.from({ length: partitions ?? 1 }, () => ({ events: [], pruned: 0, end: 0 })),
        keep: keep ?? KEEP_FOREVER,
        groups: new Map(),
        sent: new Map(),
      })
    if (isFed === undefined) return
    this.feed = isFed ? (this.logs.get(stream) ?? null) : null
    this.hasMoves = isFed && (hasMoves ?? this.hasMoves)
  }

  /** Called for every new job and every non-terminal state change. */
  moved(row: JobRow): void {
    if (this.hasMoves && this.feed !== null) appendJobEvent(this.feed, row)
  }

  /** Called for every job that finishes. */
  ended(row: JobRow): void {
    if (this.feed !== null) appendJobEvent(this.feed, row)
  }

  /** Applies retention to the feed. Returns true if more events remain to be removed. */
  pruneFeed(now: number): boolean {
    const log = this.logs.get(FEED)
    return log !== undefined && this.prune(feedPruning(log.keep), now).more
  }

  publish({ stream, nonce, resend, events }: Request<'stream.publish'>, now: number): Reply<'stream.publish'> {
    const log = this.logs.get(stream)
    if (log === undefined || events.some(({ partition }) => log.partitions[partition] === undefined))
      return { offsets: null }
    const before = resend ? log.sent.get(nonce) : undefined
    if (before !== undefined) return { offsets: before.offsets }
    const offsets = events.map((event) => append(log, event, now))
    for (const [old, { at }] of log.sent) {
      if (Math.abs(now - at) <= PUBLISH_DEDUP_MS) break
      log.sent.delete(old)
    }
    log.sent.set(nonce, { at: now, offsets })
    return { offsets }
  }

  read({ reads }: Request<'stream.read'>): Reply<'stream.read'> {
    return {
      parts: reads.map(({ stream, partition, after, limit, bytes }): EventsRead | null => {
        const part = this.logs.get(stream)?.partitions[partition]
        if (part === undefined) return null
        const first = firstOf(part)
        const from = part.pruned + Math.max(0, after + 1 - first)
        const load = new Load(bytes)
        const events: StoredEvent[] = []
        for (const event of part.events.slice(from, from + limit)) {
          if (load.isFull) break
          events.push(event)
          load.add(event.payload.length)
        }
        return { events, first, end: part.end }
      }),
    }
  }

  group({ stream, group, changes }: Request<'stream.group'>, now: number): Reply<'stream.group'> {
    const log = this.logs.get(stream)
    if (log === undefined) return { outcomes: changes.map(() => 'unknown'), positions: [] }
    const partitions = log.partitions.map(boundsOf)
    const { outcomes, positions } = changeGroup(log.groups.get(group) ?? null, changes, { partitions, now })
    if (positions === null) log.groups.delete(group)
    else log.groups.set(group, positions)
    return { outcomes, positions: (positions ?? []).map((position) => positionOf(position, now)) }
  }

  prune(request: Request<'stream.prune'>, now: number): Reply<'stream.prune'> {
    const log = this.logs.get(request.stream)
    const pruning = new Pruning(request)
    for (const [partition, part] of log?.partitions.entries() ?? []) {
      const groups = [...(log?.groups ?? [])].map(([group, all]) => ({ group, offset: all[partition]?.offset ?? 0 }))
      const firstYoung = firstYoungOf(part, request.olderThanMs, now)
      part.pruned += pruning.take({ partition, ...boundsOf(part), firstYoung, groups })
      if (part.pruned * 8 < part.events.length) continue
      part.events = part.events.slice(part.pruned)
      part.pruned = 0
    }
    return pruning.reply
  }
}

function append({ partitions }: Log, event: NewEvent, at: number): number {
  const part = partitions[event.partition]
  if (part === undefined) return 0
  part.end += 1
  part.events.push({ ...event, offset: part.end, at })
  return part.end
}

function firstYoungOf(part: Partition, olderThanMs: number | null, now: number): number {
  if (olderThanMs === null) return firstOf(part)
  return part.events.find(({ at }, index) => index >= part.pruned && now - at < olderThanMs)?.offset ?? part.end + 1
}

function viewOf(stream: string, { partitions, keep, groups }: Log, now: number): Stream {
  return {
    stream,
    keep,
    partitions: partitions.map(boundsOf),
    groups: [...groups]
      .sort(([a], [b]) => compare(a, b))
      .map(([group, positions]) => ({ group, positions: positions.map((each) => positionOf(each, now)) })),
  }
}

function appendJobEvent(feed: Log, { definition, sequence, state, view, updatedAt: at }: JobRow): void {
  const { id, queue, type } = definition
  const code = view.dlqCode === null ? {} : { code: view.dlqCode }
  const job: Omit<JobChange, 'lane'> = { id, queue, type, state, attempt: view.attempts, ...code, at }
  append(
    feed,
    { partition: sequence % feed.partitions.length, type: state, key: id, payload: JSON.stringify(toStored(job)) },
    at,
  )
}
