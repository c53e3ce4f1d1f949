/** A clock that runs in real time, because steps may do real work, but can skip ahead when the job is only waiting. */
import { type Clock, systemClock, systemTimers, type TimerHandle, type Timers } from '../../core/clock.ts'

interface Timer {
  readonly dueAt: number
  readonly run: () => void
  readonly background: boolean
}

export class SkippingTime implements Clock, Timers {
  readonly #epochOffsetMs = systemClock.now() - systemClock.monotonic()
  readonly #timers = new Map<Timer, TimerHandle>()
  #skippedMs = 0
  #deferredCount = 0

  now(): number {
    return Math.floor(this.#epochOffsetMs + this.monotonic())
  }

  monotonic(): number {
    return systemClock.monotonic() + this.#skippedMs
  }

  set(run: () => void, delayMs: number, background = false): TimerHandle {
    const timer = { dueAt: this.monotonic() + delayMs, run, background }
    this.#arm(timer)
    return timer
  }

  clear(timer: TimerHandle): void {
    systemTimers.clear(this.#timers.get(timer as Timer))
    this.#timers.delete(timer as Timer)
  }

  defer(run: () => void): void {
    this.#deferredCount += 1
    systemTimers.defer(() => {
      this.#deferredCount -= 1
      run()
    })
  }

  skip(ms: number): void {
    this.#skippedMs += Math.max(0, ms)
    for (const timer of this.#timers.keys()) this.#arm(timer)
  }

  /** Skips to the next timer and fires it, unless deferred callbacks are pending. */
  skipToNext(): void {
    const [next] = [...this.#timers.keys()].sort((a, b) => a.dueAt - b.dueAt)
    if (next === undefined || this.#deferredCount > 0) return
    this.skip(next.dueAt - this.monotonic())
    this.#fire(next)
  }

  #arm(timer: Timer): void {
    systemTimers.clear(this.#timers.get(timer))
    this.#timers.set(
      timer,
      systemTimers.set(() => this.#fire(timer), timer.dueAt - this.monotonic(), timer.background),
    )
  }

  #fire(timer: Timer): void {
    this.clear(timer)
    timer.run()
  }
}
