/**
 * Maintains `key_state`, the table that tells claims which concurrency keys have parked jobs. A parked job is ready to
 * run, but is indexed under its key instead of with the queue's other ready jobs.
 *
 * Each claim and each maintenance call handles one bounded batch from each of these sources:
 * - Hints. An enqueue into a fair queue parks its jobs and inserts a hint per key, in the same transaction. It locks
 *   nothing that a claim needs. A hint is deleted only before the key's jobs are read, so a job that commits after its
 *   key was removed as empty still has its hint.
 * - Ready jobs. Retries, due jobs and an existing backlog are in the ready index. A fair queue parks them by key.
 * - Keys whose pause or rate limit has ended.
 * - A scan over all keys. Claims run it after a policy change. Maintenance always runs it, which removes keys whose
 *   jobs were cancelled, and finds jobs that were parked without a hint.
 */

import { limitsClaims } from '../../shared/limits.ts'
import { isTypeLabel, keyedLabel, NO_KEY } from '../../sql/jobs/deferred-types.ts'
import {
  type KeyBatchRequest,
  type KeyStatus,
  keysAfter,
  pluckKeys,
  readKeyStatus,
} from '../../sql/limits/keys/key-status.ts'
import { KeyTable } from '../../sql/limits/keys/key-table.ts'
import { type EnqueueRateRow, type QueueRow, storedEnqueueRate, storedLimits } from '../../sql/limits/policy-row.ts'
import type { Candidate } from '../../sql/limits/queue-claim.ts'
import { change, type Plan, read } from '../../sql/plan.ts'

/** A batch parks this many ready jobs per key that it may update. */
const JOBS_PER_KEY = 4

interface KeyBatch {
  readonly keys: readonly string[]
  readonly hasMore: boolean
}

const NO_KEYS: KeyBatch = { keys: [], hasMore: false }

/** `row` is the queue's policy, with the changes that `set` has made. The caller must hold its lock. */
export class KeyIndex {
  readonly table: KeyTable
  /** True if `update` may have left ready jobs of a fair queue unparked. Their keys may then lack a turn. */
  hasUnparkedJobs = false
  /** True if `update` ran a part of the scan over all keys. */
  hasScanned = false
  private readonly queue: string
  private isRowChanged = false

  constructor(public row: QueueRow) {
    this.queue = row.queue
    this.table = new KeyTable(row.queue, storedLimits(row, undefined), row.now, row.last_turn)
  }

  /** Does one batch of the pending work. Returns true if there may be more. */
  *update(status: KeyStatus, limit: number, { isScanning = this.row.is_rescanning === 1 } = {}): Plan<boolean> {
    const { queue, table } = this
    const isDue = status.wake_at !== null && status.wake_at <= table.now
    const due = isDue ? pluckKeys(yield* read('key_due', [{ queue, until: table.now, limit }])) : []
    const jobsMax = limit * JOBS_PER_KEY
    const parked = table.isFair && status.has_ready === 1 ? yield* this.parkReady(jobsMax) : []
    const hints = status.has_hints === 1 ? yield* this.takeHints(limit) : NO_KEYS
    const scanned = isScanning ? yield* this.scan(limit) : NO_KEYS
    const keysWithNewJobs = [...parked, ...hints.keys]
    yield* table.load(keysWithNewJobs)
    // New jobs do not change the turn of a key, so its jobs need not be read.
    const joining = keysWithNewJobs.filter((key) => !table.hasTurn(table.get(key)))
    yield* table.refresh([...due, ...joining, ...scanned.keys])
    yield* table.save()
    const isRescanning = this.row.is_rescanning === 1 && scanned.hasMore
    this.hasScanned = isScanning
    this.hasUnparkedJobs = parked.length >= jobsMax
    return due.length >= limit || this.hasUnparkedJobs || hints.hasMore || isRescanning
  }

  /** Parks the first ready jobs, and returns the key of each. */
  private *parkReady(limit: number): Plan<readonly string[]> {
    const jobs = yield* read<Candidate>('ready_keys', [{ queue: this.queue, limit }])
    yield* change(
      'job_park',
      jobs.map(({ seq, key }) => ({ seq, label: key === null ? NO_KEY : null })),
    )
    return jobs.map(({ key }) => key ?? NO_KEY)
  }

  /** Returns hinted keys in the order of their enqueues. The cursor wraps around, so that every key is reached. */
  private *takeHints(limit: number): Plan<KeyBatch> {
    const after = this.row.parked_after
    const hints = yield* read<{ key: string; seq: number }>('hint_take', [{ queue: this.queue, after, limit }])
    const keys = pluckKeys(hints.toSorted((a, b) => a.seq - b.seq))
    const isFull = keys.length >= limit
    this.set({ parked_after: isFull ? (keys.toSorted().at(-1) ?? '') : '' })
    return { keys, hasMore: isFull || after !== '' }
  }

