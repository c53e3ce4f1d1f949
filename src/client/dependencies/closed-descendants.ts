/**
 * Cleans up after the replay of a graph that has lost a race against `cancel`. A closure has then taken the id of one
 * replay, and the replays below it wait for a job that never completes.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { JobDefinition, JobId } from '../../core/job.ts'
import { isClosure } from '../../core/origin.ts'
import { batchesOf, groupBy } from '../../core/values/chunks.ts'
import { findClosed } from '../jobs/closures.ts'
import { BATCH_SIZE } from '../jobs/list-pages.ts'
import { dependenciesOf } from './parents.ts'
import { readWithTriggers } from './relatives.ts'

/**
 * Deletes the descendants that were stored for a closed job or below one. Cancelling them would repeat the hooks of
 * their sources. `root` is the replay that they descend from, unless that may run in spite of a cancellation.
 */
export async function removeClosedDescendants(
  descendants: readonly JobDefinition[],
  root: JobDefinition | undefined,
  backend: BackendActor,
): Promise<void> {
  if (descendants.length === 0) return
  const unwanted = new Set<JobId>(await findClosed(root ? [root, ...descendants] : descendants, backend))
  if (unwanted.size === 0) return
  const dependencies = new Map(groupBy(dependenciesOf(descendants), ({ parent }) => parent))
  for (const id of unwanted) for (const { child } of dependencies.get(id) ?? []) unwanted.add(child)
  // Children come before their parents, whose removal would cancel them.
  const ids = descendants.flatMap(({ id }) => (unwanted.has(id) ? id : [])).reverse()
  for (const batch of batchesOf(ids, BATCH_SIZE)) {
    const replays = (await readWithTriggers(batch, backend)).filter((job) => !isClosure(job))
    if (replays.length > 0) await backend.ask('job.remove', { ids: replays.map(({ id }) => id), states: ['waiting'] })
  }
}
