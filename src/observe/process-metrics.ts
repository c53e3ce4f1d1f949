/** Counts what this process does, once somebody has asked for metrics. Nothing here ever falls or asks a store. */
import type { Meter } from '../actors/kernel/meter.ts'
import type { Ack, ClaimedJob, MessageType, Reply, Request, SeriesPoint } from '../backends/protocol/index.ts'
import { queueOf } from '../backends/shared/retention.ts'
import { type ErrorCode, isHoldfastError } from '../core/errors.ts'
import { FAILURE_CLASSES, type JobState } from '../core/job.ts'
import { bucketsIn, outcomeIn, SERIES_OUTCOMES } from '../core/series.ts'
import { METRICS, type MetricName, type Samples } from './metric-list.ts'
import { Counts, Histogram, OTHER } from './series.ts'

type ProcessMetric = { [N in MetricName]: (typeof METRICS)[N]['type'] extends 'gauge' ? never : N }[MetricName]
type Kept = {
  readonly [N in ProcessMetric]: (typeof METRICS)[N]['type'] extends 'histogram' ? Histogram : Counts
}

const OUTCOMES: Readonly<Partial<Record<JobState, string>>> = {
  completed: 'completed',
  retry_wait: 'failed',
  dlq: 'dlq',
  cancelled: 'cancelled',
}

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
const OUTAGE_CODES = ['STORE_UNAVAILABLE', 'STORE_TIMEOUT', 'STORE_BUSY', 'STORE_FULL'] satisfies ErrorCode[]

/** Codes that handlers make up are not told apart. */
const known = (code: string): string => (Object.hasOwn(FAILURE_CLASSES, code) ? code : OTHER)

/** What the answers to some calls tell beside what they are for. */
const READERS: { readonly [T in MessageType]?: (kept: Kept, request: Request<T>, reply: Reply<T>) => void } = {
  'job.enqueue': (kept, { jobs }, { results }) => {
    jobs.forEach(({ queue, type }, index) => {
      const outcome = results[index]?.outcome
      if (outcome === undefined) return
      const count = kept.holdfast_jobs_enqueued_total.at(queue, type, outcome)
      if (count.value === 0) declareEnqueues(kept, queue, type)
      count.value += 1
    })
  },
  'job.ackAndClaim': (kept, { claims, acks }, { claimResults, ackResults }) => {
    acks.forEach((ack, index) => {
      if (ack.kind === 'dead' && ackResults[index] === 'applied') dead(kept, ack.id, ack.code)
    })
    claims.forEach((_, index) => {
      const { jobs = [], deadlined = [] } = claimResults[index] ?? {}
      kept.holdfast_claims_total.at(jobs.length > 0 ? 'granted' : 'empty').value += 1
      for (const id of deadlined) dead(kept, id, 'DEADLINE_EXCEEDED')
    })
  },
  'lease.reap': (kept, { decisions }, { ackResults }) => {
    decisions.forEach((decision, index) => {
      if (ackResults[index] !== 'applied' && ackResults[index] !== 'cancelled') return
      kept.holdfast_leases_expired_total.at(queueOf(decision.id)).value += 1
      if (decision.kind === 'dead') dead(kept, decision.id, decision.code)
    })
  },
  'store.maintain': (kept, _, { overdue = [], unknownDead = [] }) => {
    for (const id of overdue) dead(kept, id, 'DEADLINE_EXCEEDED')
    for (const id of unknownDead) dead(kept, id, 'UNKNOWN_JOB_TYPE')
  },
  'dependency.notify': (kept, { news }, { outcomes }) => {
    news.forEach(({ child }, index) => {
      if (outcomes[index] === 'dead') dead(kept, child, 'PARENT_LOST')
    })
  },
  'job.cancel': (kept, { ids, dead: failure }, { outcomes }) => {
    if (failure === undefined) return
    ids.forEach((id, index) => {
      if (outcomes[index] === 'cancelled') dead(kept, id, failure.code)
    })
  },
  'schedule.change': (kept, { changes }, { outcomes }) => {
    changes.forEach(({ jobs = [], skipped }, index) => {
      // Any worker can fire a schedule, so the series starts at zero even if another worker won this tick.
      const counter = skipped && kept.holdfast_schedules_skipped_total.at(skipped.queue, skipped.type)
      if (outcomes[index] !== 'applied') return
      if (skipped && counter) counter.value += skipped.count
      for (const { queue, type } of jobs) kept.holdfast_schedules_fired_total.at(queue, type).value += 1
    })
  },
}

function declareEnqueues(kept: Kept, queue: string, type: string): void {
  for (const outcome of ENQUEUE_OUTCOMES) kept.holdfast_jobs_enqueued_total.declare(queue, type, outcome)
}

