/**
 * Enforces the `progressTimeout` of one attempt. A report only records the time. One timer compares that time with the
 * limit, and sets itself again for the remainder. The time in which the handler waits for Holdfast does not count.
 */
import type { TimerHandle } from '../../core/clock.ts'
import type { ActorServices } from '../kernel/backend-actor.ts'

/** A timer that is later than this indicates a stalled event loop. */
const STALL_MS = 50
/** After a stall, a handler gets as long as the timer was late, plus this time to catch up. */
const CATCH_UP_MS = 1_000

/** The part of the watch that the `ctx` calls use. */
export interface Activity {
  /** The handler has shown progress. */
  touch(): void
  /** Stops the clock until a call to the store has settled. */
  pauseDuring(call: Promise<unknown>): void
}

export interface ProgressWatchOptions extends Pick<ActorServices, 'clock' | 'timers'> {
  readonly limitMs: number
  /** True while the handler waits for a sleep, a signal, a backoff or a checkpoint. Their end calls `touch`. */
  readonly isWaiting: () => boolean
  readonly onTimeout: () => void
}

export class ProgressWatch implements Activity {
  readonly #options: ProgressWatchOptions
  readonly #calls = new Set<Promise<unknown>>()
  #pausedAt = 0
  /** The monotonic time from which the limit counts. */
  #activeAt = 0
  #hasExcusedStall = false
  #timer: TimerHandle = null
  #isStopped = false

  constructor(options: ProgressWatchOptions) {
    this.#options = options
  }

  start(): void {
    this.touch()
    this.#checkIn(this.#options.limitMs)
  }

  /** Stops the clock until the next `start`. */
  pause(): void {
    this.touch()
    this.#options.timers.clear(this.#timer)
  }

  stop(): void {
    this.#isStopped = true
    this.#options.timers.clear(this.#timer)
  }

  touch(): void {
    this.#activeAt = this.#options.clock.monotonic()
    this.#hasExcusedStall = false
  }

  pauseDuring(call: Promise<unknown>): void {
    const { clock } = this.#options
    // Reports share their promise until the next write.
    if (this.#calls.has(call)) return
    if (this.#calls.size === 0) this.#pausedAt = clock.monotonic()
    this.#calls.add(call)
    const onSettled = (): void => {
      this.#calls.delete(call)
      if (this.#calls.size === 0) this.#activeAt += clock.monotonic() - Math.max(this.#pausedAt, this.#activeAt)
    }
    call.then(onSettled, onSettled)
  }

  #checkIn(delayMs: number): void {
    if (this.#isStopped) return
    const { clock, timers } = this.#options
    const dueAt = clock.monotonic() + delayMs
    timers.clear(this.#timer)
    // Timers run before I/O, so the check is deferred until the reports in the thread's port have been received.
    this.#timer = timers.set(() => timers.defer(() => this.#check(dueAt)), delayMs)
  }

  #check(dueAt: number): void {
    if (this.#isStopped) return
    const { clock, limitMs, isWaiting, onTimeout } = this.#options
    const now = clock.monotonic()
    if (isWaiting()) this.touch()
    const countedUntil = this.#calls.size === 0 ? now : Math.max(this.#pausedAt, this.#activeAt)
    const leftMs = this.#activeAt + limitMs - countedUntil
    if (leftMs > 0) this.#checkIn(Math.max(leftMs, this.#calls.size === 0 ? 1 : STALL_MS))
    else if (now - dueAt > STALL_MS && !this.#hasExcusedStall) {
      // The stall may have kept the handler from reporting. This applies once, so that a busy worker still times out.
      this.#hasExcusedStall = true
      this.#checkIn(Math.min(limitMs, now - dueAt + CATCH_UP_MS))
    } else onTimeout()
  }
}
