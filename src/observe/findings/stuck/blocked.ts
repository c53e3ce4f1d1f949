/**
 * Finds the ready jobs that are usually prompt, but now wait for a slot: behind long jobs, or behind a flood of another
 * type. The jobs in the slots may be healthy, so their progress and their timeouts do not matter here.
 */
import { SERIES_BUCKETS, type SeriesBucket, type StoredJob } from '../../../backends/protocol/index.ts'
import { outcomeIn, quantileIn, type SeriesNumbers } from '../../../core/series.ts'
import { STUCK_MS, typeKey } from '../../../core/suspect-jobs.ts'
import { batchesOf, groupBy } from '../../../core/values/chunks.ts'
import { mayRun } from '../../../core/worker-handlers.ts'
import type { ListedWorker } from '../../../worker/worker-list.ts'
import { blockersOf } from '../../explain/blockers.ts'
import { formatDuration } from '../../explain/wording.ts'
import { readQueueUsage } from '../queue-usage.ts'
import { LONG_WAIT_MS, workersServing } from '../rules.ts'
import { finishedCount, sumBuckets, withMostSlotTime } from '../series-totals.ts'
import { type Evidence, OUTLIER_FACTOR, type StuckJob, stuck } from './evidence.ts'
import { readBlockedKeys } from './starved.ts'

const CONCURRENT_READS = 10
const KEY_READS_MAX = 10
const [, { everyMs: HISTORY_BUCKET_MS }] = SERIES_BUCKETS
/** The history has no more buckets than the last hour has minutes. */
const HISTORY_MS = 60 * HISTORY_BUCKET_MS
const FLOOD_ADVICE =
  "Give the waiting job type a higher priority, or move the bulk jobs to their own queue. The jobs that already wait need more slots, or the bulk jobs must be cancelled. If the wait is intended, set the queue's expectedWait."

export async function findBlocked(jobs: readonly StoredJob[], evidence: Evidence): Promise<readonly StuckJob[]> {
  const found: StuckJob[] = []
  const flooded: StuckJob[] = []
  for (const batch of batchesOf(await selectLate(jobs, evidence), CONCURRENT_READS)) {
    const holders = await Promise.all(batch.map((job) => slotHolders(job, evidence)))
    for (const [index, job] of batch.entries()) {
      const blocked = behindLongJobs(job, holders[index] ?? [], evidence)
      if (blocked.length > 0) found.push(...blocked)
      else flooded.push(...(await behindFlood(job, holders[index] ?? [], evidence)))
    }
  }
  return [...found, ...(await withoutBlockedKeys(flooded, evidence))]
}

/** A flood can outlast the last hour's statistics of a type. The hour before the job became ready then stands in. */
async function selectLate(jobs: readonly StoredJob[], evidence: Evidence): Promise<readonly StoredJob[]> {
  const { nowMs } = evidence
  const late: StoredJob[] = []
  const unknown: StoredJob[] = []
  for (const job of jobs) {
    if (!(await isWaiting(job, evidence))) continue
    const attempts = await evidence.attemptsOfType(job, LONG_WAIT_MS)
    if (isUnusual(nowMs - readyAt(job), attempts)) late.push(job)
    if (attempts.length > 0 || nowMs - baselineStart(job) > HISTORY_MS) continue
    if ((await evidence.typesIn(job.queue, STUCK_MS)).length > 0) unknown.push(job)
  }
  if (unknown.length === 0) return late
  const since = Math.min(...unknown.map(baselineStart))
  const { buckets } = await evidence.backend.ask('store.series', { everyMs: HISTORY_BUCKET_MS, since })
  const history = byType(buckets)
  const baselineOf = (job: StoredJob): SeriesNumbers =>
    sumBuckets((history.get(typeKey(job)) ?? []).filter(({ at }) => at >= baselineStart(job)))
  return [...late, ...unknown.filter((job) => isUnusual(nowMs - readyAt(job), baselineOf(job)))]
}

/** A released job keeps its `runAt`, but has not waited while it ran. */
const readyAt = ({ runAt, startedAt, updatedAt }: StoredJob): number =>
  startedAt !== null && startedAt >= runAt ? updatedAt : runAt

const baselineStart = (job: StoredJob): number => readyAt(job) - LONG_WAIT_MS - HISTORY_BUCKET_MS

const byType = (buckets: readonly SeriesBucket[]) =>
  groupBy(
    buckets.flatMap(({ at, points }) => points.map((point) => ({ key: typeKey(point), at, points: [point] }))),
    ({ key }) => key,
  )

async function isWaiting(job: StoredJob, evidence: Evidence): Promise<boolean> {
  const waitedMs = evidence.nowMs - readyAt(job)
  if (job.state !== 'queued' || job.partition !== null || waitedMs < STUCK_MS) return false
  if ((await evidence.attemptsOfType(job, STUCK_MS)).length > 0) return false
  const policy = await evidence.policyOf(job)
  return !policy?.paused && waitedMs > (policy?.expectedWaitMs ?? 0)
}

