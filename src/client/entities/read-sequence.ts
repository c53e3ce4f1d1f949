/** Reads all unfinished messages of one entity. `ref.messages()` would also scan the jobs of all other entities. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { EntityAddress } from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import { LIMITS } from '../../core/options/config.ts'
import { sequenceOf } from '../../rules/entities/header.ts'

/** Returns the ids in order, starting with the head. */
export async function readSequence(
  backend: BackendActor,
  { queue, name, key }: EntityAddress,
): Promise<readonly JobId[]> {
  for (let limit: number = LIMITS.listLimit; ; ) {
    const { ids, length } = await backend.ask('sequence.get', { queue, key: sequenceOf(name, key), limit })
    if (length <= limit) return ids
    limit = 2 * length
  }
}
