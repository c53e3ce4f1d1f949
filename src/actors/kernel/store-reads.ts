/** Store reads that several actors share: the children of a job, job states, step checkpoints and the worker list. */

import type {
  JobSteps,
  QueueType,
  Reply,
  StoredCheckpoint,
  StoredJob,
  TypeFacts,
} from '../../backends/protocol/index.ts'
import { isBlobRef } from '../../backends/value/blob-ref.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { JobId, JobState } from '../../core/job.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { isTrigger } from '../../core/trigger.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { headOf, type StepHead } from '../../rules/steps/checkpoint.ts'
import type { BackendActor } from './backend-actor.ts'
import { loadField } from './blobs.ts'
import { WITHOUT_VALUES } from './job-reads.ts'

/** Returns the page of child ids and triggers that follows `after`. An empty page means that there are no more. */
export async function childrenAfter(parent: JobId, after: JobId, backend: BackendActor): Promise<readonly JobId[]> {
  const { jobs } = await backend.ask('job.get', { ids: [parent], ...WITHOUT_VALUES, childrenAfter: after })
  return jobs[0]?.children?.ids ?? []
}

/** Returns all child jobs, without triggers. */
export async function childrenOf({ id, children }: StoredJob, backend: BackendActor): Promise<readonly JobId[]> {
  const { count = 0, ids: firstPage = [] } = children ?? {}
  if (firstPage.length >= count) return firstPage
  const ids: JobId[] = []
  for (;;) {
    const page = await childrenAfter(id, ids.at(-1) ?? '', backend)
    if (page.length === 0) return ids.filter((id) => !isTrigger(id))
    ids.push(...page)
  }
}

const BATCH_SIZE = 500

/** Reads the states of any number of jobs, in batches. The state of a job that does not exist is null. */
export async function readStates(
  ids: readonly JobId[],
  backend: BackendActor,
  batchSize = BATCH_SIZE,
): Promise<ReadonlyMap<JobId, JobState | null>> {
  const stateById = new Map<JobId, JobState | null>()
  for (const batch of batchesOf([...new Set(ids)], batchSize)) {
    const { states } = await backend.ask('job.states', { ids: batch })
    batch.forEach((id, index) => {
      stateById.set(id, states[index] ?? null)
    })
  }
  return stateById
}

/**
 * Returns all checkpoints of a job, ordered by number. The list is empty if the job does not exist. It loads only the
 * blobs of unfinished calls, which describe their sub-jobs.
 */
export const readSteps = async (id: JobId, backend: BackendActor): Promise<readonly StoredCheckpoint[]> =>
  (await readStepsAndSignals(id, backend)).steps

export async function readStepsAndSignals(id: JobId, backend: BackendActor): Promise<Omit<JobSteps, 'more'>> {
  const steps: StoredCheckpoint[] = []
  for (;;) {
    const { jobs } = await backend.ask('job.steps', { queries: [{ id, after: steps.at(-1)?.number ?? 0 }] })
    const [page] = jobs
    for (const step of page?.steps ?? [])
      steps.push(
        isBlobRef(step.value) && headOf(step).outcome === 'open' ? await loadField(backend, step, 'value') : step,
      )
    if (page?.more !== true) return { steps, signals: page?.signals ?? [], signalCount: page?.signalCount ?? 0 }
  }
}

/** Like `readSteps`, but without values. A job can have thousands of checkpoints, so only the wanted ones are kept. */
export async function readStepHeads(
  id: JobId,
  backend: BackendActor,
  isWanted: (head: StepHead) => boolean = () => true,
): Promise<readonly StoredCheckpoint[]> {
  const wanted: StoredCheckpoint[] = []
  for (let after = 0, more = true; more; ) {
    const [page] = (await backend.ask('job.steps', { queries: [{ id, after }], headsOnly: true })).jobs
    wanted.push(...(page?.steps ?? []).filter((step) => isWanted(headOf(step))))
    after = page?.steps.at(-1)?.number ?? after
    more = page?.more === true
  }
  return wanted
}

/** Adds the value to a checkpoint of which only the head was read. Returns null if the store no longer has it. */
export async function withStepValue(
  id: JobId,
  step: StoredCheckpoint,
  backend: BackendActor,
): Promise<StoredCheckpoint | null> {
  if (step.omittedBytes === undefined) return step
  const [page] = (await backend.ask('job.steps', { queries: [{ id, after: step.number - 1 }], firstOnly: true })).jobs
  return page?.steps.find(({ number, at }) => number === step.number && at === step.at) ?? null
}

/**
 * Lists the workers with a heartbeat in the last `forgetAfterMs`. On a non-retryable error, such as a missing
 * permission, it returns no workers and a placeholder `nowMs` of 0. `ids` restricts the list, and must not be empty.
 */
export async function listWorkers(
  backend: BackendActor,
  forgetAfterMs: number,
  ids?: readonly string[],
): Promise<Reply<'worker.list'>> {
  try {
    return await backend.ask('worker.list', { forgetAfterMs, limit: DEFAULTS.workerListMax, ...(ids && { ids }) })
  } catch (error) {
    if ((error as HoldfastError).retryable) throw error
    return { workers: [], nowMs: 0 }
  }
}

export const storeTime = async ({ backend }: { readonly backend: Pick<BackendActor, 'ask'> }): Promise<number> =>
  Math.floor((await backend.ask('schedule.list', { ids: [], due: false, after: null, limit: 1 })).nowMs)

/** Reads the hooks and the codec that the latest worker of each queue and type has recorded. */
export async function readTypeFacts(backend: BackendActor): Promise<readonly (QueueType & TypeFacts)[]> {
  const { types } = await backend.ask('type.list', {})
  return types.map(({ queue, type, facts }) => ({ queue, type, ...(JSON.parse(facts) as TypeFacts) }))
}
