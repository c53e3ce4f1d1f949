/**
 * The XState actors of one instance, from their stored snapshot and back. XState's own persistence loses references to
 * parents and siblings, and its generated ids repeat across processes. Each actor therefore gets a stored number.
 */
import {
  type AnyActorLogic,
  type AnyActorRef,
  type AnyMachineSnapshot,
  type AnyStateMachine,
  type AnyStateNode,
  createActor,
  fromTransition,
  type InspectionEvent,
} from 'xstate'
import { HoldfastError } from '../../core/errors.ts'
import {
  type MachineState,
  ROOT_ACTOR,
  type StoredChild,
  type StoredSnapshot,
} from '../../rules/entities/machine-state.ts'
import { mismatchError } from '../../rules/entities/state.ts'
import type { MachineDefinition } from './definition.ts'
import {
  childOptionsOf,
  creationOptionsOf,
  detachPromise,
  isRunning,
  logicOf,
  orderActiveNodes,
  parentOf,
  setId,
} from './internals.ts'
import { actorsOf, findLogic, isMachine, kindOf, statesOf, unsupportedActor } from './structure.ts'
import { type ActorNumbers, ValueMarkers } from './values.ts'

export interface TreeOptions {
  readonly inspect?: (event: InspectionEvent) => void
  readonly logger?: (...values: unknown[]) => void
}

/** Holds the snapshot of an actor whose logic this process does not have. */
const INERT_LOGIC = fromTransition((context) => context, undefined)

/** Omits undefined members, so that the codec can store plain JSON. */
const withoutUndefined = <Value extends object>(value: Value): Value =>
  Object.fromEntries(Object.entries(value).filter(([, member]) => member !== undefined)) as Value

export class ActorTree implements ActorNumbers {
  readonly values: ValueMarkers
  lastNumber = ROOT_ACTOR
  readonly #actors = new Map<number, AnyActorRef>()
  readonly #numbers = new Map<AnyActorRef, number>()
  readonly #childrenByParent = new Map<AnyActorRef, AnyActorRef[]>()
  /** Identifies a child that XState creates from its snapshot. */
  readonly #restoring = new Map<object | undefined, StoredChild>()

  constructor(
    readonly definition: MachineDefinition,
    private readonly key: string,
    private readonly options: TreeOptions = {},
  ) {
    this.values = new ValueMarkers(definition.errors, this, definition.classes)
  }

  get root(): AnyActorRef {
    return this.#actors.get(ROOT_ACTOR) as AnyActorRef
  }

  get actors(): Iterable<AnyActorRef> {
    return this.#actors.values()
  }

  find(number: number): AnyActorRef | undefined {
    return this.#actors.get(number)
  }

  numberOf(actor: AnyActorRef): number {
    const number = this.#numbers.get(actor)
    if (number !== undefined) return number
    throw foreignActor(actor)
  }

  /** A reference can outlive its actor, and then refers to a stopped actor. */
  actorOf(number: number, id: string): AnyActorRef {
    const known = this.#actors.get(number)
    if (known !== undefined) return known
    const stopped = createActor(INERT_LOGIC, {
      id,
      snapshot: { status: 'stopped', output: undefined, error: undefined },
    })
    this.#register(stopped, number)
    return stopped
  }

  /** Creates the actors of a new instance, without starting them. */
  create(input: unknown): void {
    this.#createRoot({ input })
  }

  /** Creates the actors of a stored instance, without starting them. Throws ENTITY_MISMATCH. */
  restore({ snapshot, lastNumber, machines }: MachineState): void {
    this.lastNumber = lastNumber
    this.#createRoot({ snapshot: this.#toRestorable(this.definition.machine, snapshot) })
    for (const actor of [...this.#actors.values()]) this.#restoreValues(actor)
    for (const { number, states, entryOrder = [] } of machines) {
      const actor = this.find(number)
      const ids = entryOrder.map((index) => states[index])
      if (actor !== undefined && isMachine(logicOf(actor))) orderActiveNodes(actor.getSnapshot(), ids)
    }
  }

  /** Returns the actors that can still receive events, parents first. */
  running(from: AnyActorRef = this.root): readonly AnyActorRef[] {
    if (!isRunning(from)) return []
    return [from, ...(this.#childrenByParent.get(from) ?? []).flatMap((child) => this.running(child))]
  }

  /** A stopped actor is included while a reference to it remains, because the machine can still read its snapshot. */
  persist(actor: AnyActorRef = this.root, included = new Set<AnyActorRef>()): StoredSnapshot {
    this.values.reset()
    const snapshot = this.#persistActor(actor, included)
    const { size } = included
    for (const reference of this.values.references)
      for (let each: AnyActorRef | undefined = reference; each !== undefined; each = parentOf(each)) included.add(each)
    return included.size === size ? snapshot : this.persist(actor, included)
  }

  #persistActor(actor: AnyActorRef, included: Set<AnyActorRef>): StoredSnapshot {
    included.add(actor)
    if (!isMachine(logicOf(actor)))
      return this.values.markSnapshot(withoutUndefined(actor.getPersistedSnapshot())) as never
    const { status, value, context, output, error, historyValue }: AnyMachineSnapshot = actor.getSnapshot()
    const history = Object.entries<readonly AnyStateNode[]>(historyValue)
    return {
      ...this.values.markSnapshot(withoutUndefined({ status, value, context, output, error })),
      historyValue: Object.fromEntries(history.map(([key, states]) => [key, states.map(({ id }) => ({ id }))])),
      children: this.#persistChildren(actor, included),
    }
  }

  /** Returns the name under which the parent's machine has the logic of a child. */
  sourceOf(child: AnyActorRef): string {
    if (typeof child.src === 'string') return child.src
    const machine = logicOf(parentOf(child) as AnyActorRef) as AnyStateMachine
    const root = this.definition.machine
    // The names in `setup()` come first, and stay the same when a state is renamed.
    for (const name of [...actorsOf(machine).keys(), ...actorsOf(root).keys()])
      if (findLogic(root, machine, name) === child.src) return name
    const problem = `the machine '${machine.id}' spawned the actor '${child.id}' from a logic without a name, so another worker could not restore it. Add the logic to the actors of setup(), or pass machine.provide({ actors }) to defineMachine()`
    throw new HoldfastError('UNSUPPORTED', problem, { details: { actor: child.id } })
  }

  #createRoot(start: object): void {
    const inspect = (event: InspectionEvent): void => {
      if (event.type === '@xstate.actor') this.#adopt(event.actorRef as AnyActorRef)
      this.options.inspect?.(event)
    }
    createActor(this.definition.machine, { ...this.options, ...start, id: this.key, inspect })
  }

  /** XState reports a new actor before it computes the actor's first snapshot. */
  #adopt(actor: AnyActorRef): void {
    const parent = parentOf(actor)
    const { id, snapshot } = creationOptionsOf(actor)
    const stored = this.#restoring.get(snapshot)
    const number = parent === undefined ? ROOT_ACTOR : (stored?.number ?? ++this.lastNumber)
    setId(actor, stored?.id ?? id ?? `x:${number}`)
    this.#register(actor, number)
    if (parent !== undefined) this.#childrenByParent.get(parent)?.push(actor)
    const kind = kindOf(logicOf(actor))
    if (kind === 'unsupported') throw unsupportedActor(actor.id)
    if (kind === 'promise') detachPromise(actor)
  }

  #register(actor: AnyActorRef, number: number): void {
    this.#actors.set(number, actor)
    this.#numbers.set(actor, number)
    this.#childrenByParent.set(actor, [])
  }

