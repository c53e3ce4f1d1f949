/**
 * Handles the stream messages on Redis. Each partition may be on a different node, so each gets its own script call.
 */
import type { Clock, Timers } from '../../../core/clock.ts'
import { HoldfastError } from '../../../core/errors.ts'
import {
  FEED,
  type GroupPosition,
  type NewEvent,
  type Reply,
  type Request,
  type Stream,
  streamHint,
} from '../../protocol/index.ts'
import { feedPruning } from '../../shared/stream-pruning.ts'
import { awaitAll } from '../combined-call.ts'
import type { QueueRegistry } from '../queue-registry.ts'
import { listOf, numberOf } from '../reply.ts'
import { type RedisSession, serverTimeMs } from '../session.ts'
import { Feed } from './feed.ts'
import { LeasedEpochs } from './leased-epochs.ts'
import { GroupCall } from './stream-group.ts'
import {
  describePartition,
  fieldsOf,
  packEvents,
  partitionQueueName,
  positionOf,
  readPartition,
} from './stream-partition.ts'
import { prune } from './stream-prune.ts'
import { type StreamRecord, StreamRecords } from './stream-record.ts'

export interface StreamsOptions {
  readonly session: RedisSession
  readonly timers: Timers
  readonly clock: Clock
  readonly registry: QueueRegistry
  /** Called when events were published to a stream that a consumer is waiting on. */
  readonly onPublished: (hint: string) => void
}

const partitionsOf = ({ partitions }: StreamRecord): readonly number[] =>
  Array.from({ length: partitions }, (_, partition) => partition)

export class Streams {
  private readonly session: RedisSession
  private readonly timers: Timers
  private readonly onPublished: (hint: string) => void
  private readonly records: StreamRecords
  private readonly epochs = new LeasedEpochs()
  private readonly lastPositions = new Map<string, GroupPosition>()
  private readonly feed: Feed

  constructor({ session, timers, clock, registry, onPublished }: StreamsOptions) {
    this.session = session
    this.timers = timers
    this.onPublished = onPublished
    this.records = new StreamRecords(session)
    this.feed = new Feed({ session, registry, clock, timers, onPublished, records: this.records })
  }

  async describe({ changes, names }: Request<'stream.describe'>): Promise<Reply<'stream.describe'>> {
    for (const change of changes) {
      await this.records.make(change)
      if (change.isFeedEnabled !== undefined)
        await this.feed.setEnabled(change.isFeedEnabled, change.isFeedEnabled && change.reportsAllChanges)
    }
    const recordsByName = await (names === null ? this.records.all() : this.records.readMany(names))
    if (recordsByName.has(FEED)) await this.feed.relay()
    const [nowMs, ...streams] = await Promise.all([
      serverTimeMs(this.session),
      ...[...recordsByName].map(([stream, record]) => this.describeStream(stream, record)),
    ])
    return { streams, nowMs }
  }

  private async describeStream(stream: string, record: StreamRecord): Promise<Stream> {
    const { keep, members } = record
    const names = members.flatMap(({ group }) => fieldsOf(group))
    const views = await Promise.all(
      partitionsOf(record).map((partition) =>
        describePartition(this.session, partitionQueueName(stream, partition), names),
      ),
    )
    const groups = members.map((member, index) => ({
      group: member.group,
      // Each group has two fields: its position and its crash record.
      positions: views.map((view) => positionOf(member, view, view.positionFields.slice(2 * index, 2 * index + 2))),
    }))
    return {
      stream,
      keep,
      partitions: views.map(({ first, end }) => ({ first, end })),
      groups: groups.sort((a, b) => (a.group < b.group ? -1 : 1)),
    }
  }

