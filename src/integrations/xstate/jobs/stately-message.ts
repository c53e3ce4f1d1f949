/**
 * Converts the inspection events of jobs to the messages of Stately's page. `holdfast inspect` thereby works without
 * `@statelyai/inspect`. A test compares the result with that package's.
 */
import type { AnyActorRef } from 'xstate'
import { jobMachine } from '../../../core/job-machine.ts'
import type { JobInspection } from '../../../core/machine-shape.ts'

/** The release of `@statelyai/inspect` whose format this is. The page ignores a message without a version. */
const FORMAT_VERSION = '0.7.2'

export function toStatelyMessage({ actorRef, ...event }: JobInspection): object {
  const { sessionId } = actorRef
  const message = { ...event, sessionId, id: null, createdAt: String(Date.now()), _version: FORMAT_VERSION }
  if (event.type !== '@xstate.actor') return message
  const actor = actorRef as AnyActorRef
  return { ...message, name: actor.id, definition: JSON.stringify(jobMachine.config), snapshot: actor.getSnapshot() }
}
