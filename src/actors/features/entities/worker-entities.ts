/** Attaches entities and machines to a worker that has handlers for them. */
import { runsTasks } from '../../../rules/entities/task.ts'
import type { JobActor } from '../../attempt/job-actor.ts'
import type { ClaimRule } from '../../dispatch/collaborators.ts'
import type { ServiceHost, WorkerService } from '../../worker-service.ts'
import { EntityCall } from './entity-call.ts'
import type { EntityService } from './entity-service.ts'
import { type BlockedBy, EventSlot } from './event-slot/event-slot.ts'
import { idleSweepsOf } from './idle-sweep.ts'
import type { Postponements } from './postponements.ts'

export function serveEntities(host: ServiceHost, entities: EntityService, blockedBy: BlockedBy): WorkerService {
  const { env, dispatcher } = host
  const { postponements, heldMessages } = entities
  const sweeps = idleSweepsOf(host, entities.prepare)
  const sweepsToRun = [...sweeps]
  dispatcher.attach(skipHandedOver(postponements))
  if (env.handlers.values().some(runsTasks))
    dispatcher.extraClaims = dispatcher.attach(new EventSlot(dispatcher, postponements, blockedBy))
  return {
    untilEmpty: {
      async onIdle(): Promise<boolean> {
        while (sweepsToRun.length > 0) if (!(await sweepsToRun.pop()?.run())) return true
        return false
      },
      onSettled: () => heldMessages.untilDue(),
    },
    onStarted(): void {
      for (const sweep of sweeps) sweep.start()
    },
    stop(): void {
      for (const sweep of sweeps) sweep.stop()
    },
    onClaimed: (actor) => attachEntity(actor, entities),
    onFinished(_job, ack): void {
      if (ack.kind !== 'complete' || ack.effects === undefined) return
      // The claim in the same call may have run before the new jobs were stored.
      if (ack.effects.jobs.length > 0) dispatcher.wake()
      const cleanup = entities.afterCommit(ack.effects)
      if (cleanup !== null) host.track(cleanup)
    },
  }
}

function attachEntity(actor: JobActor, entities: EntityService): void {
  const entity = actor.env.handlers.get(actor.job)?.entity
  if (entity === undefined) return
  const read = entities.read(actor.job)
  actor.createCall = (owner, handler) => new EntityCall(owner, handler, entity, entities, read)
}

/** Leaves the messages of an entity to a worker with a newer definition. */
function skipHandedOver(postponements: Postponements): ClaimRule {
  return {
    claimable: (handlers) => postponements.claimable(handlers),
    get skipsJobs(): boolean {
      return postponements.isHandingOver
    },
  }
}
