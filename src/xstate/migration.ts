/**
 * Fits a stored state to the deployed machine. XState derives the ids of timers and invocations from the id of their
 * state, so those of a renamed state must get their new ids. Otherwise the machine would ignore them and wait forever.
 */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { decodeValue, encodeValue } from '../backends/codec.ts'
import { toFailure } from '../core/failure.ts'
import {
  type Declaration,
  type MachineState,
  type MachineTimer,
  ROOT_ACTOR,
  type StoredChild,
  type StoredSnapshot,
  type StoredStateValue,
} from '../entities/machine-state.ts'
import { mismatchError } from '../entities/state.ts'
import type { MachineDefinition } from './definition.ts'
import { activeNodesOf } from './internals.ts'
import { actorsOf, aftersOf, invokesOf, isGeneratedName, isMachine, statesOf } from './structure.ts'

/** An `after` or `invoke` that an active state did not have when the instance was stored. */
export interface Addition extends Declaration {
  readonly kind: 'after' | 'invoke'
  readonly actor: number
}

export interface FittedState {
  readonly state: MachineState
  readonly additions: readonly Addition[]
}

/** Rejects with ENTITY_MISMATCH if the snapshot does not fit, even after `migrate`. */
export async function fitState(definition: MachineDefinition, state: MachineState): Promise<FittedState> {
  const { machine, migrateSnapshot: migrate, version } = definition
  if (!Array.isArray(state?.machines))
    throw mismatchError(definition, 'is a machine, but a plain entity stored this state. Give the machine another name')
  if (migrate === null || state.version === version) {
    try {
      return new Fitting(state).apply(machine, state.snapshot)
    } catch (cause) {
      const problem = `cannot restore the snapshot: ${toFailure(cause).message}. Convert it with the migrate option`
      if (migrate === null) throw mismatchError(definition, problem, cause)
    }
  }
  try {
    const copy = decodeValue(encodeValue(state.snapshot, 'snapshot', Number.POSITIVE_INFINITY)) as StoredSnapshot
    return new Fitting(state).apply(machine, await migrate(copy, state.version))
  } catch (cause) {
    const problem = `failed to migrate a snapshot of version ${state.version}: ${toFailure(cause).message}. Fix migrate`
    throw mismatchError(definition, problem, cause)
  }
}

