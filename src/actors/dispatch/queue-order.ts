/**
 * Decides which queues a claim lists, and in which order.
 *
 * With few queues, every claim lists all of them and the first position rotates. With many queues, a claim lists only
 * the candidates that may have work. A queue that returned jobs moves to the back, and an empty queue is omitted until
 * a hint (a notification of new jobs) names it.
 * Stores send no hints to a busy worker, so a claim that omitted queues is soon followed by one that lists all of
 * them. Every poll also lists all queues.
 */

import type { ClaimResult } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import type { DispatcherOptions } from './dispatcher-options.ts'

/** Up to this many queues, checking all of them costs little more than the round trip. */
const FEW_QUEUES = 32
/** A check costs the store a few microseconds per queue. This pause limits full scans to a few percent of its time. */
const PAUSE_MS_PER_QUEUE = 0.1
const PAUSE_MIN_MS = 50
const NEVER = Number.POSITIVE_INFINITY
const IMMEDIATELY = Number.NEGATIVE_INFINITY

type QueueOrderOptions = Pick<DispatcherOptions, 'queues' | 'pollMs' | 'namesAllQueues'>

export class QueueOrder {
  private allQueues: readonly string[]
  private readonly hasFewQueues: boolean
  private readonly alwaysListsAll: boolean
  private readonly fullScanIntervalMs: number
  /** The queues that may have work, in the order to serve them. */
  private candidates = new Set<string>()
  /**
   * The time at which each queue becomes a candidate again. This is separate from `candidates`, so that the reply to an
   * earlier claim cannot erase a newer hint.
   */
  private readonly rejoinAt = new Map<string, number>()
  /** The queues known to have limits. `skippedQueues` lists the ones that the claim in flight omitted. */
  private readonly limitedQueues = new Set<string>()
  private skippedQueues: readonly string[] = []
  /** The time from which the next claim lists all queues. */
  private fullScanAt = IMMEDIATELY

  constructor(
    { queues, pollMs = DEFAULTS.pollMs, namesAllQueues = false }: QueueOrderOptions,
    private readonly clock: Clock,
  ) {
    this.allQueues = queues
    this.hasFewQueues = queues.length <= FEW_QUEUES
    this.alwaysListsAll = namesAllQueues
    this.fullScanIntervalMs = Math.min(pollMs, Math.max(PAUSE_MIN_MS, queues.length * PAUSE_MS_PER_QUEUE))
  }

  get length(): number {
    return this.allQueues.length
  }

  /** Records that `queue` may have work. Null means that any queue may have work. */
  hint(queue: string | null): void {
    if (queue === null) this.fullScanAt = IMMEDIATELY
    else if (!this.hasFewQueues) this.rejoinAt.set(queue, IMMEDIATELY)
  }

  /** True if a queue with limits is among the candidates. */
  get hasLimitedCandidate(): boolean {
    if (this.limitedQueues.size === 0) return false
    return this.alwaysListsAll || [...this.candidates].some((queue) => this.limitedQueues.has(queue))
  }

  /**
   * Returns the queues for the next claim. A claim that prefetches skips queues with limits, and they come first in the
   * following claim. With topics, all queues are listed: a store may serve topics out of order, so its reply does not
   * show which queues were empty.
   */
  next(isPrefetching: boolean, hasTopics: boolean): readonly string[] {
    if (this.hasFewQueues || hasTopics) return this.rotate()
    const { candidates, rejoinAt, allQueues } = this
    const now = this.clock.monotonic()
    for (const [queue, candidateAt] of rejoinAt) {
      if (candidateAt > now) continue
      candidates.add(queue)
      rejoinAt.delete(queue)
    }
    if (this.alwaysListsAll || now >= this.fullScanAt || candidates.size === 0)
      for (const queue of allQueues) candidates.add(queue)
    this.fullScanAt =
      candidates.size === allQueues.length ? NEVER : Math.min(this.fullScanAt, now + this.fullScanIntervalMs)
    this.skippedQueues = isPrefetching ? [...candidates].filter((queue) => this.limitedQueues.has(queue)) : []
    return this.skippedQueues.length === 0
      ? [...candidates]
      : [...candidates].filter((queue) => !this.limitedQueues.has(queue))
  }

  private rotate(): readonly string[] {
    const { allQueues } = this
    const [first = '', ...others] = allQueues
    this.allQueues = [...others, first]
    if (this.candidates.size > 0) this.candidates.clear()
    return allQueues
  }

  /**
   * Records a claim result. Must be called before the next claim is built. Returns the time until the omitted queues
   * need a claim, or null if they need none.
   */
  recordReply({ jobs, more, dueInMs, throttled = [], limited = [] }: ClaimResult): number | null {
    const { candidates, rejoinAt } = this
    if (candidates.size === 0) return null
    // Stores scan queues in order, so the reply does not cover the queues after the last one that had jobs.
    const lastServedQueue = jobs.at(-1)?.queue
    if (!more) candidates.clear()
    else if (lastServedQueue !== undefined) {
      for (const queue of candidates) {
        candidates.delete(queue)
        if (queue === lastServedQueue) break
      }
      for (const { queue } of jobs) candidates.add(queue)
    }
    for (const { queue } of jobs) this.limitedQueues.delete(queue)
    for (const queue of limited) this.limitedQueues.add(queue)
    const now = this.clock.monotonic()
    for (const { queue, inMs } of throttled) if (inMs !== null && !rejoinAt.has(queue)) rejoinAt.set(queue, now + inMs)
    // The reply does not say which queue has the due job, so that claim must list all queues.
    if (dueInMs !== null) this.fullScanAt = Math.min(this.fullScanAt, now + dueInMs)
    if (this.skippedQueues.length > 0) {
      this.candidates = new Set([...this.skippedQueues, ...candidates])
      if (!more) return 0
    }
    let nextAt = this.fullScanAt
    for (const candidateAt of rejoinAt.values()) if (candidateAt > now) nextAt = Math.min(nextAt, candidateAt)
    return nextAt === NEVER ? null : Math.max(0, nextAt - now)
  }
}
