/**
 * Store maintenance: applies retention, promotes due jobs, enforces deadlines, and dead-letters jobs whose type no live
 * worker handles.
 */

import type { JobId } from '../../../core/job.ts'
import {
  DEFERRED_TYPES_MAX,
  type QueueType,
  RECEIPT_RETENTION_MS,
  type Reply,
  type Request,
  type TypeReport,
} from '../../protocol/index.ts'
import { unknownTypeFailure } from '../../rules.ts'
import { countsIn, deadRetentionIn } from '../../shared/retention.ts'
import { finishJobs, withDeadParents } from '../dependencies/parent.ts'
import { listDeferredTypes, typeLabel } from '../jobs/deferred-types.ts'
import { deadLetterExpired, promoteDue } from '../jobs/due.ts'
import { FINISH_DEFAULTS } from '../jobs/finish.ts'
import { maintainKeys } from '../limits/keys/key-change.ts'
import { endPauses, type PolicyDialect } from '../limits/policy.ts'
import type { QueueRow } from '../limits/policy-row.ts'
import { atomically, byQueue, change, concurrently, type Plan, type Row, read, together } from '../plan.ts'
import { queueAndType, skipLocked, unlessLocked } from '../skip-locked.ts'
import { pruneFeed } from '../streams/group.ts'
import { listTopics, moveLate, readyHeads } from '../topics/topic.ts'
import type { Trim } from './finished-jobs.ts'
import { withOwnerAges } from './retention-owners.ts'

/** Each kind of work is capped at `limit` rows, so that one call never holds locks for long. */
export function* maintain(
  request: Request<'store.maintain'>,
  trim: Trim,
  dialect: PolicyDialect,
): Plan<Reply<'store.maintain'>> {
  const { limit, retentionCounts, pruneUntil: until = Number.MAX_SAFE_INTEGER } = request
  if (request.isContinuation !== true) trim.restart()
  let pruned = (yield* unlessLocked('apply retention', () => change('archive_prune', [{ limit, until }]))) ?? 0
  const outputsDropped = pruned < limit ? yield* change('output_drop', [{ limit: limit - pruned, until }]) : 0
  let hasMoreSurplus = false
  for (const { queue } of yield* read<{ queue: string }>('archive_queues', retentionCounts === undefined ? [] : [{}])) {
    const trimmed = yield* trim.run(queue, countsIn(retentionCounts, queue), limit - pruned - outputsDropped, until)
    pruned += trimmed.removed
    hasMoreSurplus = trimmed.more
    if (hasMoreSurplus) break
  }
  let promoted = 0
  for (const { queue } of yield* read<{ queue: string }>('due_queues', [{}])) {
    if (promoted < limit) promoted += yield* promoteDue([queue], limit - promoted)
  }
  const deadlinedIds: JobId[] = []
  for (const { queue } of yield* read<{ queue: string }>('deadline_queues', [{}])) {
    if (deadlinedIds.length < limit)
      deadlinedIds.push(
        ...(yield* deadLetterExpired({ queues: [queue], limit: limit - deadlinedIds.length, keepDead: request })),
      )
  }
  const deadlined = deadlinedIds.length
  const queues = yield* read<QueueRow>('queue_list', [{}])
  yield* endPauses(queues)
  const hasMoreKeys = yield* maintainKeys(queues, limit, dialect)
  const topics = queues.some(({ is_topic }) => is_topic === 1) ? yield* listTopics() : []
  // A policy change that raced with a topic's registration may have overwritten the topic's limiter.
  yield* unlessLocked('close topics', () => change('topic_close', byQueue(topics.map(({ queue }) => queue))))
  yield* concurrently(topics, (topic) => unlessLocked('repartition', () => moveLate(topic), topic.queue))
  const waitingTypes = [...(yield* deferredTypes(queues)), ...(yield* typesOfWaitingHeads(topics, HEAD_WAITS_MS))]
  const deferred = waitingTypes.slice(0, DEFERRED_TYPES_MAX)
  // Only a queue with a policy row or a topic can have jobs of unhandled types, so the time is not needed otherwise.
  const now = (queues[0] ?? topics[0])?.now
  const { types } = request
  const unknownTypeIds = types === undefined || now === undefined ? [] : yield* deadLetterUnknown(request, types, now)
  const hasMoreFeedEvents = (yield* unlessLocked('prune feed', pruneFeed)) === true
  const expiredKeys = yield* change('deduplication_prune', [{ limit }])
  const expiredReceipts = yield* change('enqueue_receipt_prune', [{ keep_ms: RECEIPT_RETENTION_MS, limit }])
  const more =
    hasMoreFeedEvents ||
    hasMoreKeys ||
    hasMoreSurplus ||
    expiredReceipts >= limit ||
    [pruned + outputsDropped, promoted, deadlined, unknownTypeIds.length, expiredKeys].some((count) => count >= limit)
  const reply: Reply<'store.maintain'> = {
    pruned,
    outputsDropped,
    promoted,
    deadlined,
    more,
    ...(deadlinedIds.length > 0 && { deadlinedIds: deadlinedIds.sort() }),
    ...(deferred.length > 0 && { deferred }),
    ...(unknownTypeIds.length > 0 && { unknownTypeIds }),
  }
  return yield* withDeadParents(reply, [...deadlinedIds, ...unknownTypeIds])
}

