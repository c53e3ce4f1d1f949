/** `durableActor`: sends events to one instance of a machine and reads its snapshots, from any process. */

import {
  type AnyEventObject,
  type AnyMachineSnapshot,
  type AnyStateMachine,
  type InspectionEvent,
  type Observer,
  toObserver,
} from 'xstate'
import type { Holdfast } from '../../client/client.ts'
import { type EntityRef, failInTransaction } from '../../client/entities/entity-client.ts'
import type { EntityDeleteOptions, SendOptions } from '../../client/entities/message-job.ts'
import type { InternalWatch, WatchServices } from '../../client/entities/state-watch.ts'
import type { JobHandle } from '../../client/jobs/job-handle.ts'
import { CallSite } from '../../core/call-site.ts'
import { HoldfastError, invalidArgument, isHoldfastError } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import { refuseUnknown, show } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { caughtCode } from '../../core/telemetry.ts'
import { type Duration, parseDuration } from '../../core/time/duration.ts'
import { type EntityKey, parseFunction } from '../../definitions/entity.ts'
import { MACHINE_MESSAGES, type MachineState } from '../../rules/entities/machine-state.ts'
import type { Transaction } from '../../transactions/caller-transaction.ts'
import { ActorTree } from './actor-tree.ts'
import { type MachineDefinition, requireMachineDefinition } from './definition.ts'
import type { EventResult } from './handler.ts'
import { startMessage } from './imported-snapshot.ts'
import { Inspection } from './inspect.ts'
import type { EmittedOf, EventOf, InputOf, InspectorOf, MachineLike, SnapshotOf } from './portable-types.ts'
import { FirstReads, lastStepOf, SendBarrier } from './send-order.ts'
import { findSkippedMatch } from './skipped-states.ts'
import { readInstance } from './snapshot.ts'
import { type DurableSubscription, EmittedCursor, follow, type StateListener } from './subscription.ts'