  #toRestorable(logic: AnyActorLogic, stored: StoredSnapshot): object {
    if (!isMachine(logic)) return { ...stored }
    const children = Object.entries(stored.children).map(([key, child]) => {
      const childLogic = findLogic(this.definition.machine, logic, child.src) ?? INERT_LOGIC
      const snapshot = this.#toRestorable(childLogic, child.snapshot)
      this.#restoring.set(snapshot, child)
      return [key, { ...child, snapshot, src: childLogic }]
    })
    // Given an id, XState would forget a state whose custom id contains a dot.
    const history = Object.entries(stored.historyValue).map(([key, states]) => [
      key,
      states.flatMap(({ id }) => statesOf(logic).get(id) ?? []),
    ])
    return { ...stored, children: Object.fromEntries(children), historyValue: Object.fromEntries(history) }
  }

  /** A reference can point to any actor, so this runs after all of them exist. */
  #restoreValues(actor: AnyActorRef): void {
    const snapshot = actor.getSnapshot()
    // XState catches an error during a restore. A stored error is still a marker at this point.
    if (snapshot.error instanceof Error)
      throw mismatchError(this.definition, `cannot restore the actor '${actor.id}': ${snapshot.error.message}`)
    const stored = this.#restoring.get(creationOptionsOf(actor).snapshot)
    if (stored !== undefined) actor.src = stored.src
    if (stored?.isUnlisted === true) delete parentOf(actor)?.getSnapshot().children[unlistedKey(stored.number)]
    for (const key of isMachine(logicOf(actor)) ? ['context', 'output', 'error'] : Object.keys(snapshot))
      snapshot[key] = this.values.restore(snapshot[key])
  }

  /** Starts a restored actor and its active descendants, including those that its snapshot does not list. */
  resume(actor: AnyActorRef = this.root): void {
    if (actor.getSnapshot().status !== 'active') return
    actor.start()
    for (const child of this.#childrenByParent.get(actor) ?? []) this.resume(child)
  }

  #persistChildren(parent: AnyActorRef, included: Set<AnyActorRef>): StoredSnapshot['children'] {
    const listed = Object.entries<AnyActorRef>(parent.getSnapshot().children)
    const keys = new Map(listed.map(([key, child]) => [child, key]))
    const unlisted = (this.#childrenByParent.get(parent) ?? []).filter(
      (child) => !keys.has(child) && (isRunning(child) || included.has(child)),
    )
    const entries = [...keys.keys(), ...unlisted].map((child): [string, StoredChild] => {
      const number = this.numberOf(child)
      const key = keys.get(child) ?? unlistedKey(number)
      const identity = { ...(key !== child.id && { id: child.id }), ...(!keys.has(child) && { isUnlisted: true }) }
      const snapshot = this.#persistActor(child, included)
      // XState does not change the status of a stopped reducer, or of an actor that is stopped before it starts.
      if (snapshot.status === 'active' && isRunning(parent) && !isRunning(child)) snapshot.status = 'stopped'
      return [key, { number, src: this.sourceOf(child), snapshot, ...identity, ...childOptionsOf(child) }]
    })
    return Object.fromEntries(entries)
  }
}

const unlistedKey = (number: number): string => `unlisted:${number}`

function foreignActor(actor: AnyActorRef | undefined): HoldfastError {
  const problem =
    actor === undefined
      ? 'the machine spawned an actor whose name has no logic. Add the logic to the actors of setup()'
      : `the actor '${actor.id}' does not belong to this instance, so a reference to it cannot be stored. Pass its key instead`
  return new HoldfastError('UNSUPPORTED', problem)
}
