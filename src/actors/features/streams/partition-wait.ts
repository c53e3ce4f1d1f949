/**
 * An interruptible wait for one partition. It ends on a timeout, on a hint (the store's notification of new events),
 * or when `end` is called.
 */
import type { TimerHandle, Timers } from '../../../core/clock.ts'

export class Pause {
  private timer: TimerHandle = null
  private resolve: (() => void) | null = null
  private endsOnHint = false
  private hasPendingHint = false

  constructor(private readonly timers: Timers) {}

  /** Waits up to `ms`. With `endsOnHint`, a hint ends the wait, including a hint since the last `clearHint`. */
  wait(ms: number, endsOnHint = false): Promise<void> {
    if (endsOnHint && this.hasPendingHint) return Promise.resolve()
    return new Promise((resolve) => {
      this.resolve = resolve
      this.endsOnHint = endsOnHint
      this.timer = this.timers.set(() => this.end(), ms)
    })
  }

  /** Call this before a read, because the read covers all earlier hints. */
  clearHint(): void {
    this.hasPendingHint = false
  }

  hint(): void {
    this.hasPendingHint = true
    if (this.endsOnHint) this.end()
  }

  end(): void {
    const { resolve } = this
    if (resolve === null) return
    this.timers.clear(this.timer)
    this.resolve = null
    this.endsOnHint = false
    resolve()
  }
}
