/**
 * Lists every kind of finding with its advice. `health()`, `doctor`, `explain`, the dashboard and the workers' logs all
 * take their findings from this folder, so that they agree with each other.
 */

const FREE_SPACE =
  'Delete finished jobs (holdfast purge QUEUE --state completed) and shorten their retention (keepCompleted), or add memory or disk space. On Redis, holdfast doctor shows what uses the memory.'

export const OUTAGE_ADVICE = 'To keep jobs through the outage of a service, throw RateLimited in their handler.'

export const ADVICE: Readonly<Record<Finding['kind'], string>> = {
  store_full: FREE_SPACE,
  store_nearly_full: FREE_SPACE,
  archive_off: 'Run holdfast archive on.',
  archive_restoring: 'If the command was interrupted, run holdfast archive off again, or holdfast archive on.',
  history_shortened: 'Add memory, or set a retention that fits (keepCompleted).',
  writes_refused: 'Fix the cause on the server. Holdfast continues without a restart.',
  store_unchecked: 'Check the load, the locks and the permissions of the store (holdfast doctor).',
  clock_skew: 'Synchronize both clocks with NTP: producers compute run times and deadlines from their own clocks.',
  clock_behind:
    "Correct the store's clock. If it is right, start a worker or run holdfast maintain to repair the times.",
  future_time:
    'List the scheduled jobs whose updatedAt is in the future, and start those that are late with hf.retryNow(id).',
  row_locked: 'Find the session with holdfast explain or in pg_stat_activity, and end its transaction.',
  lease_expired: 'Start a worker or run holdfast maintain to recover the job.',
  paused: 'Resume the queue when the pause is no longer needed (holdfast resume QUEUE).',
  key_paused: 'Resume the key when the pause is no longer needed: hf.resume(queue, { key }).',
  limit_paused: 'Resume the limit when the pause is no longer needed (holdfast limits NAME [--key KEY] --resume).',
  limit_backlog: 'Raise the limit if the provider allows it, or cancel the jobs that are not needed (holdfast limits).',
  no_worker: 'Start a worker for the queue, or find out why its workers stopped (holdfast workers).',
  no_handler: 'Start a worker with a handler for this job type. Until then, the job keeps its position in the queue.',
  crowded_out: 'Add workers, or give the queue its own worker.',
  worker_silent:
    "Check the worker's process and host. The lease expires automatically. If the process is running, its event loop may be blocked.",
  worker_failing: "Check the worker's log, host, configuration and release. Repair or stop the worker.",
  release_failing: 'Check the errors of the job type. Roll the release back, or stop its workers.',
  worker_problem:
    "Check the worker's log and its problems (holdfast workers). Restart the worker if the problem remains.",
  jobs_stalled: 'Run holdfast explain on the job, and check the running jobs and the logs of its workers.',
  jobs_hanging:
    'Cancel the jobs or restart their worker if they hang. Give the job type a timeout, even if it is only slow.',
  jobs_postponed:
    "Check what the job waits for, and cancel it if that will not happen. If it polls as intended, report progress with ctx.progress, or set the queue's expectedWait.",
  jobs_retrying: 'Fix the cause of the last error (holdfast explain), or cancel the job.',
  jobs_starved:
    "Add workers, or give the job type a higher priority or its own queue. If the wait is intended, set the queue's expectedWait.",
  jobs_blocked:
    "Add slots, or move the long jobs to a queue with its own workers. If the wait is intended, set the queue's expectedWait.",
  jobs_crashing:
    'Cancel the job, and find the cause in the logs of its workers. A lower maxCrashes dead-letters such jobs sooner.',
  enqueue_rejected:
    'Find the producer that floods the queue, or raise the limit (holdfast limit QUEUE --enqueue-rate). Rejected jobs are not stored, so their producers must enqueue them again.',
  parent_failed:
    'Fix the parent that failed, then redrive it, or replay it if it was cancelled. Otherwise cancel the jobs that wait for it.',
  rate_backlog: 'Raise the rate limit if possible (holdfast limit QUEUE), or cancel the jobs that are not needed.',
  sequence_blocked: 'Fix the cause, then retry or redrive the blocking job. To skip the job, remove it.',
  blob_error:
    'Check the bucket or folder and its permissions (holdfast doctor --blobs MODULE). Restore a missing blob, or cancel its job. Jobs continue without a restart.',
  growing: 'Add workers, or raise their concurrency or the limits of the queue.',
  wait_exceeded: 'Add workers, or raise the expected wait (holdfast limit QUEUE --expected-wait 1h).',
  failing: `List the errors (holdfast dlq), fix their cause, then redrive the jobs (holdfast redrive). ${OUTAGE_ADVICE}`,
  dead_letters: 'Fix the cause and redrive the jobs (holdfast redrive), or remove them.',
  machine_stuck:
    'Fix the cause, then redrive the dead letter. Until then, only another event can move the instance on.',
  machine_failed:
    'List the instances (holdfast entities NAME --status error). Fix the cause, then resume them (--resume --yes) or delete them.',
  resource_shortage: 'Add a worker that has the resource, or check the running jobs that hold it.',
  head_stuck:
    'Wait for the blocking job to finish. If it cannot succeed, fail it manually (holdfast topic fail-head) and redrive it after you fix the cause.',
  partition_unassigned:
    'Start a worker that lists the topic, or find out why its workers do not claim (holdfast workers).',
  partition_lagging:
    'Run holdfast explain on the head job. Add workers or partitions, or set the expected wait of the topic.',
  consumer_stopped:
    "Find the error in the consumer's log and fix its cause. Then call seek() to repeat or skip the event.",
  no_consumer: 'Start a consumer for the group, or delete the group if it is no longer used.',
  consumer_lagging: 'Check whether the handler hangs or fails. If it is only slow, add consumers.',
  entity_mismatch: 'Run holdfast explain on the message, and deploy a definition that can read the stored state.',
  schedule_paused: 'Resume the schedule, or remove it if it is no longer needed.',
  schedule_failed:
    'Run holdfast explain on the job and fix the cause. If the job is a dead letter, redrive or remove it.',
  schedule_held: 'Start a worker, or find out why the previous run has not finished (holdfast explain).',
  schedule_skipping: 'Make the job faster, run it less often, or change the overlap option of the schedule.',
}

