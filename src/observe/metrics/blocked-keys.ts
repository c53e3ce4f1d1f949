/** Separates the ready jobs of paused and limited concurrency keys from the rest of a queue's backlog. */
import { KEY_WAITING_MAX, type KeyUsage, type QueueStats } from '../../backends/protocol/index.ts'
import type { KeyReading } from './demand.ts'

export interface SplitQueue extends QueueStats {
  /** The ready jobs of blocked keys. `oldestReadyMs` leaves them out. */
  readonly blockedJobs: number
  /** True if the store could not tell for every ready job whether its key is blocked. */
  readonly isPartial: boolean
}

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0)
const isCapped = (count: number): boolean => count >= KEY_WAITING_MAX
const waitingOf = ({ waiting }: KeyUsage): number => waiting

export function splitBlocked(stats: QueueStats, reading: KeyReading | null): SplitQueue {
  const page = reading?.pages.get(stats.queue)
  const listed = [...(reading?.pausedKeys.get(stats.queue) ?? []), ...(page?.keys ?? [])]
  const keys = [...new Map(listed.map((usage) => [usage.key, usage])).values()].filter(({ waiting }) => waiting > 0)
  const blocked = keys.filter(({ blockedBy }) => blockedBy !== null).map(waitingOf)
  if (page === undefined || blocked.length === 0) return { ...stats, blockedJobs: 0, isPartial: false }
  const open = keys.filter(({ blockedBy }) => blockedBy === null)
  const { keyless = 0, keylessReadyMs = null } = page.demand ?? {}
  const oldestReadyMs = Math.max(keylessReadyMs ?? 0, ...open.map((usage) => usage.oldestReadyMs ?? 0))
  const others = [keyless, ...open.map(waitingOf)]
  const hasAllKeys = !page.isPartial && page.cursor === null
  // Beyond the count of one key, the blocked jobs are those that remain of the queue's count.
  if (blocked.some(isCapped) && hasAllKeys && !others.some(isCapped))
    return {
      ...stats,
      oldestReadyMs,
      blockedJobs: Math.max(sum(blocked), stats.counts.queued - sum(others)),
      isPartial: false,
    }
  return { ...stats, oldestReadyMs, blockedJobs: sum(blocked), isPartial: !hasAllKeys || blocked.some(isCapped) }
}
