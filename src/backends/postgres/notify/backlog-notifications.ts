/**
 * Decides when a busy worker notifies other processes that a queue has more jobs. A notification wakes a connection and
 * a process for every worker, and no worker is idle during a long backlog. The interval therefore grows with the age of
 * the backlog. During a backlog, a notification from another process also restarts the interval.
 */
const INTERVAL_MS_MIN = 50
const INTERVAL_MS_MAX = 1000

interface QueueState {
  notifiedAt: number
  /** The time since which every claim has left jobs, or null if the last claim left none. */
  backlogSince: number | null
}

export class BacklogNotifications {
  private readonly queues = new Map<string, QueueState>()

  /** Records a claim that left jobs. Returns true if the caller should send a notification. */
  isDue(queue: string, now: number): boolean {
    const state = this.queues.get(queue) ?? { notifiedAt: Number.NEGATIVE_INFINITY, backlogSince: null }
    this.queues.set(queue, state)
    state.backlogSince ??= now
    const intervalMs = Math.min(INTERVAL_MS_MAX, Math.max(INTERVAL_MS_MIN, (now - state.backlogSince) / 2))
    if (now - state.notifiedAt < intervalMs) return false
    state.notifiedAt = now
    return true
  }

  /** Records a claim that left no jobs. */
  end(queue: string): void {
    const state = this.queues.get(queue)
    if (state !== undefined) state.backlogSince = null
  }

  /** Records that the workers of a queue were notified. */
  received(queue: string, now: number): void {
    const state = this.queues.get(queue)
    if (state !== undefined && state.backlogSince !== null) state.notifiedAt = now
  }
}
