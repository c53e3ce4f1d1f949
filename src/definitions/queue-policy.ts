/** Policies of queues as users write and read them: every limit is checked here, before a store is asked. */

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

/** `limit` in every `per`, at least 1 ms and at most 30 days. */
export interface EnqueueRate {
  readonly limit: number
  readonly per: Duration
}

export interface StartRate extends EnqueueRate {
  /** How many may start at once after a quiet time. Default `limit`. In any time t at most `burst + limit × t / per` start. */
  readonly burst?: number
}

/** null takes a limit away; what is not named stays as it is. */
export interface QueuePolicyOptions {
  /** Running jobs of the queue at once, over all workers: 1 to 1,000,000. */
  readonly maxInFlight?: number | null
  /** Starts of jobs. */
  readonly rate?: StartRate | null
  /** Running jobs of the queue at once that have the same `concurrencyKey`. Jobs without one are not counted. */
  readonly maxPerKey?: number | null
  /** Accepted jobs; more are refused with ENQUEUE_RATE_EXCEEDED. Those of `enqueueTx` are neither counted nor refused. */
  readonly enqueueRate?: EnqueueRate | null
}

/** What others are told of a pause, who look at the queue or ask why its jobs do not run. */
export interface PauseOptions {
  /** Such as `provider down`, at most 500 characters. */
  readonly reason?: string
  /** Whom to ask. Default: nobody. */
  readonly by?: string
}

/** The pause state and limits of a queue. */
export interface QueuePolicy extends StoredPolicy, LaneAlias {}

/** The policy of a queue and how much of it is used now. */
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
  // `lanes.map(hf.pause)` gives it the place of the queue.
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
