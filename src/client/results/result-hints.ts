/**
 * Subscribes to "job finished" notifications for the queues in which this client awaits results. On a busy queue most
 * notifications concern other jobs, so the polls that they trigger back off while they find nothing. This keeps the
 * load of a waiter on a busy store low.
 */
import type { Backend } from '../../backends/backend.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import type { Clock } from '../../core/clock.ts'
import type { JobId } from '../../core/job.ts'

const GAP_MIN_MS = 20
const GAP_MAX_MS = 250

interface QueueHints {
  waiters: number
  gapMs: number
  /** When the latest poll that a notification triggered is or was due. */
  dueAt: number
  readonly unsubscribe: () => void
}

export interface ResultHintsOptions {
  readonly backend: Pick<Backend, 'onJobsFinished'>
  readonly clock: Clock
  /** Requests a poll of the awaited jobs in this queue at the monotonic time `pollAt`. */
  readonly onHint: (queue: string, pollAt: number) => void
}

export class ResultHints {
  private readonly queues = new Map<string, QueueHints>()

  constructor(private readonly options: ResultHintsOptions) {}

  add(id: JobId): void {
    const queue = queueOf(id)
    const hints = this.queues.get(queue)
    if (hints !== undefined) {
      hints.waiters += 1
      return
    }
    const unsubscribe = this.options.backend.onJobsFinished(queue, () => this.onNotification(queue))
    this.queues.set(queue, { waiters: 1, gapMs: GAP_MIN_MS, dueAt: Number.NEGATIVE_INFINITY, unsubscribe })
  }

  remove(id: JobId): void {
    const queue = queueOf(id)
    const hints = this.queues.get(queue)
    if (hints === undefined) return
    hints.waiters -= 1
    if (hints.waiters > 0) return
    hints.unsubscribe()
    this.queues.delete(queue)
  }

  /** Call this when a poll has found a change in the job. */
  resetBackoff(id: JobId): void {
    const hints = this.queues.get(queueOf(id))
    if (hints !== undefined) hints.gapMs = GAP_MIN_MS
  }

  private onNotification(queue: string): void {
    const hints = this.queues.get(queue)
    const now = this.options.clock.monotonic()
    if (hints === undefined || hints.dueAt > now) return
    hints.dueAt = Math.max(now, hints.dueAt + hints.gapMs)
    hints.gapMs = Math.min(GAP_MAX_MS, hints.gapMs * 2)
    this.options.onHint(queue, hints.dueAt)
  }
}
