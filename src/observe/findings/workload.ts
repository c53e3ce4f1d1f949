/**
 * Derives findings, the problems that need an operator's attention, from the state of queues, workers, topics and
 * schedules.
 */

import {
  KEY_WAITING_MAX,
  type KeyUsage,
  type Pause,
  type QueuePolicy,
  type SeriesBucket,
} from '../../backends/protocol/index.ts'
import type { JobState } from '../../core/job.ts'
import { outcomeIn, quantileIn } from '../../core/series.ts'
import { mayRun } from '../../core/worker-handlers.ts'
import type { TopicInfo } from '../../definitions/topic.ts'
import type { ScheduleInfo } from '../../rules/schedules/schedule-info.ts'
import type { ListedWorker } from '../../worker/worker-list.ts'
import { formatDuration, formatNumber, listNames } from '../explain/wording.ts'
import { exceededWait, isAboutWaiting, isWaitExpected } from './expected-wait.ts'
import { type Attempts, attemptsIn, FAILING, isMild, recentMinutes, recentTotals } from './failure-level.ts'
import { ADVICE, bySeverity, type Finding, OUTAGE_ADVICE } from './finding.ts'
import {
  describeLoading,
  describePaused,
  GRACE_MS,
  isAcceptingJobs,
  isOverdue,
  isSkipping,
  LOADING_ADVICE,
  LONG_WAIT_MS,
  PAUSED_ADVICE,
  partitionHealth,
  pausedWorkers,
  workersServing,
} from './rules.ts'
import {
  byQueue,
  failedCount,
  finishedCount,
  slotTime,
  sumBuckets,
  sumByType,
  typesFinishedSince,
  withMostSlotTime,
} from './series-totals.ts'
import { hasFailingSteps, unrecoveredTries } from './step-retries.ts'
import { withWaitingTakes } from './waiting-takes.ts'
import { problemFindings } from './worker-problems.ts'

/** `isMore` means that the store stopped counting. */
type Count = { readonly count: number; readonly isMore: boolean }

/** The fields of the dashboard's queue row that the rules read. */
interface QueueRow {
  readonly queue: string
  readonly counts: Readonly<Record<JobState, Count & { readonly replayed?: number }>>
  readonly ready: Count
  readonly oldestReadyMs: number | null
  readonly policy: QueuePolicy
  readonly workers: number
  readonly slots: number
  readonly isCrowdedOut: boolean
  readonly growth: number | null
  readonly nextStartInMs?: number
}

type QueueSeries = ReturnType<typeof byQueue>

type PausedKeys = { readonly queue: string; readonly keys: readonly KeyUsage[]; readonly isPartial: boolean }

export interface FindingInputs {
  readonly nowMs: number
  readonly queues: readonly QueueRow[]
  readonly workers: readonly ListedWorker[]
  /** Returns the number of running jobs that a worker has leased. */
  readonly leasedBy: (worker: ListedWorker) => number
  /** One bucket per minute for the last hour. */
  readonly minutes: readonly SeriesBucket[]
  readonly pausedKeys: readonly PausedKeys[]
  readonly topics: readonly TopicInfo[]
  readonly schedules: readonly ScheduleInfo[]
  /** The findings of `dead-letters.ts`, `blocked-jobs.ts` and `stalled-jobs.ts`. */
  readonly aboutJobs?: readonly Finding[]
}

/** A grace period, so that a restart or deployment is not reported as a missing worker. */
const NO_WORKER_MS = 10_000
const GROWING = { jobs: 100, perSecond: 0.2, oldestMs: 60_000, slowOldestMs: 600_000 } as const

/** Longer than the longest backoff of the default retry policy. */
const RETRY_WINDOW_MS = 1_200_000

const NAMES_SHOWN = 3

/** A finding is left out if its queue has a finding of the other kind, which describes the same problem. */
const COVERED_BY: Partial<Record<Finding['kind'], Finding['kind']>> = {
  dead_letters: 'failing',
  crowded_out: 'resource_shortage',
  jobs_hanging: 'jobs_stalled',
  jobs_blocked: 'jobs_hanging',
  jobs_retrying: 'failing',
  wait_exceeded: 'no_worker',
  partition_lagging: 'jobs_stalled',
  partition_unassigned: 'jobs_stalled',
}

