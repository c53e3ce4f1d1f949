/**
 * Counts what this process does, starting when metrics are first requested. These counters never decrease and never
 * query the store.
 */

import { parseChunk } from '../../actors/attempt/live-output/chunk.ts'
import type { Meter } from '../../actors/kernel/meter.ts'
import { sizeOf } from '../../backends/codec.ts'
import type {
  Ack,
  AckResult,
  ClaimedJob,
  CompletionEffects,
  MessageType,
  OutputChunk,
  PauseChange,
  Reply,
  Request,
  SeriesPoint,
  ThrottleReason,
} from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import { type ErrorCode, isHoldfastError } from '../../core/errors.ts'
import { FAILURE_CLASSES, isTerminal, type JobId, type JobState } from '../../core/job.ts'
import { isAuxiliaryJob, originOf } from '../../core/origin.ts'
import { readUlidTime } from '../../core/random.ts'
import { bucketsIn, outcomeIn, SERIES_OUTCOMES, type StepCounter, stepTriesIn } from '../../core/series.ts'
import { splitLimitId } from '../../definitions/named-limit.ts'
import {
  JOB_DURATION_BUCKETS_S,
  JOB_DURATION_QUEUES_MAX,
  METRICS,
  type MetricName,
  type Samples,
} from './metric-list.ts'
import { Counts, Histogram, OTHER } from './series.ts'

type ProcessMetric = { [N in MetricName]: (typeof METRICS)[N]['type'] extends 'gauge' ? never : N }[MetricName]
type ProcessSeries = {
  readonly [N in ProcessMetric]: (typeof METRICS)[N]['type'] extends 'histogram' ? Histogram : Counts
}

const OUTCOMES: Readonly<Partial<Record<JobState, string>>> = {
  completed: 'completed',
  retry_wait: 'failed',
  dlq: 'dlq',
  cancelled: 'cancelled',
}

const STEP_METRICS = {
  retried: 'holdfast_step_retries_total',
  recovered: 'holdfast_step_retries_recovered_total',
} as const satisfies Record<StepCounter, ProcessMetric>

/** A job type, and a queue in which it can occur. */
export interface QueueAndType {
  readonly queue: string
  readonly type: string
}

const ENQUEUE_OUTCOMES = ['created', 'deduplicated', 'refused']
const ATTEMPT_OUTCOMES = [...SERIES_OUTCOMES, 'released', 'lost']
/** Jobs that fail with any other code are retried or cancelled, so a dead letter never has that code. */
const DEAD_LETTER_CODES = Object.entries(FAILURE_CLASSES)
  .flatMap(([code, kind]) => (kind === 'permanent' || kind === 'deadline' || kind === 'panic' ? [code] : []))
  .concat(OTHER)
/** The `limit` label of a throttled claim. The enqueue rate limit never affects a claim. */
const LIMIT_LABELS: Readonly<Partial<Record<ThrottleReason, string>>> = {
  IN_FLIGHT_EXCEEDED: 'concurrency',
  RATE_EXCEEDED: 'rate',
  KEY_LIMIT_EXCEEDED: 'key',
}
const OUTAGE_CODES = ['STORE_UNAVAILABLE', 'STORE_TIMEOUT', 'STORE_BUSY', 'STORE_FULL'] satisfies ErrorCode[]

/** Custom error codes from handlers are grouped under `other` to bound cardinality. */
const codeLabel = (code: string): string => (Object.hasOwn(FAILURE_CLASSES, code) ? code : OTHER)

const isRateLimitPause = ({ pause }: PauseChange): boolean => pause?.isRateLimit === true

