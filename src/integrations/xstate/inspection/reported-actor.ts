/** One actor in an inspector. It reports stored facts in XState's inspection protocol, and never runs its machine. */
import {
  type AnyActorRef,
  type AnyMachineSnapshot,
  type AnyStateMachine,
  createActor,
  type InspectionEvent,
  type StateValue,
} from 'xstate'

export type Report = (event: InspectionEvent) => void

export interface ActorState {
  readonly value: StateValue
  readonly context: object
  /** Default: `done` in a final state, and otherwise `active`. */
  readonly status?: AnyMachineSnapshot['status']
}

export interface ActorIdentity {
  readonly machine: AnyStateMachine
  readonly name: string
  /** The inspector shows `name` only if this differs from it. */
  readonly sessionId: string
  readonly parent?: ReportedActor | undefined
}

export class ReportedActor {
  readonly name: string
  readonly #machine: AnyStateMachine
  /** It never starts: Stately's inspector reads its first snapshot later, and must still find the initial state. */
  readonly #target: { readonly rootId: string; readonly actorRef: AnyActorRef }
  #snapshot: AnyMachineSnapshot

  /** Announces the actor. */
  constructor(
    { machine, name, sessionId, parent }: ActorIdentity,
    initial: ActorState,
    private readonly report: Report,
  ) {
    this.name = name
    this.#machine = machine
    this.#snapshot = machine.resolveState(initial)
    const above = parent === undefined ? undefined : parent.#target
    const actorRef = createActor(machine, {
      id: name,
      snapshot: this.#snapshot,
      ...(above && { parent: above.actorRef }),
    })
    actorRef.sessionId = sessionId
    this.#target = { rootId: above?.rootId ?? sessionId, actorRef }
    report({ type: '@xstate.actor', ...this.#target })
  }

  get snapshot(): AnyMachineSnapshot {
    return this.#snapshot
  }

  receive(type: string, source?: ReportedActor): void {
    const sourceRef = source === undefined ? undefined : source.#target.actorRef
    this.report({ type: '@xstate.event', ...this.#target, sourceRef, event: { type } })
  }

  /** Reports the state after the event `type`. */
  enter(state: ActorState, type: string): void {
    this.#snapshot = this.#machine.resolveState(state)
    this.report({ type: '@xstate.snapshot', ...this.#target, event: { type }, snapshot: this.#snapshot })
  }

  /** Reports that an unfinished actor is no longer followed, so that it does not look stuck in its last state. */
  stop(reason: string): void {
    if (this.#snapshot.status !== 'active') return
    const { value, context } = this.#snapshot
    this.#snapshot = this.#machine.resolveState({ value, context, status: 'stopped' })
    const event = { type: 'xstate.stop', reason }
    this.report({ type: '@xstate.event', ...this.#target, sourceRef: undefined, event })
    this.report({ type: '@xstate.snapshot', ...this.#target, event, snapshot: this.#snapshot })
  }
}
