/** The wait of one partition: until its time is over, until there may be events, or until something has changed that cannot wait. */
import type { TimerHandle, Timers } from '../../core/clock.ts'

export class Pause {
  private readonly timers: Timers
  private timer: TimerHandle = null
  private resolve: (() => void) | null = null
  private isListening = false
  private isHinted = false

  constructor(timers: Timers) {
    this.timers = timers
  }

  /** `isListening`: a hint ends it, also one that has come since the last `beginLook`. */
  take(ms: number, isListening = false): Promise<void> {
    if (isListening && this.isHinted) return Promise.resolve()
    return new Promise((resolve) => {
      this.resolve = resolve
      this.isListening = isListening
      this.timer = this.timers.set(() => this.end(), ms)
    })
  }

  /** What hints so far have told of is seen from now on. */
  beginLook(): void {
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