/** Options of `actor.waitFor()`. */
export interface SnapshotWaitOptions {
  /** How long to wait. Default `'forever'`. */
  readonly timeout?: Duration | 'forever' | Unset
  /** Stops the wait, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | Unset
}

/** Options of `actor.start()`. The options of `send()` apply too. */
export interface StartOptions extends SendOptions {
  /**
   * Continues from the result of XState's `getPersistedSnapshot()`, and ignores the input. Running promises are called
   * again, and each active `after` starts with its full delay. Rejects with INVALID_ARGUMENT if it does not fit.
   */
  readonly snapshot?: object | null | undefined
}

type StartArguments<Input> = undefined extends Input
  ? [input?: Input, options?: StartOptions]
  : [input: Input, options?: StartOptions] | [input: undefined, options: StartOptions & { readonly snapshot: object }]

/** One instance of a machine, as returned by `durableActor()`. The instance need not exist yet. */
export interface DurableActor<Machine extends MachineLike = AnyStateMachine> {
  /** The key of the instance. */
  readonly key: string
  /** Starts the instance with the machine's input. A second start does nothing. Resolves when the request is stored. */
  start(...args: StartArguments<InputOf<Machine>>): Promise<JobHandle<EventResult>>
  /** Starts the instance inside your own database transaction, like `hf.enqueueTx()`. */
  startTx(transaction: Transaction, ...args: StartArguments<InputOf<Machine>>): Promise<JobHandle<EventResult>>
  /** Resolves when the event is stored. The job's `result()` resolves when the machine has handled it. */
  send(event: EventOf<Machine>, options?: SendOptions): Promise<JobHandle<EventResult>>
  /** Sends an event inside your own database transaction, like `hf.enqueueTx()`. */
  sendTx(transaction: Transaction, event: EventOf<Machine>, options?: SendOptions): Promise<JobHandle<EventResult>>
  /**
   * Continues an instance with the status `error`, and does nothing for any other. The failed promise runs again, and so
   * do the promises that the failure has stopped. Timers continue with their remaining time.
   */
  resume(options?: SendOptions): Promise<JobHandle<EventResult>>
  /** Returns the stored snapshot, or undefined until a worker has started the instance. Rejects with ENTITY_MISMATCH. */
  getSnapshot(): Promise<SnapshotOf<Machine> | undefined>
  /**
   * Returns the current or a later snapshot that satisfies `predicate`. Rejects with RESULT_TIMEOUT, or with
   * INVALID_STATE if the instance finishes, fails or is deleted first. The wait begins after the events that were sent
   * through this reference, except in a transaction. It can skip a short-lived snapshot, like `subscribe`.
   */
  waitFor(
    predicate: (snapshot: SnapshotOf<Machine>) => boolean,
    options?: SnapshotWaitOptions,
  ): Promise<SnapshotOf<Machine>>
  /** Reports the current snapshot and the newer ones, until the instance ends. It can skip a short-lived snapshot. */
  subscribe(observer: Observer<SnapshotOf<Machine>> | ((snapshot: SnapshotOf<Machine>) => void)): DurableSubscription
  /**
   * Calls `listener` for each event of this type that the machine emits from now on, in order. `'*'` matches all types.
   * Missed events and errors of the listener go to `onError`, or else to the log. Events are retained for a minute, up
   * to 32 KiB.
   */
  on<Type extends EmittedOf<Machine>['type'] | '*'>(
    type: Type,
    listener: (event: EmittedOf<Machine> & (Type extends '*' ? unknown : { type: Type })) => unknown,
    onError?: (error: unknown) => void,
  ): DurableSubscription
  /**
   * Reports the instance, its child actors and the types of their events to an XState inspector, such as
   * `inspector.inspect` of `@statelyai/inspect`. Missed transitions and errors go to its `error`, or else to the log.
   */
  inspect(inspector: Observer<InspectionEvent> | ((event: InspectionEvent) => void)): DurableSubscription
  /** Accepts an inspector that has the types of the application's own copy of XState. */
  inspect(inspector: InspectorOf<Machine>): DurableSubscription
  /** Deletes the instance after its earlier events, and cancels its timers and invocations. No exit action runs. */
  delete(options?: EntityDeleteOptions): Promise<JobHandle<void>>
}

/** Returns a reference to the instance with this key, without calling the store. */
export function durableActor<Machine extends MachineLike>(
  hf: Holdfast,
  definition: MachineDefinition<Machine>,
  key: EntityKey,
): DurableActor<Machine> {
  requireClient(hf)
  const parsed = requireMachineDefinition(definition)
  return new ActorClient(parsed, hf.entity(parsed, key) as Ref) as unknown as DurableActor<Machine>
}

export function requireClient(hf: Holdfast): void {
  if (typeof hf?.entity !== 'function')
    throw invalidArgument('hf', `expected the client from await connect(); got ${show(hf)}`)
}

type Ref = EntityRef<unknown, Record<string, unknown>, Record<string, EventResult>>
type Message = readonly [type: string, value: unknown]
type Sent = Promise<JobHandle<EventResult>>

interface StateObserver extends Omit<Observer<AnyMachineSnapshot>, 'next'> {
  /** `seenStep` is the last step of the previous state that the subscription has read. */
  next(snapshot: AnyMachineSnapshot, state: MachineState, seenStep: number): unknown
}

const WAIT_OPTIONS = new Set(['timeout', 'signal'])

/** Splits an event into the type and the value of its message. */
export function parseEvent(event: unknown): Message {
  const { type, ...fields } = Object(event)
  if (typeof type !== 'string' || type === '*')
    throw invalidArgument('event', `expected an object with a type, such as { type: 'APPROVE' }; got ${show(event)}`)
  // An event from a request body must not be able to fake a timeout or the result of a promise.
  if (type.startsWith('xstate.') && type !== 'xstate.route')
    throw invalidArgument('event', `types that start with 'xstate.' are reserved; got ${show(type)}`)
  return [type, fields]
}

function withoutSnapshot(options: StartOptions | undefined): SendOptions | undefined {
  if (!('snapshot' in Object(options))) return options
  const { snapshot: _, ...sendOptions } = options as StartOptions
  return sendOptions
}

class ActorClient {
  readonly key: string
  readonly #engine: WatchServices
  readonly #definition: MachineDefinition
  readonly #ref: Ref
  readonly #firstReads: FirstReads
  /** The latest message that was stored through this reference. Never rejects. */
  #lastSent: Promise<JobHandle<unknown> | null> | null = null

  constructor(definition: MachineDefinition, ref: Ref) {
    this.key = ref.key
    this.#engine = (ref.watch() as InternalWatch).services
    this.#firstReads = new FirstReads(this.#engine, `${definition.name}/${ref.key}`)
    this.#definition = definition
    this.#ref = ref
  }

