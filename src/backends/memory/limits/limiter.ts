/**
 * Enforces the limits of one queue in the memory store, and holds the jobs that are parked while their concurrency key
 * is at its limit. In-flight counts are computed from the running rows, so a slot can never leak.
 */

import type {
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
import { byReadiness, isCurrent, RowQueue } from '../jobs/row-heap.ts'

export interface Taken {
  readonly rows: readonly JobRow[]
  readonly more: boolean
  readonly throttle: Omit<Throttle, 'queue'> | null
}

const keyOf = ({ definition }: JobRow): string | null => definition.concurrencyKey

/** Counts the running jobs, in total and per concurrency key. */
function tally(running: Iterable<JobRow>): { readonly inFlight: number; readonly keys: Map<string, number> } {
  const keys = new Map<string, number>()
  let inFlight = 0
  for (const row of running) {
    inFlight += 1
    const key = keyOf(row)
    if (key !== null) keys.set(key, (keys.get(key) ?? 0) + 1)
  }
  return { inFlight, keys }
}

export class Limiter {
  private starts: Bucket = FULL_BUCKET
  private arrivals: Bucket = FULL_BUCKET
  private readonly parked = new Map<string, RowQueue>()
  private readonly counts = new Map<ThrottleReason, ThrottleCount>()

  constructor(public limits: QueueLimits) {}

  change(
    limits: QueueLimits,
    buckets: (before: RateLimit | null, after: RateLimit | null, bucket: Bucket) => Bucket,
  ): void {
    this.starts = buckets(this.limits.rate, limits.rate, this.starts)
    this.arrivals = buckets(this.limits.enqueueRate, limits.enqueueRate, this.arrivals)
    this.limits = limits
  }

  /** True if claims must go through the limiter. */
  get affectsClaims(): boolean {
    return limitsClaims(this.limits) || this.hasParked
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

  /** Takes up to `requested` jobs in run order, as far as the limits allow. */
  take(
    ready: ReadyRows,
    requested: number,
    { running, now, load }: { running: Iterable<JobRow>; now: number; load: Load },
  ): Taken {
    const { inFlight, keys } = tally(running)
    const allowance = allowanceOf(this.limits, this.starts, inFlight, now)
    const { rows, isKeyBlocked } = this.pick(ready, Math.min(requested, allowance.slots, allowance.tokens), {
      keys,
      load,
    })
    const { rate } = this.limits
    if (rate !== null && rows.length > 0) this.starts = taken(rate, this.starts, now, rows.length)
    const hasReady = ready.firstReady() !== undefined || (load.isFull && this.hasParked)
    const outcome = { requested, granted: rows.length, hasReady, hasParked: isKeyBlocked || this.hasParked }
    const reason = throttleOf(allowance, outcome)
    if (reason !== null) this.count(reason, now)
    const inMs = reason === 'RATE_EXCEEDED' && rate !== null ? nextTokenInMs(rate, this.starts, now) : null
    return { rows, more: mayClaimMore(allowance, outcome), throttle: reason === null ? null : { reason, inMs } }
  }

  /** The returned flag is true if a job was skipped in place because its key was at the limit. */
  private pick(
    ready: ReadyRows,
    allowed: number,
    { keys, load }: { keys: Map<string, number>; load: Load },
  ): { readonly rows: JobRow[]; readonly isKeyBlocked: boolean } {
    const max = this.limits.maxPerKey ?? Number.POSITIVE_INFINITY
    const rows: JobRow[] = []
    let isKeyBlocked = false
    while (rows.length < allowed && !load.isFull) {
      const first = ready.firstReady()
      const parked = this.firstParked(keys, max, ready)
      const row = parked !== undefined && (first === undefined || isBefore(parked, first)) ? parked : first
      if (row === undefined) break
      const key = keyOf(row)
      const keyCount = key === null ? 0 : (keys.get(key) ?? 0)
      if (row === parked) this.parked.get(key ?? '')?.pop()
      else ready.takeReady()
      if (key !== null && keyCount >= max) {
        if (ready.preservesOrder === true) isKeyBlocked = true
        else this.park(key, row)
      } else {
        rows.push(row)
        load.add(row.definition.payload.length)
        if (key !== null) keys.set(key, keyCount + 1)
      }
    }
    return { rows, isKeyBlocked }
  }

  private park(key: string, row: JobRow): void {
    const queue = this.parked.get(key) ?? new RowQueue(byReadiness, isCurrent)
    queue.push(row)
    row.parkedTicket = row.ticket
    this.parked.set(key, queue)
  }

  private firstParked(keys: ReadonlyMap<string, number>, max: number, ready: ReadyRows): JobRow | undefined {
    let best: JobRow | undefined
    for (const [key, queue] of this.parked) {
      if ((keys.get(key) ?? 0) >= max) continue
      let row = queue.peek()
      for (; row !== undefined && !ready.isFor(row); row = queue.peek()) {
        queue.pop()
        ready.defer(row)
      }
      if (row === undefined) this.parked.delete(key)
      else if (best === undefined || isBefore(row, best)) best = row
    }
    return best
  }

  get hasParked(): boolean {
    for (const [key, queue] of this.parked) {
      if (queue.peek() !== undefined) return true
      this.parked.delete(key)
    }
    return false
  }

  /** Called when a waiting job changes state other than through `take`. */
  dropped(): void {
    for (const queue of this.parked.values()) queue.markStale()
  }

  private count(reason: ThrottleReason, now: number): void {
    const { count = 0, firstAt = now } = this.counts.get(reason) ?? {}
    this.counts.set(reason, { reason, count: count + 1, firstAt, lastAt: now })
  }

  usage(queue: string, running: Iterable<JobRow>, now: number): QueueUsage {
    const { rate, enqueueRate, maxPerKey } = this.limits
    const { inFlight, keys } = tally(running)
    const full = [...keys].filter(([, keyCount]) => maxPerKey !== null && keyCount >= maxPerKey).map(([key]) => key)
    return {
      queue,
      inFlight,
      tokens: rate === null ? null : tokensAt(rate, this.starts, now),
      enqueueTokens: enqueueRate === null ? null : tokensAt(enqueueRate, this.arrivals, now),
      fullKeys: full.sort().slice(0, FULL_KEYS_MAX),
      parked: [...this.parked.values()].reduce((sum, queue) => sum + queue.size, 0),
      throttles: [...this.counts.values()].sort((a, b) => (a.reason < b.reason ? -1 : 1)),
    }
  }
}
