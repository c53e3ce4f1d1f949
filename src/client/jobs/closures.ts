/** Records on a failed job that it is closed, and reads that. `close-dead-letter.ts` explains closures. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import { type StoredJob, WITH_CALLER } from '../../backends/protocol/index.ts'
import { cancelHookMarker, findDueHook } from '../../core/hooks.ts'
import type { JobDefinition, JobId } from '../../core/job.ts'
import { isClosure, originOf } from '../../core/origin.ts'
import { sharedReplayId } from '../../core/replay-id.ts'
import type { Warn } from '../../core/telemetry.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { createDependencies } from '../dependencies/parents.ts'
import { readWithTriggers } from '../dependencies/relatives.ts'
import { markFailedCalls } from '../subjobs/replayed-sub-jobs.ts'
import { BATCH_SIZE } from './list-pages.ts'
import { readRecord } from './replay-links.ts'

interface Context {
  readonly backend: BackendActor
  readonly warn: Warn
}

/** `listed` holds the replays of a failed job. */
export const isClosed = (listed: readonly JobId[] = []): boolean => listed.includes(WITH_CALLER)

/** Makes every redrive skip the job and its dead sub-jobs. No hook runs. */
export async function markClosed(id: JobId, context: Context): Promise<void> {
  await context.backend.ask('job.linkReplays', { links: [{ source: id, replay: WITH_CALLER }] })
  await markFailedCalls(id, context)
}

/** Call this before a closure's hook can run. The closure may be deleted first, so its source must hold the facts. */
export async function recordClosure(id: JobId, context: Context): Promise<void> {
  const { backend } = context
  const [closure] = await readWithTriggers([id], backend)
  if (closure?.replayOf == null) return
  const source = closure.replayOf
  const hook = originOf(closure.metadata)?.closure?.skipsHook ? null : findDueHook({ ...closure, state: 'cancelled' })
  if (hook !== null) await createDependencies([{ parent: source, child: cancelHookMarker(hook) }], backend)
  await backend.ask('job.linkReplays', { links: [{ source, replay: id }] })
  await markClosed(source, context)
}

export async function readClosure(source: StoredJob, backend: BackendActor): Promise<StoredJob | null> {
  const shared = await readRecord(sharedReplayId(source), backend)
  return shared !== null && isClosure(shared) ? shared : null
}

/** Returns the ids of the replays whose source is closed. Each replay must have the shared id. */
export async function findClosed(
  replays: readonly Pick<JobDefinition, 'id' | 'replayOf'>[],
  backend: BackendActor,
): Promise<ReadonlySet<JobId>> {
  const closed = new Set<JobId>()
  for (const batch of batchesOf(replays, BATCH_SIZE)) {
    // The mark is read second, because it is written after the closure is stored and before that can be deleted.
    const { jobs } = await backend.ask('job.get', { ids: batch.map(({ id }) => id), ...WITHOUT_VALUES })
    const listed = await backend.ask('job.replays', { ids: batch.map(({ replayOf }) => replayOf ?? '') })
    for (const [index, { id }] of batch.entries()) {
      const stored = jobs[index]
      if ((stored != null && isClosure(stored)) || isClosed(listed.replays[index])) closed.add(id)
    }
  }
  return closed
}