  readonly start = async (input: unknown, options?: StartOptions): Sent =>
    this.#send(this.#startMessage(input, options), withoutSnapshot(options))
  readonly send = async (event: unknown, options?: SendOptions): Sent => this.#send(this.#eventMessage(event), options)
  readonly resume = (options?: SendOptions): Sent => this.#send([MACHINE_MESSAGES.resume, null], options)
  readonly startTx = (transaction: Transaction, input: unknown, options?: StartOptions): Sent =>
    this.#sendTx(transaction, () => this.#startMessage(input, options), withoutSnapshot(options))
  readonly sendTx = (transaction: Transaction, event: unknown, options?: SendOptions): Sent =>
    this.#sendTx(transaction, () => this.#eventMessage(event), options)

  delete(options?: EntityDeleteOptions): Promise<JobHandle<void>> {
    return this.#inOrder(() => this.#ref.delete(options))
  }

  async getSnapshot(): Promise<AnyMachineSnapshot | undefined> {
    const state = await this.#readState()
    return state && this.#snapshotOf(state)
  }

  subscribe(given: Observer<AnyMachineSnapshot> | ((snapshot: AnyMachineSnapshot) => void)): DurableSubscription {
    const observer = toObserver(given)
    return this.#observe({ ...observer, next: (snapshot) => observer.next?.(snapshot) }, null)
  }

  #observe(
    { next, complete, error = this.#logError }: StateObserver,
    barrier: SendBarrier | null,
  ): DurableSubscription {
    let startedBy: string | undefined
    let lastStep = Number.POSITIVE_INFINITY
    const subscription = this.#follow(async (stored, isActive, writtenBy) => {
      const seenStep = lastStep
      lastStep = lastStepOf(stored)
      // A state that does not fit is reported first, because it also blocks the message that the barrier waits for.
      const restored = stored && (await this.#snapshotOf(stored))
      if (stored !== undefined && (await barrier?.isOutdated(stored, writtenBy))) return
      startedBy ??= stored?.startedBy
      // The instance may have been deleted and started again between two polls.
      const snapshot = stored?.startedBy === startedBy ? restored : undefined
      if (stored !== undefined && snapshot !== undefined && isActive()) await next(snapshot, stored, seenStep)
      if (startedBy === undefined || snapshot?.status === 'active' || !isActive()) return
      if (snapshot?.status === 'error')
        throw this.#ended(`failed: ${toFailure(snapshot.error).message}`, snapshot.error)
      complete?.()
      subscription.unsubscribe()
    }, error)
    return subscription
  }

