/** How a consumer of a stream is declared: its options, checked once, and what its handler is told. */
import type { GroupStart } from '../backends/protocol/index.ts'
import { invalidArgument } from '../core/errors.ts'
import type { RetryPolicy } from '../core/job.ts'
import { DEFAULTS, LIMITS, parseInteger, parseName, refuseUnknown, show } from '../core/options/config.ts'
import { type Duration, parseDuration, parseLease, parseTimeout } from '../core/time/duration.ts'
import { DEFAULT_RETRY, type JobLogger, parseRetryPolicy } from './job-definition.ts'
import type { StreamEvent } from './stream.ts'

/** Options of a consumer. */
export interface ConsumeOptions {
  /** Most events that the handler is given at once; they are of one partition. Default 1. */
  readonly batch?: number
  /** Where a group begins that is not there yet. Default `start`. */
  readonly from?: 'start' | 'end'
  /** How many partitions are worked on at once. Default 6. */
  readonly concurrency?: number
  /** When a batch that failed is tried again. Default: 7 attempts, 2 s doubling up to 15 min, ± 20 %. */
  readonly retry?: RetryPolicy
  /**
   * Time limit for one call of the handler. When it passes, `ctx.signal` fires and the attempt fails with TIMEOUT, which
   * `retry` treats like any other failure. Default: none.
   */
  readonly timeout?: Duration
  /**
   * How often an event may crash its process before `onPoison` applies to it. Default and minimum: 3, because the first
   * two crashes are needed to find the event.
   */
  readonly maxCrashes?: number
  /**
   * What becomes of events that have failed for the last time. `stop`: their partition stands still until `seek` or another start. `skip`: a dead letter is made of each that fails alone,
   * and the partition goes on. Default `stop`.
   */
  readonly onPoison?: 'stop' | 'skip'
  /** How long a partition stays with a consumer that says nothing of it. Default 30 s; at least 100 ms. */
  readonly lease?: Duration
  /**
   * How long the event loop may be blocked before other consumers can take the partitions. Until then a thread renews
   * the leases, but not beyond `timeout` plus `killGrace`. Default 60 s; 0 disables the thread.
   */
  readonly maxBlocked?: Duration
  /** Longest wait between looks at the store when no hint comes. Default 1 s; less than 50 ms counts as 50 ms. */
  readonly poll?: Duration
  /** How long the consumer waits for a handler after a timeout or a stop has fired its signal. Default 2 s. */
  readonly killGrace?: Duration
  /** Default: host name, process id and a random part. Two consumers of a group must not share one. */
  readonly id?: string
}

/** Options of a loop over the events of a group, as those of a consumer. */
export interface LoopOptions
  extends Pick<ConsumeOptions, 'from' | 'lease' | 'maxBlocked' | 'maxCrashes' | 'poll' | 'id'> {
  /** Ends the loop without an error. If the loop body is running, its event is acknowledged when the body finishes. */
  readonly signal?: AbortSignal
}

/** What the handler of a consumer is told beside its events. */
export interface ConsumeContext {
  readonly stream: string
  readonly group: string
  readonly partition: number
  /** 1 for the first time that these events are tried. */
  readonly attempt: number
  /** True when a failure of this one is the last. */
  readonly isLastAttempt: boolean
  /** Grows whenever the partition gets another consumer: a fencing number for outside resources. */
  readonly epoch: number
  /** Events before these that were removed before the group had acknowledged them. */
  readonly missed: number
  /** Fires on a timeout, a lost partition, or the deadline of a stop. `signal.reason` is a HoldfastError that says which. */
  readonly signal: AbortSignal
  readonly log: JobLogger
}

/** The events are acknowledged when it has ended well. */
export type ConsumeHandler<Events = Record<string, unknown>> = (
  events: readonly StreamEvent<Events>[],
  context: ConsumeContext,
) => unknown

export interface ConsumeSettings {
  /** null: one is made. */
  readonly id: string | null
  readonly batch: number
  readonly from: GroupStart
  readonly concurrency: number
  readonly retry: RetryPolicy
  readonly skipsPoison: boolean
  readonly timeoutMs: number | null
  readonly maxCrashes: number
  readonly leaseMs: number
  readonly maxBlockedMs: number
  readonly pollMs: number
  readonly killGraceMs: number
}

const OPTIONS = new Set([
  ...['batch', 'from', 'concurrency', 'retry', 'onPoison', 'timeout', 'maxCrashes'],
  ...['lease', 'maxBlocked', 'poll', 'killGrace', 'id'],
])
const BATCH_MAX = 1_000
/** Two crashes narrow the search to one batch. The third shows which event of that batch is the cause. */
const MAX_CRASHES_MIN = 3

/** Throws INVALID_ARGUMENT, INVALID_NAME or INVALID_DURATION naming the option. */
export function parseConsume(options: ConsumeOptions): ConsumeSettings {
  refuseUnknown(options, OPTIONS, 'options')
  const { id, batch = 1, concurrency = DEFAULTS.concurrency, retry, lease, poll, killGrace } = options
  const { timeout, maxCrashes = DEFAULTS.maxCrashes, maxBlocked } = options
  const from = oneOf(options.from ?? 'start', 'from', ['start', 'end'])
  const onPoison = oneOf(options.onPoison ?? 'stop', 'onPoison', ['stop', 'skip'])
  return {
    id: id === undefined ? null : parseName(id, 'id'),
    batch: parseInteger(batch, 'batch', 1, BATCH_MAX),
    from,
    concurrency: parseInteger(concurrency, 'concurrency', 1, LIMITS.concurrency),
    retry: retry === undefined ? DEFAULT_RETRY : parseRetryPolicy(retry, 'retry'),
    skipsPoison: onPoison === 'skip',
    timeoutMs: timeout === undefined ? null : parseTimeout(timeout, 'timeout'),
    maxCrashes: parseInteger(maxCrashes, 'maxCrashes', MAX_CRASHES_MIN, LIMITS.attempts),
    maxBlockedMs: maxBlocked === undefined ? DEFAULTS.maxBlockedMs : parseDuration(maxBlocked, 'maxBlocked'),
    leaseMs: lease === undefined ? DEFAULTS.leaseMs : parseLease(lease, 'lease'),
    pollMs: poll === undefined ? DEFAULTS.pollMs : Math.max(LIMITS.pauseMs, parseDuration(poll, 'poll')),
    killGraceMs: killGrace === undefined ? DEFAULTS.killGraceMs : parseDuration(killGrace, 'killGrace'),
  }
}

function oneOf<T extends string>(value: T, field: string, known: readonly T[]): T {
  if (known.includes(value)) return value
  throw invalidArgument(field, `expected one of ${known.join(', ')}; got ${show(value)}`)
}