/** Derives counts from the requests and replies of store calls. */
const CALL_COUNTERS: {
  readonly [T in MessageType]?: (metrics: ProcessSeries, request: Request<T>, reply: Reply<T>) => void
} = {
  'job.enqueue': (metrics, { jobs }, { results }) => {
    jobs.forEach(({ queue, type, metadata }, index) => {
      const outcome = results[index]?.outcome
      if (outcome === undefined) return
      const count = metrics.holdfast_jobs_enqueued_total.at(queue, type, outcome)
      if (count.value === 0) declareEnqueues(metrics, queue, type)
      count.value += 1
      const { invokedBy, hookOf } = (outcome === 'created' ? originOf(metadata) : null) ?? {}
      if (invokedBy !== undefined) metrics.holdfast_sub_jobs_invoked_total.at(queue, type).value += 1
      if (hookOf !== undefined) metrics.holdfast_hook_jobs_enqueued_total.at(queueOf(hookOf.id), hookOf.hook).value += 1
    })
  },
  'job.update': (metrics, { updates }, { ackResults }) => {
    updates.forEach(({ id, emitted }, index) => {
      if (emitted !== undefined && isStored(ackResults[index])) countLiveOutput(metrics, id, emitted)
    })
  },
  'job.ackAndClaim': (metrics, { claims, acks }, { claimResults, ackResults }) => {
    acks.forEach((ack, index) => {
      if (ack.kind === 'dead' && ackResults[index] === 'applied') countDeadLetter(metrics, ack.id, ack.code)
      const emitted = ack.update?.emitted
      if (emitted !== undefined && isStored(ackResults[index])) countLiveOutput(metrics, ack.id, emitted)
    })
    claims.forEach((_, index) => {
      const { jobs = [], deadlined = [], throttled = [] } = claimResults[index] ?? {}
      metrics.holdfast_claims_total.at(jobs.length > 0 ? 'granted' : 'empty').value += 1
      for (const id of deadlined) countDeadLetter(metrics, id, 'DEADLINE_EXCEEDED')
      for (const { queue, reason } of throttled)
        metrics.holdfast_claims_throttled_total.at(queue, LIMIT_LABELS[reason] ?? OTHER).value += 1
    })
  },
  'queue.policy': (metrics, { changes }) => {
    for (const { queue } of changes.filter(isRateLimitPause))
      metrics.holdfast_rate_limit_pauses_total.at(queue, 'queue').value += 1
  },
  'key.change': (metrics, { queue, changes }) => {
    for (const change of changes)
      if (isRateLimitPause(change)) metrics.holdfast_rate_limit_pauses_total.at(queue, 'key').value += 1
  },
  'limit.change': countLimitChanges,
  'lease.reap': (metrics, { decisions }, { ackResults }) => {
    decisions.forEach((decision, index) => {
      if (ackResults[index] !== 'applied' && ackResults[index] !== 'cancelled') return
      metrics.holdfast_leases_expired_total.at(queueOf(decision.id)).value += 1
      if (decision.kind === 'dead') countDeadLetter(metrics, decision.id, decision.code)
    })
  },
  'store.maintain': (metrics, _, { deadlinedIds = [], unknownTypeIds = [] }) => {
    for (const id of deadlinedIds) countDeadLetter(metrics, id, 'DEADLINE_EXCEEDED')
    for (const id of unknownTypeIds) countDeadLetter(metrics, id, 'UNKNOWN_JOB_TYPE')
  },
  'dependency.notify': (metrics, { notifications }, { outcomes }) => {
    notifications.forEach(({ child }, index) => {
      if (outcomes[index] === 'dead') countDeadLetter(metrics, child, 'PARENT_LOST')
    })
  },
  'job.cancel': (metrics, { ids, dead: failure }, { outcomes }) => {
    if (failure === undefined) return
    ids.forEach((id, index) => {
      if (outcomes[index] === 'cancelled') countDeadLetter(metrics, id, failure.code)
    })
  },
  'schedule.change': (metrics, { changes }, { outcomes }) => {
    changes.forEach(({ jobs = [], skipped }, index) => {
      // Any worker can fire a schedule, so the series starts at zero even if another worker won this tick.
      const counter = skipped && metrics.holdfast_schedules_skipped_total.at(skipped.queue, skipped.type)
      if (outcomes[index] !== 'applied') return
      if (skipped && counter) counter.value += skipped.count
      for (const { queue, type } of jobs) metrics.holdfast_schedules_fired_total.at(queue, type).value += 1
    })
  },
}

function countLimitChanges(
  metrics: ProcessSeries,
  { id, changes }: Request<'limit.change'>,
  { results }: Reply<'limit.change'>,
): void {
  const { name } = splitLimitId(id)
  const [units, takes] = [metrics.holdfast_limit_units_total, metrics.holdfast_limit_takes_total]
  const [taken, refunded] = [units.at(name, 'taken'), units.at(name, 'refunded')]
  const [waited, pauses] = [
    metrics.holdfast_limit_wait_seconds_total.at(name),
    metrics.holdfast_limit_pauses_total.at(name),
  ]
  for (const outcome of ['granted', 'delayed', 'timed_out']) takes.declare(name, outcome)
  changes.forEach((change, index) => {
    const { waitMs = 0, ticket } = results[index] ?? {}
    if (change.kind === 'pause') pauses.value += 1
    if (change.kind === 'settle')
      (change.actual > change.cost ? taken : refunded).value += Math.abs(change.actual - change.cost)
    if (change.kind !== 'take' || (change.isProbe === true && waitMs > 0)) return
    takes.at(name, waitMs === 0 ? 'granted' : ticket === undefined ? 'timed_out' : 'delayed').value += 1
    if (waitMs === 0) taken.value += change.cost
    else if (ticket !== undefined) waited.value += waitMs / 1_000
  })
}