/** A finding that only names the same job must not replace `jobs_stalled`, which can fail `doctor`. */
const explainsStall = (kind: Finding['kind']): boolean =>
  !['jobs_stalled', 'schedule_failed', 'entity_mismatch'].includes(kind) && COVERED_BY[kind] !== 'jobs_stalled'

/** Among findings of the same level, a higher `weight` (usually the number of affected jobs) is listed first. */
type WeightedFinding = Omit<Finding, 'advice'> & { readonly weight: number; readonly advice?: string }

export function workloadFindings(inputs: FindingInputs): readonly Finding[] {
  const series = byQueue(inputs.minutes)
  const acrossQueues = failingAcrossQueues(inputs, series)
  const candidates: readonly WeightedFinding[] = [
    ...inputs.queues.flatMap((row) => queueFindings(row, { ...inputs, minutes: series.get(row.queue) ?? [] })),
    ...(acrossQueues.length > 0
      ? acrossQueues
      : inputs.queues.flatMap((row) => deadLetterFindings(row, series.get(row.queue) ?? [], inputs.nowMs))),
    ...inputs.queues
      .filter((row) => !hasOnlyPausedKeys(row, inputs))
      .flatMap(exceededWait)
      .map((each) => ({ ...each, weight: 0 })),
    ...inputs.pausedKeys.flatMap((paused) => pausedKeyFindings(paused, inputs.nowMs)),
    ...inputs.workers.flatMap((worker) => workerFindings(worker, inputs)),
    ...problemFindings(inputs.workers).map((each) => ({ ...each, weight: 1 })),
    ...inputs.topics.flatMap(topicFindings),
    ...inputs.schedules.flatMap((schedule) => overdueSchedule(schedule, inputs)),
    ...inputs.schedules.flatMap((schedule) => skippedTicks(schedule, inputs.nowMs)),
    ...(inputs.aboutJobs ?? []).map((each) => ({ ...each, weight: 0 })),
  ]
  const onTime = new Set<string | undefined>(inputs.queues.filter(isWaitExpected).map(({ queue }) => queue))
  const findings = candidates.filter((each) => !(onTime.has(each.queue) && isAboutWaiting(each)))
  const isCovered = ({ kind, queue }: WeightedFinding): boolean =>
    kind in COVERED_BY && findings.some((other) => other.kind === COVERED_BY[kind] && (other.queue ?? queue) === queue)
  const hasBetterFinding = ({ kind, queue, jobId }: WeightedFinding): boolean =>
    kind === 'jobs_stalled'
      ? findings.some((other) => other.jobId === jobId && explainsStall(other.kind))
      : kind === 'no_handler' &&
        jobId !== undefined &&
        findings.some((other) => other.kind === kind && other.queue === queue && other.jobId === undefined)
  return findings
    .filter((each) => !isCovered(each) && !hasBetterFinding(each))
    .sort((a, b) => bySeverity(a, b) || b.weight - a.weight || (a.subject < b.subject ? -1 : 1))
    .map(({ weight: _weight, ...finding }) => ({ ...finding, advice: finding.advice ?? ADVICE[finding.kind] }))
    .map((finding) => withWaitingTakes(finding, inputs.workers))
}

const jobCount = ({ count, isMore }: Count): string =>
  `${formatNumber(count)}${isMore ? '+' : ''} ${count === 1 ? 'job' : 'jobs'}`
const nameList = (names: readonly string[]): string => listNames(names, ', ', NAMES_SHOWN)
const backlogText = ({ ready, oldestReadyMs }: Pick<QueueRow, 'ready' | 'oldestReadyMs'>): string =>
  `${jobCount(ready)} ready, oldest ${formatDuration(oldestReadyMs ?? 0)}`

