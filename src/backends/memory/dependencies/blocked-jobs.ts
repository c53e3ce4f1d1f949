/** Tracks the `waiting` jobs of the memory store and the parents that still block them. */
import type { Failure, JobId } from '../../../core/job.ts'
import type { NotificationOutcome, ParentNotification, Reply, Request } from '../../protocol/index.ts'
import { deadLetter } from '../jobs/ack.ts'
import type { JobRow } from '../jobs/row.ts'
import { BackoffSchedule } from './backoff-schedule.ts'

interface BlockedJob {
  readonly row: JobRow
  /** The parents that still block the job. */
  readonly blockingParents: Set<JobId>
  /** When a parent was first reported missing, or null if none was. */
  parentMissingSince: number | null
}

export class BlockedJobs {
  private readonly blocked = new Map<JobId, BlockedJob>()
  private readonly polls = new BackoffSchedule()

  constructor(private readonly onMoved: (row: JobRow) => void) {}

  add(row: JobRow, now: number): void {
    const { id, after } = row.definition
    this.blocked.set(id, { row, blockingParents: new Set(after?.parents), parentMissingSince: null })
    this.polls.addLater(id, now)
  }

  /** Called when a job stops waiting. */
  delete(id: JobId): void {
    this.blocked.delete(id)
    this.polls.delete(id)
  }

  blockingParentsOf(id: JobId): readonly JobId[] {
    return [...(this.blocked.get(id)?.blockingParents ?? [])]
  }

  notify({ notifications, lostAfterMs }: Request<'dependency.notify'>, now: number): readonly NotificationOutcome[] {
    return notifications.map((each) => this.notifyChild(each, lostAfterMs, now))
  }

  private notifyChild(notification: ParentNotification, lostAfterMs: number, now: number): NotificationOutcome {
    const blocked = this.blocked.get(notification.child)
    if (blocked === undefined) return 'gone'
    const { row, blockingParents } = blocked
    const policy = row.definition.after?.onFailure
    if (!blockingParents.has(notification.parent)) return 'blocked'
    if (notification.parentOutcome === 'missing') {
      blocked.parentMissingSince ??= now
      if (now - blocked.parentMissingSince < lostAfterMs) return 'blocked'
      deadLetter(row, notification.failure, { now, retentionMs: notification.deadRetentionMs })
      this.onMoved(row)
      return 'dead'
    }
    if (notification.parentOutcome === 'failed' && policy === 'wait') return 'blocked'
    if (notification.parentOutcome === 'failed' && policy === 'cancel') {
      this.cancel(row, notification.failure, { now, retentionMs: notification.cancelledRetentionMs })
      return 'cancelled'
    }
    blockingParents.delete(notification.parent)
    // @guard memory-child-waits-for-all-parents
    if (blockingParents.size > 0) return 'blocked'
    this.delete(notification.child)
    // The job's delay starts when it is released.
    row.runAt = row.definition.runAt ?? now + row.definition.delayMs
    row.move(row.runAt > now ? 'schedule' : 'queue', now)
    this.onMoved(row)
    return 'released'
  }

  private cancel(
    row: JobRow,
    failure: Failure,
    { now, retentionMs }: { now: number; retentionMs: number | null },
  ): void {
    row.move('cancel', now)
    row.run.lastFailure = failure
    row.markFinished(now, retentionMs)
    this.onMoved(row)
  }

  isDue(now: number): boolean {
    return this.polls.isDue(now)
  }

  due(limit: number, now: number): Reply<'dependency.due'>['polls'] {
    return this.polls.take(now, limit).map((child) => ({ child, parents: this.blockingParentsOf(child) }))
  }
}