function isUnusual(waitedMs: number, attempts: SeriesNumbers): boolean {
  const runMs = quantileIn(attempts, 'run', 0.95)
  return runMs !== null && waitedMs >= OUTLIER_FACTOR * (runMs + (quantileIn(attempts, 'wait', 0.95) ?? 0))
}

const capableWorkers = (job: StoredJob, { workers }: Evidence): readonly ListedWorker[] =>
  workersServing(job.queue, workers).filter((worker) => mayRun(worker, job))

/** The running jobs of the queue that hold the slots which the job could use. Empty if such a slot is free. */
async function slotHolders(job: StoredJob, evidence: Evidence): Promise<readonly StoredJob[]> {
  const [policy, running] = await Promise.all([evidence.policyOf(job), evidence.runningIn(job.queue)])
  if (running.length >= (policy?.maxInFlight ?? Number.POSITIVE_INFINITY)) return running
  const capable = capableWorkers(job, evidence)
  if (capable.some((worker) => worker.running < worker.concurrency)) return []
  const ids = new Set(capable.map(({ id }) => id))
  return running.filter(({ workerId }) => ids.has(workerId ?? ''))
}

function behindLongJobs(job: StoredJob, holders: readonly StoredJob[], { nowMs }: Evidence): readonly StuckJob[] {
  const runMs = ({ startedAt }: StoredJob): number => nowMs - (startedAt ?? nowMs)
  const [oldest] = holders
  if (oldest === undefined || holders.some((each) => runMs(each) < STUCK_MS)) return []
  const text = `has waited ${formatDuration(nowMs - readyAt(job))} for a slot, while ${oldest.type} has run for ${formatDuration(runMs(oldest))} on ${oldest.workerId}`
  return stuck(job, 'jobs_blocked', text)
}

async function behindFlood(
  job: StoredJob,
  holders: readonly StoredJob[],
  evidence: Evidence,
): Promise<readonly StuckJob[]> {
  const type = mostCommonType(holders) ?? (await drainingType(job, evidence))
  if (type === undefined || type === job.type || (await isAtRateLimit(job, evidence))) return []
  const { nowMs } = evidence
  const context = { nowMs, workers: capableWorkers(job, evidence), isPaused: false, ahead: null, limits: null }
  if (blockersOf(evidence.toRecord(job), context).some(({ kind }) => kind !== 'busy')) return []
  const text = `has waited ${formatDuration(nowMs - readyAt(job))} for a slot, while ${type} jobs hold the slots`
  return stuck(job, 'jobs_blocked', text).map((each) => ({ job, finding: { ...each.finding, advice: FLOOD_ADVICE } }))
}

const mostCommonType = (jobs: readonly StoredJob[]): string | undefined =>
  [...groupBy(jobs, ({ type }) => type)].sort(([, a], [, b]) => b.length - a.length)[0]?.[0]

/**
 * Workers with short jobs show free slots in their heartbeats. The flood is then the type whose attempts have waited
 * about as long as the job, because claims are still working through its backlog.
 */
async function drainingType(job: StoredJob, evidence: Evidence): Promise<string | undefined> {
  const capable = capableWorkers(job, evidence)
  const ahead = (await evidence.typesIn(job.queue, STUCK_MS)).filter(
    (point) =>
      (quantileIn(point.numbers, 'wait', 1) ?? 0) >= (evidence.nowMs - readyAt(job)) / 2 &&
      capable.some((worker) => mayRun(worker, point)),
  )
  return withMostSlotTime(ahead)?.type
}

/**
 * A rate limit explains the wait only if the queue uses it. Half of its pace is enough, because the statistics lag. A
 * limit that an earlier burst has used up allows no such pace.
 */
async function isAtRateLimit(job: StoredJob, evidence: Evidence): Promise<boolean> {
  const rate = (await evidence.policyOf(job))?.rate
  if (rate == null) return false
  const sum = sumBuckets([{ at: 0, points: await evidence.typesIn(job.queue, STUCK_MS) }])
  if (finishedCount(sum) + outcomeIn(sum, 'failed') >= Math.floor((rate.limit * STUCK_MS) / rate.perMs / 2)) return true
  const [usage] = await readQueueUsage([job.queue], evidence.backend)
  return usage?.tokens === 0
}

/** The pause or the limit of a key explains a wait. Jobs with keys are reported for a bounded number of queues. */
async function withoutBlockedKeys(found: readonly StuckJob[], evidence: Evidence): Promise<readonly StuckJob[]> {
  const keyed = found.flatMap(({ job }) => (job.concurrencyKey === null ? [] : job))
  const reads = [...groupBy(keyed, ({ queue }) => queue)].slice(0, KEY_READS_MAX).map(async ([queue, jobs]) => {
    const blockedKeys = await readBlockedKeys(queue, jobs, evidence)
    return jobs.filter(({ concurrencyKey }) => !blockedKeys.has(concurrencyKey))
  })
  const unblocked = new Set((await Promise.all(reads)).flat())
  return found.filter(({ job }) => job.concurrencyKey === null || unblocked.has(job))
}