function declareEnqueues(metrics: ProcessSeries, queue: string, type: string): void {
  for (const outcome of ENQUEUE_OUTCOMES) metrics.holdfast_jobs_enqueued_total.declare(queue, type, outcome)
}

const isStored = (result: AckResult | undefined): boolean =>
  result !== undefined && result !== 'leaseLost' && result !== 'gone'

/** A chunk is sent again if its first write is not confirmed in time. */
const countedChunks = new WeakSet<OutputChunk>()

function countLiveOutput(metrics: ProcessSeries, id: JobId, chunks: readonly OutputChunk[]): void {
  const values = metrics.holdfast_live_output_values_total.at(queueOf(id))
  const bytes = metrics.holdfast_live_output_bytes_total.at(queueOf(id))
  for (const chunk of chunks) {
    if (countedChunks.has(chunk)) continue
    countedChunks.add(chunk)
    const { lines } = parseChunk(chunk)
    values.value += lines.length
    for (const line of lines) bytes.value += Buffer.byteLength(line)
  }
}

function countEffects(metrics: ProcessSeries, job: ClaimedJob, { entity, jobs }: CompletionEffects): void {
  for (const { queue, type } of jobs) metrics.holdfast_jobs_enqueued_total.at(queue, type, 'created').value += 1
  if (isAuxiliaryJob(job) && originOf(job.metadata)?.entity?.timer !== undefined)
    metrics.holdfast_entity_timers_fired_total.at(job.queue, job.type).value += 1
  else metrics.holdfast_entity_state_bytes_total.at(job.queue, job.type).value += sizeOf(entity?.content?.state ?? '')
}

function countDeadLetter(metrics: ProcessSeries, id: string, code: string): void {
  metrics.holdfast_dead_letters_total.at(queueOf(id), codeLabel(code)).value += 1
}

/**
 * The counters and histograms of one namespace. Clients of the previous release that share the registry call its
 * methods, so their names are fixed.
 */
export class Tally implements Meter {
  readonly #metrics: ProcessSeries
  readonly #declaredCalls = new Set<MessageType>()

