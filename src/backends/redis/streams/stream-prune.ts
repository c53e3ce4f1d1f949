/** Removes the oldest events of a stream, one partition at a time and in bounded batches. */

import type { Reply, Request } from '../../protocol/index.ts'
import type { RedisReply } from '../connection/servers.ts'
import { listOf, numberOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'
import { describePartition, eventsAfter, partitionQueueName } from './stream-partition.ts'
import type { StreamRecord, StreamRecords } from './stream-record.ts'
import { START_CODES } from './stream-record.ts'

/** The number of events that one script removes, which takes a fraction of a millisecond. */
const STEP_EVENTS = 10_000

export interface PruneContext {
  readonly session: RedisSession
  readonly records: StreamRecords
}

export async function prune(context: PruneContext, request: Request<'stream.prune'>): Promise<Reply<'stream.prune'>> {
  const record = await context.records.read(request.stream)
  const missed = new Map<string, number>()
  let [removed, more] = [0, false]
  for (let partition = 0; partition < (record?.partitions ?? 0); partition += 1) {
    const pruning = new PartitionPrune(context, request, partition)
    const limit = request.limit - removed
    const through = Math.max(request.through?.[partition] ?? 0, await pruning.lastExpiredOffset(limit))
    const result = await pruning.run(through, { limit, missed })
    removed += result.removed
    more ||= result.more
  }
  return { removed, more, missed: [...missed].map(([group, events]) => ({ group, events })) }
}

interface PruneState {
  readonly limit: number
  /** Accumulates the number of unacknowledged events removed for each group. */
  readonly missed: Map<string, number>
}

class PartitionPrune {
  constructor(
    private readonly context: PruneContext,
    private readonly request: Request<'stream.prune'>,
    private readonly partition: number,
  ) {}

  async run(
    through: number,
    { limit, missed }: PruneState,
  ): Promise<{ readonly removed: number; readonly more: boolean }> {
    let [removed, more] = [0, true]
    do {
      const stepLimit = Math.min(STEP_EVENTS, limit - removed)
      const result = await this.step(through, { limit: stepLimit, missed })
      removed += result.removed
      more = result.more
    } while (more && removed < limit)
    return { removed, more }
  }

  private async step(through: number, { limit, missed }: PruneState) {
    const { records } = this.context
    const { stream } = this.request
    let latestSeenJoin = 0
    for (let record = await records.find(stream); record !== null; record = await records.read(stream)) {
      const joins = Math.max(record.joins, latestSeenJoin)
      const [removed, more, missedCounts] = await this.send(record, { through, limit, joins })
      // A reply with one value holds the latest join number instead.
      if (more === undefined) {
        // A group has joined since the record was cached. Reread the record, which includes the group unless it was
        // dropped.
        latestSeenJoin = numberOf(removed)
        continue
      }
      for (const [index, { group }] of record.members.entries()) {
        const events = numberOf(listOf(missedCounts)[index])
        if (events > 0) missed.set(group, (missed.get(group) ?? 0) + events)
      }
      return { removed: numberOf(removed), more: numberOf(more) === 1 }
    }
    return { removed: 0, more: false }
  }

  private async send(
    { members }: StreamRecord,
    { through, limit, joins }: { readonly through: number; readonly limit: number; readonly joins: number },
  ): Promise<readonly RedisReply[]> {
    const { stream, events, force } = this.request
    const groups = members.flatMap(({ group, join, from }) => [group, join, START_CODES[from]])
    const args = [through, events ?? '', force ? 1 : 0, limit, joins, ...groups]
    return listOf(await this.context.session.run('stream_prune', partitionQueueName(stream, this.partition), args))
  }

  /**
   * Returns the offset of the newest event that is old enough to prune, searching at most `limit` + 1 events.
   * Timestamps increase with offsets, so an exponential search followed by a binary search needs only a few reads.
   */
  async lastExpiredOffset(limit: number): Promise<number> {
    const { olderThanMs, stream } = this.request
    if (olderThanMs === null) return 0
    const partitionQueue = partitionQueueName(stream, this.partition)
    const { first, end, nowMs } = await describePartition(this.context.session, partitionQueue, [])
    const isExpired = async (offset: number): Promise<boolean> => {
      const read = { stream, partition: this.partition, after: offset - 1, limit: 1 }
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
