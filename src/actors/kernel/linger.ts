/** Holds a store call back for a moment, so that it can carry the requests of more jobs. */
import type { TimerHandle, Timers } from '../../core/clock.ts'

export class Linger {
  private timer: TimerHandle = null
  private waitMs = 0
  private hasElapsed = false

  constructor(
    private readonly timers: Timers,
    private readonly onElapsed: () => void,
  ) {}

  /**
   * Call this before each try to send. Returns true while the call should wait. The wait starts at the first try. A later
   * try with a lower `waitMs` replaces it, and 0 ends it.
   */
  shouldWait(waitMs: number): boolean {
    if (waitMs === 0 || this.hasElapsed) {
      this.reset()
      return false
    }
    if (this.timer !== null && waitMs >= this.waitMs) return true
    this.reset()
    this.waitMs = waitMs
    this.timer = this.timers.set(() => {
      this.hasElapsed = true
      this.onElapsed()
    }, waitMs)
    return true
  }

  reset(): void {
    if (this.timer !== null) this.timers.clear(this.timer)
    this.timer = null
    this.hasElapsed = false
  }
}
