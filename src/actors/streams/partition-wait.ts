/**
 * An interruptible wait for one partition. It ends on a timeout, on a hint (the store's notification of new events),
 * or when `end` is called.
 */
import type { TimerHandle, Timers } from '../../core/clock.ts'

export class Pause {
  private timer: TimerHandle = null
  private resolve: (() => void) | null = null
  private isListening = false
  private isHinted = false

  constructor(private readonly timers: Timers) {}

  /** Waits up to `ms`. With `isListening`, a hint ends the wait, including a hint since the last `clearHint`. */
  take(ms: number, isListening = false): Promise<void> {
    if (isListening && this.isHinted) return Promise.resolve()
    return new Promise((resolve) => {
      this.resolve = resolve
      this.isListening = isListening
      this.timer = this.timers.set(() => this.end(), ms)
    })
  }

  /** Call this before a read, because the read covers all earlier hints. */
  clearHint(): void {
    this.isHinted = false
  }

  hint(): void {
    this.isHinted = true
    if (this.isListening) this.end()
  }

  end(): void {
    const { resolve } = this
    if (resolve === null) return
    this.timers.clear(this.timer)
    this.resolve = null
    this.isListening = false
    resolve()
  }
}
