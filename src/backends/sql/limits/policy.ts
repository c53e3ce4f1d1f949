/**
 * Sets and reads queue policies. A policy is stored in two rows: claims read one, and enqueues read the other. A row
 * is deleted when it is no longer needed, because claims and enqueues are faster without it. Neither needs the
 * expected wait, which is stored in the namespace's row.
 *
 * A *parked* job is ready to run, but is kept outside the index of ready jobs. Only the slower *limited claim*
 * finds parked jobs and applies limits.
 *
 * A `Plan` is a generator that yields SQL statements by name, so that both SQL backends can run it. Read `yield*` as
 * `await`. Rows have 0 and 1 for booleans.
 */

import { isDeepStrictEqual } from 'node:util'
import type { PolicyChange, QueueLimits, QueuePolicy, Reply, Request } from '../../protocol/index.ts'
import { pauseAfter } from '../../shared/key-flow.ts'
import {
  applyLimitChange,
  bucketUnder,
  expectedWaitField,
  FULL_BUCKET,
  isLimited,
  limitsClaims,
  withoutExpiredStarts,
} from '../../shared/limits.ts'
import { atomically, byQueue, change, defer, type Plan, read, together } from '../plan.ts'
import { skipLocked } from '../skip-locked.ts'
import { type IndexKeys, KEYS_PER_BATCH, readKeyStatus } from './keys/key-status.ts'
import {
  type EnqueueRateRow,
  type ExpectedWaitsRow,
  enqueueRateRow,
  type PolicyRows,
  type QueueRow,
  queueRow,
  storedBucket,
  storedExpectedWaits,
  storedLimits,
  storedPause,
} from './policy-row.ts'
import { readUsage } from './usage.ts'

/**
 * Waits for the claims in progress, so that no job starts after a pause has returned, and a new limit counts every
 * running job. Null if the database runs one writer at a time.
 */
export type Fence = (() => Plan<unknown>) | null

/** What each dialect contributes to policy changes and to the maintenance of keys. */
export interface PolicyDialect {
  readonly fence: Fence
  readonly indexKeys: IndexKeys
}

/** Applies the changes in one transaction. Returns all policies, and the usage of the queues listed in `usage`. */
export function* policy(
  { changes, usage = [], withExpectedWaits }: Request<'queue.policy'>,
  { fence, indexKeys }: PolicyDialect,
): Plan<Reply<'queue.policy'>> {
  if (changes.length > 0) {
    yield* atomically(function* () {
      if (fence !== null) yield* defer(fence())
      for (const policyChange of changes) yield* changeQueue(policyChange)
    })
  }
  const isIndexing = yield* indexFairQueues(changes, indexKeys)
  const [waitsRow] = withExpectedWaits ? yield* read<ExpectedWaitsRow>('expected_waits_get', [{}]) : []
  const reply = yield* readPolicies(usage, storedExpectedWaits(waitsRow))
  return isIndexing ? { ...reply, isIndexing } : reply
}

/** Indexes a batch of each fair queue's existing jobs by key. Returns true if the client must repeat the request. */
function* indexFairQueues(changes: readonly PolicyChange[], indexKeys: IndexKeys): Plan<boolean> {
  let isIndexing = false
  for (const { queue } of changes.filter(({ fair }) => fair === true)) {
    const hasMore = yield* indexKeys({ queue, keysMax: 2 * KEYS_PER_BATCH, expiredMax: null })
    isIndexing ||= hasMore === true
  }
  return isIndexing
}

function* readPolicies(
  usageQueues: readonly string[],
  waits: ReadonlyMap<string, number>,
): Plan<Reply<'queue.policy'>> {
  const rows = yield* read<QueueRow>('queue_list', [{}])
  const rateRows = yield* read<EnqueueRateRow>('enqueue_limiter_list', [{}])
  const rowsOf = (queue: string): PolicyRows => ({
    queue,
    row: rows.find((row) => row.queue === queue),
    rateRow: rateRows.find((row) => row.queue === queue),
  })
  const usage = yield* together(usageQueues.map((queue) => readUsage(rowsOf(queue))))
  const queues = new Set([...rows, ...rateRows].map(({ queue }) => queue).concat([...waits.keys()]))
  const policies = [...queues].map((queue) => ({ ...toPolicy(rowsOf(queue)), ...expectedWaitField(waits.get(queue)) }))
  return { policies: policies.filter((each) => each.paused || isLimited(each) || waits.has(each.queue)), usage }
}

function toPolicy({ queue, row, rateRow }: PolicyRows): QueuePolicy {
  const pause = storedPause(row)
  return { queue, paused: row?.paused === 1, ...(pause !== null && { pause }), ...storedLimits(row, rateRow) }
}

