/** A step that dead-letters its job, and an operator who replays each dead letter with or without `resume` and `children`. */

import { isHoldfastError, PermanentError, type ReplayOptions } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import type { Job } from '../application.ts'
import { type Feature, perRun, type Setting, type Statement } from '../feature.ts'
import type { Execution, Run } from '../run.ts'
import { hasChangedCode } from './deployments.ts'

const state = perRun(() => ({
  children: true,
  /** For each failing step, the job ids in which it fails. */
  failsIn: new Map<string, Set<string>>(),
  watched: new Set<string>(),
  deadLettered: new Set<string>(),
  replayedWithoutParents: new Set<string>(),
  resumedFrom: new Map<string, string>(),
}))

/** Follows resumed replays back to the job whose steps they share. Call it only after the run has finished. */
export function checkpointOwner(run: Run, jobId: string): string {
  const source = state(run).resumedFrom.get(jobId)
  return source === undefined ? jobId : checkpointOwner(run, source)
}

export const wasDeadLettered = (run: Run, job: Job): boolean => state(run).deadLettered.has(job.name)

export const wasReplayedWithoutParents = (run: Run, job: Job): boolean =>
  state(run).replayedWithoutParents.has(job.name)

export const replaysChildren = (run: Run): boolean => state(run).children

/** The operator waits as long as a sub-job of the dead letter is unfinished. The hooks here undo nothing. */
async function replay(run: Run, jobId: string, options: ReplayOptions): Promise<{ readonly id: string }> {
  for (;;) {
    try {
      return await run.hf.replay(jobId, options)
    } catch (error) {
      if (isHoldfastError(error) && error.details.field === 'afterHook' && options.afterHook === undefined)
        return replay(run, jobId, { ...options, afterHook: 'resume' })
      const isSubJobBusy = isHoldfastError(error) && error.code === 'INVALID_STATE' && error.details.jobId !== jobId
      if (!isSubJobBusy || run.isOver) throw error
    }
  }
}

/** Has the operator replay this job if it is dead-lettered. The first request for a job decides the options. */
export function requestReplay(run: Run, execution: Execution, delayMs: number, resume: boolean): void {
  const { watched } = state(run)
  if (!watched.has(execution.jobId)) run.spawn(() => replayWhenDead(run, execution, delayMs, resume))
  watched.add(execution.jobId)
}

async function replayWhenDead(run: Run, { jobId, work }: Execution, delayMs: number, resume: boolean): Promise<void> {
  if ((await run.finalState(jobId)) !== 'dlq') return
  const { children, deadLettered, resumedFrom } = state(run)
  deadLettered.add(work)
  await run.sleep(delayMs)
  // A deployment may remove or move the last finished step.
  const options: ReplayOptions = { children, resume, ...(resume && hasChangedCode(run) && { afterHook: 'resume' }) }
  const { id } = await replay(run, jobId, options).catch((error: unknown) => {
    // With short retention, a replay whose parents have expired is rejected. The operator then accepts the loss.
    const hasExpired = isHoldfastError(error) && error.code === 'RESULT_NOT_KEPT'
    if (!hasExpired || run.connectOptions.retention === undefined) throw error
    run.log(`the replay of ${run.label(jobId)} is rejected: ${error.message}`)
    state(run).replayedWithoutParents.add(work)
    return replay(run, jobId, { ...options, allowMissingParents: true })
  })
  run.log(`${run.label(jobId)} is replayed as ${run.label(id, work)}`)
  if (resume) resumedFrom.set(id, jobId)
}

const outage = fc
  .record({ times: fc.constantFrom(1, 1, 1, 2), delayMs: fc.constantFrom(500, 0, 2_500), resume: fc.boolean() })
  .map(
    ({ times, delayMs, resume }): Statement => ({
      lines: [`step: dead-letters the job ${times} time(s); replay after ${delayMs} ms${resume ? ' with resume' : ''}`],
      execute: ({ run, ctx, execution, path }) =>
        ctx.step(path, () => {
          const { failsIn } = state(run)
          const ids = failsIn.get(`${execution.work} ${path}`) ?? new Set()
          failsIn.set(`${execution.work} ${path}`, ids)
          if (ids.size < times) ids.add(ctx.recordId)
          if (!ids.has(ctx.recordId)) return
          requestReplay(run, execution, delayMs, resume)
          throw new PermanentError('outage')
        }),
    }),
  )

const withoutChildren: Setting = {
  text: 'replays do not include children',
  configure: (run) => {
    state(run).children = false
  },
}

export default {
  statement: { weight: 7, arbitrary: () => outage },
  setting: fc.constantFrom(null, null, null, null, null, withoutChildren),
  check: async (run) => {
    for (const { id, type, lastFailure } of (await run.hf.list({ state: 'dlq' })).jobs)
      run.expect(
        'only a permanent error dead-letters a job',
        (lastFailure?.code === 'STEP_FAILED' ? lastFailure.cause : lastFailure)?.message === 'outage',
        `${run.label(id, type)} failed with ${lastFailure?.code}: ${lastFailure?.message}`,
      )
  },
} satisfies Feature
