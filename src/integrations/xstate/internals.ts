/**
 * Every use of XState's private members. XState 5 has no interface for hosting actors, so this file provides one.
 * `internals.test.ts` fails if a release of XState changes one of these members.
 */
import type {
  AnyActorLogic,
  AnyActorRef,
  AnyEventObject,
  AnyMachineSnapshot,
  AnyStateNode,
  AnyTransitionDefinition,
  InspectionEvent,
} from 'xstate'
import type { MachineStep } from '../../rules/entities/machine-state.ts'

interface Action {
  readonly type: string
  readonly exec?: (...args: unknown[]) => unknown
}

/** One call of a function that the application has written. */
export interface CustomAction extends Required<Action> {
  readonly info: { readonly context: object; readonly event: AnyEventObject }
  readonly params: unknown
}

interface PrivateActor {
  id: string
  logic: AnyActorLogic
  readonly systemId?: string
  readonly options: { readonly id?: string; readonly snapshot?: object }
  readonly _parent?: AnyActorRef
  readonly _syncSnapshot?: boolean
  readonly _processingStatus: number
  readonly _actorScope: { id: string; actionExecutor(action: Action): void }
}

export type Relay = (source: AnyActorRef | undefined, target: AnyActorRef, event: AnyEventObject) => void

export interface Scheduler {
  schedule(source: AnyActorRef, target: AnyActorRef, event: AnyEventObject, delay: number, id?: string): void
  cancel(source: AnyActorRef, id: string): void
  cancelAll(source: AnyActorRef): void
}

const RUNNING = 1
const RESOLVE_EVENT = 'xstate.promise.resolve'
const REJECT_EVENT = 'xstate.promise.reject'

const privateOf = (actor: AnyActorRef): PrivateActor => actor as unknown as PrivateActor
const systemOf = (actor: AnyActorRef): { _relay: Relay; scheduler: Scheduler } => actor.system as never

export const parentOf = (actor: AnyActorRef): AnyActorRef | undefined => privateOf(actor)._parent
export const logicOf = (actor: AnyActorRef): AnyActorLogic => privateOf(actor).logic
export const isRunning = (actor: AnyActorRef): boolean => privateOf(actor)._processingStatus === RUNNING
export const creationOptionsOf = (actor: AnyActorRef): PrivateActor['options'] => privateOf(actor).options
export const activeNodesOf = (snapshot: AnyMachineSnapshot): readonly AnyStateNode[] => snapshot._nodes

/** XState tries the `always` transitions of parallel regions in this order, which its own persistence loses. */
export function orderActiveNodes(snapshot: AnyMachineSnapshot, ids: readonly (string | undefined)[]): void {
  snapshot._nodes.sort((left, right) => ids.indexOf(left.id) - ids.indexOf(right.id))
}

/** For its initial event, a machine selects no transition except `always`. */
export const takeAlwaysTransitions = (actor: AnyActorRef): void => actor.send({ type: 'xstate.init' })

export function childOptionsOf(actor: AnyActorRef): { systemId?: string; syncSnapshot?: boolean } {
  const { systemId, _syncSnapshot: syncSnapshot } = privateOf(actor)
  // Another actor may have taken the name of a finished actor.
  const isRegistered = systemId !== undefined && actor.system.get(systemId) === actor
  return { ...(isRegistered && { systemId }), ...(syncSnapshot === true && { syncSnapshot }) }
}

export function setId(actor: AnyActorRef, id: string): void {
  privateOf(actor).id = id
  privateOf(actor)._actorScope.id = id
}

/** Passes the return value of each of the actor's actions to `listener`. XState itself discards it. */
export function onActionResult(actor: AnyActorRef, listener: (result: unknown) => void): void {
  const scope = privateOf(actor)._actorScope
  const execute = scope.actionExecutor
  scope.actionExecutor = (action) => {
    const { exec } = action
    execute(exec === undefined ? action : { ...action, exec: (...args) => listener(exec(...args)) })
  }
}

/** Calls `run` in place of each custom action. Call this after `onActionResult`, which hides the action's function. */
export function interceptActions(actor: AnyActorRef, run: (action: CustomAction) => unknown): void {
  const scope = privateOf(actor)._actorScope
  const execute = scope.actionExecutor
  scope.actionExecutor = (action) => {
    const isCustom = action.exec !== undefined && !action.type.startsWith('xstate.')
    execute(isCustom ? { ...action, exec: () => run(action as CustomAction) } : action)
  }
}

/** Replaces the timers of the actor's whole system. */
export function setScheduler(actor: AnyActorRef, scheduler: Scheduler): void {
  systemOf(actor).scheduler = scheduler
}

export const relay: Relay = (source, target, event) => systemOf(target)._relay(source, target, event)

/** Sends all events of the actor's system to `replacement`. Returns a function that undoes this. */
export function divertEvents(actor: AnyActorRef, replacement: Relay): () => void {
  const system = systemOf(actor)
  const original = system._relay
  system._relay = replacement
  return () => {
    system._relay = original
  }
}

export const selectedTransitionsOf = (
  step: InspectionEvent & { type: '@xstate.microstep' },
): readonly AnyTransitionDefinition[] => step._transitions

export const transitionsOf = (step: InspectionEvent & { type: '@xstate.microstep' }): MachineStep['transitions'] =>
  step._transitions.map(({ eventType, source, target = [] }) => ({
    on: eventType,
    source: source.id,
    targets: target.map(({ id }) => id),
  }))

/** XState does not label its kinds of logic, but only a promise finishes on this event. */
export function isPromiseLogic(logic: AnyActorLogic): boolean {
  if (typeof logic.config !== 'function') return false
  try {
    return logic.transition({ status: 'active' }, { type: RESOLVE_EVENT }, {} as never).status === 'done'
  } catch {
    return false
  }
}

/** Makes a promise actor wait for `settlePromise` instead of calling its function. */
export function detachPromise(actor: AnyActorRef): void {
  privateOf(actor).logic = { ...logicOf(actor), start: () => undefined }
}

/** Calls `listener` when XState would call the function of a detached promise. */
export function onPromiseStart(actor: AnyActorRef, listener: () => void): void {
  privateOf(actor).logic = { ...logicOf(actor), start: listener }
}

export function callPromise(
  self: AnyActorRef,
  signal: AbortSignal,
  logic: AnyActorLogic = logicOf(self),
  input: unknown = self.getSnapshot().input,
): unknown {
  const run = logic.config as (args: object) => unknown
  // Only the listeners of the promise actor itself would receive its emitted events, and a stored actor has none.
  return run({ input, self, system: self.system, signal, emit: () => undefined })
}

export const settlePromise = (actor: AnyActorRef, isRejected: boolean, data: unknown): void =>
  relay(actor, actor, { type: isRejected ? REJECT_EVENT : RESOLVE_EVENT, data })

/** Returns the logic or name of a `spawnChild` action, or undefined for any other action. */
export function spawnedBy(action: unknown): AnyActorLogic | string | undefined {
  const { type, src } = Object(action)
  return type === 'xstate.spawnChild' ? src : undefined
}
