/**
 * Finishes jobs. Most jobs need a single statement. That statement skips *related* jobs, which need further work:
 * - A parent must notify its children.
 * - A job with a deduplication key must free the key.
 * - A job in a sequence must release the next job.
 * - A replay that completes must resolve its source, the failed job that it reran.
 * - A job with signals must report the unread ones when it completes.
 *
 * Related jobs are then locked, and finished together with that work in one transaction.
 */

import type { JobDefinition, JobId, TerminalState } from '../../../core/job.ts'
import { isTrigger } from '../../../core/trigger.ts'
import {
  CHILDREN_MAX,
  type Dependency,
  type FinishedParent,
  REPLAY_CHAIN_MAX,
  type UnreadSignal,
  type WithFinishedParents,
} from '../../protocol/index.ts'
import { queueOf } from '../../shared/retention.ts'
import { freeKeys, type KeyedJobRow, releaseDeferred } from '../deduplication/stored-keys.ts'
import { finishRow, type JobFinish } from '../jobs/finish.ts'
import {
  atomically,
  byId,
  change,
  defer,
  groupBy,
  type Plan,
  type Row,
  read,
  unwrittenItems,
  type Written,
  write,
} from '../plan.ts'
import { findHolders } from '../sequences/holds.ts'
import { holdAndAdvance, isSequenced } from '../sequences/sequences.ts'
import { unlessLocked } from '../skip-locked.ts'
import { readSignalName } from '../steps/signal-names.ts'
import { markNotified, removeCompletedParents } from './release.ts'

/**
 * The versions of a parent's outcome: it has finished, or it failed and a replay has since resolved it. The column
 * `outcome_version` holds the parent's current version, and `notified_version` holds the last version that a child was
 * notified of.
 */
export const FINISHED = 1
export const RESOLVED = 2

export interface ParentRow {
  readonly id: JobId
  readonly state: TerminalState
  readonly outcome_version: number
}

export interface FinishResult extends Written {
  readonly unreadSignals?: readonly UnreadSignal[]
  readonly finishedParents: readonly FinishedParent[]
}

/** Registers the `children` of jobs that the open transaction has inserted or locked. */
export function* registerChildren(jobs: readonly JobDefinition[]): Plan<void> {
  const parents = jobs.filter(({ children = [] }) => children.length > 0)
  yield* defer(change('parent_add', byId(parents.map(({ id }) => id))))
  const dependencies = parents.flatMap(({ id, children = [] }) =>
    children.map((child) => ({ parent: id, child, notified_version: 0 })),
  )
  yield* defer(change('dependency_add', dependencies))
}

export const finishUnrelated = (finishes: readonly JobFinish[]): Plan<Written> =>
  write(
    'job_finish',
    finishes.map((jobFinish) => finishRow(jobFinish)),
  )

/** Returns whether each finish was applied, and the parents whose children the caller must still notify. */
export function* finishJobs(finishes: readonly JobFinish[], commitsOnce = false): Plan<FinishResult> {
  const firstWrite = yield* finishUnrelated(finishes)
  const skipped = unwrittenItems(finishes, firstWrite)
  if (skipped.length === 0 || (commitsOnce && skipped.length < finishes.length))
    return { ...firstWrite, finishedParents: [] }
  const related = yield* finishInTransaction(skipped)
  const unfinished = new Set(unwrittenItems(skipped, related))
  return { ...related, now: firstWrite.now, written: finishes.map((jobFinish) => !unfinished.has(jobFinish)) }
}

/**
 * Finishes the related jobs among `finishes`. With `applyEffects`, it finishes all jobs, and passes those that it has
 * finished to that plan in the same transaction. The plan returns the jobs that it has inserted.
 */
