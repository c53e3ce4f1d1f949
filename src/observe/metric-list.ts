/**
 * Every series that Holdfast gives to Prometheus: its name, type, labels and meaning. docs/metrics.md is made from this table.
 * No label is an id, a text of an error or a worker: each has values from a set that applications keep small, and 200 of them at most.
 */

export interface MetricKind {
  readonly type: 'counter' | 'gauge' | 'histogram'
  /** In addition to `hf_namespace` and `namespace`, which every series has. */
  readonly labels: readonly string[]
  readonly help: string
  /** `process`: what this process did or has. `store`: what all processes on the store have. */
  readonly of: 'process' | 'store'
  /** What becomes of the same series of several processes, or of several clients of one. */
  readonly joined: 'sum' | 'max' | 'min'
}

type Of<Type extends MetricKind['type']> = MetricKind & { readonly type: Type }

const kept =
  <Type extends MetricKind['type']>(type: Type, of: MetricKind['of'], joined: MetricKind['joined']) =>
  (labels: readonly string[], help: string): Of<Type> => ({ type, labels, help, of, joined })
const counter = kept('counter', 'process', 'sum')
const spans = kept('histogram', 'process', 'sum')
const own = kept('gauge', 'process', 'sum')
const shared = kept('gauge', 'store', 'max')

export const METRICS = {
  holdfast_jobs_enqueued_total: counter(
    ['queue', 'type', 'outcome'],
    'Jobs that were enqueued: created, deduplicated by their idempotency key, or refused by the rate of the queue',
  ),
  holdfast_attempts_total: counter(
    ['queue', 'type', 'outcome'],
    'Attempts that ended: completed, failed (a retry follows), dlq, cancelled, released (given back, or put away to wait), or lost (the lease was gone)',
  ),
  holdfast_attempt_duration_seconds: spans(['queue', 'type'], 'How long handlers ran, whatever came of it'),
  holdfast_job_wait_duration_seconds: spans(
    ['queue'],
    'How long jobs waited since they could run until a worker took them',
  ),
  holdfast_steps_total: counter(
    ['queue', 'type', 'outcome'],
    'Calls of steps, by the type of their job: done, or failed. Results of earlier runs, sleeps and waits do not count',
  ),
  holdfast_step_duration_seconds: spans(['queue', 'type'], 'How long calls of steps took, whatever came of them'),
  holdfast_dead_letters_total: counter(['queue', 'code'], 'Jobs that became dead letters, by the code that says why'),
  holdfast_claims_total: counter(['outcome'], 'Claims that the store answered: granted, or empty'),
  holdfast_leases_expired_total: counter(
    ['queue'],
    'Leases that ran out, of workers that died or hang, and were taken back',
  ),
  holdfast_schedules_fired_total: counter(['queue', 'type'], 'Jobs that schedules made'),
  holdfast_schedules_skipped_total: counter(
    ['queue', 'type'],
    'Ticks that schedules skipped because the previous run had not finished',
  ),
  holdfast_main_loop_blocked_seconds_total: counter([], 'How long the main loop of workers stood still'),
  holdfast_store_errors_total: counter(['call', 'code'], 'Calls to the store that failed, after all repetitions'),
  holdfast_slots: own(['state'], 'Slots of the workers: busy, free, or lost to a handler that cannot be stopped'),
  holdfast_store_up: kept(
    'gauge',
    'store',
    'min',
  )(['store'], 'Whether the store answers: 1, or 0, and then the other series of the store are missing'),
  holdfast_queue_jobs: shared(
    ['queue', 'state'],
    'Jobs that are kept, by state; above 100,000 a store may count no further',
  ),
  holdfast_queue_oldest_ready_seconds: shared(
    ['queue'],
    'How long the oldest job that could run has waited; 0: there is none',
  ),
  holdfast_queue_paused: shared(['queue'], 'Whether the queue is paused'),
  holdfast_lane_jobs: shared(['queue', 'state'], 'Deprecated alias of holdfast_queue_jobs'),
  holdfast_lane_oldest_ready_seconds: shared(['queue'], 'Deprecated alias of holdfast_queue_oldest_ready_seconds'),
  holdfast_lane_paused: shared(['queue'], 'Deprecated alias of holdfast_queue_paused'),
  holdfast_workers: shared(
    ['state'],
    'Workers of all processes: live, stopping, or silent for 15 s and not yet forgotten',
  ),
  holdfast_topic_jobs: shared(['topic'], 'Unfinished jobs of the topic'),
  holdfast_topic_partitions_active: shared(['topic'], 'Partitions of the topic that have unfinished jobs'),
  holdfast_topic_oldest_head_seconds: shared(
    ['topic'],
    'Age of the oldest job that is the first of its partition; 0: there is none',
  ),
  holdfast_stream_events: shared(['stream'], 'Events that the stream keeps'),
  holdfast_stream_lag: shared(['stream', 'group'], 'Events that are kept and that the group has not acknowledged'),
} as const satisfies Readonly<Record<`holdfast_${string}`, MetricKind>>

export type MetricName = keyof typeof METRICS

/** Upper ends of the classes of each histogram. */
export const BUCKETS_S: readonly number[] = [0.01, 0.1, 0.5, 1, 5, 30, 60, 300, 1_800]

export type Labels = Readonly<Record<string, string>>

/** One line of the text. `part`: what the name of a line of a histogram has at its end. */
export interface Sample {
  readonly labels: Labels
  readonly value: number
  readonly part?: '_bucket' | '_sum' | '_count'
}

export type Samples = ReadonlyMap<MetricName, readonly Sample[]>
