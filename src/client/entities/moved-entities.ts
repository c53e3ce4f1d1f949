/**
 * Keeps a worker from starting if the queue of one of its entities has changed, because every key would start again
 * from the initial state. Two services can also use one name in two queues, and a store has no trace of deleted states.
 * An entity that may have had states in its own queue therefore only gets a warning.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { type EntityKind, SERIES_BUCKETS } from '../../backends/protocol/index.ts'
import { invalidArgument, isHoldfastError } from '../../core/errors.ts'
import { outcomeIn } from '../../core/series.ts'
import { warnOnce } from '../../core/warnings.ts'
import type { AnyEntity } from '../../definitions/entity.ts'
import type { Engine } from '../../worker/engine.ts'
import { seenWorkers } from '../../worker/worker-list.ts'

const SCAN_MS = 1_000

async function mayHaveHadStates({ name, idleMs, job: { queue } }: AnyEntity, backend: BackendActor): Promise<boolean> {
  if (idleMs !== null) return true
  const [{ workers }, { jobs, cursor }] = await Promise.all([
    seenWorkers(backend),
    backend.ask('job.list', { queue, type: name, states: ['completed'], limit: 1, cursor: null, timeLimitMs: SCAN_MS }),
  ])
  const isServed = workers.some(({ definitions = [] }) =>
    definitions.some(({ type, entity }) => type === name && entity?.queue === queue),
  )
  if (isServed || jobs.length > 0 || cursor !== null) return true
  // The statistics outlast a short retention of completed jobs.
  const { buckets } = await backend.ask('store.series', { everyMs: SERIES_BUCKETS[1].everyMs, since: 0 })
  return buckets.some(({ points }) =>
    points.some((point) => point.queue === queue && point.type === name && outcomeIn(point.numbers, 'completed') > 0),
  )
}

async function checkQueues(entities: readonly AnyEntity[], engine: Engine): Promise<void> {
  const { backend, logger } = engine
  const { kinds } = await backend.ask('entity.kinds', { countMax: 1 })
  const isHandled = ({ name, queue }: EntityKind): boolean =>
    entities.some((entity) => entity.name === name && entity.job.queue === queue)
  for (const entity of entities) {
    const { name, job } = entity
    const stored = kinds.filter((kind) => kind.name === name)
    // A worker that has the name in several queues has not moved it.
    if (stored[0] === undefined || stored.some(isHandled)) continue
    const { queue } = stored[0]
    const message = `the entity '${name}' has states in the queue '${queue}' and none in its own queue '${job.queue}', where every key would start from the initial state. To continue these states, restore queue: '${queue}' in its definition. If they belong to another entity, rename this one`
    if (!(await mayHaveHadStates(entity, backend))) throw invalidArgument('handlers', message)
    warnOnce(engine, logger, { code: 'ENTITY_QUEUE_CHANGED', type: name, queue: job.queue }, message)
  }
}

/** Rejects with INVALID_ARGUMENT. A worker can start while the store is unavailable, and is then not checked. */
export const refuseMovedEntities = (entities: readonly AnyEntity[], engine: Engine): Promise<void> =>
  checkQueues(entities, engine).catch((error: unknown) => {
    if (!isHoldfastError(error) || !error.retryable) throw error
  })
