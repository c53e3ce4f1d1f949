/**
 * Decides whether a model may load, given the models that compete with it for a resource (its *rivals*).
 *
 * An idle rival makes room at once. A busy rival keeps its place for one *turn*, so that loading takes a bounded share
 * of the time. After that turn, the model that has waited longest takes its place.
 *
 * Turns apply among equal priorities. A model with more urgent jobs ends a rival's turn, and keeps its own place.
 */
import type { Claim, ClaimResult } from '../../../backends/protocol/index.ts'
import { type Needs, toUnits } from '../../../definitions/resources.ts'
import type { Model } from '../../pool/model.ts'
import { type Amounts, type AnyHandler, add, amountOf, type ResourceKey } from './capacity.ts'

/** A turn lasts this many times as long as swapping two models and swapping them back. */
const TURN_FACTOR = 5
const TURN_MS_MIN = 1_000
/** The most that a model's first load counts for, because it may include a download. */
const FIRST_LOAD_MS_MAX = 1_000
/** Delays the next load after one that failed or found no job, for example in a paused queue. It doubles each time. */
const BACKOFF_MS = { first: 1_000, max: 60_000 }
/** Claims may leave out a throttled queue, so a throttle counts for this long after its expected end. */
const THROTTLE_GRACE_MS = 5_000

export const backoffMs = (count: number): number => Math.min(BACKOFF_MS.max, BACKOFF_MS.first * 2 ** (count - 1))

const toAmounts = (needs: Needs): Map<ResourceKey, number> =>
  new Map(Object.entries(needs).map(([name, amount]) => [name, toUnits(amount)]))

/** What the dispatcher knows about one model. Times are monotonic. */
export class ModelState {
  readonly footprint: Amounts
  rivals: readonly ModelState[] = []
  /** The rivals whose waiting jobs had a lower priority than this model's at the last check. */
  outranked: readonly ModelState[] = []
  previousLoadMs = FIRST_LOAD_MS_MAX
  /** When the model was last loaded for a waiting job, or lost its last copy. */
  changedAt: number
  usedAt: number
  /** False once a claim has shown that the store has no job for the model. */
  expectsJobs = true
  /** True from a load until the next job. */
  isUnused = false
  /** How many copies may load at once. The store does not say how many jobs wait, so each load raises it by one. */
  parallelLoads = 1
  failedLoads = 0
  /** True from repeated failures to load a first copy until a load succeeds. */
  isBroken = false
  vainLoads = 0
  notBefore = 0
  /** From then on, the model may load on a device that it refuses, if it still waits for another. */
  retryAt = 0
  /** The queues in which the last check found skipped or urgent jobs of the model. */
  queues: readonly string[] = []
  /** Until then, an empty claim may only mean that the model's job waits for a limit of its queue. */
  throttledUntil = 0

  constructor(
    readonly model: Model,
    readonly handlers: readonly AnyHandler[],
    now: number,
  ) {
    this.footprint = toAmounts(model.footprint ?? {})
    this.changedAt = now
    this.usedAt = now
  }

  /** What must be free for the next load. The devices that it would refuse count as free, but are of no use to it. */
  get loadNeeds(): Amounts {
    return add(toAmounts(this.model.refused ?? {}), this.footprint, 1)
  }

  get refusesDevice(): boolean {
    return Object.values(this.model.refused ?? {}).some((count) => count > 0)
  }

  get isCold(): boolean {
    return this.model.loadedCount === 0
  }

  get idleCount(): number {
    return Math.max(0, this.model.loadedCount - this.model.pinCount)
  }

  /** True if another job would need another copy, and that copy may load. */
  get needsCopy(): boolean {
    const { loadedCount, pendingCount, limit } = this.model
    return this.idleCount === 0 && pendingCount < this.parallelLoads && loadedCount + pendingCount < limit
  }

  /** The shorter of the last two loads. A single slow load says little about the next one. */
  get usualLoadMs(): number {
    return Math.min(this.model.loadMs, this.previousLoadMs)
  }

  get turnMs(): number {
    const rivalMs = Math.max(0, ...this.rivals.map(({ usualLoadMs }) => usualLoadMs))
    return Math.max(TURN_MS_MIN, TURN_FACTOR * (this.usualLoadMs + rivalMs))
  }

