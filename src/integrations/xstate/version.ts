/** Rejects machines of an XState version that cannot run durably. The application may have its own copy of XState. */
import { type AnyStateMachine, createActor, type StateMachine } from 'xstate'
import { HoldfastError } from '../../core/errors.ts'
import { onActionResult } from './internals.ts'

const supportByClass = new WeakMap<object, boolean>()

/**
 * XState does not export its version, so this runs a tiny machine of the same class. Before 5.19, a machine calls its
 * actions directly, and Holdfast could neither await an async action nor retry it.
 */
function reportsActionResults(Machine: typeof StateMachine): boolean {
  let isReported = false
  const actor = createActor(new Machine({ on: { probe: { actions: () => undefined } } } as never) as AnyStateMachine)
  onActionResult(actor, () => {
    isReported = true
  })
  actor.start().send({ type: 'probe' })
  actor.stop()
  return isReported
}

/** Returns XState's own class, also for higher-order logic and for a subclass with another constructor. */
function classOf({ root }: AnyStateMachine): typeof StateMachine {
  let prototype = Object.getPrototypeOf(root.machine)
  while ('provide' in Object.getPrototypeOf(prototype)) prototype = Object.getPrototypeOf(prototype)
  return prototype.constructor
}

function isSupported(machine: AnyStateMachine): boolean {
  // In XState 4, a machine is its own root state.
  if (machine.root === undefined) return false
  const Machine = classOf(machine)
  if (!supportByClass.has(Machine)) supportByClass.set(Machine, reportsActionResults(Machine))
  return supportByClass.get(Machine) === true
}

/** Throws UNSUPPORTED if `logic` is a machine of XState before 5.19. Ignores values that are not machines. */
export function requireSupportedVersion(logic: unknown): void {
  const machine = Object(logic)
  if (machine.__xstatenode !== true || isSupported(machine)) return
  const version =
    machine.root === undefined ? 'XState 4' : 'an XState version before 5.19, which would lose async actions'
  const problem = `the machine '${machine.id}' was created with ${version}. Holdfast needs xstate 5.19 or later: run npm install xstate@5`
  throw new HoldfastError('UNSUPPORTED', problem, { details: { machine: machine.id } })
}
