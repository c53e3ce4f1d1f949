/** Attaches entities and machines to a worker that has handlers for them. */
import type { JobActor } from '../attempt/job-actor.ts'
import { EntityCall } from './entity-call.ts'
import type { EntityService } from './entity-service.ts'

export function attachEntity(actor: JobActor, entities: EntityService): void {
  const entity = actor.env.handlers.get(actor.job)?.entity
  if (entity === undefined) return
  const read = entities.read(actor.job)
  actor.createCall = (owner, handler) => new EntityCall(owner, handler, entity, entities, read)
}
