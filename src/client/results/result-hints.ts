/**
 * Subscribes to "job finished" notifications for the queues in which this client awaits results. On a busy queue most
 * notifications concern other jobs, so the polls that they trigger back off while they find nothing. This keeps the
 * load of a waiter on a busy store low.
 */
import type { Backend } from '../../backends/backend.ts'
import type { Clock } from '../../core/clock.ts'
import type { JobId } from '../../core/job.ts'

const GAP_MIN_MS = 20
const GAP_MAX_MS = 250

interface QueueHints {
  waiters: number
  gapMs: number
  /** When the latest poll that a notification triggered is or was due. */
  dueAt: number
  readonly stop: () => void
}

export interface ResultHintsOptions {
  readonly backend: Pick<Backend, 'onJobsFinished'>
  readonly clock: Clock
  /** Requests a poll of the awaited jobs in this queue at the monotonic time `at`. */
  readonly onHint: (queue: string, at: number) => void
}

const queueOf = (id: JobId): string => id.slice(0, id.indexOf('/'))

export class ResultHints {
  private readonly queues = new Map<string, QueueHints>()

  constructor(private readonly options: ResultHintsOptions) {}

  add(id: JobId): void {
    const queue = queueOf(id)
    const known = this.queues.get(queue)
    if (known !== undefined) {
      known.waiters += 1
      return
    }
    const stop = this.options.backend.onJobsFinished(queue, () => this.onNotification(queue))
    this.queues.set(queue, { waiters: 1, gapMs: GAP_MIN_MS, dueAt: Number.NEGATIVE_INFINITY, stop })
  }

  remove(id: JobId): void {
    const queue = queueOf(id)
    const hints = this.queues.get(queue)
    if (hints === undefined) return
    hints.waiters -= 1
    if (hints.waiters > 0) return
    hints.stop()
    this.queues.delete(queue)
  }

  /** An awaited job has finished, so the backoff is reset. */
  ended(id: JobId): void {
    const hints = this.queues.get(queueOf(id))
    if (hints !== undefined) hints.gapMs = GAP_MIN_MS
  }

  close(): void {
    for (const { stop } of this.queues.values()) stop()
    this.queues.clear()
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
