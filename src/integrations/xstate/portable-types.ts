/**
 * Types that fit every copy of XState from 5.19. XState's own types refer to classes with private members, so
 * TypeScript rejects them if the application and Holdfast have different copies. These types use only public members.
 */
import type {
  AnyStateMachine,
  ContextFrom,
  EmittedFrom,
  EventFromLogic,
  EventObject,
  InputFrom,
  PromiseSnapshot,
  Snapshot,
  SnapshotFrom,
} from 'xstate'

// biome-ignore lint/suspicious/noExplicitAny: only `any` is assignable to and from the types of every copy
type FromAnyCopy = any

/** An actor logic from any copy of XState. */
export interface LogicLike<State = FromAnyCopy, Event = FromAnyCopy, Input = FromAnyCopy> {
  /** The configuration or function that the logic was created from. */
  config?: unknown
  /** Returns the snapshot after an event. */
  transition: (snapshot: State, event: Event, scope: FromAnyCopy) => State
  /** Returns the first snapshot. */
  getInitialSnapshot: (scope: FromAnyCopy, input: Input) => State
  /** Restores a persisted snapshot. */
  restoreSnapshot?: (persisted: Snapshot<unknown>, scope: FromAnyCopy) => State
  /** Runs when the actor starts. */
  start?: (snapshot: State, scope: FromAnyCopy) => void
  /** Returns the serializable form of a snapshot. */
  getPersistedSnapshot: (snapshot: State, options?: unknown) => Snapshot<unknown>
}

/** The `PromiseActorLogic` of any copy of XState. */
export type PromiseLogic<Output, Input> = LogicLike<
  PromiseSnapshot<Output, Input>,
  { type: string; [key: string]: unknown },
  Input
>

/** A machine from any copy of XState. */
export interface MachineLike extends LogicLike {
  /** The root state. */
  readonly root: object
  /** Returns a copy of the machine with other implementations. */
  provide(implementations: FromAnyCopy): unknown
}

/** Inference from an optional parameter drops `undefined`, which is part of the input type of a machine without input. */
type WithDefaultInput<Input> = object | null extends Input ? Input | undefined : Input

/**
 * XState's helper types give `never` for a machine of another copy, and this type fills in for them. For Holdfast's own
 * copy it adds nothing, so generic code can still use those helpers.
 */
type OtherCopy<Machine extends MachineLike> = Machine extends AnyStateMachine
  ? Record<'snapshot' | 'context' | 'event' | 'emitted' | 'input', never>
  : {
      snapshot: ReturnType<Machine['transition']>
      context: ReturnType<Machine['transition']>['context']
      event: Extract<Parameters<Machine['transition']>[1], EventObject>
      emitted: Extract<Parameters<Parameters<Machine['transition']>[2]['emit']>[0], EventObject>
      input: Machine['getInitialSnapshot'] extends (scope: never, input?: infer Input) => unknown
        ? WithDefaultInput<Input>
        : never
    }

export type SnapshotOf<Machine extends MachineLike> = SnapshotFrom<Machine> | OtherCopy<Machine>['snapshot']
export type ContextOf<Machine extends MachineLike> = ContextFrom<Machine> | OtherCopy<Machine>['context']
export type EventOf<Machine extends MachineLike> = EventFromLogic<Machine> | OtherCopy<Machine>['event']
export type EmittedOf<Machine extends MachineLike> = EmittedFrom<Machine> | OtherCopy<Machine>['emitted']
export type InputOf<Machine extends MachineLike> = InputFrom<Machine> | OtherCopy<Machine>['input']

export type LogicInput<Logic extends LogicLike> = Logic extends MachineLike
  ? InputOf<Logic>
  : Parameters<Logic['getInitialSnapshot']>[1]
export type LogicOutput<Logic extends LogicLike> = (ReturnType<Logic['transition']> & { status: 'done' })['output']

/** The inspector that the machine's own copy of XState accepts. */
export type InspectorOf<Machine extends MachineLike> = Parameters<
  Parameters<Machine['transition']>[2]['system']['inspect']
>[0]
