/** Builds the context that an enqueue needs: the id generator, the payload size limit and the capability checks. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { Clock } from '../../core/clock.ts'
import { createUlidFactory, type Random } from '../../core/random.ts'
import { requireContinuations } from '../dependencies/parents.ts'
import { requirePartitions } from '../topics/topic-operations.ts'
import type { DefinitionContext } from './enqueue.ts'

interface Parts {
  readonly backend: BackendActor
  readonly clock: Clock
  readonly random: Random
  readonly payloadBytesMax: number
}

export const definitionContext = ({ backend, clock, random, payloadBytesMax }: Parts): DefinitionContext => ({
  ...{ ulid: createUlidFactory(clock, random), now: () => clock.now(), payloadBytesMax },
  requireTopics: () => requirePartitions(backend),
  requireContinuations: () => requireContinuations(backend),
})