export function* finishInTransaction(
  finishes: readonly JobFinish[],
  applyEffects?: (applied: readonly JobFinish[]) => Plan<readonly JobDefinition[]>,
): Plan<FinishResult> {
  const { appliedFinishes, finishedParents, signals, hasDeferred, readyIds, heads } = yield* atomically(function* () {
    const rows = yield* lockRelated(finishes, applyEffects !== undefined)
    const relatedFinishes = finishes.filter(({ id }) => rows.has(id))
    const signals = yield* signalsOfCompleting(relatedFinishes, rows)
    const holders = yield* findHolders(relatedFinishes, rows)
    const finished = yield* finishRelated(relatedFinishes, rows, holders)
    const finishedRows = finished.appliedFinishes.flatMap(({ id }) => rows.get(id) ?? [])
    const { released: followUps, hasDeferred } = yield* freeKeys(finishedRows)
    const newJobs = applyEffects === undefined ? [] : yield* applyEffects(finished.appliedFinishes)
    const holds = finishedRows.filter(({ id }) => holders.has(id))
    const heads = yield* holdAndAdvance([...finishedRows, ...newJobs], holds)
    const unsequencedIds = newJobs.filter((job) => !isSequenced(job)).map(({ id }) => id)
    return { ...finished, signals, hasDeferred, heads, readyIds: [...followUps, ...unsequencedIds] }
  })
  const followUps = hasDeferred ? yield* unlessLocked('release debounced jobs', releaseDeferred) : null
  const released = [...readyIds, ...(yield* heads), ...(followUps ?? [])]
  const applied = new Set(appliedFinishes)
  return {
    now: 0,
    written: finishes.map((jobFinish) => applied.has(jobFinish)),
    unreadSignals: appliedFinishes.flatMap(({ id }) => signals.get(id) ?? []),
    finishedParents: [...finishedParents, ...releasedJobsEntry(appliedFinishes[0]?.id ?? '', released)],
  }
}

interface Replay {
  readonly id: JobId
  readonly replay_of: JobId | null
}

interface SourceRow extends Replay {
  readonly state: string
}

export interface RelatedRow extends Replay, KeyedJobRow {
  readonly is_parent: number
  readonly sequence: string | null
  readonly signals: number | null
}

/** The jobs are locked, so no signal can arrive between this read and their completion. */
function* signalsOfCompleting(
  finishes: readonly JobFinish[],
  rows: ReadonlyMap<JobId, RelatedRow>,
): Plan<ReadonlyMap<JobId, readonly UnreadSignal[]>> {
  const queries = finishes
    .filter(({ id, to }) => to === 'completed' && rows.get(id)?.signals !== null)
    .map(({ id }, query) => ({ query, id }))
  const found = yield* read<{ query: number; name: string }>('signal_list', queries)
  const signals = found.map(({ query, name }) => ({ id: queries[query]?.id ?? '', name: readSignalName(name) }))
  return groupBy(signals, ({ id }) => id)
}

/**
 * Locks and returns the related jobs, or all jobs if `hasEffects` is set. A job can become a parent while the statement
 * waits for its lock, and the statement does not see that change. Jobs without children are therefore read again. A
 * missed child would poll its parent, but a missed trigger (such as a failure hook) would be lost.
 */
function* lockRelated(finishes: readonly JobFinish[], hasEffects: boolean): Plan<ReadonlyMap<JobId, RelatedRow>> {
  const has_effects = Number(hasEffects)
  // The tokens only determine the lock order.
  const lookups = finishes.map(({ id, token }) => ({ id, token, has_effects }))
  const locking = yield* defer(read<RelatedRow>('parent_find', lookups))
  // Jobs with effects rarely have children, so all of them are read again without waiting for the first result.
  const locked = hasEffects ? [] : yield* locking
  const childless = locked.filter(({ is_parent }) => is_parent === 0).map(({ id }) => ({ id, has_effects }))
  const rechecked = yield* read<RelatedRow>('parent_find', hasEffects ? lookups : childless)
  return new Map([...locked, ...rechecked].map((row) => [row.id, row]))
}

interface RelatedFinish {
  readonly appliedFinishes: readonly JobFinish[]
  readonly finishedParents: readonly FinishedParent[]
}