export const countWaiting = (keys: readonly KeyUsage[], isPartial: boolean): Count => ({
  count: keys.reduce((sum, { waiting }) => sum + waiting, 0),
  isMore: isPartial || keys.some(({ waiting }) => waiting >= KEY_WAITING_MAX),
})

/** More workers would not start these jobs, and an autoscaler may have stopped the last worker for that reason. */
const hasOnlyPausedKeys = (row: QueueRow, inputs: FindingInputs): boolean =>
  row.ready.count > 0 && countPaused(row, inputs).count >= row.ready.count

const countPaused = ({ queue }: QueueRow, { pausedKeys }: FindingInputs): Count =>
  countWaiting(pausedKeys.find((paused) => paused.queue === queue)?.keys ?? [], false)

/** `inputs.minutes` must contain only this queue. If the queue cannot run at all, that is its only finding. */
function queueFindings(row: QueueRow, inputs: FindingInputs): readonly WeightedFinding[] {
  const { queue, ready, policy, oldestReadyMs, workers } = row
  const hasReady = ready.count > 0
  const oldestMs = oldestReadyMs ?? 0
  if (hasReady && policy.paused) return [pausedFinding(row, inputs.nowMs)]
  if (isWaitExpected(row) || hasOnlyPausedKeys(row, inputs)) return failureFindings(row, inputs)
  if (hasReady && workers === 0) return oldestMs < NO_WORKER_MS ? [] : [noWorkerFinding(row, inputs.workers)]
  if (!hasReady && workers === 0 && !policy.paused && countRetrying(row, inputs.minutes) > 0)
    return retriesWithoutWorker(row, inputs.workers)
  if (hasReady && row.isCrowdedOut && typesFinishedSince(inputs.minutes, queue, inputs.nowMs - GRACE_MS).size === 0)
    return [starvedFinding(row, inputs.workers)]
  const unhandled = hasReady ? missingHandlerFindings(row, inputs) : []
  return [
    ...(isGrowing(row, countPaused(row, inputs)) ? [growingFinding(row, inputs, unhandled[0])] : []),
    ...unhandled,
    ...failureFindings(row, inputs),
  ]
}

/** A queue of slow jobs can be overloaded without ever growing quickly, so any growth counts once the wait is long. */
function isGrowing({ growth, ready, oldestReadyMs }: QueueRow, paused: Count): boolean {
  // The backlog of paused keys has its own finding. If it is too long to count, it may be all of the growth.
  if (growth === null || growth <= 0 || paused.isMore || ready.count - paused.count < GROWING.jobs) return false
  return (oldestReadyMs ?? 0) >= (growth >= GROWING.perSecond ? GROWING.oldestMs : GROWING.slowOldestMs)
}

function growingFinding(
  row: QueueRow,
  { minutes, nowMs }: FindingInputs,
  unhandled?: WeightedFinding,
): WeightedFinding {
  const { queue, ready } = row
  const growthRate = formatNumber(Number((row.growth ?? 0).toPrecision(2)))
  const text = `backlog is growing by ${growthRate} jobs/s${concurrencyLimitText(row)}; ${backlogText(row)}`
  const finding = { level: 'warn', kind: 'growing', subject: queue, queue, weight: ready.count, text } as const
  // Jobs that no worker can run pile up however fast the other types are.
  if (unhandled !== undefined) return { ...finding, advice: unhandled.advice ?? ADVICE.no_handler }
  const { rate } = row.policy
  if (rate !== null && row.nextStartInMs !== undefined) {
    const limit = `the queue is at its rate limit of ${formatNumber(rate.limit)} per ${formatDuration(rate.perMs)}`
    return { ...finding, text: `${text}; ${limit}`, advice: ADVICE.rate_backlog }
  }
  const recent = recentMinutes(minutes, nowMs)
  const busiest = withMostSlotTime(sumByType(recent))
  if (busiest === undefined) return finding
  const { type, numbers } = busiest
  const percent = Math.round((100 * slotTime(numbers)) / slotTime(sumBuckets(recent)))
  const runMs = quantileIn(numbers, 'run', 0.95) ?? 0
  const runTime = runMs < 1_000 ? `${Math.ceil(runMs)} ms` : formatDuration(runMs)
  const usage = `${type} uses about ${percent}% of the slot time, with a p95 run time of ${runTime}`
  const advice = `Check first whether ${type} has become slower. If it waits for an overloaded database or service, more workers make that worse. Otherwise, add workers, or raise their concurrency or the limits of the queue.`
  return { ...finding, type, text: `${text}; ${usage}`, advice }
}

