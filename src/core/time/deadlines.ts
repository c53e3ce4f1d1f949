/**
 * Tracks the deadlines of many calls with a single timer. Almost every call finishes long before its deadline, and
 * setting and clearing a timer per call cost more CPU than the rest of a store call.
 */
import type { Clock, TimerHandle, Timers } from '../clock.ts'
import { InFlightSet, type Member } from '../in-flight-set.ts'

export interface Deadline extends Member {
  readonly at: number
  readonly expire: () => void
}

export class Deadlines {
  private readonly pending = new InFlightSet<Deadline>()
  private timer: TimerHandle = null
  private firesAt = Number.POSITIVE_INFINITY

  constructor(
    private readonly clock: Pick<Clock, 'monotonic'>,
    private readonly timers: Timers,
  ) {}

  /** Calls `expire` after `timeoutMs`, unless the returned deadline is passed to `delete` first. */
  add(timeoutMs: number, expire: () => void): Deadline {
    const deadline = { at: this.clock.monotonic() + timeoutMs, expire, setIndex: -1 }
    this.pending.add(deadline)
    if (deadline.at < this.firesAt) this.startTimer(deadline.at)
    return deadline
  }

  delete(deadline: Deadline): void {
    this.pending.delete(deadline)
  }

  /** Cancels all deadlines. */
  clear(): void {
    this.pending.clear()
    this.stopTimer()
  }

  private stopTimer(): void {
    this.timers.clear(this.timer)
    this.timer = null
    this.firesAt = Number.POSITIVE_INFINITY
  }

  /** Uses a background timer, because each pending call has a socket or thread that keeps the process alive. */
  private startTimer(at: number): void {
    this.stopTimer()
    this.firesAt = at
    this.timer = this.timers.set(() => this.fire(), Math.max(0, at - this.clock.monotonic()), true)
  }

  private fire(): void {
    this.stopTimer()
    const now = this.clock.monotonic()
    let nextDeadlineAt = Number.POSITIVE_INFINITY
    for (const deadline of this.pending.list()) {
      if (deadline.at <= now) {
        this.pending.delete(deadline)
        deadline.expire()
      } else nextDeadlineAt = Math.min(nextDeadlineAt, deadline.at)
    }
    if (nextDeadlineAt !== Number.POSITIVE_INFINITY && nextDeadlineAt < this.firesAt) this.startTimer(nextDeadlineAt)
  }
}
