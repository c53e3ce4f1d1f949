/**
 * A replay in a topic takes the position of its source. That is safe while it waits for the replays of its parents,
 * because they keep the order of the original graph. If another job holds the key of a parent, the replay waits for that
 * job instead. That job can be further back in the partition, so the replay and its descendants go to the end.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { EnqueueResult } from '../../backends/protocol/index.ts'
import type { JobDefinition, JobId } from '../../core/job.ts'
import { readJobs } from './relatives.ts'

export class ReplayPositions {
  /** The replays whose children cannot take the positions of their sources. */
  readonly #displaced = new Set<JobId>()

  /** Finds the replays among `jobs` that were dropped for a job that a partition can block. */
  async record(
    jobs: readonly JobDefinition[],
    results: ReadonlyMap<JobId, EnqueueResult>,
    backend: BackendActor,
  ): Promise<void> {
    const dropped = jobs.flatMap(({ id, replayOf }) => {
      const holderId = replayOf === null ? id : (results.get(id)?.id ?? id)
      return holderId === id ? [] : [{ id, replayOf, holderId }]
    })
    if (dropped.length === 0) return
    const holders = await readJobs(
      dropped.map(({ holderId }) => holderId),
      backend,
    )
    for (const { id, replayOf, holderId } of dropped) {
      const holder = holders.get(holderId)
      if (holder === undefined || holder.replayOf === replayOf) continue
      if (holder.position !== undefined || holder.state === 'waiting') this.#displaced.add(id)
    }
  }

  /** Removes the positions of the descendants of displaced replays. `jobs` lists parents before their children. */
  apply(jobs: readonly JobDefinition[]): readonly JobDefinition[] {
    if (this.#displaced.size === 0) return jobs
    return jobs.map((job) => {
      if (job.after?.parents.some((parent) => this.#displaced.has(parent)) !== true) return job
      this.#displaced.add(job.id)
      const { position: _position, ...atEnd } = job
      return atEnd
    })
  }
}
