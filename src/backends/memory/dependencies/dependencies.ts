/** Job dependencies in the memory store. Tracks the `waiting` jobs and the parents that still block them. */

import type { JobId } from '../../../core/job.ts'
import type {
  NotificationOutcome,
  ParentNotification,
  Reply,
  Request,
  StoredJob,
  WithFinishedParents,
} from '../../protocol/index.ts'
import { deadLetter } from '../jobs/ack.ts'
import type { JobRow } from '../jobs/row.ts'
import { toStoredJob } from '../jobs/view.ts'
import type { RetentionOwners } from '../maintenance/retention-owners.ts'
import { BackoffSchedule } from './backoff-schedule.ts'
import { ParentIndex } from './parent-index.ts'

interface BlockedJob {
  readonly row: JobRow
  /** The parents that still block the job. */
  readonly blockingParents: Set<JobId>
  /** When a parent was first reported missing, or null if none was. */
  parentMissingSince: number | null
}

export class Dependencies {
  readonly parents: ParentIndex
  private readonly blocked = new Map<JobId, BlockedJob>()
  readonly polls = new BackoffSchedule()

  /** `onMoved` is called for every job that stops waiting for its parents. */
  constructor(
    jobs: ReadonlyMap<JobId, JobRow>,
    private readonly owners: RetentionOwners,
    private readonly onMoved: (row: JobRow) => void,
  ) {
    this.parents = new ParentIndex(jobs)
  }

  /** Called for every new job. */
  onEnqueued(row: JobRow, now: number): void {
    const { id, after, children } = row.definition
    if (children !== undefined) this.parents.add(id, children)
    if (after === undefined) return
    this.blocked.set(id, { row, blockingParents: new Set(after.parents), parentMissingSince: null })
    this.polls.addLater(id, now)
  }

  /** Called for every job that finishes. */
  onFinished(row: JobRow): void {
    if (row.definition.after !== undefined) this.stopWaiting(row.definition.id)
    this.parents.onFinished(row)
    // With keepResult: 0 the output is stored only for children to read.
    if (row.run.outputUntil === row.updatedAt && !this.parents.isPinned(row.definition.id, row.updatedAt)) {
      row.run.output = null
      row.run.outputUntil = null
    }
  }

  private stopWaiting(id: JobId): void {
    this.blocked.delete(id)
    this.polls.delete(id)
  }

  private blockingParentsOf(id: JobId): readonly JobId[] {
    return [...(this.blocked.get(id)?.blockingParents ?? [])]
  }

  notify({ notifications, lostAfterMs }: Request<'dependency.notify'>, now: number): Reply<'dependency.notify'> {
    return this.withFinishedParents({ outcomes: notifications.map((each) => this.notifyChild(each, lostAfterMs, now)) })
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
      const retentionMs = this.owners.raise(row, 'dead', notification.deadRetentionMs)
      deadLetter(row, notification.failure, { now, retentionMs })
      this.onMoved(row)
      return 'dead'
    }
    if (notification.parentOutcome === 'failed' && policy === 'wait') return 'blocked'
    if (notification.parentOutcome === 'failed' && policy === 'cancel') {
      row.move('cancel', now)
      row.run.lastFailure = notification.failure
      row.markFinished(now, this.owners.raise(row, 'cancelled', notification.cancelledRetentionMs))
      this.onMoved(row)
      return 'cancelled'
    }
    blockingParents.delete(notification.parent)
    // @guard memory-child-waits-for-all-parents
    if (blockingParents.size > 0) return 'blocked'
    this.stopWaiting(notification.child)
    // The job's delay starts when it is released.
    row.runAt = row.definition.runAt ?? now + row.definition.delayMs
    row.move(row.runAt > now ? 'schedule' : 'queue', now)
    this.onMoved(row)
    return 'released'
  }

  due(request: Request<'dependency.due'>, now: number): Reply<'dependency.due'> {
    const polls = this.polls
      .take(now, request.limit)
      .map((child) => ({ child, parents: this.blockingParentsOf(child) }))
    return { ...this.parents.due(request, now), polls }
  }

  /** Adds the parents that have just finished to a reply. */
  withFinishedParents<T extends object>(reply: T): T & WithFinishedParents {
    const finishedParents = this.parents.takeFinished()
    return finishedParents.length === 0 ? reply : { ...reply, finishedParents }
  }

  /** Returns whether `dependency.due` has work to return. */
  isDue(now: number): boolean {
    return this.parents.isDue(now) || this.polls.isDue(now)
  }

  /** Returns the job with its dependency fields, for `job.get`. */
  view(row: JobRow, childrenAfter: JobId | undefined): StoredJob {
    const { id } = row.definition
    const children = this.parents.childrenOf(id, childrenAfter)
    return {
      ...toStoredJob(row, true),
      ...(row.state === 'waiting' &&
        row.definition.after !== undefined && { blockingParents: this.blockingParentsOf(id) }),
      ...(children !== null && { children }),
    }
  }
}