export function* skippedTypes({ queues: names }: Request<'queue.skipped'>): Plan<Reply<'queue.skipped'>> {
  const rows = (yield* read<QueueRow>('queue_list', [{}])).filter(({ queue }) => names.includes(queue))
  // A topic has a second row, which never shows its pause.
  const pausedNames = new Set(rows.filter(({ paused }) => paused === 1).map(({ queue }) => queue))
  const queues = rows.filter(({ queue }) => !pausedNames.has(queue))
  const topics = queues.filter(({ is_topic }) => is_topic === 1)
  return { types: [...(yield* deferredTypes(queues)), ...(yield* typesOfWaitingHeads(topics, 0))] }
}

/** Lists the types whose jobs a claim has deferred for lack of a handler. Only `limited` queues can have any. */
function* deferredTypes(queues: readonly QueueRow[]): Plan<readonly QueueType[]> {
  const names = queues.filter(({ limited }) => limited !== 0).map(({ queue }) => queue)
  const types = yield* together(names.map((queue) => listDeferredTypes(queue, DEFERRED_TYPES_MAX)))
  const deferred = names.flatMap((queue, index) => (types[index] ?? []).map((type) => ({ queue, type })))
  return deferred.slice(0, DEFERRED_TYPES_MAX)
}

/**
 * A topic's claim skips a partition head (the first job of a partition) of an unknown type without deferring it. The
 * type of a head that has been ready this long is therefore reported as possibly unhandled.
 */
const HEAD_WAITS_MS = 10_000

function* typesOfWaitingHeads(
  topics: readonly { readonly queue: string }[],
  waitMs: number,
): Plan<readonly QueueType[]> {
  const heads = yield* together(topics.map(({ queue }) => readyHeads(queue)))
  return topics.flatMap(({ queue }, index) => {
    const waitingHeads = (heads[index] ?? []).filter(({ now, updated_at }) => now - updated_at >= waitMs)
    return [...new Set(waitingHeads.map((head) => head.type))].map((type) => ({ queue, type }))
  })
}

interface UnknownTypeRow {
  readonly queue: string
  readonly type: string
  /** The times of the first and the latest report that no worker handles the type. */
  readonly since: number
  readonly reported_at: number
}

/**
 * Records which job types have no worker. Dead-letters the jobs that have waited too long for one, and returns their
 * ids.
 */
function* deadLetterUnknown(
  request: Request<'store.maintain'>,
  report: TypeReport,
  now: number,
): Plan<readonly JobId[]> {
  const handledTypes = report.known.map(({ queue, type }) => ({ queue, type }))
  yield* changeReports('unknown_type_drop', handledTypes)
  if (report.unknown.length === 0) return []
  const storedReports = yield* read<UnknownTypeRow>('unknown_type_list', [{}])
  const rows = report.unknown.map(({ queue, type }) => {
    const lastReport = storedReports.find((row) => row.queue === queue && row.type === type)
    const since =
      lastReport === undefined || now - lastReport.reported_at > report.maxReportGapMs ? now : lastReport.since
    return { queue, type, since, reported_at: now }
  })
  yield* changeReports('unknown_type_set', rows)
  const deadLetteredIds: JobId[] = []
  const cutoff = now - report.deadAfterMs
  for (const row of rows) {
    const limit = request.limit - deadLetteredIds.length
    if (row.since > cutoff || limit <= 0) continue
    const plan = () => atomically(() => deadLetterType(row, request, { before: cutoff, limit }))
    deadLetteredIds.push(...((yield* unlessLocked('dead-letter type', plan, queueAndType(row))) ?? []))
  }
  return deadLetteredIds
}

const changeReports = (
  name: 'unknown_type_drop' | 'unknown_type_set',
  rows: readonly (QueueType & Row)[],
): Plan<unknown> =>
  skipLocked({ task: 'report type', items: rows, keyOf: queueAndType, plan: (some) => change(name, some) })

function* deadLetterType(
  { queue, type }: QueueType,
  request: Request<'store.maintain'>,
  selection: { readonly before: number; readonly limit: number },
): Plan<readonly JobId[]> {
  const query = { queue, key: typeLabel(type), ...selection }
  const parked = yield* read<{ id: JobId; token: string | null }>('parked_overdue', [query])
  const heads = (yield* readyHeads(queue)).filter((head) => head.type === type && head.updated_at <= selection.before)
  const rows = [...parked, ...heads.map(({ id, token }) => ({ id, token }))].slice(0, selection.limit)
  const failureIfNone = unknownTypeFailure(type)
  const finishFields = {
    from: 'queued',
    to: 'dlq',
    retentionMs: deadRetentionIn(request, queue),
    failureIfNone,
    dlqCode: failureIfNone.code,
  } as const
  const finishes = rows.map((row) => ({ ...FINISH_DEFAULTS, ...finishFields, ...row }))
  const { written } = yield* finishJobs(yield* withOwnerAges(finishes, () => 'dead'))
  return rows.filter((_, index) => written[index] === true).map(({ id }) => id)
}
