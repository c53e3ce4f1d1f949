/**
 * Queue policies: concurrency limits, rate limits and pauses. All values are validated here before they reach a store.
 */

import type {
  PolicyChange,
  QueueUsage,
  RateLimit,
  QueuePolicy as StoredPolicy,
  ThrottleCount,
} from '../backends/protocol/index.ts'
import { invalidArgument } from '../core/errors.ts'
import type { LaneAlias } from '../core/lane-aliases.ts'
import { LIMITS, parseInteger, parseName, parseText, refuseUnknown } from '../core/options/config.ts'
import { type Duration, parseDuration } from '../core/time/duration.ts'

/** A rate limit of `limit` jobs per period `per`. The period is 1 ms to 30 days. */
export interface EnqueueRate {
  readonly limit: number
  readonly per: Duration
}

export interface StartRate extends EnqueueRate {
  /**
   * How many jobs can start at once after an idle period. At most `burst + limit × t / per` jobs start in any interval
   * t. Default `limit`.
   */
  readonly burst?: number
}

/** The limits to change. Null removes a limit, and an omitted limit is unchanged. */
export interface QueuePolicyOptions {
  /** Global concurrency limit: the maximum number of running jobs in the queue across all workers, 1 to 1,000,000. */
  readonly maxInFlight?: number | null
  /** Rate limit for starting jobs, across all workers. */
  readonly rate?: StartRate | null
  /** Maximum number of running jobs in the queue with the same `concurrencyKey`. Jobs without a key are not counted. */
  readonly maxPerKey?: number | null
  /**
   * Rate limit for enqueueing. Jobs over the limit are rejected with ENQUEUE_RATE_EXCEEDED. Jobs from `enqueueTx` are
   * neither counted nor rejected.
   */
  readonly enqueueRate?: EnqueueRate | null
}

/** Information about a pause. It is shown with the queue and in the explanations of its jobs. */
export interface PauseOptions {
  /** Why the queue is paused, such as `provider down`. At most 500 characters. */
  readonly reason?: string
  /** Who paused the queue. Default: not recorded. */
  readonly by?: string
}

/** The pause state and limits of a queue. */
export interface QueuePolicy extends StoredPolicy, LaneAlias {}

/** The policy of a queue and the current usage of its limits. */
export interface QueuePolicyReport extends QueuePolicy, QueueUsage {}

export type { ThrottleCount }

const OPTIONS = new Set(['maxInFlight', 'rate', 'maxPerKey', 'enqueueRate'])
const RATE_OPTIONS = new Set(['limit', 'per', 'burst'])
const ENQUEUE_RATE_OPTIONS = new Set(['limit', 'per'])

export function parsePolicy(queue: unknown, options: QueuePolicyOptions): PolicyChange {
  refuseUnknown(options, OPTIONS, 'policy')
  const { maxInFlight, rate, maxPerKey, enqueueRate } = options
  return {
    queue: parseName(queue, 'queue'),
    ...(maxInFlight !== undefined && { maxInFlight: parseCount(maxInFlight, 'maxInFlight') }),
    ...(rate !== undefined && { rate: parseRate(rate, 'rate', RATE_OPTIONS) }),
    ...(maxPerKey !== undefined && { maxPerKey: parseCount(maxPerKey, 'maxPerKey') }),
    ...(enqueueRate !== undefined && { enqueueRate: parseRate(enqueueRate, 'enqueueRate', ENQUEUE_RATE_OPTIONS) }),
  }
}

const PAUSE_OPTIONS = new Set(['reason', 'by'])
const REASON_CHARS = 500

export function parsePause(queue: unknown, options: PauseOptions | number): PolicyChange {
  // `queues.map(hf.pause)` passes the array index as the second argument.
  const named = typeof options === 'number' ? {} : options
  refuseUnknown(named, PAUSE_OPTIONS, 'options')
  const { reason, by } = named
  return {
    queue: parseName(queue, 'queue'),
    paused: true,
    pause: {
      by: by === undefined ? null : parseText(by, 'by', LIMITS.nameChars),
      reason: reason === undefined ? null : parseText(reason, 'reason', REASON_CHARS),
    },
  }
}

const parseCount = (value: unknown, field: string): number | null =>
  value === null ? null : parseInteger(value, field, 1, LIMITS.queuePolicy)

function parseRate(value: StartRate | null, field: string, known: ReadonlySet<string>): RateLimit | null {
  if (value === null) return null
  refuseUnknown(value, known, field)
  const limit = parseInteger(value.limit, `${field}.limit`, 1, LIMITS.queuePolicy)
  const perMs = parseDuration(value.per, `${field}.per`)
  if (perMs < 1 || perMs > LIMITS.ratePeriodMs) {
    throw invalidArgument(`${field}.per`, 'expected 1 ms to 30 days', { min: 1, max: LIMITS.ratePeriodMs })
  }
  const burst = value.burst === undefined ? limit : parseInteger(value.burst, `${field}.burst`, 1, LIMITS.queuePolicy)
  return { limit, perMs, burst }
}
