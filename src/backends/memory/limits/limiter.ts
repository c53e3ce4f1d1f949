/**
 * Enforces the limits of one queue and its concurrency keys in the memory store, and chooses the jobs of a claim.
 * In-flight counts are computed from the running rows, so a slot can never leak.
 */

import type {
  KeyChange,
  QueueLimits,
  QueueUsage,
  RateLimit,
  Throttle,
  ThrottleCount,
  ThrottleReason,
} from '../../protocol/index.ts'
import { FULL_KEYS_MAX } from '../../protocol/index.ts'
import type { Load } from '../../shared/claim-bytes.ts'
import {
  allowanceOf,
  type Bucket,
  FULL_BUCKET,
  limitsClaims,
  mayClaimMore,
  nextTokenInMs,
  taken,
  throttleOf,
  tokensAt,
} from '../../shared/limits.ts'
import { isBefore, type ReadyRows } from '../jobs/deferred-types.ts'
import type { JobRow } from '../jobs/row.ts'
import { BlockedKeys } from './blocked-keys.ts'
import { KeyIndex, keyOf, NO_KEY, type Types } from './key-index.ts'
import { KeyLimits } from './key-limits.ts'

export interface Taken {
  readonly rows: readonly JobRow[]
  readonly more: boolean
  readonly throttle: Omit<Throttle, 'queue'> | null
}

export interface Claiming {
  readonly running: Iterable<JobRow>
  readonly types: Types
  readonly now: number
  readonly load: Load
}

/** The state of one claim while it chooses jobs. */
interface Picking extends Pick<Claiming, 'types' | 'now'> {
  readonly ready: ReadyRows
  /** The running jobs per key, including those that the claim has chosen. */
  readonly counts: Map<string, number>
  /** True if a job was skipped in place because its key was blocked. */
  hasSkipped: boolean
}

/** Counts the running jobs, in total and per concurrency key. */
export function tally(running: Iterable<JobRow>): { readonly inFlight: number; readonly keys: Map<string, number> } {
  const keys = new Map<string, number>()
  let inFlight = 0
  for (const row of running) {
    inFlight += 1
    const key = keyOf(row)
    if (key !== NO_KEY) keys.set(key, (keys.get(key) ?? 0) + 1)
  }
  return { inFlight, keys }
}

export class Limiter {
  private starts: Bucket = FULL_BUCKET
  private arrivals: Bucket = FULL_BUCKET
  readonly keys: KeyLimits = new KeyLimits(this)
  readonly index = new KeyIndex()
  private blocked = new BlockedKeys()
  private readonly counts = new Map<ThrottleReason, ThrottleCount>()

  constructor(public limits: QueueLimits) {
    this.recheckKeys()
  }

  change(
    limits: QueueLimits,
    buckets: (before: RateLimit | null, after: RateLimit | null, bucket: Bucket) => Bucket,
  ): void {
    this.starts = buckets(this.limits.rate, limits.rate, this.starts)
    this.arrivals = buckets(this.limits.enqueueRate, limits.enqueueRate, this.arrivals)
    const isSame = JSON.stringify(this.limits) === JSON.stringify(limits)
    this.limits = limits
    if (!isSame) this.recheckKeys()
  }

  changeKey(change: KeyChange, now: number): void {
    this.keys.change(change, now)
    this.blocked.delete(change.key)
    this.index.unblock(change.key)
  }

  /** Removes the state of idle keys. */
  prune(now: number): void {
    this.keys.prune(now)
    this.recheckKeys()
  }

  /** Unblocks all keys. The next claim that reaches a key checks it again. */
  private recheckKeys(): void {
    this.blocked = new BlockedKeys()
    this.index.reset(this.isFair)
  }

  get isFair(): boolean {
    return this.limits.fair === true
  }

  /** True if a limit may make a job wait, or if jobs that a limit parked remain. Fairness alone does not count. */
  get hasClaimLimits(): boolean {
    return limitsClaims(this.limits) || this.keys.hasOverrides || (!this.isFair && this.index.hasJobs())
  }

  /** True if claims must go through the limiter. */
  get affectsClaims(): boolean {
    return this.hasClaimLimits || this.isFair || !this.keys.isEmpty || this.index.keyCount > 0
  }

  /** Takes an enqueue token. Returns 0 on success, otherwise the time until a token is available. */
  admit(now: number): number {
    const { enqueueRate } = this.limits
    if (enqueueRate === null) return 0
    const waitMs = nextTokenInMs(enqueueRate, this.arrivals, now)
    if (waitMs === 0) this.arrivals = taken(enqueueRate, this.arrivals, now, 1)
    else this.count('ENQUEUE_RATE_EXCEEDED', now)
    return waitMs
  }