function* changeQueue(requested: PolicyChange): Plan<void> {
  const { queue, expectedWaitMs } = requested
  const locking = yield* defer(read<QueueRow>('queue_lock', [{ queue }]))
  const [rateRow] = yield* read<EnqueueRateRow>('enqueue_limiter_lock', [{ queue }])
  const [row] = yield* locking
  const before = storedLimits(row, rateRow)
  const pauseState = yield* pauseStateAfter(row, requested)
  const after = { queue, ...pauseState, ...applyLimitChange(before, requested) }
  if (expectedWaitMs !== undefined) yield* saveExpectedWait(row, after, expectedWaitMs)
  yield* saveClaimRow(row, before, after)
  yield* saveEnqueueRow(rateRow, before, after)
  // These two settings decide in which order and when concurrency keys are served, so claims must revisit every key.
  if (before.fair !== after.fair || !isDeepStrictEqual(before.ratePerKey, after.ratePerKey))
    yield* defer(change('queue_rescan', [{ queue }]))
  const hasLostLastLimit = isLimited(before) && !isLimited(after)
  if (hasLostLastLimit && !(yield* isAnyParked(queue))) yield* defer(change('throttle_drop', [{ queue }]))
}

/**
 * A namespace that a move has closed guards `queue_policy`, but not `namespace`. `saveClaimRow` runs next, and writes
 * the queue's row if it has one. Otherwise a temporary row triggers the guard.
 */
function* saveExpectedWait(row: QueueRow | undefined, after: QueuePolicy, waitMs: number | null): Plan<void> {
  const { queue } = after
  if (row === undefined) {
    yield* defer(change('queue_set', [{ ...queueRow(after, FULL_BUCKET), limited: 0 }]))
    yield* defer(change('queue_drop', [{ queue }]))
  }
  yield* defer(change('expected_wait_set', [{ queue, wait_ms: waitMs }]))
}

/** Returns whether the queue has per-key state or parked jobs, both of which can outlast its last limit. */
function* hasLimitedClaimState(row: QueueRow | undefined): Plan<boolean> {
  if (row === undefined) return false
  if (row.by_key === 1) return true
  return row.limited === 1 && (yield* isAnyParked(row.queue))
}

/** Saves the pause and the limits on starting jobs. */
function* saveClaimRow(row: QueueRow | undefined, before: QueueLimits, after: QueuePolicy): Plan<void> {
  const { queue } = after
  const hasClaimState = yield* hasLimitedClaimState(row)
  const needsLimitedClaim = limitsClaims(after) || after.fair === true || hasClaimState
  if (after.paused || needsLimitedClaim) {
    const used = row === undefined ? FULL_BUCKET : withoutExpiredStarts(before.rate, storedBucket(row), row.now)
    const bucket = bucketUnder(before.rate, after.rate, used)
    yield* defer(change('queue_set', [{ ...queueRow(after, bucket), limited: Number(needsLimitedClaim) }]))
  } else if (row !== undefined) yield* defer(change('queue_drop', [{ queue }]))
}

/** Saves the enqueue rate limit, and whether the queue is fair. A topic stores these in its own row, which stays. */
function* saveEnqueueRow(row: EnqueueRateRow | undefined, before: QueueLimits, after: QueuePolicy): Plan<void> {
  const { queue, enqueueRate: rate, fair = false } = after
  const isTopic = row !== undefined && row.partitions !== null
  if (rate !== null || isTopic || fair) {
    const bucket = row === undefined ? FULL_BUCKET : bucketUnder(before.enqueueRate, rate, storedBucket(row))
    yield* defer(
      change(isTopic ? 'topic_set_enqueue_rate' : 'enqueue_limiter_set', [enqueueRateRow(queue, rate, bucket)]),
    )
    if (before.fair !== after.fair) yield* defer(change('enqueue_limiter_set_fair', [{ queue, fair: Number(fair) }]))
  } else if (row !== undefined) yield* defer(change('enqueue_limiter_drop', [{ queue }]))
}

/** Returns whether the queue is paused after the change, with the details if there are any. */
function* pauseStateAfter(
  row: QueueRow | undefined,
  requested: PolicyChange,
): Plan<Pick<QueuePolicy, 'paused' | 'pause'>> {
  const before = storedPause(row)
  const paused = requested.paused ?? row?.paused === 1
  // A stored pause without details has no end, so a timed pause is shorter.
  const keepsOldPause = row?.paused === 1 && before === null && requested.pause?.forMs !== undefined
  if (!paused || keepsOldPause) return { paused }
  // Both reads include the store's time.
  const { now } = row ?? (yield* readKeyStatus(requested.queue))
  const pause = pauseAfter(before, requested, now)
  return { paused, ...(pause !== null && { pause }) }
}

/** Clears the timed pauses that have run out. Until then, reads of the policy already report them as ended. */
export function* endPauses(rows: readonly QueueRow[]): Plan<void> {
  const expired = rows.filter(({ paused, pause_until }) => paused === 0 && pause_until !== null)
  const items = expired.map(({ queue }) => queue)
  yield* skipLocked({ task: 'resume', items, keyOf: String, plan: (queues) => change('queue_resume', byQueue(queues)) })
}

/** Returns true if a job is parked under a key that sorts after `after`. */
export function* isAnyParked(queue: string, after = ''): Plan<boolean> {
  return (yield* read('parked_keys', [{ queue, after, limit: 1 }])).length > 0
}
