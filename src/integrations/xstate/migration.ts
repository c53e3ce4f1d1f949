/**
 * Fits a stored state to the deployed machine. XState derives the ids of timers and invocations from the id of their
 * state, so those of a renamed state must get their new ids. Otherwise the machine would ignore them and wait forever.
 */

import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { decodeValue, encodeValue } from '../../backends/codec.ts'
import { toFailure } from '../../core/failure.ts'
import { lostClassProblem } from '../../core/values/lost-class.ts'
import { markClasses, restoreClasses } from '../../definitions/entity-classes.ts'
import {
  type Declaration,
  type MachineState,
  type MachineTimer,
  ROOT_ACTOR,
  type StoredChild,
  type StoredSnapshot,
  type StoredStateValue,
} from '../../rules/entities/machine-state.ts'
import { mismatchError } from '../../rules/entities/state.ts'
import type { MachineDefinition } from './definition.ts'
import { invokesOf } from './fingerprint.ts'
import { activeNodesOf } from './internals.ts'
import { type Comparison, isOtherInlineLogic, isOtherTimer, pair } from './pairing.ts'
import { actorsOf, aftersOf, findLogic, isGeneratedName, isMachine, resolveValue, statesOf } from './structure.ts'
import { numberedName } from './timers.ts'

/** An `after` or `invoke` that an active state did not have when the instance was stored. */
export interface Addition extends Declaration {
  readonly kind: 'after' | 'invoke'
  readonly actor: number
}

type Removal = Omit<Addition, 'actor'>

export interface FittedState {
  readonly state: MachineState
  readonly additions: readonly Addition[]
  /** The pending timers and running invocations that the machine does not declare, unless `migrate` has run. */
  readonly removals: readonly Removal[]
  /** The numbers of the machines that have a newly active state with an `always` transition. */
  readonly movedActors: readonly number[]
}

export const fitWithoutMigration = (definition: MachineDefinition, state: MachineState): FittedState =>
  new Fitting(definition, state).apply(state.snapshot)

/** Rejects with ENTITY_MISMATCH if the snapshot does not fit, even after `migrate`. */
export async function fitState(definition: MachineDefinition, state: MachineState): Promise<FittedState> {
  const { migrateSnapshot: migrate, version } = definition
  if (!Array.isArray(state?.machines))
    throw mismatchError(definition, 'is a machine, but a plain entity stored this state. Give the machine another name')
  if (migrate === null || state.version === version) {
    try {
      return fitWithoutMigration(definition, state)
    } catch (cause) {
      const problem = `cannot restore the snapshot: ${toFailure(cause).message}. Convert it with the migrate option`
      if (migrate === null) throw mismatchError(definition, problem, cause)
    }
  }
  try {
    const copy = decodeValue(encodeValue(state.snapshot, 'snapshot', Number.POSITIVE_INFINITY)) as StoredSnapshot
    const migrated = await migrate(restoreClasses(definition, copy), state.version)
    const fitted = new Fitting(definition, state).apply(markClasses(definition, migrated))
    // Otherwise every event of the instance would be dead-lettered for the fault of `migrate`.
    encodeValue(fitted.state.snapshot.context, 'context', Number.POSITIVE_INFINITY, lostClassProblem)
    return { ...fitted, removals: [] }
  } catch (cause) {
    const problem = `failed to migrate a snapshot of version ${state.version}: ${toFailure(cause).message}. Fix migrate`
    throw mismatchError(definition, problem, cause)
  }
}

function requireStates(node: AnyStateNode, value: StoredStateValue): void {
  const entries = Object.entries(typeof value === 'string' ? { [value]: {} } : value)
  if (entries.length > 1 && node.type === 'compound')
    throw new Error(`the state '${node.id}' is not parallel, but several of its states are active`)
  for (const [key, nested = {}] of entries) {
    const child = Object.hasOwn(node.states, key) ? node.states[key] : undefined
    if (child === undefined || child.type === 'history')
      throw new Error(`the machine '${node.machine.id}' has no state '${[...node.path, key].join('.')}'`)
    requireStates(child, nested)
  }
}

/** XState would silently forget a remembered state that no longer exists. */
function requireHistory(machine: AnyStateMachine, { historyValue }: StoredSnapshot): void {
  const ids = Object.entries(historyValue).flatMap(([key, states]) => [key, ...states.map(({ id }) => id)])
  const missing = ids.find((id) => !statesOf(machine).has(id))
  if (missing !== undefined) throw new Error(`historyValue names the missing state '${missing}'`)
}