  /** Returns the number of jobs that `admit` would accept. */
  capacityAt(now: number): number {
    const { enqueueRate } = this.limits
    return enqueueRate === null ? Number.POSITIVE_INFINITY : tokensAt(enqueueRate, this.arrivals, now)
  }

  /** Takes up to `requested` jobs, as far as the limits allow. */
  take(ready: ReadyRows, requested: number, { running, types, now, load }: Claiming): Taken {
    const { inFlight, keys: counts } = tally(running)
    const isFull = (key: string): boolean => this.keys.isFull(key, counts.get(key) ?? 0)
    for (const key of this.blocked.takeFreed(now, isFull)) this.index.unblock(key)
    const allowance = allowanceOf(this.limits, this.starts, inFlight, now)
    const picking = { ready, types, now, counts, hasSkipped: false }
    const rows = this.pick(picking, Math.min(requested, allowance.slots, allowance.tokens), load)
    const { rate } = this.limits
    if (rate !== null && rows.length > 0) this.starts = taken(rate, this.starts, now, rows.length)
    const hasReady = ready.firstReady() !== undefined || this.firstIndexed(picking) !== undefined
    const hasParked = picking.hasSkipped || this.index.hasBlocked(types)
    const outcome = { requested, granted: rows.length, hasReady, hasParked }
    const reason = throttleOf(allowance, outcome)
    if (reason !== null) this.count(reason, now)
    const throttle = reason === null ? null : { reason, inMs: this.waitFor(reason, now) }
    return { rows, more: mayClaimMore(allowance, outcome), throttle }
  }

  private waitFor(reason: ThrottleReason, now: number): number | null {
    const { rate } = this.limits
    if (reason === 'KEY_LIMIT_EXCEEDED') return this.blocked.nextInMs(now)
    return reason === 'RATE_EXCEEDED' && rate !== null ? nextTokenInMs(rate, this.starts, now) : null
  }

  private pick(picking: Picking, allowed: number, load: Load): readonly JobRow[] {
    const rows: JobRow[] = []
    while (rows.length < allowed && !load.isFull) {
      const row = this.takeNext(picking)
      if (row === undefined) break
      rows.push(row)
      load.add(row.definition.payload.length)
      const key = keyOf(row)
      if (key === NO_KEY) continue
      picking.counts.set(key, (picking.counts.get(key) ?? 0) + 1)
      this.keys.started(key, picking.now)
    }
    return rows
  }

  /** Takes the next job that may start, from the key index or from `ready`. Parks the blocked jobs that it passes. */
  private takeNext(picking: Picking): JobRow | undefined {
    const { ready, types } = picking
    for (;;) {
      const indexed = this.firstIndexed(picking)
      const first = ready.firstReady()
      if (indexed !== undefined && (first === undefined || this.isFair || isBefore(indexed, first))) {
        this.index.take(indexed, types, this.keys.weightOf(keyOf(indexed)))
        return indexed
      }
      if (first === undefined) return undefined
      ready.takeReady()
      if (this.mayStart(first, picking)) return first
      if (ready.preservesOrder === true) picking.hasSkipped = true
      else this.index.add(first)
    }
  }

  private firstIndexed(picking: Picking): JobRow | undefined {
    for (;;) {
      const row = this.index.first(picking.types)
      // @guard memory-claim-checks-indexed-key
      if (row === undefined || this.mayStart(row, picking)) return row
      this.index.block(keyOf(row))
    }
  }

  /** If the job's key is blocked, this also records when to check the key again. */
  private mayStart(row: JobRow, { counts, now }: Picking): boolean {
    const key = keyOf(row)
    if (key === NO_KEY) return true
    const block = this.keys.blockOf(key, counts.get(key) ?? 0, now)
    if (block.blockedBy !== null) this.blocked.add(key, block, now)
    return block.blockedBy === null
  }

  private count(reason: ThrottleReason, now: number): void {
    const { count = 0, firstAt = now } = this.counts.get(reason) ?? {}
    this.counts.set(reason, { reason, count: count + 1, firstAt, lastAt: now })
  }

  usage(queue: string, running: Iterable<JobRow>, now: number): QueueUsage {
    const { rate, enqueueRate } = this.limits
    const { inFlight, keys } = tally(running)
    const full = [...keys].filter(([key, keyCount]) => this.keys.isFull(key, keyCount)).map(([key]) => key)
    return {
      queue,
      inFlight,
      tokens: rate === null ? null : tokensAt(rate, this.starts, now),
      enqueueTokens: enqueueRate === null ? null : tokensAt(enqueueRate, this.arrivals, now),
      fullKeys: full.sort().slice(0, FULL_KEYS_MAX),
      parked: this.index.parked,
      throttles: [...this.counts.values()].sort((a, b) => (a.reason < b.reason ? -1 : 1)),
    }
  }
}
