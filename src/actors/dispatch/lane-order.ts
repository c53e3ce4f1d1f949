/**
 * Which lanes a claim names, and in which order. Of a few it names all, and each has its turn to be the first. Of many it names those that may
 * have work: one that was served goes to the back, one that had nothing leaves until a hint names it. Stores spare a busy worker their hints, so
 * a claim that left lanes out is soon followed by one that names all, as does every poll.
 */
import type { Grant } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import { DEFAULTS } from '../../core/config.ts'

/** Up to so many, a look at all costs little more than the round trip. */
const FEW_LANES = 32
/** A look costs a store some microseconds a lane: with this pause between two they take a few percent of the time. */
const PAUSE_MS_A_LANE = 0.1
const PAUSE_MIN_MS = 50
const NEVER = Number.POSITIVE_INFINITY

interface LaneOrderOptions {
  readonly lanes: readonly string[]
  readonly pollMs?: number
  readonly namesAllLanes?: boolean
}

export class LaneOrder {
  private all: readonly string[]
  private readonly clock: Clock
  private readonly isFew: boolean
  private readonly namesAll: boolean
  private readonly pauseMs: number
  /** Lanes that may have work, in the order of their turns. */
  private line = new Set<string>()
  /** From when on each stands in line again. Kept apart from it, since the answer to a claim under way is older than a hint. */
  private readonly joining = new Map<string, number>()
  /** Lanes that were met under limits, and those of them that the claim under way has passed over. */
  private readonly limited = new Set<string>()
  private passed: readonly string[] = []
  /** From when on a claim names all. */
  private allAt = -NEVER

  constructor({ lanes, pollMs = DEFAULTS.pollMs, namesAllLanes = false }: LaneOrderOptions, clock: Clock) {
    this.all = lanes
    this.clock = clock
    this.isFew = lanes.length <= FEW_LANES
    this.namesAll = namesAllLanes
    this.pauseMs = Math.min(pollMs, Math.max(PAUSE_MIN_MS, lanes.length * PAUSE_MS_A_LANE))
  }

  get length(): number {
    return this.all.length
  }

  /** The lane may have work; null: any may. */
  hint(lane: string | null): void {
    if (lane === null) this.allAt = -NEVER
    else if (!this.isFew) this.joining.set(lane, -NEVER)
  }

  /** True while a lane under limits waits for its turn. */
  get isLimitedInLine(): boolean {
    return this.limited.size > 0 && (this.namesAll || [...this.line].some((lane) => this.limited.has(lane)))
  }

  /**
   * `isAhead`: the claim may ask for more than there are free slots, so lanes under limits are the first of the next one. A store may serve
   * topics out of their order, and then its answer does not tell which lanes had nothing.
   */
  next(isAhead: boolean, hasTopics: boolean): readonly string[] {
    if (this.isFew || hasTopics) return this.rotate()
    const { line, joining, all } = this
    const now = this.clock.monotonic()
    for (const [lane, at] of joining) {
      if (at > now) continue
      line.add(lane)
      joining.delete(lane)
    }
    if (this.namesAll || now >= this.allAt || line.size === 0) for (const lane of all) line.add(lane)
    this.allAt = line.size === all.length ? NEVER : Math.min(this.allAt, now + this.pauseMs)
    this.passed = isAhead ? [...line].filter((lane) => this.limited.has(lane)) : []
    return this.passed.length === 0 ? [...line] : [...line].filter((lane) => !this.limited.has(lane))
  }

  private rotate(): readonly string[] {
    const { all } = this
    const [first = '', ...others] = all
    this.all = [...others, first]
    if (this.line.size > 0) this.line.clear()
    return all
  }

  /** Told of each answer before the next claim. Returns in how long lanes that are left out want a claim; null: none does. */
  answered({ jobs, more, dueInMs, throttled = [], limited = [] }: Grant): number | null {
    const { line, joining } = this
    if (line.size === 0) return null
    // Stores go through the lanes in order: of those behind the last that was served nothing is known.
    const last = jobs.at(-1)?.lane
    if (!more) line.clear()
    else if (last !== undefined) {
      for (const lane of line) {
        line.delete(lane)
        if (lane === last) break
      }
      for (const { lane } of jobs) line.add(lane)
    }
    for (const { lane } of jobs) this.limited.delete(lane)
    for (const lane of limited) this.limited.add(lane)
    const now = this.clock.monotonic()
    for (const { lane, inMs } of throttled) if (inMs !== null && !joining.has(lane)) joining.set(lane, now + inMs)
    // In which lane it is due is not told.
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
