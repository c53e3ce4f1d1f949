/** Notifies listeners when the server has changed (restart or failover), and tracks when they have finished. */
import { type Timers, withDeadline } from '../../core/clock.ts'

/** A listener that hangs must not block claims forever. */
const LISTENER_WAIT_MS = 2000

export type ChangeListener = () => Promise<void>

export class Changes {
  private readonly listeners = new Set<ChangeListener>()
  private allListenersDone: Promise<unknown> = Promise.resolve()
  private pendingAnnouncements = 0

  constructor(private readonly timers: Timers) {}

  add(listener: ChangeListener): () => void {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }

  /** Calls the listeners synchronously. From now on, `settled` waits for them. */
  announce(): void {
    const work = Promise.allSettled([...this.listeners].map(async (listener) => listener()))
    this.pendingAnnouncements += 1
    const bounded = withDeadline(work, LISTENER_WAIT_MS, this.timers, () => new Error('late'))
      .catch(() => {})
      .finally(() => {
        this.pendingAnnouncements -= 1
      })
    this.allListenersDone = Promise.all([this.allListenersDone, bounded])
  }

  get isSettled(): boolean {
    return this.pendingAnnouncements === 0
  }

  /** Waits for the listeners of all announcements, including those made while it waits. */
  async settled(): Promise<void> {
    for (let awaited: unknown; awaited !== this.allListenersDone; ) {
      awaited = this.allListenersDone
      await awaited
    }
  }
}
