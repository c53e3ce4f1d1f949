/** Builds the context that an enqueue needs: the id generator, the payload size limit and the capability checks. */
import { createUlidFactory } from '../../core/random.ts'
import type { Engine } from '../../worker/engine.ts'
import { requireContinuations } from '../dependencies/parents.ts'
import { requirePartitions } from '../topics/topic-operations.ts'
import type { DefinitionContext } from './enqueue.ts'

type Parts = Pick<Engine, 'backend' | 'clock' | 'random' | 'payloadBytesMax'>

export const definitionContext = ({ backend, clock, random, payloadBytesMax }: Parts): DefinitionContext => ({
  ...{ ulid: createUlidFactory(clock, random), now: () => clock.now(), payloadBytesMax },
  requireTopics: () => requirePartitions(backend),
  requireContinuations: () => requireContinuations(backend),
})
