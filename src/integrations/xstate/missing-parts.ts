/**
 * Finds what an instance or a message needs and this worker's machine lacks. Within one version, a worker cannot tell
 * a removal from an addition that only newer workers have, so it leaves the message to another worker.
 */
import type { Delivery } from '../../rules/entities/exchange.ts'
import type { MissingPart } from '../../rules/entities/machine-chart.ts'
import { MACHINE_MESSAGES, type MachineState, type MachineTimer } from '../../rules/entities/machine-state.ts'
import type { MachineDefinition } from './definition.ts'
import type { FittedState } from './migration.ts'
import { hasEvent, isGeneratedName, treeHasEvent } from './structure.ts'

/** An event that one actor of an instance has sent to another, and that is delivered by a later message. */
type StoredEvent = Pick<MachineTimer, 'event' | 'declaredIn'>

/** The chart names an inline logic by its id, if it has one. */
function toMissingPart({ kind, id, state, subject }: FittedState['removals'][number]): MissingPart {
  if (kind === 'after') return { event: id }
  const inlineName = subject === `xstate.invoke.${id}` ? 'actor' : id
  return { state, invoke: isGeneratedName(subject) ? inlineName : subject }
}

function storedEventOf({ timers }: MachineState, { type }: Delivery, message: unknown): StoredEvent | undefined {
  if (type === MACHINE_MESSAGES.relay) return message as StoredEvent
  return type === MACHINE_MESSAGES.timer ? timers.find(({ name }) => name === message) : undefined
}

export function findMissingPart(
  { machine, version }: MachineDefinition,
  { state, removals: [removal] }: FittedState,
  delivery: Delivery,
  message: unknown,
): MissingPart | null {
  if (state.snapshot.status !== 'active') return null
  if (removal !== undefined && state.version === version) return toMissingPart(removal)
  if (delivery.declaredIn === version && !hasEvent(machine, delivery.type)) return { event: delivery.type }
  const stored = storedEventOf(state, delivery, message)
  return stored?.declaredIn === version && !treeHasEvent(machine, stored.event.type)
    ? { event: stored.event.type }
    : null
}

export function describeMissingPart(part: MissingPart): string {
  const subject =
    'event' in part ? `a transition for '${part.event}'` : `the invoke '${part.invoke}' of the state '${part.state}'`
  return `lacks ${subject}, which another deployment of the same version has. Finish the deployment. If you removed it on purpose, raise the version`
}
