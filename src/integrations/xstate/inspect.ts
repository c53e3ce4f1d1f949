/** Turns the stored states of an instance into XState's inspection events, which Stately's inspector displays. */
import { isDeepStrictEqual } from 'node:util'
import type { AnyActorRef, InspectionEvent, Snapshot } from 'xstate'
import { HoldfastError } from '../../core/errors.ts'
import {
  MACHINE_MESSAGES,
  type MachineState,
  type MachineStep,
  ROOT_ACTOR,
  type StoredSnapshot,
} from '../../rules/entities/machine-state.ts'
import type { ActorTree } from './actor-tree.ts'
import { parentOf } from './internals.ts'

interface Inspected {
  readonly actor: AnyActorRef
  /** The last snapshot that the inspector has received. */
  snapshot: Snapshot<unknown>
}

/** The journal has no step for a change such as a reducer's, so the snapshot has no known event. */
const UNKNOWN_EVENT = 'xstate.update'
const STOP_EVENT = 'xstate.stop'

/** Lists the stored snapshots by actor number, parents first. */
const snapshotsOf = (snapshot: StoredSnapshot, number = ROOT_ACTOR): readonly (readonly [number, StoredSnapshot])[] => [
  [number, snapshot],
  ...Object.values(snapshot.children ?? {}).flatMap((child) => snapshotsOf(child.snapshot, child.number)),
]

export class Inspection {
  #isFirst = true
  #previous: MachineState | undefined
  #rootId = ''
  #stored: ReadonlyMap<number, StoredSnapshot> = new Map()
  readonly #inspected = new Map<number, Inspected>()

  /** `onGap` is called if some steps are no longer stored. */
  constructor(
    private readonly report: (event: InspectionEvent) => void,
    private readonly onGap: (error: HoldfastError) => void,
  ) {}

  /** Reports that the instance does not exist. */
  clear(): void {
    for (const number of this.#inspected.keys()) this.#remove(number)
    this.#isFirst = false
    this.#previous = undefined
    this.#stored = new Map()
  }

  /** Reports the changes since the previous state. `tree` is a copy of `state` that only this inspection uses. */
  advance(state: MachineState, tree: ActorTree): void {
    if (this.#previous !== undefined && this.#previous.startedBy !== state.startedBy) this.clear()
    const before = this.#stored
    const current = new Map(snapshotsOf(state.snapshot).filter(([number]) => tree.find(number) !== undefined))
    const actorOf = (number: number): AnyActorRef => tree.find(number) as AnyActorRef
    this.#stored = current
    this.#rootId = `${state.startedBy}:${ROOT_ACTOR}`
    for (const number of current.keys()) this.#add(number, actorOf(number), state)

    const steps = this.#isFirst ? [] : this.#newSteps(state)
    const lastSteps = new Map(steps.map((step) => [step.actor, step]))
    for (const step of steps) {
      const isStored = lastSteps.get(step.actor) === step && current.has(step.actor)
      this.#reportStep(step, isStored ? actorOf(step.actor).getSnapshot() : undefined)
    }
    for (const [number, inspected] of this.#inspected) {
      const type = before.has(number) ? UNKNOWN_EVENT : MACHINE_MESSAGES.start
      if (!current.has(number)) this.#remove(number)
      else if (!lastSteps.has(number) && hasChanged(before.get(number), current.get(number)))
        this.#reportSnapshot(inspected, actorOf(number).getSnapshot(), type)
    }
    this.#isFirst = false
    this.#previous = state
  }

  #newSteps({ steps }: MachineState): readonly MachineStep[] {
    const lastSeen = this.#previous?.steps.at(-1)?.number ?? 0
    const missed = (steps[0]?.number ?? 0) - lastSeen - 1
    if (missed > 0) {
      const problem = `the inspector missed ${missed} transitions, because an instance stores only its latest ${steps.length}`
      this.onGap(new HoldfastError('INVALID_STATE', problem, { details: { missed } }))
    }
    return steps.filter(({ number }) => number > lastSeen)
  }

  #add(number: number, actor: AnyActorRef, { startedBy }: MachineState): void {
    // XState gives each restored copy a new session id, which the inspector would show as another actor.
    actor.sessionId = `${startedBy}:${number}`
    if (this.#inspected.has(number)) return
    this.#inspected.set(number, { actor, snapshot: actor.getSnapshot() })
    this.report({ type: '@xstate.actor', rootId: this.#rootId, actorRef: actor })
  }

  #remove(number: number): void {
    this.#finish(this.#inspected.get(number) as Inspected, 'stopped', STOP_EVENT)
    this.#inspected.delete(number)
  }

  #finish(inspected: Inspected, status: string, type: string): void {
    if (inspected.snapshot.status === 'active') this.#reportSnapshot(inspected, { ...inspected.snapshot, status }, type)
  }

  /** Without a stored snapshot, only the state value after the step is known. */
  #reportStep({ actor, event: type, transitions, value }: MachineStep, stored: object | undefined): void {
    const target = this.#inspected.get(actor)
    if (target === undefined) return
    // An `always` transition repeats the event of the previous step.
    if (transitions[0]?.on !== '') {
      const sourceRef = this.#finishSender(target.actor, type)
      this.report({ type: '@xstate.event', rootId: this.#rootId, actorRef: target.actor, sourceRef, event: { type } })
    }
    this.#reportSnapshot(target, stored ?? { ...target.snapshot, status: 'active', value }, type)
  }

  /** A finished child leaves the stored state, so only the event that its parent received shows how it ended. */
  #finishSender(parent: AnyActorRef, type: string): AnyActorRef | undefined {
    const [, status, id] = /^xstate\.(done|error)\.actor\.(.*)/s.exec(type) ?? []
    if (status === undefined) return undefined
    for (const [number, child] of this.#inspected) {
      const isSender = child.actor.id === id && parentOf(child.actor)?.sessionId === parent.sessionId
      // A child that still runs has only taken over the sender's id.
      if (!isSender || this.#stored.get(number)?.status === 'active') continue
      this.#finish(child, status, type)
      return child.actor
    }
    return undefined
  }

  #reportSnapshot(inspected: Inspected, next: object, type: string): void {
    inspected.snapshot = next as Snapshot<unknown>
    const { actor: actorRef, snapshot } = inspected
    this.report({ type: '@xstate.snapshot', rootId: this.#rootId, actorRef, snapshot, event: { type } })
  }
}

/** Children report their own changes. */
const hasChanged = (before: StoredSnapshot | undefined, after: StoredSnapshot | undefined): boolean =>
  !isDeepStrictEqual({ ...before, children: null }, { ...after, children: null })
