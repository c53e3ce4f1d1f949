/** Counts the finished work that a replay would do a second time. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { readStates, readSteps } from '../../actors/kernel/store-reads.ts'
import type { JobId } from '../../core/job.ts'
import { headOf } from '../../rules/steps/checkpoint.ts'
import { isFinishedStep } from '../../rules/steps/finished-work.ts'
import { decodeProgress, type InheritedSteps } from '../../rules/steps/sub-job-progress.ts'
import { storedCalls, subJobIds } from '../../rules/steps/sub-jobs.ts'

/** A completed sub-job counts as one step. */
export async function countRepeatedSteps(
  id: JobId,
  { steps = [] }: InheritedSteps,
  backend: BackendActor,
): Promise<number> {
  let count = 0
  if (steps.length > 0) {
    // The job resumes, but a sub-job may restart after its own failure hook.
    for (const { value } of steps.filter((step) => headOf(step).holdsProgress))
      for (const subJob of [...decodeProgress(value).values()].flat())
        if (subJob.steps?.length === 0) count += await countRepeatedSteps(subJob.source, {}, backend)
    return count
  }
  const checkpoints = await readSteps(id, backend)
  const finished = checkpoints.map(headOf).filter(isFinishedStep)
  for (const { subJobs } of finished) count += subJobs?.count ?? 1
  for (const { name, group, inherited } of storedCalls(id, checkpoints)) {
    if (finished.some((head) => head.name === name)) continue
    count += inherited.length
    for (const [subJob, state] of await readStates(subJobIds(group), backend))
      count += state === 'completed' ? 1 : await countRepeatedSteps(subJob, {}, backend)
  }
  return count
}