function* finishRelated(
  finishes: readonly JobFinish[],
  rows: ReadonlyMap<JobId, RelatedRow>,
  holders: ReadonlySet<JobId>,
): Plan<RelatedFinish> {
  // A dead letter that holds its sequence must not expire.
  const withHold = (jobFinish: JobFinish): JobFinish =>
    holders.has(jobFinish.id) ? { ...jobFinish, retentionMs: null } : jobFinish
  const isParent = ({ id }: JobFinish): boolean => rows.get(id)?.is_parent === 1
  // A parent's record is pinned until its children have finished, unless the parent is being removed.
  const isPinned = (jobFinish: JobFinish): boolean => isParent(jobFinish) && jobFinish.isRemoval !== true
  const outcome = yield* write(
    'job_finish',
    // @guard sql-retention-keeps-needed-parent
    finishes.map((jobFinish) =>
      finishRow(
        isPinned(jobFinish) ? { ...jobFinish, retentionMs: null, outputRetentionMs: null } : withHold(jobFinish),
        {
          callerFollowsUp: true,
        },
      ),
    ),
  )
  const appliedFinishes = finishes.filter((_, index) => {
    // @guard sql-effects-need-applied-finish
    return outcome.written[index] === true
  })
  yield* defer(change('child_drop', byId(appliedFinishes.filter(({ from }) => from === 'waiting').map(({ id }) => id))))
  const parents = appliedFinishes.filter(isParent)
  yield* defer(change('parent_finish', parents.map(withHold).map(parentRow)))
  const completed = appliedFinishes.filter(({ to }) => to === 'completed')
  const resolved = yield* resolveSources(
    completed.map(({ id }) => ({ id, replay_of: rows.get(id)?.replay_of ?? null })),
  )
  const { remainingByParent, released } = yield* notifyChildrenInline(
    parents.filter(({ to }) => to === 'completed').map(({ id }) => id),
  )
  const partlyRead = parents
    .filter(({ id }) => !remainingByParent.has(id))
    .map(({ id, to }) => ({ id, state: to, outcome_version: FINISHED }))
  const remaining = [...remainingByParent].flatMap(([parent, children]): FinishedParent[] =>
    children.length === 0 ? [] : [{ parent, state: 'completed', isResolvedByReplay: false, children }],
  )
  const pending = yield* withChildren([...partlyRead, ...resolved])
  return { appliedFinishes, finishedParents: [...released, ...remaining, ...pending] }
}

/**
 * Roughly how many children are notified in the transaction that completes their parents. The others are notified by
 * `dependency.notify` messages.
 */
const INLINE_CHILDREN_MAX = 500

interface InlineNotifications {
  /**
   * The parents whose dependencies were all read, each with those that are left to the resolver: triggers, and children
   * that were not found. Such a child may be stored before this transaction commits, and see its parent still running.
   */
  readonly remainingByParent: ReadonlyMap<JobId, readonly string[]>
  readonly released: readonly FinishedParent[]
}

function* notifyChildrenInline(parents: readonly JobId[]): Plan<InlineNotifications> {
  // A limit of at least 2 shows that a parent with a single child or trigger has no others.
  const limit = Math.max(2, Math.floor(INLINE_CHILDREN_MAX / Math.max(1, parents.length)))
  const pages = parents.map((id) => ({ id, outcome_version: FINISHED, limit }))
  const pending = yield* read<Dependency>('dependency_pending', pages)
  const { notifiedIds, releasedIds } = yield* removeCompletedParents(pending.filter(({ child }) => !isTrigger(child)))
  const notified = pending.filter(({ child }) => notifiedIds.has(child))
  yield* defer(
    change('dependency_notified', notified.map(({ parent, child }) => ({ parent, child })).sort(byParentAndChild)),
  )
  yield* markNotified([...new Set(notified.map(({ parent }) => parent))].sort())
  const children = childrenByParent(pending)
  const remainingByParent = new Map<JobId, readonly JobId[]>()
  for (const id of parents) {
    const page = children.get(id) ?? []
    const remaining = page.filter((child) => !notifiedIds.has(child))
    if (page.length < limit) remainingByParent.set(id, remaining)
  }
  return { remainingByParent, released: releasedJobsEntry(parents[0] ?? '', releasedIds) }
}

