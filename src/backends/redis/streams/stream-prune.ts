/** Removes the oldest events of a stream, one partition at a time and in bounded batches. */

import type { Reply, Request } from '../../protocol/index.ts'
import { listOf, numberOf } from '../reply.ts'
import type { GroupContext } from './stream-group.ts'
import { describePartition, eventsAfter, partitionQueueName } from './stream-partition.ts'
import { START_CODES } from './stream-record.ts'

/** The number of events that one script removes, which takes a fraction of a millisecond. */
const STEP_EVENTS = 10_000

export class PruneCall {
  private removed = 0
  /** The number of unacknowledged events removed for each group. */
  private readonly missed = new Map<string, number>()

  constructor(
    private readonly context: GroupContext,
    private readonly request: Request<'stream.prune'>,
  ) {}

  async run(): Promise<Reply<'stream.prune'>> {
    const { stream, through, limit } = this.request
    const record = await this.context.records.read(stream)
    let more = false
    for (let partition = 0; partition < (record?.partitions ?? 0); partition += 1) {
      const lastExpired = await this.lastExpiredOffset(partition, limit - this.removed)
      const throughOffset = Math.max(through?.[partition] ?? 0, lastExpired)
      let hasMore = await this.removeBatch(partition, throughOffset)
      while (hasMore && this.removed < limit) hasMore = await this.removeBatch(partition, throughOffset)
      more ||= hasMore
    }
    return { removed: this.removed, more, missed: [...this.missed].map(([group, events]) => ({ group, events })) }
  }

  /** Returns whether the partition has more events to remove. */
  private async removeBatch(partition: number, throughOffset: number): Promise<boolean> {
    const { session, records } = this.context
    const { stream, events, force, limit } = this.request
    const policy = [throughOffset, events ?? '', force ? 1 : 0, Math.min(STEP_EVENTS, limit - this.removed)]
    let latestSeenJoin = 0
    for (let record = await records.find(stream); record !== null; record = await records.read(stream)) {
      const groups = record.members.flatMap(({ group, join, from }) => [group, join, START_CODES[from]])
      const args = [...policy, Math.max(record.joins, latestSeenJoin), ...groups]
      const reply = listOf(await session.run('stream_prune', partitionQueueName(stream, partition), args))
      if (reply.length === 1) {
        // A group has joined since the record was cached, and the reply is its join number. Reread the record, which
        // includes the group unless it was dropped.
        latestSeenJoin = numberOf(reply[0])
        continue
      }
      const [removed, hasMore, missedCounts] = reply
      this.removed += numberOf(removed)
      for (const [index, { group }] of record.members.entries()) {
        const count = numberOf(listOf(missedCounts)[index])
        if (count > 0) this.missed.set(group, (this.missed.get(group) ?? 0) + count)
      }
      return numberOf(hasMore) === 1
    }
    return false
  }

  /**
   * Returns the offset of the newest event that is old enough to prune, searching at most `limit` + 1 events.
   * Timestamps increase with offsets, so an exponential search followed by a binary search needs only a few reads.
   */
  private async lastExpiredOffset(partition: number, limit: number): Promise<number> {
    const { olderThanMs, stream } = this.request
    if (olderThanMs === null) return 0
    const partitionQueue = partitionQueueName(stream, partition)
    const { first, end, nowMs } = await describePartition(this.context.session, partitionQueue, [])
    const isExpired = async (offset: number): Promise<boolean> => {
      const read = { stream, partition, after: offset - 1, limit: 1 }
      const [event] = await eventsAfter(this.context.session, read)
      return event !== undefined && nowMs - event.at >= olderThanMs
    }
    const searchEnd = Math.min(end, first + limit)
    let [lastExpired, firstRetained] = [first - 1, searchEnd + 1]
    for (let step = 1; lastExpired + 1 < firstRetained; ) {
      const probeOffset = Math.min(lastExpired + step, firstRetained - 1)
      if (await isExpired(probeOffset)) {
        lastExpired = probeOffset
        step *= 2
      } else {
        firstRetained = probeOffset
        step = Math.max(1, Math.floor((firstRetained - lastExpired) / 2))
      }
    }
    return lastExpired
  }
}
