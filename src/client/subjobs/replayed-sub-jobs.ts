/**
 * Records dead sub-jobs as replayed when the replay of their caller starts their call again. A resumed call needs no
 * such record, because its new sub-jobs are replays of the old ones.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { readStates, readStepHeads, readSteps } from '../../actors/kernel/store-reads.ts'
import { WITH_CALLER } from '../../backends/protocol/index.ts'
import { isHoldfastError } from '../../core/errors.ts'
import type { Checkpoint, JobDefinition, JobId } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { headOf } from '../../rules/steps/checkpoint.ts'
import { storedCalls, subJobIds } from '../../rules/steps/sub-jobs.ts'

interface Context {
  readonly backend: BackendActor
  readonly warn: Warn
}

/** The batch is small because the replies include a page of checkpoint heads for each job. */
const BATCH_SIZE = 100

/** The replays are already stored, so a failure must not make the application repeat them. */
export async function markSubJobs(
  replays: readonly Pick<JobDefinition, 'replayOf' | 'steps'>[],
  { backend, warn }: Context,
): Promise<void> {
  try {
    for (const batch of batchesOf(replays, BATCH_SIZE)) {
      const inherited = new Map(batch.map(({ replayOf, steps }) => [replayOf ?? '', steps]))
      for (const id of await possibleCallers([...inherited.keys()], backend))
        await markCalls(id, backend, inherited.get(id))
    }
  } catch (error) {
    if (!isHoldfastError(error)) throw error
    warn(
      { code: error.code },
      `the job was replayed, but its dead sub-jobs may still be listed as open: ${error.message}`,
    )
  }
}

/** For a caller whose replay is not listed. Every kind of replay repeats the calls that had not succeeded. */
export async function markFailedCalls(caller: JobId, context: Context): Promise<void> {
  const steps = await readStepHeads(caller, context.backend, ({ outcome }) => outcome === 'done')
  await markSubJobs([{ replayOf: caller, steps }], context)
}

async function possibleCallers(ids: readonly JobId[], backend: BackendActor): Promise<readonly JobId[]> {
  const { jobs } = await backend.ask('job.steps', { queries: ids.map((id) => ({ id, after: 0 })), headsOnly: true })
  return ids.filter((_, index) => jobs[index]?.more || jobs[index]?.steps.some((step) => headOf(step).subJobs))
}

async function markCalls(caller: JobId, backend: BackendActor, inherited: readonly Checkpoint[] = []): Promise<void> {
  const kept = new Set(inherited.map((step) => headOf(step).name))
  for (const { name, group } of storedCalls(caller, await readSteps(caller, backend))) {
    if (kept.has(name)) continue
    const states = await readStates(subJobIds(group), backend)
    const failed = [...states].flatMap(([id, state]) => (state === 'dlq' || state === 'cancelled' ? id : []))
    for (const ids of batchesOf(failed, BATCH_SIZE)) {
      for (const id of await possibleCallers(ids, backend)) await markCalls(id, backend)
      const links = ids.filter((id) => states.get(id) === 'dlq').map((source) => ({ source, replay: WITH_CALLER }))
      if (links.length > 0) await backend.ask('job.linkReplays', { links })
    }
  }
}