/** Reports released jobs, so that workers are woken for them. The entry has no children to notify. */
export const releasedJobsEntry = (parent: JobId, released: readonly JobId[]): readonly FinishedParent[] =>
  released.length === 0 ? [] : [{ parent, state: 'completed', isResolvedByReplay: false, children: [], released }]

const compare = (a: string, b: string): number => Number(a > b) - Number(a < b)

/** Every transaction writes dependency rows in this order, which prevents deadlocks. */
export const byParentAndChild = (a: Dependency, b: Dependency): number =>
  compare(a.parent, b.parent) || compare(a.child, b.child)

/**
 * Returns the parameters of `parent_finish`: how long the record and the output would be retained if the job had no
 * children, and the shorter of the two times.
 */
function parentRow({ id, to, isRemoval, output, ...jobFinish }: JobFinish): Row {
  const retentionMs = isRemoval === true ? null : jobFinish.retentionMs
  const outputRetentionMs = output === null ? null : jobFinish.outputRetentionMs
  const expiriesMs = [retentionMs, outputRetentionMs].filter((ms) => ms !== null).filter(Number.isFinite)
  return {
    id,
    queue: queueOf(id),
    state: to,
    keep_ms: retentionMs,
    keep_output_ms: outputRetentionMs,
    check_in_ms: expiriesMs.length > 0 ? Math.min(...expiriesMs) : null,
  }
}

/** A completed replay resolves its chain of sources. All chains advance together, one source per round trip. */
function* resolveSources(replays: readonly Replay[]): Plan<readonly ParentRow[]> {
  const resolved = new Map<JobId, ParentRow>()
  let chains = replays.map((job) => ({ job, by: job.id }))
  for (let depth = 0; depth < REPLAY_CHAIN_MAX && chains.length > 0; depth += 1) {
    const replayBySource = new Map<JobId, JobId>()
    for (const { job, by } of chains)
      if (job.replay_of !== null && queueOf(job.replay_of) === queueOf(job.id)) replayBySource.set(job.replay_of, by)
    const sources = yield* read<SourceRow>('parent_states', byId([...replayBySource.keys()]))
    chains = []
    for (const job of sources) {
      const { id, state } = job
      if (state !== 'dlq' && state !== 'cancelled') continue
      resolved.set(id, { id, state, outcome_version: RESOLVED })
      chains.push({ job, by: replayBySource.get(id) as JobId })
    }
    const rows = chains.map(({ job, by }) => ({ id: job.id, by }))
    yield* defer(change('parent_resolve', rows))
  }
  return [...resolved.values()]
}

/** Returns the parents that have pending notifications, each with the children to notify. */
export function* withChildren(parents: readonly ParentRow[]): Plan<readonly FinishedParent[]> {
  const pages = parents.map(({ id, outcome_version }) => ({ id, outcome_version, limit: CHILDREN_MAX }))
  const dependencies = yield* read<Dependency>('dependency_pending', pages)
  const children = childrenByParent(dependencies)
  return parents.flatMap(({ id, state, outcome_version }) => {
    const pending = children.get(id)
    if (pending === undefined) return []
    return [{ parent: id, state, isResolvedByReplay: outcome_version === RESOLVED, children: pending }]
  })
}

/** Adds the parents among jobs that were just dead-lettered to a reply. */
export function* withDeadParents<T extends WithFinishedParents>(reply: T, deadIds: readonly JobId[]): Plan<T> {
  const parents = yield* withChildren(deadIds.map((id) => ({ id, state: 'dlq', outcome_version: FINISHED })))
  return parents.length === 0 ? reply : { ...reply, finishedParents: [...(reply.finishedParents ?? []), ...parents] }
}

/** Groups children by parent. */
export function childrenByParent(dependencies: readonly Dependency[]): ReadonlyMap<JobId, readonly JobId[]> {
  const byParent = groupBy(dependencies, ({ parent }) => parent)
  return new Map([...byParent].map(([parent, group]) => [parent, group.map(({ child }) => child)]))
}
