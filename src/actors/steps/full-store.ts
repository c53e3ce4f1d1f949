/** Keeps workflows from blocking a worker whose store is full, because only the worker can make room. */
import { SMALL_WRITE_BYTES, type WhenFull } from '../../backends/protocol/index.ts'
import { isHoldfastError } from '../../core/errors.ts'
import type { JobDefinition } from '../../core/job.ts'
import { type AttemptOwner, isSubJob } from '../attempt/attempt-owner.ts'

/** About what a store needs for a sub-job without an input. */
const SUB_JOB_BYTES = 512

/** The name of the one call in each run whose sub-jobs a full store always accepts. */
const exemptCalls = new WeakMap<AttemptOwner, string>()

/**
 * A backlog of callers drains only if each can store its sub-jobs, so every run gets one small call beyond the reserve. A
 * sub-job gets only a single sub-job, because a recursive fan-out would grow without a limit.
 */
export function ruleForSubJobs(owner: AttemptOwner, call: string, jobs: readonly JobDefinition[]): WhenFull {
  const bytes = jobs.reduce((sum, { payload }) => sum + payload.length + SUB_JOB_BYTES, 0)
  const isSmall = bytes <= SMALL_WRITE_BYTES && (jobs.length === 1 || !isSubJob(owner))
  if (!isSmall || (exemptCalls.get(owner) ?? call) !== call) return 'reserve'
  exemptCalls.set(owner, call)
  return 'always'
}

/** Releases the job with a delay, and without using an attempt, if the store keeps refusing a call for lack of space. */
export function postponeIfLasting(owner: AttemptOwner, error: unknown, calledAt: number): void {
  if (!isHoldfastError(error) || error.code !== 'STORE_FULL' || owner.isOver || owner.abortedBy !== null) return
  const { backend, clock, unreadableJobs } = owner.env
  const isLasting =
    error.details.reserve === 'used' ||
    unreadableJobs.wasStoreFull ||
    clock.monotonic() - calledAt >= backend.deadlineMs
  // A step that runs beside the call finishes first, because every later run would interrupt it again.
  if (!isLasting || owner.updates.steps?.isWaiting !== true) return
  owner.abort(error, { kind: 'release', delayMs: unreadableJobs.reportFullStore(owner.job, error) })
  // A job cannot be released once its handler has returned to middleware, so its attempt fails instead.
  if (!owner.isOver) owner.abort(error)
}