function requireStates(node: AnyStateNode, value: StoredStateValue): void {
  for (const [key, nested = {}] of Object.entries(typeof value === 'string' ? { [value]: {} } : value)) {
    const child = Object.hasOwn(node.states, key) ? node.states[key] : undefined
    if (child === undefined)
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

type Rule = (stored: Declaration, current: Declaration) => boolean

/** Pairs each stored declaration with at most one current declaration. Earlier rules take precedence. */
function pair(
  stored: readonly Declaration[],
  current: readonly Declaration[],
  rules: readonly Rule[],
): { readonly successors: ReadonlyMap<Declaration, Declaration>; readonly added: readonly Declaration[] } {
  const successors = new Map<Declaration, Declaration>()
  let added = current
  for (const matches of rules)
    for (const declaration of stored) {
      const successor = successors.has(declaration) ? undefined : added.find((each) => matches(declaration, each))
      if (successor === undefined) continue
      successors.set(declaration, successor)
      added = added.filter((each) => each !== successor)
    }
  return { successors, added }
}

const hasSameId: Rule = (stored, current) => stored.id === current.id
const hasSameSubject: Rule = (stored, current) =>
  stored.subject === current.subject || (isGeneratedName(stored.subject) && isGeneratedName(current.subject))
const both =
  (first: Rule, second: Rule): Rule =>
  (stored, current) =>
    first(stored, current) && second(stored, current)

/** One machine of an instance, with the rules that recognise its stored declarations. */
interface Comparison {
  readonly actor: number
  readonly activeNodes: readonly AnyStateNode[]
  readonly rules: readonly Rule[]
}

class Fitting {
  #timers: readonly MachineTimer[]
  readonly #additions: Addition[] = []

  constructor(private readonly stored: MachineState) {
    this.#timers = stored.timers
  }

  apply(machine: AnyStateMachine, root: StoredSnapshot): FittedState {
    const snapshot = this.#fitMachine(machine, root, ROOT_ACTOR)
    return { state: { ...this.stored, snapshot, timers: this.#timers }, additions: this.#additions }
  }

  #fitMachine(machine: AnyStateMachine, snapshot: StoredSnapshot, actor: number): StoredSnapshot {
    const missing = ['status', 'value', 'context', 'children', 'historyValue'].find((key) => !(key in Object(snapshot)))
    if (missing !== undefined) throw new Error(`the snapshot of the machine '${machine.id}' has no ${missing}`)
    requireStates(machine.root, snapshot.value)
    if (snapshot.status !== 'active') return snapshot
    requireHistory(machine, snapshot)
    const resolved = machine.resolveState({ value: snapshot.value, context: {} })
    if (resolved.status === 'done')
      throw new Error(`the running machine '${machine.id}' is in a final state. Use a state with an always transition`)
    const { states = [], afters = [], invokes = [] } = this.stored.machines.find(({ number }) => number === actor) ?? {}
    // A state was renamed if it no longer exists, and another state has become active in its place.
    const isSameState: Rule = ({ state }, current) =>
      state === current.state || (!statesOf(machine).has(state) && !states.includes(current.state))
    const comparison: Comparison = {
      actor,
      activeNodes: activeNodesOf(resolved).toSorted((left, right) => left.order - right.order),
      rules: [both(hasSameId, hasSameSubject), both(isSameState, hasSameSubject), isSameState],
    }
    this.#fitTimers(comparison, afters)
    const children = this.#fitInvokes(comparison, invokes, snapshot.children)
    return {
      ...snapshot,
      children: Object.fromEntries(children.map(([id, each]) => [id, this.#fitChild(machine, each)])),
    }
  }

  #fitChild(parent: AnyStateMachine, child: StoredChild): StoredChild {
    const { src, snapshot, number } = child
    if (snapshot.status === 'active' && !actorsOf(parent).has(src))
      throw new Error(`the machine '${parent.id}' has no actor '${src}', which is still running`)
    const logic = actorsOf(parent).get(src)
    if (isMachine(logic)) return { ...child, snapshot: this.#fitMachine(logic, snapshot, number) }
    if (logic !== undefined && 'historyValue' in snapshot) throw new Error(`the actor '${src}' is no longer a machine`)
    return child
  }

  /** A timer keeps its due time, even if its delay has changed. */
  #fitTimers({ actor, activeNodes, rules }: Comparison, stored: readonly Declaration[]): void {
    const { successors, added } = pair(stored, activeNodes.flatMap(aftersOf), rules)
    this.#additions.push(...added.map((each): Addition => ({ ...each, kind: 'after', actor })))
    this.#timers = this.#timers.flatMap((timer) => {
      const declaration = timer.source === actor ? stored.find(({ id }) => id === timer.id) : undefined
      if (declaration === undefined) return timer
      const id = successors.get(declaration)?.id
      return id === undefined ? [] : { ...timer, id, event: { type: id } }
    })
  }

  /** A running actor keeps its named logic, even if its state now invokes another one. It must not run twice. */
  #fitInvokes(
    { actor, activeNodes, rules }: Comparison,
    declared: readonly Declaration[],
    children: StoredSnapshot['children'],
  ): readonly (readonly [string, StoredChild])[] {
    // `migrate` can delete a child, so that its state invokes it again.
    const stored = declared.filter(({ id, isStopped }) => isStopped === true || Object.hasOwn(children, id))
    const { successors, added } = pair(stored, activeNodes.flatMap(invokesOf), rules)
    const fitted = Object.entries(children).flatMap(([id, child]): (readonly [string, StoredChild])[] => {
      const declaration = stored.find((each) => each.id === id)
      if (declaration === undefined) return [[id, child]]
      const successor = successors.get(declaration)
      if (successor === undefined) return []
      return [[successor.id, isGeneratedName(child.src) ? { ...child, src: successor.subject } : child]]
    })
    for (const each of added)
      if (!fitted.some(([id]) => id === each.id)) this.#additions.push({ ...each, kind: 'invoke', actor })
    return fitted
  }
}
