/** Finds the running jobs that have been without progress for much longer than is usual for them. */
import type { StoredJob } from '../../../backends/protocol/index.ts'
import { queueOf } from '../../../backends/shared/retention.ts'
import { quantileIn } from '../../../core/series.ts'
import { QUIET_MS, type QuietJob, REPORTED_MAX } from '../../../core/suspect-jobs.ts'
import { formatDuration, pluralize } from '../../explain/wording.ts'
import { LONG_WAIT_MS, serves } from '../rules.ts'
import { type Evidence, OUTLIER_FACTOR, type StuckJob, stuck } from './evidence.ts'

export async function findHanging(jobs: readonly StoredJob[], evidence: Evidence): Promise<readonly StuckJob[]> {
  const reports = new Map(evidence.workers.map(({ id, isAlive, suspects }) => [id, isAlive ? suspects?.quiet : []]))
  const found = jobs.map((job) => {
    const quiet = reports.get(job.workerId ?? '')?.find(({ id }) => id === job.id)
    return job.state === 'running' && quiet !== undefined ? judge(job, quiet, evidence) : []
  })
  return (await Promise.all(found)).flat()
}

async function judge(job: StoredJob, { quietMs, paceMs }: QuietJob, evidence: Evidence): Promise<readonly StuckJob[]> {
  const attempts = await evidence.attemptsOfType(job, LONG_WAIT_MS)
  // While a backlog stands still, it is enough that the job outlasts every recent attempt and has never reported.
  const running = job.progress === null ? await countBlockingJobs(job.queue, evidence) : 0
  const runMs = evidence.nowMs - (job.startedAt ?? evidence.nowMs)
  if (running > 0 && runMs > (quantileIn(attempts, 'run', 1) ?? 0)) {
    const text = `has run for ${formatDuration(runMs)} on ${job.workerId} without reporting progress, and may hang; the backlog waits behind ${pluralize(running, 'running job')}`
    return stuck(job, 'jobs_hanging', text)
  }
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

/** The number of running jobs if all are quiet, while ready jobs wait and no attempt finishes. Otherwise 0. */
async function countBlockingJobs(queue: string, evidence: Evidence): Promise<number> {
  const stats = evidence.queues.find((each) => each.queue === queue)
  if (stats === undefined || stats.paused || (stats.oldestReadyMs ?? 0) < QUIET_MS) return 0
  if ((await evidence.typesIn(queue, QUIET_MS)).length > 0) return 0
  const reports = evidence.workers
    .filter(serves(queue))
    .map(({ isAlive, suspects }) => (isAlive && suspects?.quiet) || [])
  const quiet = reports.flat().filter(({ id }) => queueOf(id) === queue)
  const mayOmitJobs = reports.some(({ length }) => length >= REPORTED_MAX)
  return mayOmitJobs || quiet.length >= stats.counts.running ? stats.counts.running : 0
}
