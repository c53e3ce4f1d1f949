/**
 * Registers children under their parents, and lists the dependency work that is due: pending notifications, children
 * that should poll their parents, and parents whose retention has expired.
 */

import { isTerminal, type JobId } from '../../../core/job.ts'
import { CHILDREN_MAX, type Dependency, type ParentStatus, type Reply, type Request } from '../../protocol/index.ts'
import { CONFLICT_RETRIES_MAX, concurrentChangeError } from '../jobs/control.ts'
import { readState } from '../jobs/row.ts'
import { atomically, byId, change, defer, type Plan, type Row, read, unwrittenItems, write } from '../plan.ts'
import { skipLocked } from '../skip-locked.ts'
import { parseBlockingParents, pollBackoff } from './child.ts'
import { byParentAndChild, childrenByParent, FINISHED, type ParentRow, RESOLVED, withChildren } from './parent.ts'
import { markNotified } from './release.ts'

interface ParentStatusRow {
  readonly id: JobId
  readonly state: string
  /** 1 if the job is already registered as a parent. */
  readonly is_registered: number
  /** The replay that resolved this failed job. */
  readonly resolved_by: JobId | null
}

const checkParents = (ids: readonly JobId[]): Plan<readonly ParentStatusRow[]> =>
  read<ParentStatusRow>('parent_states', byId(ids))

const isLive = ({ state, id }: ParentStatusRow): boolean => !isTerminal(readState(state, id))

export function* createDependencies({ dependencies }: Request<'dependency.create'>): Plan<Reply<'dependency.create'>> {
  const parentIds = [...new Set(dependencies.map(({ parent }) => parent))].sort()
  for (let tries = 0; tries < CONFLICT_RETRIES_MAX; tries += 1) {
    const { rows, lockedIds } = yield* atomically(() => register(dependencies, parentIds))
    if (lockedIds.length === 0) return { parents: dependencies.map(({ parent }) => toParentStatus(rows.get(parent))) }
    yield* markLocked(lockedIds)
  }
  throw concurrentChangeError(parentIds.length, 'waited for')
}

/**
 * Waits for one locked parent at a time while holding no other lock, which rules out a deadlock. One transaction has
 * usually locked all of them, so the others are then marked together.
 */
function* markLocked(lockedIds: readonly JobId[]): Plan<void> {
  for (let ids = lockedIds; ids.length > 0; ) {
    const [id, ...rest] = ids
    yield* write('parent_mark', [{ id, waits: 1 }])
    const unmarkedIds = unwrittenItems(rest, yield* write('parent_mark', rest.map(parentMarkRow)))
    ids = (yield* checkParents(unmarkedIds)).filter(isLive).map((row) => row.id)
  }
}

interface Registration {
  readonly rows: ReadonlyMap<JobId, ParentStatusRow>
  /** Parents that another transaction is changing. If there are any, no dependency was registered. */
  readonly lockedIds: readonly JobId[]
}

/**
 * Marks unfinished parents, so that they notify their children when they finish. Pins finished parents, so that
 * retention does not delete them. Then adds the dependencies.
 */
function* register(dependencies: readonly Dependency[], ids: readonly JobId[]): Plan<Registration> {
  const statuses = yield* checkParents(ids)
  const unregistered = statuses.filter(({ is_registered }) => is_registered === 0)
  const liveIds = unregistered.filter(isLive).map(({ id }) => id)
  const unmarkedIds = unwrittenItems(liveIds, yield* write('parent_mark', liveIds.map(parentMarkRow)))
  // A parent that could not be marked has just finished, or is locked by another transaction.
  const recheckedStatuses = yield* checkParents(unmarkedIds)
  const lockedIds = recheckedStatuses.filter(isLive).map(({ id }) => id)
  const rows = new Map(
    [...statuses.filter(({ id }) => !unmarkedIds.includes(id)), ...recheckedStatuses].map((row) => [row.id, row]),
  )
  if (lockedIds.length > 0) return { rows, lockedIds }
  const finishedParents = [...unregistered, ...recheckedStatuses].filter((row) => !isLive(row))
  yield* defer(change('parent_pin', byId(finishedParents.map(({ id }) => id))))
  const newDependencies = dependencies
    .toSorted(byParentAndChild)
    .flatMap((dependency) => dependencyRows(dependency, rows.get(dependency.parent)))
  yield* defer(change('dependency_add', newDependencies))
  return { rows, lockedIds }
}

/** Returns the parameters of `parent_mark` that skip a locked job instead of waiting for it. */
const parentMarkRow = (id: JobId): Row => ({ id, waits: 0 })

/** The reply gives the caller the parent's current status, so the child counts as already notified of that status. */
function dependencyRows({ parent, child }: Dependency, row: ParentStatusRow | undefined): readonly Row[] {
  if (row === undefined) return []
  const outcomeVersion = row.resolved_by === null ? FINISHED : RESOLVED
  return [{ parent, child, notified_version: isLive(row) ? 0 : outcomeVersion }]
}

