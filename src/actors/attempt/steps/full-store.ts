/** Keeps workflows from blocking a worker whose store is full, because only the worker can make room. */
import { isHoldfastError } from '../../../core/errors.ts'
import type { AttemptOwner } from '../attempt-owner.ts'

/** Releases the job with a delay, and without using an attempt, if the store keeps refusing a call for lack of space. */
export function postponeIfLasting(owner: AttemptOwner, error: unknown, calledAt: number): void {
  if (!isHoldfastError(error) || error.code !== 'STORE_FULL' || owner.isOver || owner.abortedBy !== null) return
  const { backend, clock, unreadableJobs } = owner.env
  const isOverdue = clock.monotonic() - calledAt >= backend.deadlineMs
  const isLasting = isOverdue || error.details.reserve === 'used' || unreadableJobs.wasStoreFull
  // A step that runs beside the call finishes first, because every later run would interrupt it again.
  if (!isLasting || owner.updates.steps?.isWaiting !== true) return
  const delayMs = unreadableJobs.reportFullStore(owner.job, error)
  // A backlog of workflows can wait for hours, and the records of its runs would keep filling the store.
  owner.abort(error, { kind: 'release', delayMs, ...(error.details.isNewWorkflow === true && { started: false }) })
  // A job cannot be released once its handler has returned to middleware, so its attempt fails instead.
  if (!owner.isOver && isOverdue) owner.abort(error)
}
