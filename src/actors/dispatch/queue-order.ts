/**
 * Which queues a claim names, and in which order. Of a few it names all, and each has its turn to be the first. Of many it names those that may
 * have work: one that was served goes to the back, one that had nothing leaves until a hint names it. Stores spare a busy worker their hints, so
 * a claim that left queues out is soon followed by one that names all, as does every poll.
 */
import type { ClaimResult } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import { DEFAULTS } from '../../core/options/config.ts'

/** Up to so many, a look at all costs little more than the round trip. */
const FEW_QUEUES = 32
/** A look costs a store some microseconds a queue: with this pause between two they take a few percent of the time. */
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
  /** Queues that may have work, in the order of their turns. */
  private line = new Set<string>()
  /** From when on each stands in line again. Kept apart from it, since the answer to a claim under way is older than a hint. */
  private readonly joining = new Map<string, number>()
  /** Queues that were met under limits, and those of them that the claim under way has passed over. */
  private readonly limited = new Set<string>()
  private passed: readonly string[] = []
  /** From when on a claim names all. */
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

  /** The queue may have work; null: any may. */
  hint(queue: string | null): void {
    if (queue === null) this.allAt = -NEVER
    else if (!this.isFew) this.joining.set(queue, -NEVER)
  }

  /** True while a queue under limits waits for its turn. */
  get isLimitedInLine(): boolean {
    return this.limited.size > 0 && (this.namesAll || [...this.line].some((queue) => this.limited.has(queue)))
  }

  /**
   * `isAhead`: the claim may ask for more than there are free slots, so queues under limits are the first of the next one. A store may serve
   * topics out of their order, and then its answer does not tell which queues had nothing.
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

  /** Told of each answer before the next claim. Returns in how long queues that are left out want a claim; null: none does. */
  answered({ jobs, more, dueInMs, throttled = [], limited = [] }: ClaimResult): number | null {
    const { line, joining } = this
    if (line.size === 0) return null
    // Stores go through the queues in order: of those behind the last that was served nothing is known.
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
    // In which queue it is due is not told.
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
