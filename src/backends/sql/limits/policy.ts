/**
 * Sets and reads queue policies. A change is made behind a fence, which waits for all claims in progress. As a result,
 * no job is claimed after a pause has returned, and a new limit counts every running job.
 *
 * A parked job is queued, but was set aside until its concurrency key may run or a worker has its handler. Limits and
 * parked jobs need a slower claim (see `limited-claim.ts`). Three similar names differ as follows:
 * - `limitsClaims(limits)`: a concurrency or rate limit restricts claims.
 * - `isLimited(limits)`: any setting is in use, which includes an enqueue rate limit and fairness.
 * - The column `limited`: claims must take the slower path. That can be so without any limit (see `changeQueue`).
 */
import { isDeepStrictEqual } from 'node:util'
import {
  FULL_KEYS_MAX,
  type PolicyChange,
  type QueuePolicy,
  type QueueUsage,
  type Reply,
  type Request,
  type ThrottleCount,
} from '../../protocol/index.ts'
import { pauseAfter } from '../../shared/key-flow.ts'
import {
  applyLimitChange,
  bucketUnder,
  FULL_BUCKET,
  isLimited,
  limitsClaims,
  NO_LIMITS,
  tokensAt,
} from '../../shared/limits.ts'
import { atomically, byQueue, change, type Plan, read } from '../plan.ts'
import { indexBacklog, readKeyStatus } from './keys/key-index.ts'
import { KeyTable } from './keys/key-table.ts'
import {
  type EnqueueRateRow,
  enqueueRateRow,
  type QueueRow,
  queueRow,
  storedBucket,
  storedEnqueueRate,
  storedLimits,
  storedPause,
} from './policy-row.ts'

/** Waits for the claims in progress. Null if the dialect runs one writer at a time. */
export type Fence = (() => Plan<unknown>) | null

/** Applies the changes in one transaction. Returns all policies, and the usage of the queues listed in `usage`. */
export function* policy({ changes, usage = [] }: Request<'queue.policy'>, fence: Fence): Plan<Reply<'queue.policy'>> {
  if (changes.length > 0) {
    yield* atomically(function* () {
      if (fence !== null) yield* fence()
      for (const policyChange of changes) yield* changeQueue(policyChange)
    })
  }
  // A fair queue must park its existing jobs by key. One call does a part of that, and reports whether more remain.
  let isIndexing = false
  for (const { queue, fair } of changes) {
    if (fair !== true) continue
    const hasMore = yield* atomically(() => indexBacklog(queue))
    isIndexing ||= hasMore
  }
  const rows = yield* read<QueueRow>('queue_list', [{}])
  const enqueueRates = yield* read<EnqueueRateRow>('enqueue_limiter_list', [{}])
  const queueUsage: QueueUsage[] = []
  for (const queue of usage)
    queueUsage.push(yield* readUsage(queue, findQueue(rows, queue), findQueue(enqueueRates, queue)))
  return { policies: policiesOf(rows, enqueueRates), usage: queueUsage, ...(isIndexing && { isIndexing }) }
}

const findQueue = <Row extends { readonly queue: string }>(rows: readonly Row[], queue: string): Row | undefined =>
  rows.find((row) => row.queue === queue)

function policiesOf(rows: readonly QueueRow[], enqueueRates: readonly EnqueueRateRow[]): readonly QueuePolicy[] {
  const queues = [...new Set([...rows, ...enqueueRates].map(({ queue }) => queue))]
  return queues.flatMap((queue) => {
    const row = findQueue(rows, queue)
    const limits = storedLimits(row, findQueue(enqueueRates, queue))
    const paused = row?.paused === 1
    const pause = storedPause(row)
    return paused || isLimited(limits) ? [{ queue, paused, ...(pause !== null && { pause }), ...limits }] : []
  })
}