function pauseText(pause: Pause | null | undefined, nowMs: number): string {
  if (pause == null) return 'paused'
  const by = pause.by ? ` by ${pause.by}` : ''
  const reason = pause.reason ? `: “${pause.reason}”` : ''
  const end = pause.until === undefined ? '' : `; resumes in ${formatDuration(Math.max(0, pause.until - nowMs))}`
  return `paused for ${formatDuration(nowMs - pause.since)}${by}${reason}${end}`
}

const pauseLevel = (oldestReadyMs: number | null): Finding['level'] =>
  (oldestReadyMs ?? 0) >= LONG_WAIT_MS ? 'bad' : 'warn'

function pausedKeyFindings({ queue, keys, isPartial }: PausedKeys, nowMs: number): readonly WeightedFinding[] {
  const [first] = keys
  if (first === undefined) return []
  const ready = countWaiting(keys, isPartial)
  const oldestReadyMs = Math.max(...keys.map((usage) => usage.oldestReadyMs ?? 0))
  const status =
    keys.length === 1
      ? `key ${first.key} has been ${pauseText(first.pause, nowMs)}`
      : `keys ${nameList(keys.map(({ key }) => key))} are paused`
  const text = `${status}; ${backlogText({ ready, oldestReadyMs })}`
  // A timed pause, such as that of `RateLimited`, ends without an operator.
  const untimed = keys.filter(({ pause }) => pause?.until === undefined)
  const level = pauseLevel(Math.max(0, ...untimed.map((usage) => usage.oldestReadyMs ?? 0)))
  return [{ level, kind: 'key_paused', subject: queue, queue, weight: ready.count, text }]
}

function pausedFinding(row: QueueRow, nowMs: number): WeightedFinding {
  const { queue, policy, ready, oldestReadyMs } = row
  const level = pauseLevel(oldestReadyMs)
  const text = `${pauseText(policy.pause, nowMs)}; ${backlogText(row)}`
  return { level, kind: 'paused', subject: queue, queue, weight: ready.count, text }
}

function starvedFinding(row: QueueRow, workers: readonly ListedWorker[]): WeightedFinding {
  const { queue, slots, ready } = row
  const hasFreeSlot = workersServing(queue, workers).some((worker) => worker.running < worker.concurrency)
  const exhausted = hasFreeSlot ? 'the resources or the concurrency of its handlers' : `all ${slots} worker slots`
  const text = `other queues are using ${exhausted}; ${backlogText(row)}`
  return { level: 'warn', kind: 'crowded_out', subject: queue, queue, weight: ready.count, text }
}

/** An upper bound of the jobs that wait for a retry. A store counts the backoff of a step as a scheduled job. */
const countRetrying = ({ counts }: QueueRow, minutes: readonly SeriesBucket[]): number =>
  counts.retry_wait.count + Math.min(counts.scheduled.count, unrecoveredTries(sumBuckets(minutes)))

/** Warns before the retries are due. Once they are due, they count as ready. */
function retriesWithoutWorker(row: QueueRow, workers: readonly ListedWorker[]): readonly WeightedFinding[] {
  const { retry_wait: failed } = row.counts
  const queueWorker = workers.find((worker) => worker.queues.includes(row.queue))
  if (queueWorker !== undefined && queueWorker.lastBeatMs < NO_WORKER_MS) return []
  const finding = noWorkerFinding(row, workers, `${failed.count > 0 ? jobCount(failed) : 'steps are'} waiting to retry`)
  return [{ ...finding, level: 'warn', weight: failed.count }]
}

