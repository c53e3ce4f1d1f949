/**
 * Lends the slot of a running handler to other jobs while the handler waits for the blob store or a named limit. The
 * handler keeps its other resources, and gets the next free slot before any new job does.
 */
import type { TimerHandle } from '../../core/clock.ts'
import type { AttemptOwner, SlotLender } from '../attempt/attempt-owner.ts'
import type { JobListener } from './collaborators.ts'
import type { Slots } from './slots.ts'

export class LentSlots implements SlotLender, JobListener {
  readonly #lenders = new Set<AttemptOwner>()
  /** The handlers that wait for a slot, oldest first. */
  readonly #returning = new Map<AttemptOwner, (() => void)[]>()
  #cancelTimer: (() => void) | null = null

  /** `withoutSlot` is the dispatcher's set of the attempts that it must wait for, although they have no slot. */
  constructor(
    private readonly slots: Slots,
    private readonly withoutSlot: Set<AttemptOwner>,
    private readonly wake: () => void,
  ) {}

  has(attempt: AttemptOwner): boolean {
    return this.#lenders.has(attempt)
  }

  lend(attempt: AttemptOwner): void {
    // An upload and a take of one handler can wait at the same time.
    if (this.withoutSlot.has(attempt)) return
    this.#lenders.add(attempt)
    this.withoutSlot.add(attempt)
    this.slots.running -= 1
    this.wake()
  }

  waitForSlot(attempt: AttemptOwner): Promise<void> {
    return new Promise((resolve) => {
      this.#returning.set(attempt, [...(this.#returning.get(attempt) ?? []), resolve])
      this.#serve()
    })
  }

  takeBack(attempt: AttemptOwner): void {
    if (!this.#lenders.delete(attempt)) return
    this.withoutSlot.delete(attempt)
    this.slots.running += 1
    for (const resolve of this.#returning.get(attempt) ?? []) resolve()
    if (!this.#returning.delete(attempt)) return
    this.#cancelTimer?.()
    this.#cancelTimer = null
    this.#watch()
  }

  beforeStarts(): void {
    this.#serve()
  }

  /** Gives the free slots to the waiting handlers. */
  #serve(): void {
    if (this.#returning.size === 0) return
    for (const attempt of this.#returning.keys()) if (this.slots.empty > 0) this.takeBack(attempt)
    this.#watch()
  }

  /**
   * The jobs in the slots may wait for a lock or a connection that a waiting handler holds. If no slot becomes free
   * within the call deadline, the oldest handler therefore continues without one.
   */
  #watch(): void {
    const [oldest] = this.#returning.keys()
    if (oldest === undefined || this.#cancelTimer !== null) return
    const { timers, backend } = oldest.env
    const timer: TimerHandle = timers.set(() => this.takeBack(oldest), backend.deadlineMs)
    this.#cancelTimer = () => timers.clear(timer)
  }
}
