/** The stored state of a durable XState machine. It is plain data, so the dashboard reads it without the machine. */

/** The message types that Holdfast sends to a machine. Every other message is an event, without its `type`. */
export const MACHINE_MESSAGES = {
  /** Carries the machine's input. */
  start: 'xstate.init',
  /** Carries the snapshot from which an instance starts. */
  import: 'xstate.import',
  /** Returns a failed instance to its `RecoveryPoint`. */
  resume: 'xstate.resume',
  /** Carries the name of a `MachineTimer`. */
  timer: 'xstate.timer',
  /** Carries the `TaskResult` of a promise actor. */
  result: 'xstate.result',
  /** Carries an event that a running promise has sent to another actor of the instance. */
  relay: 'xstate.relay',
} as const

export type ActorStatus = 'active' | 'done' | 'error' | 'stopped'

/** The active states, as in XState: a key, or an object for nested and parallel states. */
export type StoredStateValue = string | { [key: string]: StoredStateValue | undefined }

/** XState's persisted snapshot of a machine, as `migrate` receives and returns it. */
export interface StoredSnapshot<Context = unknown> {
  /** Whether the actor is still running. */
  status: ActorStatus
  /** The active states. */
  value: StoredStateValue
  /** The context. Actor references and errors are replaced by marker objects, which must stay as they are. */
  context: Context
  /** The invoked and spawned actors by id. */
  children: Record<string, StoredChild>
  /** The ids of the remembered states, by the id of their history state. */
  historyValue: Record<string, { id: string }[]>
  /** The output of a finished actor. */
  output?: unknown
  /** The error of a failed actor. */
  error?: unknown
}

/** A child actor in a stored snapshot. */
export interface StoredChild {
  /** Identifies the actor within its instance, even after a deployment has changed its id. */
  number: number
  /** The name of the actor's logic. */
  src: string
  /** The actor's own snapshot. Only a machine has `value`, `children` and `historyValue`. */
  snapshot: StoredSnapshot
  /** The actor's id, if it differs from its key in `children`. */
  id?: string
  /** The name of the actor in `system.get()`. */
  systemId?: string
  /** True if the parent receives each snapshot of the actor. */
  syncSnapshot?: boolean
  /** True if a later child has taken the actor's key, or if the actor has stopped and only a reference remains. */
  isUnlisted?: boolean
}

export const ROOT_ACTOR = 0

/** An `after` or `invoke` of an active state. */
export interface Declaration {
  /** The event type of the `after`, or the id of the invoked actor. */
  readonly id: string
  /** The id of the state. */
  readonly state: string
  /** The delay or its name, or the name of the actor's logic. */
  readonly subject: string
  /** A short hash of the logic of an `invoke`, if that logic is inline. */
  readonly fingerprint?: string
  /** The id of the first state that an `after` can lead to. */
  readonly target?: string
  /** Set on an `invoke` whose actor was stopped by an action. */
  readonly isStopped?: true
}

/** The root machine, or a running child machine. */
export interface MachineActor {
  readonly number: number
  /** The ids of its active states, including their ancestors below the root state. */
  readonly states: readonly string[]
  /** Short hashes of the ids of all its states, active or not, separated by spaces. */
  readonly stateHashes: string
  /** The indexes of `states` in the order in which they were entered. */
  readonly entryOrder?: readonly number[]
  readonly afters: readonly Declaration[]
  readonly invokes: readonly Declaration[]
}

/** A delayed event. `source` and `target` are actor numbers. */
export interface MachineTimer {
  /** The name of the entity's timer. */
  readonly name: string
  /** The id that `cancel` takes, or null. */
  readonly id: string | null
  readonly source: number
  readonly target: number
  readonly event: { readonly type: string }
  /** The version of the machine that sent the event, if that machine has a transition for it. */
  readonly declaredIn?: number
  /** Epoch milliseconds on the store's clock. */
  readonly dueAt: number
  /** See `StoredTimer`. */
  readonly lagMs?: number
}

/** A running promise actor. */
export interface Invocation {
  /** The name of the entity's task. */
  readonly name: string
  readonly actor: number
  readonly src: string
  readonly startedAt: number
  /** Set for `fromJob`. */
  readonly isJob?: true
}

/** One microstep of one actor. */
export interface MachineStep {
  /** Counts the steps of the instance from 1. */
  readonly number: number
  readonly at: number
  readonly actor: number
  readonly event: string
  /** `on` is the event descriptor, which is empty for `always`. `source` and `targets` are state ids. */
  readonly transitions: readonly { readonly on: string; readonly source: string; readonly targets: readonly string[] }[]
  /** The actor's state value after the step. */
  readonly value: StoredStateValue
}

export interface EmittedEvent {
  readonly at: number
  readonly event: { readonly type: string }
}

export interface MachineState {
  /** The version of the definition that wrote the snapshot. */
  readonly version: number
  /** The job that started the instance. It changes if the key is deleted and started again. */
  readonly startedBy: string
  readonly snapshot: StoredSnapshot
  readonly machines: readonly MachineActor[]
  /** Ordered by due time, and then by creation. */
  readonly timers: readonly MachineTimer[]
  readonly invocations: readonly Invocation[]
  /** The last number that an actor or a timer has received. */
  readonly lastNumber: number
  /** The latest steps, oldest first. */
  readonly steps: readonly MachineStep[]
  /** The latest of the `emitCount` events that the root machine has emitted, oldest first. */
  readonly emitted: readonly EmittedEvent[]
  readonly emitCount: number
  readonly recovery?: RecoveryPoint
  /** Earlier states, whose `invocations` were stopped before their call and have not finished yet. */
  readonly stopped?: readonly MachineState[]
}

/** The state of a failed instance before the rejection. A null context stands for that of the failed snapshot. */
export interface RecoveryPoint extends Pick<MachineState, 'version' | 'snapshot' | 'machines' | 'timers'> {
  readonly failedAt: number
}

/** An instance's stay in one state, from its entry until its exit. */
export interface StateVisit {
  /** When a worker entered the state, in epoch milliseconds on the store's clock. */
  readonly at: number
  /** Tells visits in the same millisecond apart. Without it, the state was entered at `at` or earlier. */
  readonly step?: number
  /** The tokens of the bulk events that the instance has handled during this visit. */
  readonly handled?: readonly string[]
}

/** Stored in the entity's header, so that instances can be counted without reading their states. */
export interface MachineSummary extends Pick<MachineActor, 'states'> {
  readonly status: ActorStatus
  /** One for each of `states`. A stored record can lack them. */
  readonly visits?: readonly StateVisit[]
}
