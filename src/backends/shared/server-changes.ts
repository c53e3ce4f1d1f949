/** Notifies listeners when the server has changed (restart or failover), and tracks when they have finished. */
import { type Timers, withDeadline } from '../../core/clock.ts'

/** A listener that hangs must not block claims forever. */
const LISTENER_WAIT_MS = 2000

export type ChangeListener = () => Promise<void>

export class Changes {
  private readonly listeners = new Set<ChangeListener>()
  private last: Promise<unknown> = Promise.resolve()
  private unsettled = 0

  constructor(private readonly timers: Timers) {}

  add(listener: ChangeListener): () => void {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }

  /** Calls the listeners synchronously. From now on, `settled` waits for them. */
  announce(): void {
    const work = Promise.allSettled([...this.listeners].map(async (listener) => listener()))
    this.unsettled += 1
    const bounded = withDeadline(work, LISTENER_WAIT_MS, this.timers, () => new Error('late'))
      .catch(() => {})
      .finally(() => {
        this.unsettled -= 1
      })
    this.last = Promise.all([this.last, bounded])
  }

  get isSettled(): boolean {
    return this.unsettled === 0
  }

  async settled(): Promise<void> {
    for (let seen: unknown; seen !== this.last; ) {
      seen = this.last
      await seen
    }
  }
}