/** Workers that scale from zero get a minute to start. Their jobs can be counted before their heartbeats are read. */
const coldStartLevel = ({ oldestReadyMs, counts }: QueueRow): Finding['level'] =>
  (oldestReadyMs ?? 0) < GRACE_MS + (counts.running.count > 0 ? NO_WORKER_MS : 0) ? 'warn' : 'bad'

function noWorkerFinding(
  row: QueueRow,
  workers: readonly ListedWorker[],
  pending = `${jobCount(row.ready)} ready`,
): WeightedFinding {
  const { queue, ready } = row
  const finding = { level: coldStartLevel(row), kind: 'no_worker', subject: queue, queue, weight: ready.count } as const
  const loading = workers.find(({ isLoading, queues }) => isLoading && queues.includes(queue))
  if (loading !== undefined)
    return { ...finding, text: `${describeLoading(loading)}; ${pending}`, advice: LOADING_ADVICE }
  const paused = pausedWorkers(workers).filter(({ queues }) => queues.includes(queue))
  if (paused.length > 0) return { ...finding, text: `${describePaused(paused)}; ${pending}`, advice: PAUSED_ADVICE }
  const queueWorker = workers.find((worker) => worker.queues.includes(queue))
  const text = `no live worker${queueWorker === undefined ? '' : `; ${describeInactiveWorker(queueWorker)}`}; ${pending}`
  return { ...finding, text }
}

const describeInactiveWorker = ({ id, isAlive, lastBeatMs }: ListedWorker): string =>
  isAlive ? `${id} is stopping` : `${id} sent its last heartbeat ${formatDuration(lastBeatMs)} ago`

const concurrencyLimitText = ({ policy: { maxInFlight }, counts }: QueueRow): string =>
  maxInFlight !== null && counts.running.count >= maxInFlight ? `, at its concurrency limit of ${maxInFlight}` : ''

/**
 * Reports job types that ran within the last hour but that no live worker handles now. The usual cause is a
 * deployment that lacks the handler.
 */
function missingHandlerFindings(row: QueueRow, inputs: FindingInputs): readonly WeightedFinding[] {
  const { queue, ready } = row
  const { workers, minutes } = inputs
  const active = workersServing(queue, workers)
  const unhandled = sumByType(minutes)
    .filter(({ type }) => !active.some((worker) => mayRun(worker, { queue, type })))
    .map(({ type }) => type)
  if (unhandled.length === 0) return []
  const text = `no live worker has a handler for ${nameList(unhandled)}, which ran in the last hour; ${jobCount(ready)} ready`
  const finding = { level: 'bad', kind: 'no_handler', subject: queue, queue, weight: ready.count, text } as const
  const paused = pausedWorkers(workers).filter((worker) => unhandled.every((type) => mayRun(worker, { queue, type })))
  if (paused.length > 0) return [{ ...finding, text: `${text}; ${describePaused(paused)}`, advice: PAUSED_ADVICE }]
  const loading = workers.find(
    (worker) => worker.isLoading && unhandled.every((type) => mayRun(worker, { queue, type })),
  )
  if (loading === undefined) return [finding]
  return [
    { ...finding, level: coldStartLevel(row), text: `${text}; ${describeLoading(loading)}`, advice: LOADING_ADVICE },
  ]
}

/** Where the errors of a `failing` finding are. `retried` means that no job is left in a failed state. */
export type ErrorSource = 'steps' | 'retries' | 'dead_letters' | 'retried'

const FAILING_ADVICE: Readonly<Record<ErrorSource, string>> = {
  steps:
    'List the jobs (holdfast jobs --waiting-for backoff), and fix the cause of their error (holdfast explain). Then end the backoffs (holdfast retry --all --waiting-for backoff), and redrive any dead letters.',
  retries: `List the jobs (holdfast jobs --state retry_wait), and fix the cause of their error (holdfast explain). The jobs retry by themselves. Redrive any that become dead letters. ${OUTAGE_ADVICE}`,
  dead_letters: ADVICE.failing,
  retried:
    "No failed job is waiting now. If the failures have stopped, this finding ends by itself. Otherwise, find the errors under Top errors on the dashboard or in the workers' logs.",
}

