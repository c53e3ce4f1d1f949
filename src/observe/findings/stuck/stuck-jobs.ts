/**
 * Judges the oldest job of every unfinished state, per queue and job type, and the jobs that workers suspect. `explain`
 * applies the same rules to its one job. A rule cannot prove that a job is stuck, so every finding is a warning.
 */

import type { QueueStats, StoredJob } from '../../../backends/protocol/index.ts'
import { queueOf } from '../../../backends/shared/retention.ts'
import { isTerminal, type JobId, type JobState } from '../../../core/job.ts'
import { STUCK_MS, typeKey } from '../../../core/suspect-jobs.ts'
import { batchesOf } from '../../../core/values/chunks.ts'
import { listNames } from '../../explain/wording.ts'
import type { Finding } from '../finding.ts'
import { isHugeBacklog, ScanBudget, type ScanMode } from '../scan-budget.ts'
import { findBlocked } from './blocked.ts'
import { findCrashing } from './crashing.ts'
import type { Evidence, StuckJob } from './evidence.ts'
import { findFailedParents } from './failed-parents.ts'
import { findFailingSteps, readBackoffs } from './failing-steps.ts'
import { findFutileRetries } from './futile-retries.ts'
import { findHanging, readBlockingJobs } from './hanging.ts'
import { findLooping } from './looping.ts'
import { readJobs, searchOldestJobs } from './oldest-jobs.ts'
import { findStarved } from './starved.ts'

export const STUCK_KINDS: readonly Finding['kind'][] = [
  'jobs_hanging',
  'jobs_postponed',
  'jobs_retrying',
  'jobs_crashing',
  'jobs_starved',
  'jobs_blocked',
  'parent_failed',
]

/** A job gets the finding of the first rule that reports it. */
const RULES = [
  findHanging,
  findCrashing,
  findFailingSteps,
  findLooping,
  findFutileRetries,
  findStarved,
  findBlocked,
  findFailedParents,
]
/** Workers report the running jobs. */
const LISTED_STATES: readonly JobState[] = ['queued', 'scheduled', 'retry_wait', 'waiting']
const SUSPECTS_PER_TYPE = 3
const NAMES_SHOWN = 5
const CONCURRENT_READS = 10

export const hasUnfinishedJobs = ({ counts }: QueueStats): boolean =>
  counts.running > 0 || LISTED_STATES.some((state) => counts[state] > 0)

export async function judgeJobs(jobs: readonly StoredJob[], evidence: Evidence): Promise<readonly StuckJob[]> {
  const unfinished = jobs.filter(({ state }) => !isTerminal(state))
  const found = new Map<JobId, StuckJob>()
  for (const each of (await Promise.all(RULES.map((rule) => rule(unfinished, evidence)))).flat())
    if (!found.has(each.job.id)) found.set(each.job.id, each)
  return [...found.values()]
}

/** Reports the queues whose backlog waits behind jobs that hang. No worker has to name those jobs. */
export async function readStandstills(evidence: Evidence): Promise<readonly Finding[]> {
  const jobs: StoredJob[] = []
  for (const batch of batchesOf(evidence.queues, CONCURRENT_READS))
    jobs.push(...(await Promise.all(batch.map(({ queue }) => readBlockingJobs(queue, evidence)))).flat())
  return summarize(await findHanging(jobs, evidence))
}

/** Returns one finding per queue and kind. A job that a finding in `known` names is not reported again. */
export async function readStuckJobs(
  evidence: Evidence,
  known: readonly Finding[],
  { scanMode, canWait }: { readonly scanMode: ScanMode; readonly canWait: boolean },
): Promise<readonly Finding[]> {
  const { backend, nowMs, queues } = evidence
  const withOldJobs = (state: JobState): readonly string[] =>
    queues.flatMap(({ queue, counts, oldestReadyMs }) =>
      counts[state] > 0 && (state !== 'queued' || (oldestReadyMs ?? 0) >= STUCK_MS) ? queue : [],
    )
  // A worker that has crashed cannot report its running jobs.
  const states = LISTED_STATES.concat(evidence.workers.every(({ isAlive }) => isAlive) ? [] : ['running'])
  const queuesByState = new Map(
    states.map((state) => [state, withOldJobs(state)] as const).filter(([, names]) => names.length > 0),
  )
  const budget = (await isHugeBacklog(queues, backend)) ? new ScanBudget(backend, scanMode) : null
  const candidates = await Promise.all([
    readJobs(suspectedIds(evidence), backend),
    queuesByState.has('scheduled') ? readBackoffs(evidence) : [],
    searchOldestJobs({ backend, nowMs, queuesByState, budget, canWait }),
  ])
  const jobs = new Map(candidates.flat().map((job) => [job.id, job]))
  for (const { jobId = '' } of known) jobs.delete(jobId)
  const oldestFirst = [...jobs.values()].sort((a, b) => a.createdAt - b.createdAt)
  return summarize(await judgeJobs(oldestFirst, evidence)).filter(
    ({ kind, queue }) => !known.some((other) => other.kind === kind && other.queue === queue),
  )
}

/** The worst few suspects of each type, so that the reads do not grow with the number of workers. */
function suspectedIds({ workers }: Evidence): readonly JobId[] {
  const reports = workers.flatMap(({ isAlive, suspects }) => (isAlive && suspects) || [])
  return [
    reports.flatMap(({ quiet }) => quiet).sort((a, b) => b.quietMs - a.quietMs),
    reports.flatMap(({ repeated }) => repeated).sort((a, b) => b.unchangedMs - a.unchangedMs),
  ].flatMap((suspects) => {
    const idsByType = new Map<string, Set<JobId>>()
    for (const { id, type } of suspects) {
      const key = typeKey({ queue: queueOf(id), type })
      const ids = idsByType.get(key) ?? new Set()
      if (ids.size < SUSPECTS_PER_TYPE) idsByType.set(key, ids.add(id))
    }
    return [...idsByType.values()].flatMap((ids) => [...ids])
  })
}

function summarize(stuckJobs: readonly StuckJob[]): readonly Finding[] {
  const groups = new Map<string, { readonly first: Finding; readonly types: Set<string> }>()
  for (const { job, finding } of stuckJobs) {
    const key = `${finding.kind} ${job.queue}`
    const group = groups.get(key) ?? { first: finding, types: new Set() }
    group.types.add(job.type)
    groups.set(key, group)
  }
  return [...groups.values()].map(({ first, types: [, ...others] }) =>
    others.length === 0
      ? first
      : { ...first, text: `${first.text}; also affects ${listNames(others, ', ', NAMES_SHOWN)}` },
  )
}
