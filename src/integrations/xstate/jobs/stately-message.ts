/**
 * Converts the inspection events to the messages of Stately's page. `holdfast inspect` thereby works without
 * `@statelyai/inspect`. A test compares the result with that package's.
 */
import type { Actor, AnyActorRef, AnyStateMachine } from 'xstate'
import type { JobInspection } from '../../../core/machine-shape.ts'
import { parentOf } from '../internals.ts'

/** The release of `@statelyai/inspect` whose format this is. The page ignores a message without a version. */
const FORMAT_VERSION = '0.7.2'

export function toStatelyMessage(inspection: JobInspection & { readonly sourceRef?: AnyActorRef }): object {
  const { actorRef, sourceRef, ...event } = inspection
  const ids = { sessionId: actorRef.sessionId, sourceId: sourceRef?.sessionId, id: null }
  const message = { ...event, ...ids, createdAt: String(Date.now()), _version: FORMAT_VERSION }
  if (event.type !== '@xstate.actor') return message
  const actor = actorRef as Actor<AnyStateMachine>
  const definition = JSON.stringify(actor.logic.config)
  return { ...message, name: actor.id, parentId: parentOf(actor)?.sessionId, definition, snapshot: actor.getSnapshot() }
}