function dead(kept: Kept, id: string, code: string): void {
  kept.holdfast_dead_letters_total.at(queueOf(id), known(code)).value += 1
}

export class Tally implements Meter {
  readonly #kept = Object.fromEntries(
    Object.entries(METRICS).flatMap(([name, { type, labels }]) => {
      if (type === 'gauge') return []
      return [[name, type === 'histogram' ? new Histogram(labels) : new Counts(labels)]]
    }),
  ) as unknown as Kept
  readonly #declaredCalls = new Set<MessageType>()

  constructor() {
    // What no label of others tells apart is there from the beginning.
    for (const outcome of ['granted', 'empty']) this.#kept.holdfast_claims_total.at(outcome)
    this.#kept.holdfast_main_loop_blocked_seconds_total.at()
  }

  /** Starts the counters for these job types at zero. `increase()` and `rate()` ignore the first value of a series. */
  declare(jobs: readonly QueueAndType[]): void {
    const kept = this.#kept
    for (const { queue, type } of jobs) {
      declareEnqueues(kept, queue, type)
      for (const outcome of ATTEMPT_OUTCOMES) kept.holdfast_attempts_total.declare(queue, type, outcome)
      for (const outcome of ['done', 'failed']) kept.holdfast_steps_total.declare(queue, type, outcome)
      kept.holdfast_attempt_duration_seconds.declare(queue, type)
      kept.holdfast_step_duration_seconds.declare(queue, type)
      kept.holdfast_schedules_fired_total.declare(queue, type)
      kept.holdfast_schedules_skipped_total.declare(queue, type)
    }
    for (const queue of new Set(jobs.map((job) => job.queue))) {
      for (const code of DEAD_LETTER_CODES) kept.holdfast_dead_letters_total.declare(queue, code)
      kept.holdfast_job_wait_duration_seconds.declare(queue)
      kept.holdfast_leases_expired_total.declare(queue)
    }
  }

  /** Takes over what ended before anybody asked. Of spans only their classes are known, so their sums are estimates. */
  begin(points: readonly SeriesPoint[]): void {
    const kept = this.#kept
    for (const { queue: queueName, type: typeName, numbers } of points) {
      const [queue, type] = [queueName || OTHER, typeName || OTHER]
      const ran = bucketsIn(numbers, 'run').filter(({ count }) => count > 0)
      // Others have ended jobs without an attempt.
      if (ran.length === 0) continue
      for (const outcome of SERIES_OUTCOMES) {
        const count = outcomeIn(numbers, outcome)
        if (count > 0) kept.holdfast_attempts_total.at(queue, type, outcome).value += count
      }
      for (const { ms, count } of ran) kept.holdfast_attempt_duration_seconds.at(queue, type).add(ms, count)
      for (const { ms, count } of bucketsIn(numbers, 'wait'))
        if (count > 0) kept.holdfast_job_wait_duration_seconds.at(queue).add(ms, count)
    }
  }

  ended({ queue, type, waitedMs }: ClaimedJob, ack: Ack, state: JobState): void {
    if (ack.kind === 'release' && !ack.started) return
    const kept = this.#kept
    kept.holdfast_attempts_total.at(queue, type, OUTCOMES[state] ?? 'released').value += 1
    kept.holdfast_attempt_duration_seconds.at(queue, type).add(ack.durationMs)
    if (waitedMs !== undefined) kept.holdfast_job_wait_duration_seconds.at(queue).add(waitedMs)
  }

  lost({ queue, type }: ClaimedJob): void {
    this.#kept.holdfast_attempts_total.at(queue, type, 'lost').value += 1
  }

  stepped({ queue, type }: ClaimedJob, outcome: 'done' | 'failed', ms: number): void {
    this.#kept.holdfast_steps_total.at(queue, type, outcome).value += 1
    this.#kept.holdfast_step_duration_seconds.at(queue, type).add(ms)
  }

  blocked(ms: number): void {
    this.#kept.holdfast_main_loop_blocked_seconds_total.at().value += ms / 1_000
  }

  asked<T extends MessageType>(type: T, request: Request<T>, answer: Promise<Reply<T>>): void {
    if (!this.#declaredCalls.has(type)) {
      this.#declaredCalls.add(type)
      for (const code of OUTAGE_CODES) this.#kept.holdfast_store_errors_total.declare(type.replace('.', '_'), code)
    }
    answer.then(
      (reply) => READERS[type]?.(this.#kept, request, reply),
      (error: unknown) => {
        const code = isHoldfastError(error) ? error.code : OTHER
        if (code !== 'CLOSED') this.#kept.holdfast_store_errors_total.at(type.replace('.', '_'), code).value += 1
      },
    )
  }

  samples(): Samples {
    return new Map(Object.entries(this.#kept).map(([name, series]) => [name as MetricName, series.all()]))
  }
}
