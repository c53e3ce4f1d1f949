/** Finds the running jobs that have been without progress for much longer than is usual for them. */
import type { StoredJob } from '../../../backends/protocol/index.ts'
import { quantileIn } from '../../../core/series.ts'
import { QUIET_MS, type QuietJob } from '../../../core/suspect-jobs.ts'
import { formatDuration, pluralize } from '../../explain/wording.ts'
import { LONG_WAIT_MS } from '../rules.ts'
import { type Evidence, OUTLIER_FACTOR, type StuckJob, stuck } from './evidence.ts'

const SAMPLE_JOBS = 50

export async function findHanging(jobs: readonly StoredJob[], evidence: Evidence): Promise<readonly StuckJob[]> {
  const reports = new Map(evidence.workers.map(({ id, isAlive, suspects }) => [id, isAlive ? suspects?.quiet : []]))
  const running = jobs.filter(({ state }) => state === 'running')
  const queues = [...new Set(running.map(({ queue }) => queue))]
  const blocking = await Promise.all(queues.map((queue) => readBlockingJobs(queue, evidence)))
  const blockingIds = new Set(blocking.flat().map(({ id }) => id))
  const found = running.map((job) => {
    if (blockingIds.has(job.id)) return reportBlocking(job, evidence)
    const quiet = reports.get(job.workerId ?? '')?.find(({ id }) => id === job.id)
    return quiet === undefined ? [] : judge(job, quiet, evidence)
  })
  return (await Promise.all(found)).flat()
}

function reportBlocking(job: StoredJob, evidence: Evidence): readonly StuckJob[] {
  const running = evidence.queues.find(({ queue }) => queue === job.queue)?.counts.running ?? 1
  const text = `has run for ${formatDuration(runMs(job, evidence))} on ${job.workerId} without reporting progress, and may hang; the backlog waits behind ${pluralize(running, 'running job')}`
  return stuck(job, 'jobs_hanging', text)
}

async function judge(job: StoredJob, { quietMs, paceMs }: QuietJob, evidence: Evidence): Promise<readonly StuckJob[]> {
  const attempts = await evidence.attemptsOfType(job, LONG_WAIT_MS)
  const usualMs = quantileIn(attempts, 'run', 0.95) ?? (await evidence.longestCompleted(job, 'startedAt'))
  const report = (comparison: string): readonly StuckJob[] =>
    stuck(
      job,
      'jobs_hanging',
      `has made no progress for ${formatDuration(quietMs)} on ${job.workerId}, and may hang; ${comparison}`,
    )
  // A last phase without reports is normal, but it cannot outlast a whole attempt.
  if (paceMs !== undefined && quietMs >= Math.max(OUTLIER_FACTOR * paceMs, usualMs ?? 0))
    return report(`until then, it made progress at least every ${formatDuration(paceMs)}`)
  if (usualMs === null) return quietMs < LONG_WAIT_MS ? [] : report('it has no timeout')
  if (quietMs < OUTLIER_FACTOR * usualMs) return []
  return report(`such jobs usually finish within ${formatDuration(Math.max(usualMs, 1_000))}`)
}

const runMs = ({ startedAt }: StoredJob, { nowMs }: Evidence): number => nowMs - (startedAt ?? nowMs)

/**
 * The oldest running jobs of a queue whose backlog stands still, if each has outlasted the recent attempts of its type.
 * A job with a timeout or with progress is expected to take long. The store names these jobs, because a heartbeat has
 * room for only a few.
 */
export async function readBlockingJobs(queue: string, evidence: Evidence): Promise<readonly StoredJob[]> {
  const stats = evidence.queues.find((each) => each.queue === queue)
  if (stats === undefined || stats.paused || stats.counts.running === 0) return []
  if ((stats.oldestReadyMs ?? 0) < QUIET_MS || (await evidence.typesIn(queue, QUIET_MS)).length > 0) return []
  const running = (await evidence.runningIn(queue)).slice(0, SAMPLE_JOBS)
  for (const job of running) {
    const { leaseExpiresAt, timeoutMs, progress } = evidence.toRecord(job)
    if ((leaseExpiresAt ?? 0) <= evidence.nowMs || timeoutMs !== null || progress != null) return []
    const longestMs = quantileIn(await evidence.attemptsOfType(job, LONG_WAIT_MS), 'run', 1) ?? 0
    if (runMs(job, evidence) <= Math.max(QUIET_MS, longestMs)) return []
  }
  return running
}
