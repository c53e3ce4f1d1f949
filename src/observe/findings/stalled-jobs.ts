/**
 * Starts from the symptom: a job has been ready for long, and its type makes no progress. That is a finding unless a
 * limit or busy workers explain it, so a new cause needs no new rule.
 *
 * If a queue moves, claims either have not reached a type yet or have skipped it. Only the skipped types of such a queue
 * are read, so a healthy backlog is cheap.
 */

import type { QueueStats, Reply, SeriesBucket } from '../../backends/protocol/index.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { mayRun } from '../../core/worker-handlers.ts'
import type { ListedWorker } from '../../worker/worker-list.ts'
import { type Blocker, blockersOf } from '../explain/blockers.ts'
import { type ExplainReader, readReadyContext } from '../explain/explain-context.ts'
import { formatDuration } from '../explain/wording.ts'
import { isStalled, readOldest } from './backlog-progress.ts'
import { type Finding, finding, notChecked } from './finding.ts'
import { readLongWaits } from './long-waits.ts'
import { readQueueUsage } from './queue-usage.ts'
import { GRACE_MS, hasOldJob, LOADING_ADVICE, LONG_WAIT_MS, unexplainedWait, workersServing } from './rules.ts'
import type { ScanMode } from './scan-budget.ts'
import { typesFinishedSince } from './series-totals.ts'
import { Evidence } from './stuck/evidence.ts'
import { readStandstills, readStuckJobs } from './stuck/stuck-jobs.ts'
import { adviceForProblem, levelOfProblem } from './worker-problems.ts'

const CONCURRENT_READS = 10

/** The reasons that someone has chosen. The blockers' own texts can quote a key, which may need redaction. */
const CHOSEN: Partial<Record<Blocker['kind'], string>> = {
  limit: 'the queue is at its concurrency limit',
  rate: 'the queue is at its rate limit',
  key_limit: 'its key is at its concurrency limit',
  key_rate: 'its key is at its rate limit',
  no_capacity: 'its handler has no capacity',
  busy: 'all worker slots are in use',
}
/** These have findings of their own. */
const REPORTED: readonly Blocker['kind'][] = ['paused', 'key_paused', 'behind_head', 'blob_error', 'missing_key']

export interface Workload {
  /** When `minutes` was read, on the store's clock. */
  readonly nowMs: number
  readonly queues: readonly QueueStats[]
  readonly workers: readonly ListedWorker[]
  /** One bucket per minute for the last hour. */
  readonly minutes: readonly SeriesBucket[]
  /** True if the caller prefers a complete answer to a quick one. */
  readonly canWait?: boolean
  readonly scanMode?: ScanMode | undefined
}

interface Suspect {
  readonly stats: QueueStats
  /** Null stands for the type of the oldest job. */
  readonly type: string | null
}

/** Every check judges all queues, so that an outage is reported whole. Only the search for old jobs has a bound. */
export async function readStalledJobs(reader: ExplainReader, workload: Workload): Promise<readonly Finding[]> {
  const { nowMs, queues, workers, minutes, canWait = false, scanMode = 'continued' } = workload
  const evidence = new Evidence(reader, nowMs, workers, minutes, queues)
  const known = [
    ...(await examineAll(workload, evidence)),
    ...(await readLongWaits(queues, minutes, evidence)),
    ...(await readStandstills(evidence)),
  ]
  const stuck = await readStuckJobs(evidence, known, { scanMode, canWait }).catch((error: unknown) => {
    // A failed search for warnings must not hide a finding that fails `doctor`.
    const severe = known.find(({ level }) => level === 'bad')
    if (severe === undefined) throw error
    return [notChecked('for stuck jobs', null, severe.queue)]
  })
  return [...known, ...stuck]
}

async function examineAll(workload: Workload, evidence: Evidence): Promise<readonly Finding[]> {
  const findings = new Map<string, Finding>()
  for (const batch of batchesOf(await readSuspects(evidence, workload), CONCURRENT_READS)) {
    const policies = (await Promise.all(batch.map(({ stats }) => evidence.policyOf(stats)))).flatMap((it) => it ?? [])
    const limited = policies.flatMap(({ queue, maxInFlight, rate }) => ((maxInFlight ?? rate) === null ? [] : queue))
    const limits = { policies, usage: await readQueueUsage(limited, evidence.backend) }
    const found = await Promise.all(batch.map((suspect) => examine(suspect, evidence, workload, limits)))
    for (const each of found.flat()) findings.set(`${each.queue} ${each.text}`, each)
  }
  return [...findings.values()]
}