/** Selects the place that has most of the recent failures of these queues. `series` has the minutes of each queue. */
function errorSource(rows: readonly QueueRow[], series: QueueSeries, nowMs: number): ErrorSource {
  let [inBackoff, retrying, dead] = [0, 0, 0]
  for (const row of rows) {
    const { retry_wait: retries, dlq } = row.counts
    const recent = recentMinutes(series.get(row.queue) ?? [], nowMs)
    inBackoff += countRetrying(row, recent) - retries.count
    retrying += retries.count
    dead += Math.min(dlq.count - (dlq.replayed ?? 0), outcomeIn(sumBuckets(recent), 'dlq'))
  }
  if (inBackoff > Math.max(retrying, dead)) return 'steps'
  if (retrying > dead) return 'retries'
  return dead > 0 ? 'dead_letters' : 'retried'
}

const failingAdvice = (row: QueueRow, minutes: readonly SeriesBucket[], nowMs: number): string =>
  FAILING_ADVICE[errorSource([row], new Map([[row.queue, minutes]]), nowMs)]

const recentAttempts = (minutes: readonly SeriesBucket[], nowMs: number): Attempts =>
  attemptsIn(recentTotals(minutes, nowMs))

/** The jobs that are ready or wait for a retry. A count that the store has capped may be any number. */
const countPending = (row: QueueRow, minutes: readonly SeriesBucket[]): number =>
  row.ready.isMore || row.counts.retry_wait.isMore ? Infinity : countRetrying(row, minutes) + row.ready.count

const isFailing = ({ total, failed }: Attempts): boolean =>
  failed >= FAILING.attempts && failed >= FAILING.share * total

function failureFinding(subject: string, { total, failed, steps }: Attempts): WeightedFinding {
  const text = `${formatNumber(failed)} of ${formatNumber(total)} ${steps > 0 ? 'attempts and step tries' : 'attempts'} failed in the last ${formatDuration(FAILING.withinMs)}`
  return { level: 'bad', kind: 'failing', subject, weight: failed, text }
}

/** True if the failures have stopped, jobs have completed, and no retry or open dead letter remains of them. */
function isRepaired(row: QueueRow, minutes: readonly SeriesBucket[], nowMs: number): boolean {
  const { counts } = row
  const sum = recentTotals(minutes, nowMs)
  const hasDeadLetters = outcomeIn(sum, 'dlq') > 0 && counts.dlq.count > (counts.dlq.replayed ?? 0)
  const hasRetries = countRetrying(row, recentMinutes(minutes, nowMs)) > 0
  if (hasRetries || hasDeadLetters || outcomeIn(sum, 'completed') === 0) return false
  const latest = sumBuckets(minutes.filter(({ at }) => at + 60_000 > nowMs - GRACE_MS))
  const dead = outcomeIn(sum, 'dlq')
  // An outage that went on would have left new retries or open dead letters, so a redrive needs no quiet minute.
  const isRedriven = dead > 0 && Math.min(counts.dlq.replayed ?? 0, outcomeIn(latest, 'completed')) >= dead
  return isRedriven || failedCount(latest) + unrecoveredTries(latest) === 0
}

/**
 * True if retries absorb the failures: the queue has lost no job, and its last two active minutes completed more jobs
 * than are still pending. In an outage, the completions stop or the retries pile up.
 */
function isKeepingUp(row: QueueRow, minutes: readonly SeriesBucket[], nowMs: number): boolean {
  if (outcomeIn(recentTotals(minutes, nowMs), 'dlq') > 0) return false
  const pending = countPending(row, recentMinutes(minutes, nowMs))
  return outcomeIn(recentTotals(minutes.slice(-2), nowMs), 'completed') > pending
}

