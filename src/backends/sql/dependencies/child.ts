/**
 * Notifies children, the jobs that wait for other jobs. A child's list of unfinished parents is stored in the child's
 * own row, so nothing else needs cleaning up when the child finishes. A notification locks that row, reads it, decides
 * the outcome and writes it back.
 */

import type { JobDefinition, JobId } from '../../../core/job.ts'
import {
  type Dependency,
  type FinishedParent,
  type NotificationOutcome,
  type ParentFailed,
  type ParentNotification,
  POLL_BACKOFF,
  type Reply,
  type Request,
} from '../../protocol/index.ts'
import { FINISH_DEFAULTS, type JobFinish } from '../jobs/finish.ts'
import { writeObject } from '../jobs/row.ts'
import { withOwnerAges } from '../maintenance/retention-owners.ts'
import { atomically, byId, change, defer, type Plan, type Row, read } from '../plan.ts'
import { resultsUnlessLocked } from '../skip-locked.ts'
import { finishJobs } from './parent.ts'
import { type ChildRow, parseWaits, type Waits } from './release.ts'

/** Returns the exponential backoff before the next dependency poll, given the number of earlier polls. */
export const pollBackoff = (earlierPolls: number): number =>
  Math.min(POLL_BACKOFF.firstMs * 2 ** Math.min(earlierPolls, 30), POLL_BACKOFF.longestMs)

export const isWaiting = ({ after }: JobDefinition): boolean => after !== undefined && after.parents.length > 0

/** Returns the parameters of `child_block` for a job that was just inserted. */
export function childBlockRow({ id, queue, after, runAt, delayMs }: JobDefinition): Row {
  const waits: Waits = {
    parents: after?.parents ?? [],
    onFailure: after?.onFailure ?? 'cancel',
    delayMs: runAt === null ? delayMs : null,
  }
  return { id, queue, waits: writeObject(waits), in_ms: pollBackoff(0) }
}

export const parseBlockingParents = (text: string | null, id: JobId): readonly JobId[] => parseWaits(text, id).parents

export function* notifyChildren(request: Request<'dependency.notify'>): Plan<Reply<'dependency.notify'>> {
  const { notifications: items, lostAfterMs, skipLocked } = request
  const finishedParents: FinishedParent[] = []
  const plan = function* (some: readonly ParentNotification[]): Plan<readonly NotificationOutcome[]> {
    const reply = yield* atomically(() => notifyAll(some, lostAfterMs))
    finishedParents.push(...(reply.finishedParents ?? []))
    return reply.outcomes
  }
  const outcomes = yield* skipLocked
    ? resultsUnlessLocked({ task: 'notify', items, keyOf: ({ child }) => child, plan })
    : plan(items)
  return { outcomes, ...finishedParentsField(finishedParents) }
}

/** Children are locked in id order, so that concurrent notifications cannot deadlock. */
function* notifyAll(
  notifications: readonly ParentNotification[],
  lostAfterMs: number,
): Plan<Reply<'dependency.notify'>> {
  const ids = [...new Set(notifications.map(({ child }) => child))].sort()
  const rows = yield* read<ChildRow>('child_find', byId(ids))
  const children = new Map(rows.flatMap((row) => (row.state === 'waiting' ? [[row.id, new Child(row)]] : [])))
  const outcomes = notifications.map(
    (notification): NotificationOutcome =>
      children.get(notification.child)?.notify(notification, lostAfterMs) ?? 'gone',
  )
  const waitingChildren = [...children.values()]
  const childrenWith = (outcome: NotificationOutcome): readonly Child[] =>
    waitingChildren.filter((child) => child.outcome === outcome)
  const stillWaiting = childrenWith('blocked').flatMap((child) => child.changedRows)
  yield* defer(change('child_set', stillWaiting))
  const releases = childrenWith('released').map(({ row, waits }) => ({ id: row.id, delay_ms: waits.delayMs }))
  yield* defer(change('child_release', releases))
  const finishes = yield* withOwnerAges(
    waitingChildren.flatMap(({ finish: jobFinish }) => jobFinish ?? []),
    ({ to }) => (to === 'dlq' ? 'dead' : 'cancelled'),
  )
  const { finishedParents } = yield* finishJobs(finishes)
  return { outcomes, ...finishedParentsField(finishedParents) }
}

/** Returns the `finishedParents` field of a reply, which is omitted if the list is empty. */
export const finishedParentsField = (
  finishedParents: readonly FinishedParent[],
): { readonly finishedParents?: readonly FinishedParent[] } => (finishedParents.length === 0 ? {} : { finishedParents })

/** A waiting job to which parent notifications are applied one at a time. */
class Child {
  waits: Waits
  outcome: NotificationOutcome = 'blocked'
  finish: JobFinish | null = null
  private hasChanged = false

  constructor(readonly row: ChildRow) {
    this.waits = parseWaits(row.waits, row.id)
  }

  notify(notification: ParentNotification, lostAfterMs: number): NotificationOutcome {
    if (this.outcome !== 'blocked') return 'gone'
    if (!this.waits.parents.includes(notification.parent)) return 'blocked'
    const { onFailure } = this.waits
    if (notification.parentOutcome === 'missing') this.handleMissingParent(notification, lostAfterMs)
    else if (notification.parentOutcome === 'completed' || onFailure === 'run') this.removeParent(notification.parent)
    else if (onFailure === 'cancel') this.finishAs('cancelled', notification)
    return this.outcome
  }

  get changedRows(): readonly Row[] {
    return this.hasChanged ? [{ id: this.row.id, waits: writeObject(this.waits) }] : []
  }

  private removeParent(parent: JobId): void {
    const parents = this.waits.parents.filter((id) => id !== parent)
    this.waits = { ...this.waits, parents }
    this.hasChanged = true
    if (parents.length === 0) this.outcome = 'released'
  }

  /** A missing parent may not have been stored yet, so the child is dead-lettered only after `lostAfterMs`. */
  private handleMissingParent(notification: Dependency & ParentFailed, lostAfterMs: number): void {
    const { now } = this.row
    const { unknownSince = now } = this.waits
    this.hasChanged ||= this.waits.unknownSince === undefined
    this.waits = { ...this.waits, unknownSince }
    if (now - unknownSince >= lostAfterMs) this.finishAs('dead', notification)
  }

  private finishAs(
    outcome: 'cancelled' | 'dead',
    { failure, cancelledRetentionMs, deadRetentionMs }: ParentFailed,
  ): void {
    const { id, token } = this.row
    const finishFields = { ...FINISH_DEFAULTS, id, from: 'waiting', token, failure }
    this.outcome = outcome
    this.finish =
      outcome === 'dead'
        ? { ...finishFields, to: 'dlq', retentionMs: deadRetentionMs, dlqCode: failure.code }
        : { ...finishFields, to: 'cancelled', retentionMs: cancelledRetentionMs }
  }
}