/** Returns whether the queue is paused after the change, with the details if there are any. */
function* pauseStateAfter(
  row: QueueRow | undefined,
  requested: PolicyChange,
): Plan<Pick<QueuePolicy, 'paused' | 'pause'>> {
  const before = storedPause(row)
  const paused = requested.paused ?? row?.paused === 1
  // An older release pauses without details. Such a pause has no end, so no other pause is longer.
  const keepsOldPause = row?.paused === 1 && before === null && requested.pause?.onlyIfLonger === true
  if (!paused || keepsOldPause) return { paused }
  const { now } = row ?? (yield* readKeyStatus(requested.queue))
  const pause = pauseAfter(before, requested, now)
  return { paused, ...(pause !== null && { pause }) }
}

/** Clears the timed pauses that have run out. Until then, reads of the policy already report them as ended. */
export function* endPauses(rows: readonly QueueRow[]): Plan<void> {
  const expired = rows.filter(({ paused, pause_until }) => paused === 0 && pause_until !== null)
  yield* change('queue_resume', byQueue(expired.map(({ queue }) => queue)))
}

/** Deletes the policy and throttle rows of a queue that has no limits and no parked jobs. */
export function* dropUnusedRows(queue: string): Plan<void> {
  yield* change('queue_drop', [{ queue }])
  const enqueueRates = yield* read<EnqueueRateRow>('enqueue_limiter_list', [{}])
  if (!enqueueRates.some((enqueueRate) => enqueueRate.queue === queue && storedEnqueueRate(enqueueRate) !== null))
    yield* change('throttle_drop', [{ queue }])
}

/**
 * Applies one change to the queue's two rows: the policy, which claims read, and the enqueue rate limiter, which
 * enqueues read. A row that is no longer needed is deleted, so that the queue returns to the fast path.
 */
function* changeQueue(requested: PolicyChange): Plan<void> {
  const { queue } = requested
  const [row] = yield* read<QueueRow>('queue_lock', [{ queue }])
  const [rateRow] = yield* read<EnqueueRateRow>('enqueue_limiter_lock', [{ queue }])
  const before = storedLimits(row, rateRow)
  const after = applyLimitChange(before, requested)
  const pauseState = yield* pauseStateAfter(row, requested)
  const isFair = after.fair === true
  // These two settings decide in which order and when concurrency keys are served, so a change must revisit every key.
  const mustRescan =
    isFair !== (before.fair === true) || !isDeepStrictEqual(before.ratePerKey ?? null, after.ratePerKey ?? null)
  const hasParked = row?.limited === 1 && (yield* isAnyParked(queue))
  // Stored as `limited`. It outlasts the last limit while jobs are parked or claims still serve the queue by key
  // (`by_key`), because the fast claim would never find those jobs.
  const needsLimitedClaim = limitsClaims(after) || hasParked || mustRescan || row?.by_key === 1
  if (pauseState.paused || needsLimitedClaim) {
    const bucket = row === undefined ? FULL_BUCKET : bucketUnder(before.rate, after.rate, storedBucket(row))
    const policy = { queue, ...pauseState, ...after }
    yield* change('queue_set', [{ ...queueRow(policy, bucket), limited: Number(needsLimitedClaim) }])
    if (mustRescan) yield* change('queue_rescan', [{ queue }])
  } else if (row !== undefined) yield* change('queue_drop', [{ queue }])
  // Enqueues read only the row of the enqueue rate limiter, so it also tells them whether the queue is fair.
  const isTopic = (rateRow?.partitions ?? null) !== null
  if (after.enqueueRate !== null || isTopic || isFair) {
    const rate = after.enqueueRate
    const bucket = rateRow === undefined ? FULL_BUCKET : bucketUnder(before.enqueueRate, rate, storedBucket(rateRow))
    yield* change(isTopic ? 'topic_set_enqueue_rate' : 'enqueue_limiter_set', [enqueueRateRow(queue, rate, bucket)])
    if (mustRescan) yield* change('enqueue_limiter_set_fair', [{ queue, fair: Number(isFair) }])
  } else if (rateRow !== undefined) yield* change('enqueue_limiter_drop', [{ queue }])
  // The counts of how often the queue was throttled are deleted with its last limit.
  if (!isLimited(after) && !hasParked && isLimited(before)) yield* change('throttle_drop', [{ queue }])
}