  constructor(readonly bucketSeconds?: readonly number[]) {
    this.#metrics = Object.fromEntries(
      Object.entries(METRICS).flatMap(([name, { type, labels }]) => {
        if (type === 'gauge') return []
        if (name === 'holdfast_job_duration_seconds')
          return [[name, new Histogram(labels, bucketSeconds ?? JOB_DURATION_BUCKETS_S, JOB_DURATION_QUEUES_MAX)]]
        return [[name, type === 'histogram' ? new Histogram(labels, bucketSeconds) : new Counts(labels)]]
      }),
    ) as unknown as ProcessSeries
    // Series without application-defined labels exist from the start.
    for (const outcome of ['granted', 'empty']) this.#metrics.holdfast_claims_total.at(outcome)
    this.#metrics.holdfast_main_loop_blocked_seconds_total.at()
  }

  /** Starts the counters for these job types at zero. `increase()` and `rate()` ignore the first value of a series. */
  declare(jobs: readonly QueueAndType[]): void {
    const metrics = this.#metrics
    for (const { queue, type } of jobs) {
      declareEnqueues(metrics, queue, type)
      for (const outcome of ATTEMPT_OUTCOMES) metrics.holdfast_attempts_total.declare(queue, type, outcome)
      for (const outcome of ['done', 'failed']) metrics.holdfast_steps_total.declare(queue, type, outcome)
      metrics.holdfast_attempt_duration_seconds.declare(queue, type)
      metrics.holdfast_step_duration_seconds.declare(queue, type)
      for (const name of Object.values(STEP_METRICS)) metrics[name].declare(queue, type)
      metrics.holdfast_snoozes_total.declare(queue, type)
      metrics.holdfast_signals_unread_total.declare(queue, type)
      metrics.holdfast_sub_jobs_invoked_total.declare(queue, type)
      metrics.holdfast_schedules_fired_total.declare(queue, type)
      metrics.holdfast_schedules_skipped_total.declare(queue, type)
    }
    for (const queue of new Set(jobs.map((job) => job.queue))) {
      for (const code of DEAD_LETTER_CODES) metrics.holdfast_dead_letters_total.declare(queue, code)
      for (const limit of Object.values(LIMIT_LABELS)) metrics.holdfast_claims_throttled_total.declare(queue, limit)
      for (const scope of ['key', 'queue']) metrics.holdfast_rate_limit_pauses_total.declare(queue, scope)
      metrics.holdfast_job_wait_duration_seconds.declare(queue)
      metrics.holdfast_job_duration_seconds.declare(queue)
      metrics.holdfast_leases_expired_total.declare(queue)
      for (const hook of ['onDead', 'onCancelled']) metrics.holdfast_hook_jobs_enqueued_total.declare(queue, hook)
      metrics.holdfast_live_output_values_total.declare(queue)
      metrics.holdfast_live_output_bytes_total.declare(queue)
    }
  }

  /**
   * Imports attempts that finished before metrics were first requested. Only the buckets of their durations are known,
   * so the histogram sums are estimates.
   */
  begin(points: readonly SeriesPoint[]): void {
    const metrics = this.#metrics
    for (const { queue: queueName, type: typeName, numbers } of points) {
      const [queue, type] = [queueName || OTHER, typeName || OTHER]
      for (const counter of ['retried', 'recovered'] as const) {
        const count = stepTriesIn(numbers, counter)
        if (count > 0) this.stepTries({ queue, type }, counter, count)
      }
      const runBuckets = bucketsIn(numbers, 'run')
      // A point without run times only has jobs that finished without an attempt.
      if (runBuckets.length === 0) continue
      for (const outcome of SERIES_OUTCOMES) {
        const count = outcomeIn(numbers, outcome)
        if (count > 0) metrics.holdfast_attempts_total.at(queue, type, outcome).value += count
      }
      for (const { ms, count } of runBuckets) metrics.holdfast_attempt_duration_seconds.at(queue, type).add(ms, count)
      for (const { ms, count } of bucketsIn(numbers, 'wait'))
        metrics.holdfast_job_wait_duration_seconds.at(queue).add(ms, count)
    }
  }

  ended(job: ClaimedJob, ack: Ack, state: JobState, nowMs: number): void {
    if (ack.kind === 'release' && !ack.started) return
    const metrics = this.#metrics
    const { id, queue, type, waitedMs } = job
    const outcome = OUTCOMES[state] ?? 'released'
    metrics.holdfast_attempts_total.at(queue, type, outcome).value += 1
    const message = job.sequence === undefined ? undefined : originOf(job.metadata)?.entity?.message
    if (message !== undefined) metrics.holdfast_entity_messages_total.at(queue, type, message, outcome).value += 1
    if (ack.kind === 'complete' && ack.effects !== undefined) countEffects(metrics, job, ack.effects)
    metrics.holdfast_attempt_duration_seconds.at(queue, type).add(ack.durationMs)
    if (ack.kind === 'release' && ack.delayMs !== undefined) metrics.holdfast_snoozes_total.at(queue, type).value += 1
    if (waitedMs !== undefined) metrics.holdfast_job_wait_duration_seconds.at(queue).add(waitedMs)
    // The id has the time of the enqueue, so claims need not read another column. The producer's clock may be ahead.
    if (isTerminal(state)) metrics.holdfast_job_duration_seconds.at(queue).add(Math.max(0, nowMs - readUlidTime(id)))
  }

  lost({ queue, type }: ClaimedJob): void {
    this.#metrics.holdfast_attempts_total.at(queue, type, 'lost').value += 1
  }

  stepped({ queue, type }: ClaimedJob, outcome: 'done' | 'failed', ms: number): void {
    this.#metrics.holdfast_steps_total.at(queue, type, outcome).value += 1
    this.#metrics.holdfast_step_duration_seconds.at(queue, type).add(ms)
  }

  stepTries({ queue, type }: QueueAndType, counter: StepCounter, count: number): void {
    this.#metrics[STEP_METRICS[counter]].at(queue, type).value += count
  }

  signalsUnread({ queue, type }: ClaimedJob, count: number): void {
    this.#metrics.holdfast_signals_unread_total.at(queue, type).value += count
  }

  messagePostponed({ queue, type }: ClaimedJob): void {
    this.#metrics.holdfast_entity_postponements_total.at(queue, type).value += 1
  }

  blocked(ms: number): void {
    this.#metrics.holdfast_main_loop_blocked_seconds_total.at().value += ms / 1_000
  }

  asked<T extends MessageType>(type: T, request: Request<T>, pendingReply: Promise<Reply<T>>): void {
    if (!this.#declaredCalls.has(type)) {
      this.#declaredCalls.add(type)
      for (const code of OUTAGE_CODES) this.#metrics.holdfast_store_errors_total.declare(type.replace('.', '_'), code)
    }
    pendingReply.then(
      (reply) => CALL_COUNTERS[type]?.(this.#metrics, request, reply),
      (error: unknown) => {
        const code = isHoldfastError(error) ? error.code : OTHER
        if (code !== 'CLOSED') this.#metrics.holdfast_store_errors_total.at(type.replace('.', '_'), code).value += 1
      },
    )
  }

  samples(): Samples {
    return new Map(Object.entries(this.#metrics).map(([name, series]) => [name as MetricName, series.all()]))
  }
}
