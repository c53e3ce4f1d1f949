/** Finds the ready jobs that newer jobs keep overtaking. A job behind an older backlog that drains is not starved. */
import type { QueuePolicy, StoredJob } from '../../../backends/protocol/index.ts'
import { quantileIn, type SeriesNumbers } from '../../../core/series.ts'
import { STUCK_MS, typeKey } from '../../../core/suspect-jobs.ts'
import { batchesOf } from '../../../core/values/chunks.ts'
import { mayRun } from '../../../core/worker-handlers.ts'
import { blockersOf } from '../../explain/blockers.ts'
import { formatDuration } from '../../explain/wording.ts'
import { LONG_WAIT_MS, workersServing } from '../rules.ts'
import { type Evidence, type StuckJob, stuck } from './evidence.ts'

const CONCURRENT_QUEUES = 10
const KEYS_PER_READ = 100
const NEWEST_READY = { type: null, states: ['queued'], limit: 20, cursor: null, timeLimitMs: 50 } as const

export async function findStarved(jobs: readonly StoredJob[], evidence: Evidence): Promise<readonly StuckJob[]> {
  const queues = new Map<string, StoredJob[]>()
  for (const job of jobs)
    if (await hasWaitedTooLong(job, evidence)) queues.set(job.queue, [...(queues.get(job.queue) ?? []), job])
  const found: StuckJob[] = []
  for (const batch of batchesOf([...queues], CONCURRENT_QUEUES))
    found.push(...(await Promise.all(batch.map(([queue, waiting]) => judgeQueue(queue, waiting, evidence)))).flat())
  return found
}

/** True if a recent attempt had waited about as long, which means that claims reach jobs of this age. */
const reachesAge = (attempts: SeriesNumbers, waitedMs: number): boolean =>
  (quantileIn(attempts, 'wait', 1) ?? -1) >= waitedMs - STUCK_MS

async function hasWaitedTooLong(job: StoredJob, evidence: Evidence): Promise<boolean> {
  const waitedMs = evidence.nowMs - job.runAt
  if (job.state !== 'queued' || job.partition !== null || waitedMs < STUCK_MS) return false
  const [policy, attempts] = await Promise.all([evidence.policyOf(job), evidence.attemptsOfType(job, STUCK_MS)])
  if (policy?.paused || waitedMs <= (policy?.expectedWaitMs ?? 0) || reachesAge(attempts, waitedMs)) return false
  // A limit of the queue, or urgent jobs of the same type, explain a delay but not an endless one.
  return waitedMs >= LONG_WAIT_MS || (attempts.length === 0 && (policy?.maxInFlight ?? policy?.rate) == null)
}

async function judgeQueue(queue: string, jobs: readonly StoredJob[], evidence: Evidence): Promise<readonly StuckJob[]> {
  const { backend, nowMs } = evidence
  const workers = new Map(workersServing(queue, evidence.workers).map((worker) => [worker.id, worker]))
  if (workers.size === 0) return []
  const [running, { jobs: ready }, totals, blockedKeys] = await Promise.all([
    evidence.runningIn(queue),
    backend.ask('job.list', { ...NEWEST_READY, queue }),
    evidence.totals(STUCK_MS),
    readBlockedKeys(queue, jobs, evidence),
  ])
  const moving = await evidence.typesIn(queue, STUCK_MS)
  // Short jobs under a rate limit are rarely seen running, so the ready jobs of a type that moves count too.
  const active = [...running, ...ready.filter((each) => totals.has(typeKey(each)))]
  const found: StuckJob[] = []
  for (const job of jobs) {
    if (blockedKeys.has(job.concurrencyKey) || running.some((other) => isDraining(other, job, nowMs))) continue
    const policy = await evidence.policyOf(job)
    const rivals = active.filter((other) => overtakes(other, job, policy))
    const rivalTypes = new Set(rivals.map(({ type }) => type))
    const waitedMs = nowMs - job.runAt
    const rival = rivals.find((other) => {
      const candidates = other.state === 'running' ? [workers.get(other.workerId ?? '')] : [...workers.values()]
      const worker = candidates.find((each) => each !== undefined && mayRun(each, job) && mayRun(each, other))
      if (worker === undefined) return false
      const context = { nowMs, workers: [worker], isPaused: false, ahead: null, limits: null }
      return blockersOf(evidence.toRecord(job), context).every(({ kind }) => kind === 'busy')
    })
    if (rival === undefined) continue
    if (moving.some(({ type, numbers }) => !rivalTypes.has(type) && reachesAge(numbers, waitedMs))) continue
    const text = `has waited ${formatDuration(waitedMs)} at priority ${job.priority}, while newer ${rival.type} jobs with priority ${rival.priority} overtake it`
    found.push(...stuck(job, 'jobs_starved', text))
  }
  return found
}

/** True if the running job `other` shows that the job's own part of the backlog moves. */
function isDraining(other: StoredJob, job: StoredJob, nowMs: number): boolean {
  const isPeer = other.priority <= job.priority && (other.runAt <= job.runAt || other.type === job.type)
  return isPeer && (other.startedAt ?? nowMs) > Math.max(job.runAt, nowMs - LONG_WAIT_MS)
}

/** Keys take turns in a fair queue, and a key's limit lets other jobs pass. Neither is starvation. */
function overtakes(other: StoredJob, job: StoredJob, policy: QueuePolicy | undefined): boolean {
  if (other.runAt <= job.runAt || (policy?.fair && other.concurrencyKey !== job.concurrencyKey)) return false
  return other.priority > job.priority || (other.state === 'running' && job.concurrencyKey === null)
}

export async function readBlockedKeys(
  queue: string,
  jobs: readonly StoredJob[],
  { backend }: Evidence,
): Promise<ReadonlySet<string | null>> {
  const all = [...new Set(jobs.flatMap(({ concurrencyKey }) => concurrencyKey ?? []))]
  const blocked = new Set<string>()
  for (const keys of batchesOf(all, KEYS_PER_READ)) {
    const reply = await backend.ask('key.list', { queue, keys, limit: keys.length, cursor: null })
    for (const { key, blockedBy } of reply.keys) if (blockedBy !== null) blocked.add(key)
  }
  return blocked
}