/** A problem that needs a person's attention. */
export interface Finding {
  /** Identifies the problem. Later releases may add kinds. */
  readonly kind:
    | 'store_full'
    | 'store_nearly_full'
    | 'archive_off'
    | 'archive_restoring'
    | 'history_shortened'
    | 'writes_refused'
    | 'store_unchecked'
    | 'clock_skew'
    | 'clock_behind'
    | 'future_time'
    | 'row_locked'
    | 'lease_expired'
    | 'paused'
    | 'key_paused'
    | 'limit_paused'
    | 'limit_backlog'
    | 'no_worker'
    | 'no_handler'
    | 'crowded_out'
    | 'worker_silent'
    | 'worker_failing'
    | 'release_failing'
    | 'worker_problem'
    | 'jobs_stalled'
    | 'jobs_hanging'
    | 'jobs_postponed'
    | 'jobs_retrying'
    | 'jobs_starved'
    | 'jobs_blocked'
    | 'jobs_crashing'
    | 'enqueue_rejected'
    | 'parent_failed'
    | 'rate_backlog'
    | 'sequence_blocked'
    | 'blob_error'
    | 'growing'
    | 'wait_exceeded'
    | 'failing'
    | 'dead_letters'
    | 'machine_stuck'
    | 'machine_failed'
    | 'resource_shortage'
    | 'head_stuck'
    | 'partition_unassigned'
    | 'partition_lagging'
    | 'consumer_stopped'
    | 'no_consumer'
    | 'consumer_lagging'
    | 'entity_mismatch'
    | 'schedule_paused'
    | 'schedule_failed'
    | 'schedule_held'
    | 'schedule_skipping'
  /** `bad` if work has stopped or is failing, otherwise `warn`. */
  readonly level: 'bad' | 'warn'
  /** `Store`, or the affected queue, topic, worker, schedule or consumer group. */
  readonly subject: string
  /** The affected queue, topic or stream. Absent if the problem is not limited to one. */
  readonly queue?: string
  /** The job that causes the problem, if it is known. */
  readonly jobId?: string
  /** The most affected job type, if it is known. */
  readonly type?: string
  /** The name of the machine. Set only for `machine_failed`. */
  readonly machine?: string
  /** The name of the named limit. Set only for `limit_paused` and `limit_backlog`. */
  readonly limit?: string
  /** A one-line description of the problem. */
  readonly text: string
  /** How to fix the problem. */
  readonly advice: string
}

/** A finding from `hf.findings()`, with the fields that a notification needs. */
export interface ReportedFinding extends Finding {
  /**
   * Stays the same while the problem lasts, unlike `text`, `level` and `jobId`. Findings of one kind about the same
   * subject can share a key.
   */
  readonly key: string
  /** The dashboard page on which to repair the problem, such as `/queues/mail`. Append it to the dashboard's URL. */
  readonly dashboardPath: string
}

/** The result of `hf.findings()`. */
export interface FindingList extends ReadonlyArray<ReportedFinding> {
  /**
   * True if a problem may be missing from the list: a check has failed, or the scan of a huge backlog continues in the
   * next call. The property is not enumerable, so the list compares and serializes like a plain array.
   */
  readonly partial?: boolean
}

/** Creates a finding about one queue, or about the whole store if `queue` is omitted. */
export function finding(kind: Finding['kind'], level: Finding['level'], text: string, queue?: string): Finding {
  return { kind, level, subject: queue ?? 'Store', ...(queue !== undefined && { queue }), text, advice: ADVICE[kind] }
}

/** A check that has failed or has not finished is a finding, so that it never looks like a passed check. */
export const notChecked = (what: string, error?: unknown, queue?: string): Finding =>
  finding(
    'store_unchecked',
    'warn',
    `could not check ${what}${error instanceof Error ? `: ${error.message}` : ''}`,
    queue,
  )

export const bySeverity = (a: Pick<Finding, 'level'>, b: Pick<Finding, 'level'>): number =>
  Number(b.level === 'bad') - Number(a.level === 'bad')
