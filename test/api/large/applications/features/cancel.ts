/** Cancels a job at a random time, whether it is waiting, running, suspended or finished. */
import { fc } from '../../../../support/fast-check.ts'
import type { Job } from '../application.ts'
import { type Feature, perRun, sometimes, type Trait } from '../feature.ts'
import { nullIfNotFound, type Run } from '../run.ts'

const cancelled = perRun(() => new Set<Job>())
/** The position in the history at which a job that was not running was cancelled. */
const cancelledAt = perRun(() => new Map<Job, number>())

/** The ids of the jobs that the application tried to cancel with `force`. */
export const forcedIds = perRun(() => new Set<string>())

export const isCancelled = (job: Job, run: Run): boolean => cancelled(run).has(job)

/** A running job that is asked to stop can still complete or fail first. */
async function stopsOnRequest(run: Run, jobId: string): Promise<boolean> {
  const state = await run.finalState(jobId)
  if (state !== null) return state === 'cancelled'
  // Retention has removed the record. If the handler returned, either outcome is possible.
  if (run.executions.some((execution) => execution.jobId === jobId && execution.outcome === 'returned'))
    run.isInconclusive = true
  return true
}

/** True if a cancellation has found the job failed. The operator's replays ignore that, so the shop tests this case. */
async function hasCancelledFailure(run: Run, job: Job): Promise<boolean> {
  const { jobs } = await run.hf.list({ type: job.name })
  // Retention may already have deleted the job that records the cancellation.
  if (jobs.some((each) => each.cancelled) || jobs[0]?.lastFailure?.code === 'PARENT_FAILED') return true
  for (const { id, state, replayOf } of jobs)
    if (
      state === 'cancelled' &&
      replayOf !== null &&
      (await run.hf.explain(id))?.suggestedAction?.includes('only records')
    )
      return true
  return false
}

export async function cancel(run: Run, job: Job, force: boolean): Promise<void> {
  const jobId = run.idOf(job)
  if (force) forcedIds(run).add(jobId)
  const outcome = await run.hf.cancel(jobId, { force }).catch(nullIfNotFound)
  const position = run.log(`cancel of ${run.label(jobId)}: ${outcome}`)
  if (outcome !== 'requested' && (await hasCancelledFailure(run, job))) {
    run.isInconclusive = true
    return
  }
  if (outcome !== 'cancelled' && !(outcome === 'requested' && (await stopsOnRequest(run, jobId)))) return
  cancelled(run).add(job)
  run.reached.add('a job is cancelled')
  // With `force`, a worker may have claimed the job just before the call, and starts it just after.
  if (outcome === 'cancelled' && !force) cancelledAt(run).set(job, position)
}

const cancellation = fc.record({ afterMs: fc.integer({ min: 0, max: 3_000 }), force: fc.boolean() }).map(
  ({ afterMs, force }): Trait => ({
    describe: () => `cancelled after ${afterMs} ms${force ? ' with force' : ''}`,
    operate: async (job, run) => {
      await run.sleep(afterMs)
      await cancel(run, job, force)
    },
  }),
)

export default {
  trait: sometimes(8, cancellation),
  prevents: isCancelled,
  check: (run) => {
    for (const [job, position] of cancelledAt(run))
      run.expect(
        'a cancelled job does not start',
        !run.executions.some(({ work, start }) => work === job.name && start > position),
        `${job.name} started after it was cancelled`,
      )
  },
} satisfies Feature
