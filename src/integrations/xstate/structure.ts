/** Reads the structure of a machine: its states, its actors, and the timers that a state declares. */

import type { AnyActorLogic, AnyMachineSnapshot, AnyStateMachine, AnyStateNode, StateValue } from 'xstate'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { declaresEvent } from '../../rules/entities/machine-chart.ts'
import type { Declaration } from '../../rules/entities/machine-state.ts'
import { activeNodesOf, isPromiseLogic, spawnedBy } from './internals.ts'
import { requireSupportedVersion } from './version.ts'

/** `reducer` is a logic without a running part, such as `fromTransition`. */
export type LogicKind = 'machine' | 'promise' | 'reducer' | 'unsupported'

export function memoize<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const values = new WeakMap<Key, Value>()
  return (key) => {
    if (!values.has(key)) values.set(key, compute(key))
    return values.get(key) as Value
  }
}

/** `instanceof` would reject a machine from another copy of XState. */
export const isMachine = (logic: unknown): logic is AnyStateMachine =>
  typeof logic === 'object' && logic !== null && 'root' in logic && 'implementations' in logic

export const kindOf = memoize((logic: AnyActorLogic): LogicKind => {
  if (isMachine(logic)) return 'machine'
  if (logic.start === undefined) return 'reducer'
  return isPromiseLogic(logic) ? 'promise' : 'unsupported'
})

const withDescendants = (node: AnyStateNode): readonly AnyStateNode[] => [
  node,
  ...Object.values(node.states).flatMap(withDescendants),
]

/** Returns all states by id, in document order. */
export const statesOf = memoize(
  (machine: AnyStateMachine): ReadonlyMap<string, AnyStateNode> =>
    new Map(withDescendants(machine.root).map((node) => [node.id, node])),
)

/** Completes a state value with initial states. Higher-order logic is a copy of a machine without this method. */
export const resolveValue = ({ root }: AnyStateMachine, value: StateValue): AnyMachineSnapshot =>
  root.machine.resolveState({ value, context: {} })

/**
 * If a state targets the history of its own ancestor, XState can leave a state active without its parent. The state
 * value may then name other states, in which a restored instance would continue.
 */
export function requireConsistentValue(snapshot: AnyMachineSnapshot): void {
  const nodes = activeNodesOf(snapshot)
  const orphan = nodes.find(({ parent }) => parent !== undefined && !nodes.includes(parent))
  if (orphan === undefined) return
  const restored = activeNodesOf(resolveValue(snapshot.machine, snapshot.value))
  if (restored.every((node) => nodes.includes(node) || Object.keys(node.states).length > 0)) return
  const problem = `XState has entered the state '${orphan.id}' without its parent, so the state value ${JSON.stringify(snapshot.value)} is wrong. Target a history state only from outside of its parent`
  throw new HoldfastError('INVALID_STATE', problem)
}

/** True if the name was generated from the position of an inline logic, and so changes when its state is renamed. */
export const isGeneratedName = (src: string): boolean => src.startsWith('xstate.')

type NamedLogic = readonly [name: string, logic: AnyActorLogic | undefined]

function actorsUsedBy(machine: AnyStateMachine, node: AnyStateNode): readonly NamedLogic[] {
  const { actors, actions: namedActions } = machine.implementations
  const named = (src: AnyActorLogic | string, generatedName: string): NamedLogic =>
    typeof src === 'string' ? [src, actors[src] as AnyActorLogic | undefined] : [generatedName, src]
  const transitions = [...node.transitions.values(), node.always ?? [], node.initial].flat()
  const spawned = [...node.entry, ...node.exit, ...transitions.flatMap(({ actions }) => actions)]
    .map((action) => (typeof action === 'function' ? action : namedActions[Object(action).type ?? action]))
    .flatMap((action) => spawnedBy(action) ?? [])
  const invoked: readonly { src: AnyActorLogic | string }[] = [node.config.invoke ?? []].flat()
  return [
    ...invoked.map(({ src }, index) => named(src, String(node.invoke[index]?.src))),
    ...spawned.map((src, index) => named(src, `xstate.spawn.${index}.${node.id}`)),
  ]
}

/** Returns every logic that the machine names or contains. A value is undefined if its name has no implementation. */
export const actorsOf = memoize(
  (machine: AnyStateMachine): ReadonlyMap<string, AnyActorLogic | undefined> =>
    new Map([
      ...(Object.entries(machine.implementations.actors) as NamedLogic[]),
      ...[...statesOf(machine).values()].flatMap((node) => actorsUsedBy(machine, node)),
    ]),
)

/** The root machine can name a logic that one of its descendants spawns by value. */
export function findLogic(root: AnyStateMachine, parent: AnyStateMachine, name: string): AnyActorLogic | undefined {
  return actorsOf(parent).get(name) ?? (isGeneratedName(name) ? undefined : actorsOf(root).get(name))
}

/** Lists the actors of a machine and of all its child machines. */
export function* allActorsOf(root: AnyStateMachine): Generator<readonly [...NamedLogic, parent: AnyStateMachine]> {
  const machines = new Set([root])
  for (const machine of machines)
    for (const [name, logic] of actorsOf(machine)) {
      yield [name, logic, machine]
      if (isMachine(logic)) machines.add(logic)
    }
}

export function unsupportedActor(name: string): HoldfastError {
  const problem = `the actor '${name}' is a callback or observable actor (fromCallback, fromObservable, fromEventObservable) or has its own start function, so it cannot be stored. Use fromPromise, fromJob or after, or send its events with actor.send()`
  return new HoldfastError('UNSUPPORTED', problem, { details: { actor: name } })
}

/** Throws unless every actor of the machine and of its child machines can run durably. */
export function requireDurableActors(root: AnyStateMachine): void {
  for (const [name, logic, machine] of allActorsOf(root)) {
    requireSupportedVersion(logic)
    if (typeof logic?.transition !== 'function')
      throw invalidArgument('actors', `the machine '${machine.id}' has no logic for '${name}'. Add it to setup()`)
    if (kindOf(logic) === 'unsupported') throw unsupportedActor(name)
  }
}

/** Several guarded transitions can share one delay, and then share its timer. */
export const aftersOf = memoize((node: AnyStateNode): readonly Declaration[] =>
  [...new Map(node.after.map(({ eventType, delay }) => [eventType, String(delay)]))].map(([id, subject]) => {
    const [target] = node.after.flatMap((each) => (each.eventType === id && each.target) || [])
    return { id, state: node.id, subject, ...(target && { target: target.id }) }
  }),
)

const descriptorsOf = memoize((machine: AnyStateMachine): readonly string[] => [
  ...new Set([...statesOf(machine).values()].flatMap((node) => [...node.transitions.keys()])),
])

/** True if a state has a transition for the event type, or for a partial wildcard that matches it. */
export const hasEvent = (machine: AnyStateMachine, type: string): boolean =>
  descriptorsOf(machine).some((listed) => declaresEvent(listed, type))

/** Like `hasEvent`, but includes the machines that this one can start. */
export function treeHasEvent(root: AnyStateMachine, type: string): boolean {
  const machines = new Set([root])
  for (const machine of machines) {
    if (hasEvent(machine, type)) return true
    for (const logic of actorsOf(machine).values()) if (isMachine(logic)) machines.add(logic)
  }
  return false
}
