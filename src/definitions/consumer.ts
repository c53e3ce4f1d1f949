/** The options of a stream consumer, their validation, and the context that its handler receives. */
import type { GroupStart } from '../backends/protocol/index.ts'
import type { RetryPolicy } from '../core/job.ts'
import { DEFAULTS, LIMITS, parseChoice, parseInteger, parseName, refuseUnknown } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import { type Duration, parseDuration, parseLease, parseTimeout } from '../core/time/duration.ts'
import type { JobLogger } from './job-context.ts'
import { DEFAULT_RETRY, parseErrorRetryPolicy } from './retry-policy.ts'
import type { StreamEvent } from './stream.ts'

/** Options of `consume()`. */
export interface ConsumeOptions {
  /** Maximum number of events per handler call, 1 to 1,000. All events of a batch are from one partition. Default 1. */
  readonly batch?: number | Unset
  /**
   * How long the oldest event of a batch may wait for the batch to fill. Default 0: the handler is called as soon as
   * there is an event.
   */
  readonly maxWait?: Duration | Unset
  /** Where a new consumer group starts reading. Ignored if the group exists. Default `start`. */
  readonly from?: 'start' | 'end' | Unset
  /** Maximum number of partitions that are processed concurrently. Default 6. */
  readonly concurrency?: number | Unset
  /**
   * Retry policy for a failed batch. Default: 7 attempts, with exponential backoff from 2 s to 15 min and ± 20 %
   * jitter.
   */
  readonly retry?: RetryPolicy | Unset
  /**
   * Time limit for one call of the handler. When the time is up, `ctx.signal` aborts and the attempt fails with
   * TIMEOUT. The retry policy treats a timeout like any other failure. Default: none.
   */
  readonly timeout?: Duration | Unset
  /**
   * How many times an event can crash the consumer's process before `onPoison` applies to that event. The default and
   * minimum is 3, because Holdfast needs the first two crashes to identify which event is responsible.
   */
  readonly maxCrashes?: number | Unset
  /**
   * What happens to events that fail their last attempt. `stop` stops their partition until you call `seek` or restart
   * the consumer. `skip` tries each event of the failed batch separately, dead-letters the events that still fail, and
   * continues. Default `stop`.
   */
  readonly onPoison?: 'stop' | 'skip' | Unset
  /**
   * Lease duration for a partition. If the consumer does not renew the lease in time, another consumer can take the
   * partition. Default 30 s, minimum 100 ms.
   */
  readonly lease?: Duration | Unset
  /**
   * How long the event loop may be blocked before other consumers can take the partitions. During that time, a
   * background thread renews the leases, but not for longer than `timeout` plus `killGrace`. Default 60 s. Set it to 0
   * to disable the thread.
   */
  readonly maxBlocked?: Duration | Unset
  /** Maximum polling interval when no notification arrives. Default 1 s. Values below 50 ms are raised to 50 ms. */
  readonly poll?: Duration | Unset
  /**
   * How long the consumer waits for a handler to finish after aborting its `ctx.signal` because of a timeout or
   * `stop()`. Default 2 s.
   */
  readonly killGrace?: Duration | Unset
  /** Consumer id, which must be unique within the group. Default: the host name, the process id and a random suffix. */
  readonly id?: string | Unset
}

/** Options of `each()`. The inherited options have the same meaning as in `consume()`. */
export interface LoopOptions
  extends Pick<ConsumeOptions, 'from' | 'lease' | 'maxBlocked' | 'maxCrashes' | 'poll' | 'id'> {
  /**
   * Abort this signal to end the loop without an error. If the loop body is running, the current event is acknowledged
   * when the body finishes.
   */
  readonly signal?: AbortSignal | Unset
}

/** The second argument of a consumer's handler. */
export interface ConsumeContext {
  /** The name of the stream. */
  readonly stream: string
  /** The name of the consumer group. */
  readonly group: string
  /** The partition of these events. */
  readonly partition: number
  /** Attempt number for these events, starting at 1. */
  readonly attempt: number
  /** True if the events will not be retried when this attempt fails. */
  readonly isLastAttempt: boolean
  /** Increases each time the partition is assigned to a consumer. Use it as a fencing token for external resources. */
  readonly epoch: number
  /** Number of earlier events that the group missed, because they were deleted before it acknowledged them. */
  readonly missed: number
  /**
   * Aborts when the handler times out, when the consumer loses the partition, or when the deadline of `stop()` passes.
   * `signal.reason` is a HoldfastError that says why.
   */
  readonly signal: AbortSignal
  /** Writes to the client's logger. */
  readonly log: JobLogger
}

/** Processes a batch of events. The batch is acknowledged when the handler succeeds. */
export type ConsumeHandler<Events = Record<string, unknown>> = (
  events: readonly StreamEvent<Events>[],
  context: ConsumeContext,
) => unknown

export interface ConsumeSettings {
  /** Null means that an id is generated. */
  readonly id: string | null
  readonly batch: number
  readonly maxWaitMs: number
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
  ...['batch', 'maxWait', 'from', 'concurrency', 'retry', 'onPoison', 'timeout', 'maxCrashes'],
  ...['lease', 'maxBlocked', 'poll', 'killGrace', 'id'],
])
const BATCH_MAX = 1_000
/** Two crashes narrow the search to one batch. The third shows which event of that batch is the cause. */
const MAX_CRASHES_MIN = 3

/** Throws INVALID_ARGUMENT, INVALID_NAME or INVALID_DURATION naming the option. */
export function parseConsume(options: ConsumeOptions): ConsumeSettings {
  refuseUnknown(options, OPTIONS, 'options')
  const { id, batch = 1, concurrency = DEFAULTS.concurrency, retry, lease, poll, killGrace } = options
  const { timeout, maxCrashes = DEFAULTS.maxCrashes, maxBlocked, maxWait } = options
  const from = parseChoice(options.from ?? 'start', 'from', ['start', 'end'])
  const onPoison = parseChoice(options.onPoison ?? 'stop', 'onPoison', ['stop', 'skip'])
  return {
    id: id === undefined ? null : parseName(id, 'id'),
    batch: parseInteger(batch, 'batch', 1, BATCH_MAX),
    maxWaitMs: maxWait === undefined ? 0 : parseDuration(maxWait, 'maxWait'),
    from,
    concurrency: parseInteger(concurrency, 'concurrency', 1, LIMITS.concurrency),
    retry: retry === undefined ? DEFAULT_RETRY : parseErrorRetryPolicy(retry, 'retry'),
    skipsPoison: onPoison === 'skip',
    timeoutMs: timeout === undefined ? null : parseTimeout(timeout, 'timeout'),
    maxCrashes: parseInteger(maxCrashes, 'maxCrashes', MAX_CRASHES_MIN, LIMITS.attempts),
    maxBlockedMs: maxBlocked === undefined ? DEFAULTS.maxBlockedMs : parseDuration(maxBlocked, 'maxBlocked'),
    leaseMs: lease === undefined ? DEFAULTS.leaseMs : parseLease(lease, 'lease'),
    pollMs: poll === undefined ? DEFAULTS.pollMs : Math.max(LIMITS.pauseMs, parseDuration(poll, 'poll')),
    killGraceMs: killGrace === undefined ? DEFAULTS.killGraceMs : parseDuration(killGrace, 'killGrace'),
  }
}
