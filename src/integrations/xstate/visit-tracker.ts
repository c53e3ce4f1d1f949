/**
 * Tracks when each active state of the root machine was entered. A state is entered whenever XState would run its entry
 * actions. The time is the real one and not the machine's clock, so a backlog does not make a new state look stuck.
 */
import type { AnyMachineSnapshot, AnyStateNode, AnyTransitionDefinition } from 'xstate'
import {
  MACHINE_MESSAGES,
  type MachineState,
  type MachineStep,
  type MachineSummary,
  ROOT_ACTOR,
  type StateVisit,
} from '../../rules/entities/machine-state.ts'
import { type VisitCondition, visitOf } from '../../rules/entities/state-visits.ts'
import { includesState } from './fingerprint.ts'
import { activeNodesOf } from './internals.ts'
import { hasSimilarPath, isWithin } from './pairing.ts'
import { statesOf } from './structure.ts'

type Transition = Pick<AnyTransitionDefinition, 'source' | 'target' | 'reenter'>
type History = Readonly<Record<string, readonly AnyStateNode[]>>
type Nodes = ReadonlyMap<string, AnyStateNode>

/** Bounds the header of an instance that gets a bulk event with a new key every day. */
const HANDLED_MAX = 32

export class VisitTracker {
  /** The visits that began before this message, and have not ended. */
  readonly #continuing = new Map<AnyStateNode, StateVisit>()
  /** The id under which each restored state was stored. It differs after a rename. */
  readonly #storedIds = new Map<AnyStateNode, string>()
  #history: History = {}
  #active: readonly AnyStateNode[] = []

  constructor(private readonly now: number) {}

  /** `snapshot` is already migrated, while `state` and `summary` still list the stored states. */
  restore(snapshot: AnyMachineSnapshot, state: MachineState, summary: MachineSummary | undefined): void {
    if (summary === undefined) return
    this.#history = snapshot.historyValue
    this.#active = activeNodesOf(snapshot)
    const nodes = statesOf(snapshot.machine)
    const removed = summary.states.filter((id) => !nodes.has(id))
    for (const node of activeNodesOf(snapshot).filter(({ parent }) => parent !== undefined)) {
      const id = summary.states.includes(node.id) ? node.id : formerId(node, removed, state)
      if (id === undefined) continue
      this.#storedIds.set(node, id)
      this.#continuing.set(node, visitOf(summary, id) ?? this.#estimate(node, state, nodes))
    }
  }

  /** For a record without `visits`. If no retained step has entered the state, the entry was before all of them. */
  #estimate(node: AnyStateNode, { steps }: MachineState, nodes: Nodes): StateVisit {
    const entry = steps.findLast((step) => step.actor === ROOT_ACTOR && mayHaveEntered(step, node, nodes))
    return { at: (entry ?? steps[0])?.at ?? this.now }
  }

  onStep(transitions: readonly Transition[], snapshot: AnyMachineSnapshot): void {
    for (const node of exitedNodes(transitions, this.#active, this.#history)) this.#continuing.delete(node)
    this.#active = activeNodesOf(snapshot)
    this.#history = snapshot.historyValue
  }

  isContinuing(state: string): boolean {
    return [...this.#continuing.keys()].some((node) => this.#storedIds.get(node) === state)
  }

  markHandled({ state, token }: VisitCondition): void {
    for (const [node, visit] of this.#continuing)
      if (this.#storedIds.get(node) === state)
        this.#continuing.set(node, { ...visit, handled: [...(visit.handled ?? []), token].slice(-HANDLED_MAX) })
  }

  summarize({ snapshot: { status }, machines, steps }: MachineState): MachineSummary {
    const states = machines[0]?.states ?? []
    const continuing = new Map([...this.#continuing].map(([{ id }, visit]) => [id, visit]))
    const entered = { at: this.now, step: steps.at(-1)?.number ?? 0 }
    return { status, states, visits: states.map((id) => continuing.get(id) ?? entered) }
  }
}

/** As for timers, a state was renamed if it is new and a stored state is gone. A move to an existing state is an entry. */
function formerId(node: AnyStateNode, removed: readonly string[], { machines }: MachineState): string | undefined {
  if (includesState(machines[0]?.stateHashes ?? '', node.id)) return undefined
  const similar = removed.filter((state) => hasSimilarPath({ state }, { state: node.id }))
  const sameKey = removed.filter((id) => id.endsWith(`.${node.key}`))
  return similar.find((id) => sameKey.includes(id)) ?? sameKey[0] ?? similar[0] ?? removed.at(-1)
}

/**
 * XState also reports preempted transitions. If two transitions exit the same state, the more deeply nested one is
 * taken, or else the first.
 */
function exitedNodes(
  transitions: readonly Transition[],
  active: readonly AnyStateNode[],
  history: History,
): readonly AnyStateNode[] {
  let taken: { readonly source: AnyStateNode; readonly exits: readonly AnyStateNode[] }[] = []
  for (const transition of transitions) {
    const { source } = transition
    const exits = active.filter((node) => isInDomain(node, transition, history))
    const conflicts = taken.filter((other) => other.exits.some((node) => exits.includes(node)))
    if (conflicts.every((other) => isWithin(source.parent, other.source.id)))
      taken = [...taken.filter((other) => !conflicts.includes(other)), { source, exits }]
  }
  return taken.flatMap(({ exits }) => exits)
}

/** A history state stands for the states that it remembers, or else for its default. */
function effectiveTargets(node: AnyStateNode, history: History): readonly AnyStateNode[] {
  const { id, type, parent, config, machine } = node
  if (type !== 'history' || parent === undefined) return [node]
  const resolve = (path: string): AnyStateNode | undefined =>
    path.startsWith('#')
      ? machine.getStateNodeById(path)
      : path.split('.').reduce<AnyStateNode | undefined>((state, key) => state?.states[key], parent)
  const initial = parent.type === 'parallel' ? [parent] : parent.initial.target
  return history[id] ?? (config.target ? [config.target].flat().map((path) => resolve(path) ?? node) : initial)
}

/** A transition exits all active states of its domain, and enters no others. XState does not report these states. */
function isInDomain(node: AnyStateNode, { source, target = [], reenter }: Transition, history: History): boolean {
  const targets = target.flatMap((each) => effectiveTargets(each, history))
  if (targets.length === 0) return false
  if (!reenter && targets.every((each) => isWithin(each, source.id))) return isWithin(node.parent, source.id)
  const containsTargets = ({ id }: AnyStateNode): boolean => targets.every(({ parent }) => isWithin(parent, id))
  let domain = source.parent
  while (domain !== undefined && !containsTargets(domain)) domain = domain.parent
  return domain === undefined || isWithin(node.parent, domain.id)
}

/** Returns true when in doubt, so that an estimate is never too early. */
function mayHaveEntered({ event, transitions }: MachineStep, node: AnyStateNode, nodes: Nodes): boolean {
  if (transitions.length === 0) return event !== MACHINE_MESSAGES.resume
  return transitions.some(({ on, source: sourceId, targets }) => {
    const [source, target] = [nodes.get(sourceId), targets.flatMap((id) => nodes.get(id) ?? [])]
    if (source === undefined || target.length < targets.length) return targets.length > 0
    const reenter = (on === '' ? source.always : source.transitions.get(on))?.some((each) => each.reenter) ?? true
    return isInDomain(node, { source, target, reenter }, {})
  })
}
