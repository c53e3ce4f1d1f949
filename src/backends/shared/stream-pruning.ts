/**
 * Computes how many events one prune call removes from each partition, and how many of those each consumer group
 * misses.
 */
import { FEED, type Reply, type StreamPartition, type StreamPrune, type StreamRetention } from '../protocol/index.ts'

const FEED_PRUNE_BATCH = 10_000

/**
 * The prune request that maintenance runs on the feed. It is forced, so that an abandoned group cannot fill the store.
 */
export const feedPruning = ({ ageMs, events }: StreamRetention): StreamPrune => ({
  ...{ stream: FEED, through: null, olderThanMs: ageMs, events, force: true, limit: FEED_PRUNE_BATCH },
})

export interface PrunedPart extends StreamPartition {
  readonly partition: number
  /** The offset of the first event that is too recent to prune by age, or `end + 1` if there is none. */
  readonly firstYoung: number
  readonly groups: readonly { readonly group: string; readonly offset: number }[]
}

export class PruneCounter {
  private readonly missed = new Map<string, number>()
  private removed = 0
  private more = false

  constructor(private readonly request: StreamPrune) {}

  /** Returns how many of the partition's oldest events to remove, and adds them to the totals. */
  take({ partition, first, end, firstYoung, groups }: PrunedPart): number {
    const { through, events, force, limit } = this.request
    const acknowledgedByAll = force ? end : Math.min(end, ...groups.map(({ offset }) => offset))
    // An event has expired if any of the three rules selects it: by offset, by count or by age.
    const lastExpired = Math.max(through?.[partition] ?? 0, events === null ? 0 : end - events, firstYoung - 1)
    const prunable = Math.max(0, Math.min(acknowledgedByAll, lastExpired) + 1 - first)
    const count = Math.min(prunable, limit - this.removed)
    this.removed += count
    this.more ||= count < prunable
    for (const { group, offset } of groups) {
      const unreadCount = first + count - 1 - Math.max(offset, first - 1)
      if (unreadCount > 0) this.missed.set(group, (this.missed.get(group) ?? 0) + unreadCount)
    }
    return count
  }

  get reply(): Reply<'stream.prune'> {
    const { removed, more, missed } = this
    return { removed, more, missed: [...missed].map(([group, events]) => ({ group, events })) }
  }
}
