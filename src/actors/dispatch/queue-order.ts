/**
 * Decides which queues a claim lists, and in which order.
 *
 * With few queues, every claim lists all of them and the first position rotates. With many queues, a claim lists only
 * the candidates that may have work. A queue that returned jobs moves to the back, and an empty queue is omitted until
 * a hint names it. Stores send no hints to a busy worker, so a claim that omitted queues is soon followed by one that
 * lists all of them. Every poll also lists all queues.
 */
import type { ClaimResult } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import { DEFAULTS } from '../../core/options/config.ts'

/** Up to this many queues, checking all of them costs little more than the round trip. */
const FEW_QUEUES = 32
/** A check costs the store a few microseconds per queue. This pause limits full scans to a few percent of its time. */
const PAUSE_MS_A_QUEUE = 0.1
const PAUSE_MIN_MS = 50
const NEVER = Number.POSITIVE_INFINITY

interface QueueOrderOptions {
  readonly queues: readonly string[]
  readonly pollMs?: number
  readonly namesAllQueues?: boolean
}

export class QueueOrder {
  private all: readonly string[]
  private readonly clock: Clock
  private readonly isFew: boolean
  private readonly namesAll: boolean
  private readonly pauseMs: number
  /** The queues that may have work, in the order to serve them. */
  private line = new Set<string>()
  /**
   * The time at which each queue becomes a candidate again. This is separate from `candidates`, so that the reply to an
   * earlier claim cannot erase a newer hint.
   */
  private readonly joining = new Map<string, number>()
  /** The queues known to have limits. `skipped` lists the ones that the claim in flight omitted. */
  private readonly limited = new Set<string>()
  private passed: readonly string[] = []
  /** The time from which the next claim lists all queues. */
  private allAt = -NEVER

  constructor({ queues, pollMs = DEFAULTS.pollMs, namesAllQueues = false }: QueueOrderOptions, clock: Clock) {
    this.all = queues
    this.clock = clock
    this.isFew = queues.length <= FEW_QUEUES
    this.namesAll = namesAllQueues
    this.pauseMs = Math.min(pollMs, Math.max(PAUSE_MIN_MS, queues.length * PAUSE_MS_A_QUEUE))
  }

  get length(): number {
    return this.all.length
  }

  /** Records that `queue` may have work. Null means that any queue may have work. */
  hint(queue: string | null): void {
    if (queue === null) this.allAt = -NEVER
    else if (!this.isFew) this.joining.set(queue, -NEVER)
  }

  /** True if a queue with limits is among the candidates. */
  get isLimitedInLine(): boolean {
    return this.limited.size > 0 && (this.namesAll || [...this.line].some((queue) => this.limited.has(queue)))
  }

  /**
   * Returns the queues for the next claim. A claim that prefetches skips queues with limits, and they come first in the
   * following claim. With topics, all queues are listed: a store may serve topics out of order, so its reply does not
   * show which queues were empty.
   */
  next(isAhead: boolean, hasTopics: boolean): readonly string[] {
    if (this.isFew || hasTopics) return this.rotate()
    const { line, joining, all } = this
    const now = this.clock.monotonic()
    for (const [queue, at] of joining) {
      if (at > now) continue
      line.add(queue)
      joining.delete(queue)
    }
    if (this.namesAll || now >= this.allAt || line.size === 0) for (const queue of all) line.add(queue)
    this.allAt = line.size === all.length ? NEVER : Math.min(this.allAt, now + this.pauseMs)
    this.passed = isAhead ? [...line].filter((queue) => this.limited.has(queue)) : []
    return this.passed.length === 0 ? [...line] : [...line].filter((queue) => !this.limited.has(queue))
  }

  private rotate(): readonly string[] {
    const { all } = this
    const [first = '', ...others] = all
    this.all = [...others, first]
    if (this.line.size > 0) this.line.clear()
    return all
  }

  /**
   * Records a claim result. Must be called before the next claim is built. Returns the time until the omitted queues
   * need a claim, or null if they need none.
   */
  answered({ jobs, more, dueInMs, throttled = [], limited = [] }: ClaimResult): number | null {
    const { line, joining } = this
    if (line.size === 0) return null
    // Stores scan queues in order, so the reply says nothing about the queues after the last one that had jobs.
    const last = jobs.at(-1)?.queue
    if (!more) line.clear()
    else if (last !== undefined) {
      for (const queue of line) {
        line.delete(queue)
        if (queue === last) break
      }
      for (const { queue } of jobs) line.add(queue)
    }
    for (const { queue } of jobs) this.limited.delete(queue)
    for (const queue of limited) this.limited.add(queue)
    const now = this.clock.monotonic()
    for (const { queue, inMs } of throttled) if (inMs !== null && !joining.has(queue)) joining.set(queue, now + inMs)
    // The reply does not say which queue has the due job, so that claim must list all queues.
    if (dueInMs !== null) this.allAt = Math.min(this.allAt, now + dueInMs)
    if (this.passed.length > 0) {
      this.line = new Set([...this.passed, ...line])
      if (!more) return 0
    }
    let nextAt = this.allAt
    for (const at of joining.values()) if (at > now) nextAt = Math.min(nextAt, at)
    return nextAt === NEVER ? null : Math.max(0, nextAt - now)
  }
}