async function readSuspects({ backend }: ExplainReader, workload: Workload): Promise<readonly Suspect[]> {
  const { nowMs, workers, minutes } = workload
  const mayBeStalled = ({ queue, oldestReadyMs }: QueueStats): boolean =>
    workersServing(queue, workers).some((it) => it.running < it.concurrency || (oldestReadyMs ?? 0) >= LONG_WAIT_MS)
  const queues = workload.queues
    .filter((stats) => hasOldJob(stats) && mayBeStalled(stats))
    .sort((a, b) => (b.oldestReadyMs ?? 0) - (a.oldestReadyMs ?? 0))
  if (queues.length === 0) return []
  const skipped = await backend.ask('queue.skipped', { queues: queues.map(({ queue }) => queue) })
  return queues.flatMap((stats) => {
    const moving = typesFinishedSince(minutes, stats.queue, nowMs - GRACE_MS)
    const types = skipped.types.flatMap(({ queue, type }) => (queue === stats.queue && !moving.has(type) ? type : []))
    return [...(moving.size === 0 ? [null] : []), ...types].map((type) => ({ stats, type }))
  })
}

async function examine(
  suspect: Suspect,
  { backend, toRecord }: ExplainReader,
  workload: Workload,
  policies: Reply<'queue.policy'>,
): Promise<readonly Finding[]> {
  const { nowMs, workers } = workload
  const { queue, counts, oldestReadyMs } = suspect.stats
  const frontReadyBy = nowMs - Math.max(GRACE_MS, suspect.type === null ? (oldestReadyMs ?? 0) - GRACE_MS : 0)
  const backlog = { queue, type: suspect.type, isQueued: counts.queued > 0, dueBy: nowMs, frontReadyBy }
  const oldest = await readOldest(backlog, backend)
  if (oldest === undefined) return [notChecked('its oldest job in time', null, queue)]
  if (oldest === null || nowMs - oldest.runAt < GRACE_MS) return []
  const job = toRecord(oldest)
  const { id: jobId, type } = job
  const context = { nowMs, workers, ...(await readReadyContext(job, backend, policies)) }
  const blockers = blockersOf({ ...job, state: 'queued' }, context)
  if (blockers.some(({ kind }) => REPORTED.includes(kind))) return []
  const report = (kind: Finding['kind'], level: Finding['level'], reason: string, advice?: string): Finding[] => {
    const text = `${type} has waited ${formatDuration(nowMs - job.runAt)}; ${reason}`
    return [{ ...finding(kind, level, text, queue), jobId, ...(advice !== undefined && { advice }) }]
  }
  const capable = workersServing(queue, workers).filter((worker) => mayRun(worker, job))
  for (const blocker of blockers) {
    if (blocker.kind === 'no_handler')
      return report('no_handler', 'bad', blocker.text, blocker.loadingWorkerId && LOADING_ADVICE)
    if (blocker.kind !== 'worker_problem' || blocker.workers < capable.length) continue
    const { workerId, problem } = blocker
    // The worker's own finding has the error, which is redacted for each viewer.
    if (problem.kind === 'load_failed' || !blockers.some(({ kind }) => kind in CHOSEN))
      return report('jobs_stalled', levelOfProblem(problem), `${workerId} ${problem.text}`, adviceForProblem(problem))
  }
  const [chosen] = blockers.flatMap(({ kind }) => CHOSEN[kind] ?? [])
  const isBehind = suspect.type === null && (context.ahead?.count ?? 0) > 0
  if (!(await isStalled(job, { ...workload, isLimited: chosen !== undefined, isBehind }, backend))) return []
  if (chosen === undefined) return unexplainedWait(job, workers, nowMs)
  return report('jobs_stalled', 'warn', `${chosen}, and no such job has finished for an hour`)
}