/** Backoff thins out the attempts of a broken job type, so the queue's other types would soon hide it. */
function failingTypes(
  { queue, counts }: QueueRow,
  minutes: readonly SeriesBucket[],
  nowMs: number,
): readonly WeightedFinding[] {
  if (counts.retry_wait.count === 0) return []
  const recent = minutes.filter(({ at }) => at >= nowMs - RETRY_WINDOW_MS)
  const failuresInARow = new Map<string, number>()
  for (const { type, numbers } of recent.flatMap((minute) => sumByType([minute]))) {
    const failures = (failuresInARow.get(type) ?? 0) + outcomeIn(numbers, 'failed')
    failuresInARow.set(type, outcomeIn(numbers, 'completed') > 0 ? 0 : failures)
  }
  const types = [...failuresInARow].flatMap(([type, failures]) => (failures >= FAILING.attempts ? type : []))
  if (types.length === 0) return []
  const text = `all recent attempts of ${nameList(types)} failed`
  return [{ level: 'warn', kind: 'failing', subject: queue, queue, weight: counts.retry_wait.count, text }]
}

/** Reports a type with a failing step, which the completions of the queue's other jobs would hide. */
function failingSteps(
  { queue }: QueueRow,
  minutes: readonly SeriesBucket[],
  nowMs: number,
): readonly WeightedFinding[] {
  const types = sumByType(recentMinutes(minutes, nowMs)).filter(({ numbers }) => hasFailingSteps(numbers))
  if (types.length === 0) return []
  const weight = types.reduce((sum, { numbers }) => sum + unrecoveredTries(numbers), 0)
  const text = `${formatNumber(weight)} step tries of ${nameList(types.map(({ type }) => type))} failed in the last ${formatDuration(FAILING.withinMs)} and have not recovered`
  return [{ level: 'warn', kind: 'failing', subject: queue, queue, weight, text }]
}

function failureFindings(row: QueueRow, { minutes, nowMs }: FindingInputs): readonly WeightedFinding[] {
  const findings = failuresOf(row, minutes, nowMs)
  return findings.map((each) => ({ ...each, advice: failingAdvice(row, minutes, nowMs) }))
}

function failuresOf(row: QueueRow, minutes: readonly SeriesBucket[], nowMs: number): readonly WeightedFinding[] {
  const attempts = recentAttempts(minutes, nowMs)
  if (!isFailing(attempts))
    return [...failingTypes(row, minutes, nowMs), ...failingSteps(row, minutes, nowMs)].slice(0, 1)
  if (isRepaired(row, minutes, nowMs)) return []
  const level = isKeepingUp(row, minutes, nowMs) || isMild(minutes, countPending(row, minutes), nowMs) ? 'warn' : 'bad'
  return [{ ...failureFinding(row.queue, attempts), level, queue: row.queue }]
}

/**
 * Reports low-volume queues, which never reach the `FAILING.attempts` threshold. The finding clears when the dead
 * letters are removed or their replays complete.
 */
function deadLetterFindings(
  row: QueueRow,
  minutes: readonly SeriesBucket[],
  nowMs: number,
): readonly WeightedFinding[] {
  const { queue, counts } = row
  if (counts.dlq.count === 0 || isFailing(recentAttempts(minutes, nowMs))) return []
  const sum = recentTotals(minutes, nowMs)
  const [dead, total] = [outcomeIn(sum, 'dlq'), finishedCount(sum)]
  if (dead <= FAILING.share * total) return []
  const text = `${dead} of ${total} ${total === 1 ? 'job' : 'jobs'} dead-lettered in the last ${formatDuration(FAILING.withinMs)}`
  const advice = failingAdvice(row, minutes, nowMs)
  return [{ level: 'warn', kind: 'failing', subject: queue, queue, weight: dead, text, advice }]
}

