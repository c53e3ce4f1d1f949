/**
 * The public types of the job state machine and its inspection events. They are compatible with XState but do not
 * import its types. XState's types fail to compile under `exactOptionalPropertyTypes`, which would break every project
 * that uses that option and imports this package.
 */
import type { JobState } from './job.ts'

/**
 * The events that change a job's state. `hold` makes a job wait for other jobs, `due` makes a delayed job ready,
 * and `wait` suspends a running job. `expire` requeues a job whose lease expired, and `die` dead-letters a job.
 */
export type JobEvent =
  | { readonly type: 'hold' }
  | { readonly type: 'schedule' }
  | { readonly type: 'queue' }
  | { readonly type: 'due' }
  | { readonly type: 'claim' }
  | { readonly type: 'complete' }
  | { readonly type: 'retry' }
  | { readonly type: 'release' }
  | { readonly type: 'wait' }
  | { readonly type: 'expire' }
  | { readonly type: 'cancel' }
  | { readonly type: 'die' }

export type JobEventType = JobEvent['type']
export type MachineState = JobState | 'new'

/** Members that only XState reads. They are typed `never` so that they are assignable to XState's own types. */
type ForXState<Names extends string> = Readonly<Record<Names, never>>

export interface JobStateNode
  extends ForXState<
    | ('config' | 'path' | 'states' | 'history' | 'entry' | 'exit' | 'machine' | 'order' | 'tags')
    | ('definition' | 'invoke' | 'on' | 'after' | 'initial' | 'events' | 'ownEvents')
  > {
  /** The name of the state. */
  readonly key: MachineState
  /** The XState id of the node, such as `job.queued`. */
  readonly id: string
  /** `final` for a terminal state, otherwise `atomic`. */
  readonly type: 'atomic' | 'final'
  /** The outgoing transitions, keyed by event name. */
  readonly transitions: Map<string, JobTransition[]>
}

export interface JobTransition extends ForXState<'source' | 'actions' | 'reenter' | 'eventType' | 'toJSON'> {
  /** The states that the transition leads to. */
  readonly target: readonly JobStateNode[] | undefined
}

/** The current state of an actor that runs the machine. */
export interface JobSnapshot
  extends ForXState<
    'machine' | 'tags' | 'context' | 'historyValue' | '_nodes' | 'children' | 'hasTag' | 'getMeta' | 'toJSON'
  > {
  /** `done` once the job has reached a terminal state. */
  readonly status: 'active' | 'done'
  /** The current state of the job. */
  readonly value: MachineState
  /** Always undefined, because the machine has no output. */
  readonly output: undefined
  /** Always undefined, because the machine cannot fail. */
  readonly error: undefined
  matches(state: MachineState): boolean
  can(event: JobEvent): boolean
}

/** The job state machine. Pass it to `createActor` or to other XState functions. */
export interface JobMachine
  extends ForXState<
    | ('config' | 'schemas' | 'implementations' | 'options' | 'root' | 'events' | 'definition' | 'provide')
    | ('microstep' | 'getTransitionData' | 'getStateNodeById' | 'toJSON' | 'start')
  > {
  /** The id of the machine, which is `job`. */
  readonly id: string
  /** The state nodes, keyed by state name. */
  readonly states: Readonly<Record<MachineState, JobStateNode>>
  resolveState(config: { readonly value: string | object }): JobSnapshot
  transition(snapshot: JobSnapshot, event: JobEvent, scope: object): JobSnapshot
  getInitialSnapshot(scope: object): JobSnapshot
  restoreSnapshot(snapshot: object, scope: object): JobSnapshot
  getPersistedSnapshot(snapshot: JobSnapshot): JobSnapshot
}

interface Inspected {
  /** The session id of the root actor. */
  readonly rootId: string
  /** The actor that the event is about. */
  readonly actorRef: { readonly sessionId: string }
}

/** The inspection events of XState. */
export type JobInspection = Inspected &
  (
    | { readonly type: '@xstate.actor' }
    | { readonly type: '@xstate.action'; readonly action: { readonly type: string; readonly params: unknown } }
    | { readonly type: '@xstate.event'; readonly event: { readonly type: string } }
    | {
        readonly type: '@xstate.snapshot' | '@xstate.transition' | '@xstate.microstep'
        readonly event: { readonly type: string }
        readonly snapshot: { readonly status: string }
      }
  )