  on(type: string, listener: (event: AnyEventObject) => unknown, onError = this.#logError): DurableSubscription {
    parseFunction(listener, 'listener', '(event) => {}')
    const cursor = new EmittedCursor(onError)
    const { values } = new ActorTree(this.#definition, this.key)
    return this.#follow(async (state, isActive) => {
      for (const { event } of cursor.advance(state))
        try {
          if (isActive() && (type === '*' || type === event.type)) await listener(values.restore(event))
        } catch (error) {
          onError(error)
        }
    }, onError)
  }

  inspect(inspector: Observer<InspectionEvent> | ((event: InspectionEvent) => void)): DurableSubscription {
    parseFunction(Object(inspector).next ?? inspector, 'inspector', 'inspector.inspect')
    const { next, error = this.#logError } = toObserver(inspector)
    const inspection = new Inspection((event) => next?.(event), error)
    return this.#follow(async (state, isActive) => {
      if (state === undefined) return inspection.clear()
      const tree = await readInstance(this.#definition, this.key, state)
      if (isActive()) inspection.advance(state, tree)
    }, error)
  }

  async waitFor(
    predicate: (snapshot: AnyMachineSnapshot) => boolean,
    options: SnapshotWaitOptions = {},
  ): Promise<AnyMachineSnapshot> {
    parseFunction(predicate, 'predicate', "(snapshot) => snapshot.matches('done')")
    refuseUnknown(options, WAIT_OPTIONS, 'options')
    const { timeout = 'forever', signal } = options
    const isUnlimited = timeout === 'forever' || timeout === Number.POSITIVE_INFINITY
    const timeoutMs = isUnlimited ? null : parseDuration(timeout, 'timeout', 'forever')
    signal?.throwIfAborted()
    const { timers } = this.#engine
    const finished = new AbortController()
    const barrier = new SendBarrier(this.#lastSent, () => this.#readState(), finished.signal)
    const cleanups = [(): void => finished.abort()]
    let position = this.#lastSent === null ? 'no worker has started it' : 'its latest event has not been handled'
    const site = new CallSite()
    return new Promise<AnyMachineSnapshot>((resolve, reject) => {
      const fail = (error: HoldfastError): void => reject(site.adopt(error))
      const next: StateObserver['next'] = (snapshot, state, seenStep) => {
        position = `its last state is ${JSON.stringify(snapshot.value)}`
        if (predicate(snapshot)) resolve(snapshot)
        else this.#warnOfSkipped(findSkippedMatch(state, seenStep, snapshot, predicate))
      }
      const complete = (): void => fail(this.#ended(`finished or was deleted before it matched; ${position}`))
      const onAbort = (): void => reject(signal?.reason)
      signal?.addEventListener('abort', onAbort)
      cleanups.push(this.#observe({ next, complete, error: reject }, barrier).unsubscribe, () =>
        signal?.removeEventListener('abort', onAbort),
      )
      if (timeoutMs === null) return
      const onTimeout = (): void =>
        fail(new HoldfastError('RESULT_TIMEOUT', `${this.#name} did not match within ${timeoutMs} ms; ${position}`))
      const timer = timers.set(onTimeout, timeoutMs)
      cleanups.push(() => timers.clear(timer))
    }).finally(() => {
      for (const cleanup of cleanups) cleanup()
    })
  }

  #warnOfSkipped(value: unknown): void {
    if (value === undefined) return
    const problem = `${this.#name} left the state ${JSON.stringify(value)} before waitFor could read it, so the wait continues. Accept the later states in the predicate, or use emit and on()`
    this.#engine.warn({ code: 'SNAPSHOT_SKIPPED' }, problem)
  }

  #readState(): Promise<MachineState | undefined> {
    return this.#ref.state() as Promise<MachineState | undefined>
  }

  get #name(): string {
    return `the instance ${show(this.key)} of the machine '${this.#definition.name}'`
  }

  #ended(problem: string, cause?: unknown): HoldfastError {
    return new HoldfastError('INVALID_STATE', `${this.#name} ${problem}`, { details: { key: this.key }, cause })
  }

  readonly #logError = (error: unknown): void => {
    if (isHoldfastError(error) && error.code === 'CLOSED') return
    const failure = toFailure(error)
    this.#engine.warn(
      { code: caughtCode(failure), err: failure.message },
      `a subscription to ${this.#name} had an error`,
    )
  }

  async #snapshotOf(state: MachineState): Promise<AnyMachineSnapshot> {
    return (await readInstance(this.#definition, this.key, state)).root.getSnapshot()
  }

  #follow(listener: StateListener, onError: (error: unknown) => void): DurableSubscription {
    const subscription = follow(this.#ref.watch() as InternalWatch, listener, onError)
    this.#firstReads.add(subscription.ready)
    return subscription
  }

  #startMessage(input: unknown, options: StartOptions | undefined): Message {
    return startMessage(this.#definition, this.key, input, options?.snapshot)
  }

  #eventMessage(event: unknown): Message {
    const [type, value] = parseEvent(event)
    return [type, new ActorTree(this.#definition, this.key).values.mark(value)]
  }

  async #send(marked: Message, options: SendOptions | undefined): Sent {
    return this.#inOrder(() => this.#ref.send(...marked, options))
  }

  #inOrder<Result>(send: () => Promise<JobHandle<Result>>): Promise<JobHandle<Result>> {
    const sent = this.#firstReads.pending?.then(send) ?? send()
    const previous = this.#lastSent
    this.#lastSent = sent.catch(() => previous)
    // A new promise, so that a failure that the caller ignores is still reported as unhandled.
    return sent.then()
  }

  #sendTx(transaction: Transaction, parse: () => Message, options: SendOptions | undefined): Sent {
    let marked: Message
    try {
      marked = parse()
    } catch (error) {
      return failInTransaction(this.#engine.backend, transaction, error)
    }
    return this.#ref.sendTx(transaction, ...marked, options)
  }
}