/** Reports failures that are spread over so many queues that no single queue reaches the threshold. */
function failingAcrossQueues(inputs: FindingInputs, series: QueueSeries): readonly WeightedFinding[] {
  const { nowMs } = inputs
  const queues = queuesBelowThreshold(inputs, series)
  const sumOf = (count: (queue: (typeof queues)[number]) => number): number =>
    queues.reduce((sum, queue) => sum + count(queue), 0)
  const sumField = (field: keyof Attempts): number => sumOf((queue) => queue.attempts[field])
  const attempts = { total: sumField('total'), failed: sumField('failed'), steps: sumField('steps') }
  if (!isFailing(attempts)) return []
  const names = new Set(queues.map(({ row }) => row.queue))
  const minutes = inputs.minutes
    .map(({ at, points }) => ({ at, points: points.filter(({ queue }) => names.has(queue)) }))
    .filter(({ points }) => points.length > 0)
  const pending = sumOf(({ row }) => countPending(row, series.get(row.queue) ?? []))
  const level = isMild(minutes, pending, nowMs) ? 'warn' : 'bad'
  const advice = FAILING_ADVICE[errorSourceOf(undefined, inputs, series)]
  return [{ ...failureFinding(`Across ${formatNumber(queues.length)} queues`, attempts), level, advice }]
}

const queuesBelowThreshold = ({ queues, nowMs }: FindingInputs, series: QueueSeries) =>
  queues
    .map((row) => ({ row, attempts: recentAttempts(series.get(row.queue) ?? [], nowMs) }))
    .filter(({ attempts }) => attempts.total > 0 && !isFailing(attempts))

/** Where the errors of the `failing` finding about this queue are, or those of the finding across queues. */
export function errorSourceOf(queue: string | undefined, inputs: FindingInputs, series: QueueSeries): ErrorSource {
  const rows =
    queue === undefined
      ? queuesBelowThreshold(inputs, series).map(({ row }) => row)
      : inputs.queues.filter((row) => row.queue === queue)
  return errorSource(rows, series, inputs.nowMs)
}

function workerFindings(worker: ListedWorker, { workers, leasedBy }: FindingInputs): readonly WeightedFinding[] {
  const { id, isAlive, lastBeatMs } = worker
  const running = isAlive ? 0 : leasedBy(worker)
  if (running === 0) return []
  const when =
    workers.some(isAcceptingJobs) || pausedWorkers(workers).length > 0
      ? 'after lease expiry'
      : 'by the next worker that starts'
  const text = `no heartbeat for ${formatDuration(lastBeatMs)}; ${running} running ${running === 1 ? 'job' : 'jobs'} will be recovered ${when}`
  return [{ level: 'warn', kind: 'worker_silent', subject: id, weight: running, text }]
}

function topicFindings({ topic, partitions }: TopicInfo): readonly WeightedFinding[] {
  return partitions.flatMap((info): readonly WeightedFinding[] => {
    const { partition, depth, head } = info
    if (head === null || partitionHealth(info) !== 'blocked') return []
    const blockedJobs = jobCount({ count: depth - 1, isMore: false })
    const text = `partition ${partition} is blocked by a job that keeps failing (enqueued ${formatDuration(head.ageMs)} ago); ${blockedJobs} behind it`
    return [{ level: 'bad', kind: 'head_stuck', subject: topic, queue: topic, jobId: head.id, weight: depth, text }]
  })
}

function overdueSchedule(schedule: ScheduleInfo, { nowMs, workers }: FindingInputs): readonly WeightedFinding[] {
  const { id, nextAt } = schedule
  if (nextAt === null || !isOverdue(schedule, nowMs)) return []
  const reason =
    workers.some(isAcceptingJobs) || pausedWorkers(workers).length > 0
      ? 'the previous run has not finished'
      : 'schedules need a live worker, and there is none'
  const text = `overdue by ${formatDuration(nowMs - nextAt)}; ${reason}`
  return [{ level: 'warn', kind: 'schedule_held', subject: id, weight: 1, text }]
}

function skippedTicks(schedule: ScheduleInfo, nowMs: number): readonly WeightedFinding[] {
  const { id, skipped, lastSkippedAt } = schedule
  if (lastSkippedAt === null || !isSkipping(schedule, nowMs)) return []
  const text = `skipped a run ${formatDuration(nowMs - lastSkippedAt)} ago because the previous run had not finished; ${formatNumber(skipped)} skipped in total`
  return [{ level: 'warn', kind: 'schedule_skipping', subject: id, weight: 1, text }]
}
