/** Cancels and promotes jobs on behalf of a client or operator. */

import { HoldfastError } from '../../../core/errors.ts'
import { type Failure, isTerminal, type JobId } from '../../../core/job.ts'
import type { CancelOutcome, FinishedParent, PromoteOutcome, Reply, Request } from '../../protocol/index.ts'
import { finishedParentsField } from '../dependencies/child.ts'
import { finishJobs } from '../dependencies/parent.ts'
import { withOwnerAges } from '../maintenance/retention-owners.ts'
import { atomically, byId, defer, type Plan, read, write, writtenItems } from '../plan.ts'
import { type LockedRow, wake } from '../steps/signals.ts'
import { FINISH_DEFAULTS, type JobFinish } from './finish.ts'
import { type FoundRow, readState } from './row.ts'

/** How often an operation starts over because a job changed between the read and the write. */
export const CONFLICT_RETRIES_MAX = 10

export function* cancel({ ids, ...request }: Request<'job.cancel'>): Plan<Reply<'job.cancel'>> {
  const { force, retentionMs, dead, isShared = false } = request
  const outcomes = new Map<JobId, CancelOutcome>()
  const parents: FinishedParent[] = []
  const deletedIds = new Set<JobId>()
  let pendingIds: readonly JobId[] = [...new Set(ids)]
  const options = { force, retentionMs, dead, isShared, parents, deletedIds }
  for (let tries = 0; tries < (isShared ? 1 : CONFLICT_RETRIES_MAX) && pendingIds.length > 0; tries += 1) {
    for (const [id, outcome] of yield* cancelOnce(pendingIds, options)) outcomes.set(id, outcome)
    pendingIds = pendingIds.filter((id) => !outcomes.has(id))
  }
  if (pendingIds.length > 0 && !isShared) throw concurrentChangeError(pendingIds.length, 'cancelled')
  const reportedIds = new Set<JobId>()
  const isRetained = (id: JobId): boolean => outcomes.get(id) === 'cancelled' && !deletedIds.has(id)
  const isRetainedByOwner = dead === undefined && retentionMs === 0 && ids.some(isRetained)
  return {
    outcomes: ids.map((id) => {
      const outcome = outcomes.get(id) ?? 'not_found'
      // A duplicate id gets the outcome that a second call would get.
      if (outcome === 'cancelled' && reportedIds.has(id)) return deletedIds.has(id) ? 'not_found' : 'already_terminal'
      reportedIds.add(id)
      return outcome
    }),
    ...(pendingIds.length > 0 && { skippedIds: pendingIds }),
    ...(isRetainedByOwner && { isRetainedByOwner }),
    ...finishedParentsField(parents),
  }
}

/** The outcome is unknown because some of the jobs may have been changed. Repeating the call reports which. */
export const concurrentChangeError = (count: number, action: 'cancelled' | 'removed' | 'waited for'): HoldfastError =>
  new HoldfastError('STORE_BUSY', `${count} jobs could not be ${action} because they kept changing; try again`, {
    details: { outcome: 'unknown' },
  })

interface CancelOptions {
  readonly force: boolean
  readonly retentionMs: number | null
  /** If set, the job is dead-lettered with this failure instead of being cancelled. */
  readonly dead: Failure | undefined
  /** Stops after the first commit that changes a job, because a later one could fail on a lock. */
  readonly isShared: boolean
  /** Collects the parents that finish during this call. */
  readonly parents: FinishedParent[]
  /** Collects the jobs that are not retained. */
  readonly deletedIds: Set<JobId>
}