/** Returns true if the queue has parked jobs under a key that sorts after `after`. */
export function* isAnyParked(queue: string, after = ''): Plan<boolean> {
  return (yield* read('parked_keys', [{ queue, after, limit: 1 }])).length > 0
}

interface RunningRow {
  readonly key: string | null
  readonly jobs: number
}

/** Counts the running jobs of a queue, in total and per concurrency key. */
export function* runningCounts(queue: string): Plan<{ readonly inFlight: number; readonly keys: Map<string, number> }> {
  const rows = yield* read<RunningRow>('running_count_by_key', [{ queue }])
  const keys = new Map<string, number>()
  for (const { key, jobs } of rows) if (key !== null) keys.set(key, jobs)
  return { inFlight: rows.reduce((sum, { jobs }) => sum + jobs, 0), keys }
}

interface ThrottleRow {
  readonly reason: ThrottleCount['reason']
  readonly count: number
  readonly first_at: number
  readonly last_at: number
}

function* readUsage(queue: string, row: QueueRow | undefined, rateRow: EnqueueRateRow | undefined): Plan<QueueUsage> {
  const limits = row === undefined ? NO_LIMITS : storedLimits(row, rateRow)
  const { rate } = limits
  const { inFlight, keys } = yield* runningCounts(queue)
  const table = new KeyTable(queue, limits, row?.now ?? 0)
  if (row?.by_key === 1) yield* table.load([...keys.keys()])
  const isFull = ([key, running]: readonly [string, number]): boolean =>
    running >= (table.get(key).maxInFlight ?? Number.POSITIVE_INFINITY)
  const fullKeys = [...keys].filter(isFull).map(([key]) => key)
  // A fair queue parks every ready job, so the count would say nothing about its limits.
  const [parked] = row?.fair === 1 ? [] : yield* read<{ jobs: number }>('parked_count', [{ queue }])
  const enqueueRate = rateRow === undefined ? null : storedEnqueueRate(rateRow)
  const throttles = yield* read<ThrottleRow>('throttle_list', [{ queue }])
  return {
    queue,
    inFlight,
    tokens: row === undefined || rate === null ? null : tokensAt(rate, storedBucket(row), row.now),
    enqueueTokens:
      rateRow === undefined || enqueueRate === null ? null : tokensAt(enqueueRate, storedBucket(rateRow), rateRow.now),
    fullKeys: fullKeys.sort().slice(0, FULL_KEYS_MAX),
    parked: parked?.jobs ?? 0,
    throttles: throttles.map(({ reason, count, first_at, last_at }) => ({
      reason,
      count,
      firstAt: first_at,
      lastAt: last_at,
    })),
  }
}

/** Reads whether a queue and some of its concurrency keys are paused or have a rate limit. It takes no lock. */
export function* restrictions({ queue, keys }: Request<'queue.restrictions'>): Plan<Reply<'queue.restrictions'>> {
  const row = (yield* read<QueueRow>('queue_list', [{}])).find((row) => row.queue === queue)
  const limits = storedLimits(row, undefined)
  const ofQueue = { isPaused: row?.paused === 1, hasRateLimit: limits.rate !== null }
  if (keys.length === 0) return { queue: ofQueue, keys: [] }
  const { now } = row ?? (yield* readKeyStatus(queue))
  const table = new KeyTable(queue, limits, now)
  yield* table.load(keys)
  const states = keys.map((key) => table.get(key))
  return {
    queue: ofQueue,
    keys: states.map(({ pause, rate }) => ({ isPaused: pause !== null, hasRateLimit: rate !== null })),
  }
}