  /** A backlog of other jobs can keep claims from showing that the model has no job, so the expectation expires. */
  isBusy(now: number): boolean {
    return this.expectsJobs && now - this.usedAt < Math.max(TURN_MS_MIN, this.usualLoadMs)
  }

  isInUse(now: number): boolean {
    const isAwaited = this.rivals.some((rival) => this.#isThrottledAheadOf(rival, now))
    return !this.isCold && (this.model.pinCount > 0 || this.isBusy(now) || isAwaited)
  }

  /** The rival's jobs wait for the same limit of their queue, and would overtake this model's if the rival loaded. */
  #isThrottledAheadOf(rival: ModelState, now: number): boolean {
    return now < this.throttledUntil && this.outranked.includes(rival)
  }

  /** A job that this worker repeatedly fails to start must not end every turn of the other models. */
  get mayOutrank(): boolean {
    return !this.isCold || !(this.isBroken || this.vainLoads > 1)
  }

  /** A rival gets one claim after its load. A stream of urgent jobs would otherwise make every such load useless. */
  endsTurnOf(rival: ModelState): boolean {
    return this.outranked.includes(rival) && !rival.isUnused
  }

  recordThrottles({ jobs, throttled = [] }: ClaimResult, now: number): void {
    const isOther = (type: string): boolean => !this.handlers.some(({ contract }) => contract.type === type)
    for (const { queue, inMs } of throttled) {
      if (!this.queues.includes(queue)) continue
      // If the limit let another job pass, no job of the model is first in line.
      const isPassed = jobs.some((job) => job.queue === queue && isOther(job.type))
      this.throttledUntil = isPassed ? 0 : now + (inMs ?? 0) + THROTTLE_GRACE_MS
    }
  }

  /** True if the model's job may still wait in the store, although the claim named the model and reported no more jobs. */
  mayHaveJobAfter({ queues, scan = [], limit }: Claim, result: ClaimResult, now: number): boolean {
    const { jobs, unavailable = [], readyQueues = [] } = result
    const isChecked = (queue: string): boolean => {
      if (!queues.includes(queue)) return scan.includes(queue) && !readyQueues.includes(queue)
      // A claim that other queues have filled does not report the limit of this one.
      return !unavailable.includes(queue) && (jobs.length < limit || jobs.some((job) => job.queue === queue))
    }
    return now < this.throttledUntil || !this.queues.every(isChecked)
  }

  backOff(count: number, now: number): void {
    this.notBefore = now + backoffMs(count)
  }

  /** True if a copy fits into `free` without evicting a copy that a rival is about to use. */
  hasRoom(free: Amounts, now: number, hasClaimedJobs: (rival: ModelState) => boolean, needs = this.loadNeeds): boolean {
    const room = new Map(free)
    for (const rival of this.rivals) {
      const { loadedCount, pinCount } = rival.model
      // A further copy of this model is not worth the last copy of a rival that has had a job recently.
      const keepsOne = hasClaimedJobs(rival) || (!this.isCold && now - rival.usedAt < rival.turnMs)
      const hasTurn = (rival.isBusy(now) && !this.endsTurnOf(rival)) || rival.#isThrottledAheadOf(this, now)
      const kept = hasTurn ? loadedCount : Math.min(loadedCount, keepsOne ? 1 : 0)
      add(room, rival.footprint, -Math.max(0, kept - pinCount))
    }
    return [...needs].every(([key, units]) => units <= amountOf(room, key))
  }

  /** True if busy handlers must make room. A loaded model takes copies only from a rival that has more. */
  isDue(now: number): boolean {
    const copies = this.model.loadedCount + this.model.pendingCount
    const isBehind = copies === 0 || this.rivals.some(({ model }) => model.loadedCount > copies + 1)
    // A booking displaces whichever rival finishes a job first, so priorities decide only if they agree for all rivals.
    const inUse = this.rivals.filter((rival) => rival.isInUse(now))
    if (inUse.length > 0 && inUse.every((rival) => this.endsTurnOf(rival))) return isBehind
    if (inUse.length > 0 && inUse.every(({ outranked }) => outranked.includes(this))) return false
    const loadedAt = this.rivals.flatMap((rival) => (rival.isCold ? [] : rival.changedAt))
    return isBehind && now - Math.max(this.changedAt, ...loadedAt) >= this.turnMs
  }
}