  /**
   * Returns the next keys of the scan. Jobs that wait for a handler may still be parked under their type alone. They
   * move to a label that also names their key (see `deferred-types.ts`), and the cursor waits until all have moved.
   */
  private *scan(limit: number): Plan<KeyBatch> {
    const { queue } = this
    const scannedKeys = yield* keysAfter(queue, this.row.scan_after, limit)
    const labels = scannedKeys.filter(isTypeLabel)
    const perLabel = Math.ceil((limit * JOBS_PER_KEY) / Math.max(1, labels.length))
    const jobs = yield* read<Candidate>(
      'parked_first',
      labels.map((key) => ({ queue, key, limit: perLabel })),
    )
    const moves = jobs.map(({ seq, type, key }) => ({ seq, label: keyedLabel(type, key) }))
    yield* change('job_park', moves)
    const keys = [...scannedKeys.filter((key) => !isTypeLabel(key)), ...moves.map(({ label }) => label)]
    if (moves.length >= perLabel) return { keys, hasMore: true }
    const hasMore = scannedKeys.length >= limit
    this.set(hasMore ? { scan_after: scannedKeys.at(-1) ?? '' } : { scan_after: '', is_rescanning: 0 })
    return { keys, hasMore }
  }

  /** Makes claims use `key_state`, and starts a scan that adds the jobs that are already parked. */
  startServingByKey(): void {
    this.set({ by_key: 1, is_rescanning: 1, scan_after: '' })
  }

  /** Changes columns of the queue's row. `save` writes them with `queue_advance`. */
  set(changes: Partial<QueueRow>): void {
    this.isRowChanged ||= Object.entries(changes).some(([name, value]) => this.row[name as keyof QueueRow] !== value)
    this.row = { ...this.row, ...changes }
  }

  /** Saves the keys and the queue's row. */
  *save(): Plan<void> {
    yield* this.table.save()
    this.set({ last_turn: this.table.lastTurn })
    if (this.isRowChanged) yield* change('queue_advance', [{ ...this.row }])
    this.isRowChanged = false
  }
}

export function* indexKeys({ queue, keysMax, expiredMax }: KeyBatchRequest): Plan<boolean | null> {
  const [row] = yield* read<QueueRow>('queue_lock', [{ queue }])
  if (row?.by_key !== 1) return null
  const index = new KeyIndex(row)
  if (expiredMax !== null) return yield* maintainQueue(index, keysMax, expiredMax)
  const hasMore = yield* index.update({ ...(yield* readKeyStatus(queue)), has_hints: 0, wake_at: null }, keysMax)
  yield* index.save()
  return hasMore
}

function* maintainQueue(index: KeyIndex, keysMax: number, expiredMax: number): Plan<boolean> {
  const { queue, now } = index.row
  const hasUnindexedKeys = yield* index.update(yield* readKeyStatus(queue), keysMax, { isScanning: true })
  const expired = pluckKeys(yield* read('key_expired', [{ queue, until: now, limit: expiredMax }]))
  yield* index.table.refresh(expired)
  const hasMore = hasUnindexedKeys || expired.length >= expiredMax
  yield* index.save()
  if (!hasMore) yield* dropUnusedState(index)
  return hasMore
}

/** Returns a queue to the fastest claim that its policy allows, once it has no parked jobs and no per-key state. */
export function* dropUnusedState(index: KeyIndex): Plan<void> {
  const { queue, limits } = index.table
  if (limits.fair === true || limits.ratePerKey !== undefined) return
  if (yield* hasKeyState(queue)) return
  index.set({ by_key: 0, is_rescanning: 0 })
  if (index.row.paused === 1 || limitsClaims(limits)) return yield* index.save()
  yield* change('queue_drop', [{ queue }])
  if (!(yield* hasEnqueueRate(queue))) yield* change('throttle_drop', [{ queue }])
}

/** Returns true if a concurrency key has stored state, or a hint that an enqueue has parked jobs under it. */
function* hasKeyState(queue: string): Plan<boolean> {
  const firstKeys = yield* keysAfter(queue, '', 1)
  return firstKeys.length > 0 || (yield* readKeyStatus(queue)).has_hints === 1
}

function* hasEnqueueRate(queue: string): Plan<boolean> {
  const rows = yield* read<EnqueueRateRow>('enqueue_limiter_list', [{}])
  return rows.some((row) => row.queue === queue && storedEnqueueRate(row) !== null)
}