const toParentStatus = (row: ParentStatusRow | undefined): ParentStatus | null =>
  row === undefined
    ? null
    : {
        state: readState(row.state, row.id),
        isResolvedByReplay: row.resolved_by !== null,
        ...(row.resolved_by !== null && { resolvedBy: row.resolved_by }),
      }

/**
 * Records the notifications that the caller has delivered (`notified`), and returns the parents in `forget` to normal
 * retention. Then lists up to `limit` items of each kind of due work.
 */
export function* dueDependencyWork(request: Request<'dependency.due'>): Plan<Reply<'dependency.due'>> {
  const { notified, forget, limit } = request
  const parents = [...notified.map(({ parent }) => parent), ...forget]
  yield* forUnlockedParents(parents, (ids) => recordResults(request, new Set(ids)))
  // The caller only reports results and does not want more work.
  if (limit === 0) return { pendingParents: [], polls: [], expiring: [] }
  const pendingParents = yield* pendingNotifications(limit)
  return yield* atomically(function* () {
    return { pendingParents, polls: yield* duePolls(limit), expiring: yield* expiringParents(limit) }
  })
}

/** A parent that is skipped stays pending or pinned, so a later call lists it again. */
const forUnlockedParents = (ids: readonly JobId[], plan: (ids: readonly JobId[]) => Plan<void>): Plan<unknown> =>
  skipLocked({ task: 'update parent', items: ids, keyOf: String, plan: (some) => atomically(() => plan(some)) })

function* recordResults(request: Request<'dependency.due'>, parents: ReadonlySet<JobId>): Plan<void> {
  const { notified, forget, finishedChildren } = request
  const forgotten = new Set((yield* withoutNewChildren(forget, finishedChildren)).filter((id) => parents.has(id)))
  // A job is often confirmed and forgotten in the same call. Its rows are deleted, so they need no update.
  const confirmed = notified.filter(({ parent }) => parents.has(parent) && !forgotten.has(parent))
  const deliveries = confirmed
    .flatMap(({ parent, children }) => children.map((child) => ({ parent, child })))
    .sort(byParentAndChild)
  yield* defer(change('dependency_notified', deliveries))
  yield* markNotified([...new Set(confirmed.map(({ parent }) => parent))].sort())
  yield* defer(change('parent_unpin', byId([...forgotten].sort())))
}

/** Filters out the parents that have gained children since the caller counted them. */
function* withoutNewChildren(parents: readonly JobId[], counts: readonly number[] | undefined): Plan<readonly JobId[]> {
  if (counts === undefined) return parents
  const rows = yield* read<{ children: number }>('dependency_count', byId(parents))
  return parents.filter((_, index) => (rows[index]?.children ?? 0) <= (counts[index] ?? 0))
}

function* pendingNotifications(limit: number): Plan<Reply<'dependency.due'>['pendingParents']> {
  const parents = yield* read<ParentRow>('parent_list_pending', [{ limit }])
  const pending = yield* withChildren(parents)
  const pendingIds = new Set(pending.map(({ parent }) => parent))
  yield* forUnlockedParents(
    parents.map(({ id }) => id).filter((id) => !pendingIds.has(id)),
    markNotified,
  )
  return pending
}

interface PollingChildRow {
  readonly id: JobId
  readonly waits: string
  /** The number of polls so far. */
  readonly polls: number
  readonly is_waiting: number
}

function* duePolls(limit: number): Plan<Reply<'dependency.due'>['polls']> {
  const rows = yield* read<PollingChildRow>('child_poll', [{ limit }])
  const waiting = rows.filter(({ is_waiting }) => is_waiting === 1)
  yield* defer(change('child_drop', byId(rows.filter(({ is_waiting }) => is_waiting === 0).map(({ id }) => id))))
  const nextPolls = waiting.map(({ id, polls }) => ({ id, in_ms: pollBackoff(polls + 1) }))
  yield* defer(change('child_defer', nextPolls))
  return waiting.map(({ id, waits }) => ({ child: id, parents: parseBlockingParents(waits, id) }))
}

interface ExpiringParentRow {
  readonly id: JobId
  /** The number of retention checks so far. */
  readonly checks: number
  readonly finished_ago_ms: number
}

function* expiringParents(limit: number): Plan<Reply<'dependency.due'>['expiring']> {
  const rows = yield* read<ExpiringParentRow>('parent_expiring', [{ limit }])
  const pages = rows.map(({ id }) => ({ id, after: '', limit: CHILDREN_MAX }))
  const dependencies = yield* read<Dependency>('dependency_list', pages)
  const nextChecks = rows.map(({ id, checks }) => ({ id, in_ms: pollBackoff(checks) }))
  yield* defer(change('parent_defer', nextChecks))
  const children = childrenByParent(dependencies)
  return rows.map(({ id, finished_ago_ms }) => ({
    parent: id,
    finishedAgoMs: finished_ago_ms,
    children: children.get(id) ?? [],
  }))
}

/** Returns true if `dependency.due` would return any work. */
export function* areDependenciesDue(): Plan<boolean> {
  return (yield* read('dependency_due', [{}])).length > 0
}