/** Returns outcomes only for the jobs that did not change between the read and the write. */
function* cancelOnce(ids: readonly JobId[], options: CancelOptions): Plan<ReadonlyMap<JobId, CancelOutcome>> {
  const outcomes = new Map<JobId, CancelOutcome>()
  const targets = ids.map((id) => ({ id, retentionMs: options.retentionMs }))
  // Both reads share one round trip.
  const jobRows = yield* defer(read<FoundRow>('job_find', byId(ids)))
  const ages = yield* defer(withOwnerAges(targets, () => (options.dead === undefined ? 'cancelCall' : 'dead')))
  const rows = new Map((yield* jobRows).map((row) => [row.id, row]))
  const runningIds: JobId[] = []
  const finishes: JobFinish[] = []
  for (const { id, retentionMs } of yield* ages) {
    const row = rows.get(id)
    if (row === undefined) outcomes.set(id, 'not_found')
    else if (isTerminal(readState(row.state, id))) outcomes.set(id, 'already_terminal')
    else if (row.state === 'running' && !options.force) runningIds.push(id)
    else finishes.push(cancellationFinish(row, { ...options, retentionMs }))
  }
  const requested = yield* write('cancel_request', byId(runningIds))
  for (const id of writtenItems(runningIds, requested)) outcomes.set(id, 'requested')
  if (options.isShared && requested.written.includes(true)) return outcomes
  const finished = yield* finishJobs(finishes, options.isShared)
  options.parents.push(...finished.finishedParents)
  for (const { id, retentionMs } of writtenItems(finishes, finished)) {
    outcomes.set(id, 'cancelled')
    if (retentionMs === 0) options.deletedIds.add(id)
  }
  return outcomes
}

function cancellationFinish({ id, state, token }: FoundRow, { retentionMs, dead }: CancelOptions): JobFinish {
  const isRunning = state === 'running'
  const jobFinish = { ...FINISH_DEFAULTS, id, from: state, token, retentionMs, keepsToken: false } as const
  if (dead !== undefined) {
    const attempt = isRunning ? ({ outcome: 'failed', failure: dead } as const) : null
    return { ...jobFinish, to: 'dlq', attempt, failure: dead, dlqCode: dead.code }
  }
  const failure = { code: 'CANCELLED', message: 'cancelled by force while it ran' }
  return { ...jobFinish, to: 'cancelled', attempt: isRunning ? { outcome: 'cancelled', failure } : null }
}

interface DelayedRow extends LockedRow {
  readonly lease_epoch: number
  readonly is_delayed: number
}

/** Locks the jobs, so that none can start another wait before it is promoted. */
function* promotable(ids: readonly JobId[], { keepsWaits, delayedBy }: Request<'job.promote'>): Plan<readonly JobId[]> {
  if (!keepsWaits && delayedBy === undefined) return ids
  const isPromotable = ({ state, lease_epoch, is_delayed }: DelayedRow): boolean =>
    keepsWaits ? state !== 'scheduled' || lease_epoch === 0 : lease_epoch === delayedBy && is_delayed === 1
  return (yield* read<DelayedRow>('job_lock', byId(ids))).filter(isPromotable).map(({ id }) => id)
}

export function* promote(request: Request<'job.promote'>): Plan<Reply<'job.promote'>> {
  const { ids, keepsWaits, releasedBy } = request
  if (releasedBy !== undefined) {
    const rows = ids.map((id, index) => ({ id, epoch: releasedBy[index] }))
    const { written } = yield* write('job_promote_released', rows)
    return { outcomes: written.map((isWritten) => (isWritten ? 'promoted' : 'invalid_state')) }
  }
  const distinctIds = [...new Set(ids)]
  const promotedIds = yield* atomically(function* () {
    const candidates = yield* promotable(distinctIds, request)
    if (!keepsWaits) yield* wake(candidates)
    return new Set(writtenItems(candidates, yield* write('job_promote', byId(candidates))))
  })
  const unpromotedIds = distinctIds.filter((id) => !promotedIds.has(id))
  const existingIds = new Set((yield* read<FoundRow>('job_find', byId(unpromotedIds))).map(({ id }) => id))
  // A duplicate id finds the job already promoted.
  const outcomes = ids.map((id): PromoteOutcome => {
    if (promotedIds.delete(id)) return 'promoted'
    return existingIds.has(id) || !unpromotedIds.includes(id) ? 'invalid_state' : 'not_found'
  })
  return { outcomes }
}