/** XState notices a final state only while it enters that state, so a machine that is placed in one would stay there. */
function requireUnfinished({ activeNodes }: Comparison): void {
  const isFinished = (node: AnyStateNode): boolean => {
    const children = activeNodes.filter(({ parent }) => parent === node)
    if (node.type === 'parallel') return children.length > 0 && children.every(isFinished)
    return node.type === 'final' || children.some(({ type }) => type === 'final')
  }
  const leavesWhenDone = ({ id, parent, transitions }: AnyStateNode): boolean =>
    parent === undefined ||
    (transitions.get(`xstate.done.state.${id}`) ?? []).some(
      ({ guard, target }) => guard === undefined && target !== undefined,
    )
  const stuck = activeNodes.find((node) => isFinished(node) && leavesWhenDone(node))
  if (stuck !== undefined)
    throw new Error(`'${stuck.id}' would be in a final state without finishing. Use a state with an always transition`)
}

/** Inline logic without an id is known only by its position, so its result could reach the `onDone` of another one. */
function requireSamePositions(stored: readonly Declaration[], current: readonly Declaration[]): void {
  const countUnnamed = (invokes: readonly Declaration[], state: string): number =>
    invokes.filter((each) => each.state === state && each.subject === `xstate.invoke.${each.id}`).length
  for (const { state, id, fingerprint } of stored) {
    const [before, after] = [countUnnamed(stored, state), countUnnamed(current, state)]
    if (before > 0 && after > 0 && before !== after)
      throw new Error(
        `the state '${state}' has ${after} inline invokes without an id instead of ${before}. Raise the version, and move the children whose position has changed`,
      )
    const sameLogic = current.filter((each) => each.state === state && each.fingerprint === fingerprint)
    const isReplaced = current.some((each) => each.id === id && each.fingerprint !== fingerprint)
    if (before > 1 && isReplaced && sameLogic.length > 0)
      throw new Error(
        `the inline invokes of the state '${state}' have changed places. Raise the version, and move the children whose position has changed`,
      )
  }
}

/** After two states were merged, the same named logic may be the same work, such as a charge. */
function requireNoRestart(running: Declaration, added: readonly Declaration[], { allNodes }: Comparison): void {
  const restart = added.find(({ subject }) => subject === running.subject)
  if (restart !== undefined && !allNodes.has(running.state))
    throw new Error(
      `the state '${restart.state}' would start '${running.subject}' again while it is running. Delete the child '${running.id}' to allow that, or keep the state '${running.state}' until it has finished`,
    )
}

/** Returns the child as the `invoke` of the deployed machine would have created it. */
function continueChild(
  child: StoredChild,
  stored: Declaration,
  current: Declaration,
  { allNodes }: Comparison,
): StoredChild {
  const isInvoked = child.src === stored.subject
  if (isInvoked && isOtherInlineLogic(stored, current))
    throw new Error(
      `the state '${current.state}' does not invoke the same inline logic as '${stored.state}'. Set the src of the child '${stored.id}' to '${current.subject}' to continue it, or delete the child to start the new actor`,
    )
  const src = isInvoked && isGeneratedName(child.src) ? current.subject : child.src
  if (child.snapshot.status !== 'active') return { ...child, src }
  if (isInvoked && src !== current.subject)
    throw new Error(
      `the state '${current.state}' now invokes '${current.subject}', but '${src}' is still running. Change the src of the child '${stored.id}' to continue it, or delete the child to start the new actor`,
    )
  const { systemId, onSnapshot } = allNodes.get(current.state)?.invoke.find(({ id }) => id === current.id) ?? {}
  return {
    ...child,
    src,
    ...(systemId !== undefined && { systemId }),
    ...(onSnapshot !== undefined && { syncSnapshot: true }),
  }
}

/** Returns NaN if either delay is named. */
const delayChange = (stored: Declaration, current: Declaration): number =>
  Number(current.subject) - Number(stored.subject)

class Fitting {
  #timers: readonly MachineTimer[]
  #lastNumber: number
  readonly #additions: Addition[] = []
  readonly #removals: Removal[] = []
  readonly #movedActors: number[] = []

  constructor(
    private readonly definition: MachineDefinition,
    private readonly stored: MachineState,
  ) {
    this.#timers = stored.timers
    this.#lastNumber = stored.lastNumber
  }

