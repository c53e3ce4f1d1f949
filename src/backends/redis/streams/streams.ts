/**
 * Handles the stream messages on Redis. Each partition may be on a different node, so each gets its own script call.
 */
import { HoldfastError } from '../../../core/errors.ts'
import { FEED, type NewEvent, type Reply, type Request, type Stream } from '../../protocol/index.ts'
import { awaitAll } from '../../shared/partial-outcome.ts'
import { feedPruning } from '../../shared/stream-pruning.ts'
import { listOf, numberOf } from '../reply.ts'
import { type RedisSession, serverTimeMs } from '../session.ts'
import { Feed, type FeedOptions } from './feed.ts'
import { GroupCall, GroupContext } from './stream-group.ts'
import {
  describePartition,
  fieldsOf,
  packEvents,
  partitionQueueName,
  partitionQueueNames,
  positionOf,
  readPartition,
} from './stream-partition.ts'
import { PruneCall } from './stream-prune.ts'
import type { StreamRecord, StreamRecords } from './stream-record.ts'

export class Streams {
  readonly groups: GroupContext
  private readonly session: RedisSession
  private readonly records: StreamRecords
  private readonly feed: Feed

  constructor(private readonly options: Omit<FeedOptions, 'records'>) {
    this.session = options.session
    this.groups = new GroupContext(options.session, options.timers)
    this.records = this.groups.records
    this.feed = new Feed({ ...options, records: this.records })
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

  async describeStream(stream: string, record: StreamRecord): Promise<Stream> {
    const { keep, members } = record
    const names = members.flatMap(({ group }) => fieldsOf(group))
    const partitionQueues = partitionQueueNames(stream, record.partitions)
    const views = await Promise.all(partitionQueues.map((queue) => describePartition(this.session, queue, names)))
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
    { stream, nonce, resend, whenFull }: Request<'stream.publish'>,
    [partition, events]: readonly [number, readonly NewEvent[]],
  ): Promise<readonly [partition: number, first: number] | null> {
    const session = this.session.following({ whenFull })
    const send = async (isRecordFresh: boolean) => {
      const args = [nonce, resend ? 1 : 0, isRecordFresh ? 1 : 0, ...packEvents(events)]
      return listOf(await session.run('stream_publish', partitionQueueName(stream, partition), args))
    }
    let reply = await send(false)
    if (reply.length === 0) {
      // The partition is either new or deleted. Check that the stream still exists, so that the write cannot revive it.
      const record = await this.records.read(stream)
      if (record === null || partition >= record.partitions) return null
      reply = await send(true)
    }
    const [first, hasWaitingConsumer] = reply
    if (numberOf(hasWaitingConsumer) === 1) this.options.onPublished(partitionQueueName(stream, partition))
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
    return new GroupCall(this.groups, request).run()
  }

  /** Applies retention to the feed. Returns true if more events remain to be removed. */
  async pruneFeed(): Promise<boolean> {
    const record = await this.records.read(FEED)
    if (record === null) return false
    await this.feed.relay()
    return (await this.prune(feedPruning(record.keep))).more
  }

  prune(request: Request<'stream.prune'>): Promise<Reply<'stream.prune'>> {
    return new PruneCall(this.groups, request).run()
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
    return partitionQueueNames(stream, record?.partitions ?? 0)
  }
}