  async publish(request: Request<'stream.publish'>): Promise<Reply<'stream.publish'>> {
    const { stream, events } = request
    const record = await this.records.find(stream)
    const isKnown = ({ partition }: NewEvent): boolean => partition >= 0 && partition < (record?.partitions ?? 0)
    if (record === null || !events.every(isKnown)) return { offsets: null }
    const eventsByPartition = new Map<number, NewEvent[]>()
    for (const event of events) {
      const batch = eventsByPartition.get(event.partition)
      if (batch === undefined) eventsByPartition.set(event.partition, [event])
      else batch.push(event)
    }
    const appended = await awaitAll([...eventsByPartition].map((batch) => this.append(request, batch)))
    const nextOffsets = new Map(appended.filter((result) => result !== null))
    if (nextOffsets.size === 0 && events.length > 0) return { offsets: null }
    if (nextOffsets.size < appended.length) {
      const problem = `the stream ${stream} was deleted during the publish; only some of the events were stored`
      throw new HoldfastError('INVALID_STATE', problem, { details: { stream } })
    }
    const offsets = events.map(({ partition }) => {
      const offset = nextOffsets.get(partition) ?? 0
      nextOffsets.set(partition, offset + 1)
      return offset
    })
    return { offsets }
  }

  /** Appends events to one partition atomically, and returns the offset of the first. Null if it no longer exists. */
  private async append(
    { stream, nonce, resend }: Request<'stream.publish'>,
    [partition, events]: readonly [number, readonly NewEvent[]],
  ): Promise<readonly [partition: number, first: number] | null> {
    const send = async (isRecordFresh: boolean) => {
      const args = [nonce, resend ? 1 : 0, isRecordFresh ? 1 : 0, ...packEvents(events)]
      return listOf(await this.session.run('stream_publish', partitionQueueName(stream, partition), args))
    }
    let reply = await send(false)
    if (reply.length === 0) {
      const record = await this.records.read(stream)
      if (record === null || partition >= record.partitions) return null
      reply = await send(true)
    }
    const [first, hasWaitingConsumer] = reply
    if (numberOf(hasWaitingConsumer) === 1) this.onPublished(streamHint(stream))
    return [partition, numberOf(first)]
  }

  async read({ reads }: Request<'stream.read'>): Promise<Reply<'stream.read'>> {
    if (reads.some(({ stream }) => stream === FEED)) await this.feed.relayRecent()
    const pages = reads.map(async (read) => {
      const { partitions } = (await this.records.find(read.stream)) ?? { partitions: 0 }
      return read.partition >= 0 && read.partition < partitions ? readPartition(this.session, read) : null
    })
    return { pages: await Promise.all(pages) }
  }

  async group(request: Request<'stream.group'>): Promise<Reply<'stream.group'>> {
    // A manual read starts by asking for the group's position, so the feed must be up to date by then.
    if (request.stream === FEED && request.changes.every(({ kind }) => kind === 'join')) await this.feed.relay()
    const { session, records, epochs, lastPositions, timers } = this
    return new GroupCall({ session, records, epochs, lastPositions, timers }, request).run()
  }

  /** Applies retention to the feed. Returns true if more events remain to be removed. */
  async pruneFeed(): Promise<boolean> {
    const record = await this.records.read(FEED)
    if (record === null) return false
    await this.feed.relay()
    return (await this.prune(feedPruning(record.keep))).more
  }

  prune(request: Request<'stream.prune'>): Promise<Reply<'stream.prune'>> {
    return prune({ session: this.session, records: this.records }, request)
  }

  async delete({ stream }: Request<'stream.delete'>): Promise<Reply<'stream.delete'>> {
    const partitionQueues = await this.partitionQueuesOf(stream, true)
    await awaitAll(partitionQueues.map((partitionQueue) => this.session.run('stream_drop', partitionQueue, [])))
    if (partitionQueues.length > 0) await this.records.delete(stream)
    return { more: false }
  }

  /** Returns the pseudo-queue names in which a consumer of this stream must set its wait marker. */
  async partitionQueuesOf(stream: string, mustReread: boolean): Promise<readonly string[]> {
    const record = await (mustReread ? this.records.read(stream) : this.records.find(stream))
    return record === null ? [] : partitionsOf(record).map((partition) => partitionQueueName(stream, partition))
  }

  /** Discards the cached state after a server change. */
  invalidate(): void {
    this.records.forget()
    this.epochs.markAllStale()
  }
}