  apply(root: StoredSnapshot): FittedState {
    const snapshot = this.#fitMachine(this.definition.machine, root, ROOT_ACTOR)
    const timers = this.#timers.toSorted((left, right) => left.dueAt - right.dueAt)
    const state = { ...this.stored, snapshot, timers, lastNumber: this.#lastNumber }
    return {
      state,
      additions: this.#additions,
      removals: this.#removals,
      movedActors: this.#movedActors,
    }
  }

  #fitMachine(machine: AnyStateMachine, snapshot: StoredSnapshot, actor: number): StoredSnapshot {
    const missing = ['status', 'value', 'context', 'children', 'historyValue'].find((key) => !(key in Object(snapshot)))
    if (missing !== undefined) throw new Error(`the snapshot of the machine '${machine.id}' has no ${missing}`)
    requireStates(machine.root, snapshot.value)
    if (snapshot.status !== 'active') return snapshot
    requireHistory(machine, snapshot)
    const stored = this.stored.machines.find(({ number }) => number === actor)
    const { states = [], stateHashes = '', afters = [], invokes = [] } = stored ?? {}
    const resolved = resolveValue(machine, snapshot.value)
    const activeNodes = activeNodesOf(resolved).toSorted((left, right) => left.order - right.order)
    const comparison: Comparison = {
      actor,
      storedStates: states,
      stateHashes,
      allNodes: statesOf(machine),
      activeNodes,
    }
    const entered = activeNodes.slice(1).filter(({ id }) => !states.includes(id))
    const hasChanged = entered.length > 0 || activeNodes.length - 1 !== states.length
    if (hasChanged || resolved.status === 'done') requireUnfinished(comparison)
    if (entered.some(({ always }) => always !== undefined)) this.#movedActors.push(actor)
    this.#fitTimers(comparison, afters)
    const children = this.#fitInvokes(comparison, invokes, snapshot.children)
    return {
      ...snapshot,
      children: Object.fromEntries(children.map(([id, each]) => [id, this.#fitChild(machine, each)])),
    }
  }

  #fitChild(parent: AnyStateMachine, child: StoredChild): StoredChild {
    const { src, snapshot, number } = child
    const logic = findLogic(this.definition.machine, parent, src)
    // A process that only reads the instance may know the name without its logic.
    if (snapshot.status === 'active' && logic === undefined && !actorsOf(parent).has(src))
      throw new Error(`the machine '${parent.id}' has no actor '${src}', which is still running`)
    if (isMachine(logic)) return { ...child, snapshot: this.#fitMachine(logic, snapshot, number) }
    if (logic !== undefined && 'historyValue' in snapshot) throw new Error(`the actor '${src}' is no longer a machine`)
    return child
  }

  /** A changed delay counts from the entry into the state, so that no transition is taken earlier than it specifies. */
  #fitTimers(comparison: Comparison, stored: readonly Declaration[]): void {
    const { actor, activeNodes } = comparison
    const canChange = (before: Declaration, after: Declaration): boolean =>
      this.#timers.some(({ source, id }) => source === actor && id === before.id) &&
      (before.state === after.state || !Number.isNaN(delayChange(before, after)))
    const { successors, added } = pair(comparison, stored, activeNodes.flatMap(aftersOf), {
      canChange,
      isExcluded: (before, after) => isOtherTimer(comparison, before, after),
    })
    this.#additions.push(...added.map((each): Addition => ({ ...each, kind: 'after', actor })))
    this.#timers = this.#timers.flatMap((timer) => {
      const declaration = timer.source === actor ? stored.find(({ id }) => id === timer.id) : undefined
      if (declaration === undefined) return timer
      const successor = successors.get(declaration)
      if (successor === undefined) {
        this.#removals.push({ ...declaration, kind: 'after' })
        return []
      }
      const { id } = successor
      const shift = Math.ceil(delayChange(declaration, successor)) || 0
      // A new name makes the entity replace its timer.
      const name = shift === 0 ? timer.name : numberedName(++this.#lastNumber, id)
      return { ...timer, name, id, event: { type: id }, dueAt: timer.dueAt + shift }
    })
  }

  #fitInvokes(
    comparison: Comparison,
    declared: readonly Declaration[],
    children: StoredSnapshot['children'],
  ): readonly (readonly [string, StoredChild])[] {
    const { actor, activeNodes } = comparison
    const { version, migrateSnapshot } = this.definition
    const current = activeNodes.flatMap(invokesOf)
    if (version === this.stored.version || migrateSnapshot === null) requireSamePositions(declared, current)
    // `migrate` can delete a child, so that its state invokes it again.
    const stored = declared.filter(({ id, isStopped }) => isStopped === true || Object.hasOwn(children, id))
    const isChosen = ({ id, subject }: Declaration, after: Declaration): boolean =>
      subject !== after.subject && children[id]?.src === after.subject
    // A finished actor must not take the place of the other logic that a newly active state invokes. An inline logic
    // may only have been edited, so `continueChild` asks for a decision.
    const canChange = ({ id, state, subject }: Declaration, after: Declaration): boolean =>
      state === after.state ||
      children[id]?.snapshot.status === 'active' ||
      children[id]?.src === after.subject ||
      (isGeneratedName(subject) && children[id]?.src === subject)
    const { successors, added } = pair(comparison, stored, current, { canChange, isChosen })
    const fitted = Object.entries(children).flatMap(([id, child]): (readonly [string, StoredChild])[] => {
      const declaration = stored.find((each) => each.id === id)
      if (declaration === undefined) return [[id, child]]
      const successor = successors.get(declaration)
      if (successor === undefined && child.snapshot.status === 'active') {
        requireNoRestart(declaration, added, comparison)
        this.#removals.push({ ...declaration, kind: 'invoke' })
      }
      return successor === undefined ? [] : [[successor.id, continueChild(child, declaration, successor, comparison)]]
    })
    for (const each of added)
      if (!fitted.some(([id]) => id === each.id)) this.#additions.push({ ...each, kind: 'invoke', actor })
    return fitted
  }
}
