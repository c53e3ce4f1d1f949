/** Jobs that wait for up to three earlier jobs, with each `onParentFailure` policy. */

import { isHoldfastError, type ParentJob, type ParentPolicy } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import type { Job } from '../application.ts'
import { type Feature, perRun, type Trait } from '../feature.ts'
import { jobIdsOf, nullIfNotFound, type Run } from '../run.ts'
import { cancel, isCancelled } from './cancel.ts'
import { replaysChildren, wasDeadLettered, wasReplayedWithoutParents } from './replay.ts'

/** The operator considers a job stuck when nothing has happened for this long. */
const QUIET_MS = 3_000

const dependencies = perRun(() => new Map<Job, { parents: readonly Job[]; policy: ParentPolicy }>())

/** The reference model: a job is cancelled for good if a parent never completes, or is replayed without its children. */
function isCancelledByParent(job: Job, run: Run): boolean {
  const { parents = [], policy } = dependencies(run).get(job) ?? {}
  const hasFailed = (parent: Job) => run.isPrevented(parent) || (wasDeadLettered(run, parent) && !replaysChildren(run))
  return policy === 'cancel' && parents.some(hasFailed)
}

/** Whether a dead letter has cancelled the job at some point, directly or through other cancelled jobs. */
function wasEverCancelled(job: Job, run: Run): boolean {
  const { parents = [], policy } = dependencies(run).get(job) ?? {}
  return policy === 'cancel' && parents.some((parent) => wasDeadLettered(run, parent) || wasEverCancelled(parent, run))
}

/** docs/guides/sub-jobs.md: a cancelled descendant is not replayed if retention has removed it. */
const hasExpiredBeforeReplay = (job: Job, run: Run): boolean =>
  run.connectOptions.retention?.cancelled !== undefined &&
  wasEverCancelled(job, run) &&
  !run.executions.some(({ work }) => work === job.name)

/** `allowMissingParents` applies to a replay and to the descendants that are replayed with it. */
const mayMissParents = (job: Job, run: Run): boolean =>
  wasReplayedWithoutParents(run, job) ||
  (dependencies(run).get(job)?.parents ?? []).some((parent) => mayMissParents(parent, run))

/**
 * Two kinds of job wait for the replay of a parent: a job with `onParentFailure: 'wait'`, and the replay of a join.
 * If that parent never completes, the operator has to cancel them.
 */
async function cancelWhenStuck(job: Job, run: Run): Promise<void> {
  const { parents = [], policy } = dependencies(run).get(job) ?? {}
  for (let position = -1; !run.isOver && parents.length > 0; await run.sleep(QUIET_MS)) {
    const isQuiet = position === run.history.length
    position = run.history.length
    if (!isQuiet || !parents.some((parent) => run.isPrevented(parent))) continue
    if (policy === 'wait') return run.spawn(() => cancel(run, job, false))
    for (const { id, replayOf } of (await run.hf.list({ state: 'waiting', type: job.name })).jobs)
      if (replayOf !== null) await run.hf.cancel(id).catch(nullIfNotFound)
  }
}

function checkParent(run: Run, child: Job, parent: Job, policy: ParentPolicy, seen: ParentJob | undefined): void {
  const returned = run.executions.filter(({ work, outcome }) => work === parent.name && outcome === 'returned')
  const output = seen?.output as { jobId: string } | undefined
  const hasOutput = output !== undefined && jobIdsOf(returned).includes(output.jobId)
  const hasFailed = seen?.state === 'dlq' || seen?.state === 'cancelled'
  run.expect(
    'a child reads the outputs of its parents',
    hasOutput || (policy === 'run' && hasFailed),
    `${child.name} sees ${parent.name} with the state ${seen?.state} and the output ${JSON.stringify(output)}`,
  )
}

const after = fc
  .record({
    // Distances instead of indexes keep the graph's shape when shrinking removes an unrelated job.
    distances: fc.constantFrom([1], [2], [2, 1], [2, 1], [3, 1], [3, 2, 1], [3, 2, 1]),
    policy: fc.constantFrom<ParentPolicy[]>('cancel', 'cancel', 'cancel', 'cancel', 'run', 'wait'),
  })
  .map(({ distances, policy }): Trait => {
    const parentsOf = (job: Job): Job[] => distances.flatMap((distance) => job.earlier.at(-distance) ?? [])
    const namesOf = (job: Job): string[] => parentsOf(job).map(({ name }) => name)
    return {
      describe: (job) => (namesOf(job).length === 0 ? null : `after ${namesOf(job)} (onParentFailure: ${policy})`),
      configure: (job, { enqueue }, run) => {
        if (namesOf(job).length === 0) return
        Object.assign(enqueue, { after: namesOf(job), onParentFailure: policy })
        dependencies(run).set(job, { parents: parentsOf(job), policy })
      },
      operate: async (job, run) => run.daemon(() => cancelWhenStuck(job, run)),
      beforeHandler: async ({ run, ctx, execution: { job } }) => {
        if (ctx.scheduleId !== null || namesOf(job).length === 0) return
        // Copying a parent reads its output, which throws if it is missing.
        const seen = await ctx
          .parents()
          .then((parents) => parents.map((parent) => ({ ...parent })))
          .catch((error: unknown) => {
            if (!isHoldfastError(error) || error.code !== 'RESULT_NOT_KEPT') throw error
            run.log(error.message)
            return null
          })
        if (seen !== null && ctx.recordId !== run.idOf(job) && mayMissParents(job, run)) return
        // A job that was cancelled while it read no longer protects its parents from retention.
        const isComplete = seen?.every(({ output }) => output !== undefined)
        if (!isComplete && (await run.hf.get(ctx.recordId))?.state !== 'running') return
        for (const [index, parent] of parentsOf(job).entries()) checkParent(run, job, parent, policy, seen?.[index])
      },
    }
  })

export default {
  trait: fc.option(after, { freq: 3 }),
  prevents: (job, run) => isCancelled(job, run) || isCancelledByParent(job, run) || hasExpiredBeforeReplay(job, run),
  check: (run) => {
    for (const [job, { parents, policy }] of dependencies(run)) {
      const executions = run.executions.filter(({ work }) => work === job.name)
      const hasRun = executions.length > 0
      if (hasRun && run.connectOptions.retention?.completed === 0) run.reached.add('a child runs with zero retention')
      if (isCancelledByParent(job, run) && !mayMissParents(job, run))
        run.expect('a failed parent cancels its children', !hasRun, `${job.name} ran although a parent failed`)
      const replayed = parents.filter((parent) => wasDeadLettered(run, parent))
      if (policy !== 'cancel' || replayed.length < 2 || run.isPrevented(job)) continue
      run.reached.add('several parents of a join are replayed')
      const count = jobIdsOf(executions.filter(({ outcome }) => outcome === 'returned')).length
      run.expect('a join runs once after its parents are replayed', count === 1, `${job.name} ran ${count} times`)
    }
  },
} satisfies Feature
