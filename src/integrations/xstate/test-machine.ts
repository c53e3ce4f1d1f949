/** `testMachine`: runs one instance through its real handler and the codec, with virtual time and stubbed promises. */
import type { AnyActorRef, AnyEventObject, AnyMachineSnapshot, AnyStateMachine } from 'xstate'
import { decodeValue, encodeValue } from '../../backends/codec.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import type { Payload } from '../../core/job.ts'
import { LIMITS, refuseUnknown, show } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { type Duration, parseDuration } from '../../core/time/duration.ts'
import { type EntityKey, parseEntityKey, parseMessageType } from '../../definitions/entity.ts'
import { parseResources, type Resources } from '../../definitions/resources.ts'
import type { Exchange, MessageOutcome, RunMessage } from '../../rules/entities/exchange.ts'
import { type Invocation, MACHINE_MESSAGES, type MachineState } from '../../rules/entities/machine-state.ts'
import { NO_STATE, newerVersionError } from '../../rules/entities/state.ts'
import { ActorTree } from './actor-tree.ts'
import { endSubscriptions } from './copied-actors.ts'
import { type MachineDefinition, requireMachineDefinition } from './definition.ts'
import { parseEvent } from './durable-actor.ts'
import { handleMachine } from './handler.ts'
import { startMessage } from './imported-snapshot.ts'
import { callPromise, divertEvents } from './internals.ts'
import type { PromiseOutcome, RelayedEvent } from './invocation.ts'
import { setHost } from './job-context.ts'
import type {
  EmittedOf,
  EventOf,
  InputOf,
  LogicInput,
  LogicLike,
  LogicOutput,
  MachineLike,
  SnapshotOf,
} from './portable-types.ts'
import { markStorable } from './promise-values.ts'
import { readInstance } from './snapshot.ts'
import { kindOf } from './structure.ts'
import { parseStubs, providedStubs, type Stubs, TestJobs } from './test-stubs.ts'

type Provided<Machine extends MachineLike> = Required<Parameters<Machine['provide']>[0]>
type Stub<Logic> = Logic extends LogicLike
  ? LogicLike | ((input: LogicInput<Logic>) => LogicOutput<Logic> | PromiseLike<LogicOutput<Logic>>)
  : never
type StubsOf<Actors> = { readonly [Name in keyof Actors]?: Stub<Actors[Name]> | Unset }

/** Options of `testMachine()`. */
export interface TestMachineOptions<Machine extends MachineLike = AnyStateMachine> {
  /** The machine's input. */
  readonly input?: InputOf<Machine> | Unset
  /**
   * Stubs by name: a logic, or a function from the input to the output. The stub of a promise or job also applies in
   * child machines. A promise or job without a stub waits for `resolve()` or `reject()`.
   */
  readonly actors?: (StubsOf<Provided<Machine>['actors']> & Readonly<Record<string, unknown>>) | Unset
  /** Replaces actions of the root machine. */
  readonly actions?: Provided<Machine>['actions'] | Unset
  /** Replaces guards of the root machine. */
  readonly guards?: Provided<Machine>['guards'] | Unset
  /** Replaces delays of the root machine. */
  readonly delays?: Provided<Machine>['delays'] | Unset
  /** The key of the instance. Default: that of `from`, or `'test'`. */
  readonly key?: EntityKey | Unset
  /** The value of `jobContext(self).context`. */
  readonly context?: unknown
  /** The value of `jobContext(self).resources`, such as `{ gpu: ['0'] }`. Default: none. */
  readonly resources?: Resources | Unset
  /** Continues an instance from `save()` instead of starting one. Another definition may have saved it. */
  readonly from?: SavedInstance | Unset
  /** Starts from a snapshot that XState has persisted, as in `actor.start()`. */
  readonly snapshot?: object | Unset
}

/** A stored instance, as returned by `save()` in a test. It can be kept in a JSON file. */
export interface SavedInstance {
  /** The key of the instance. */
  readonly key: string
  /** The virtual time in milliseconds. */
  readonly now: number
  /** The encoded state. */
  readonly state: string | readonly number[]
}

/** An instance in a test. Each asynchronous method also runs the stubs and due timers, and returns the new snapshot. */
export interface MachineTest<Machine extends MachineLike = AnyStateMachine> {
  /** The pending delayed events, earliest first. */
  readonly timers: readonly { readonly event: AnyEventObject; readonly remainingMs: number }[]
  /** The pending promises and jobs, oldest first. `src` is the name of the actor's logic. */
  readonly invocations: readonly { readonly id: string; readonly src: string; readonly input: unknown }[]
  /** All events that the machine has emitted in this test. */
  readonly emitted: readonly EmittedOf<Machine>[]
  /** Returns the current snapshot. */
  getSnapshot(): SnapshotOf<Machine>
  /** Handles an event. If its job would fail, this rejects with the same error, and the event changes nothing. */
  send(event: EventOf<Machine>): Promise<SnapshotOf<Machine>>
  /** Advances the virtual time, and fires each timer at its due time. */
  advance(duration: Duration): Promise<SnapshotOf<Machine>>
  /** Resolves the oldest invocation with this `id`, or else with this `src`. */
  resolve(name: string, output?: unknown): Promise<SnapshotOf<Machine>>
  /** Rejects the oldest invocation with this `id`, or else with this `src`. */
  reject(name: string, error: unknown): Promise<SnapshotOf<Machine>>
  /** Continues an instance with the status `error`, like `actor.resume()`. */
  resume(): Promise<SnapshotOf<Machine>>
  /** Returns the stored instance, for the `from` option. */
  save(): SavedInstance
}

const OPTIONS = new Set([
  'input',
  'actors',
  'actions',
  'guards',
  'delays',
  'key',
  'context',
  'resources',
  'from',
  'snapshot',
])
/** Stubs take no virtual time, so a retry without a delay would never end. */
const MESSAGES_PER_INSTANT_MAX = 1_000

/** Starts an instance for a test, without a connection. Rejects with ENTITY_MISMATCH if `from` does not fit. */
export function testMachine<Machine extends MachineLike>(
  definition: MachineDefinition<Machine>,
  options?: TestMachineOptions<NoInfer<Machine>>,
): Promise<MachineTest<Machine>>
export async function testMachine(definition: MachineDefinition, options: TestMachineOptions = {}): Promise<unknown> {
  refuseUnknown(options, OPTIONS, 'options')
  if (options.from && options.snapshot)
    throw invalidArgument('snapshot', 'cannot be combined with from; omit one of them')
  const instance = new TestInstance(requireMachineDefinition(definition), options)
  await instance.start(options)
  return instance
}

function parseSaved(definition: MachineDefinition, saved: SavedInstance): Payload {
  if (typeof saved?.now !== 'number' || !(typeof saved.state === 'string' || Array.isArray(saved.state)))
    throw invalidArgument('from', `expected the result of save(); got ${show(saved)}`)
  const payload = typeof saved.state === 'string' ? saved.state : Uint8Array.from(saved.state)
  const { version } = decodeValue(payload) as MachineState
  if (version > definition.version) throw newerVersionError(definition, version)
  return payload
}

class TestInstance implements MachineTest {
  readonly emitted: AnyEventObject[] = []
  readonly #definition: MachineDefinition
  readonly #run: RunMessage
  readonly #stubs: Stubs
  readonly #jobs: TestJobs
  readonly #key: string
  #now: number
  #payload: Payload
  #tree: ActorTree
  #lastCall: Promise<unknown> = Promise.resolve()

  constructor(definition: MachineDefinition, options: TestMachineOptions) {
    const { machine, name } = definition
    const { actors = {}, actions = {}, guards = {}, delays = {}, from, key = from?.key ?? 'test', context } = options
    const stubs = parseStubs(machine, actors)
    const implementations = { actors: providedStubs(machine, stubs), actions, guards, delays }
    const isUnchanged = Object.values(implementations).every((each) => Object.keys(each).length === 0)
    this.#definition = isUnchanged ? definition : { ...definition, machine: machine.provide(implementations) }
    this.#run = handleMachine(this.#definition).run as RunMessage
    this.#stubs = new Map([...stubs].filter(([, logic]) => kindOf(logic) === 'promise'))
    this.#jobs = new TestJobs(name, context, parseResources(options.resources, 'resources'))
    this.#key = parseEntityKey(key)
    this.#payload = from === undefined ? NO_STATE : parseSaved(definition, from)
    this.#now = from?.now ?? 0
    this.#tree = new ActorTree(this.#definition, this.#key)
  }

  get timers(): MachineTest['timers'] {
    const { values } = this.#tree
    return this.#state.timers.map(({ event, dueAt }) => ({
      event: values.restore(event),
      remainingMs: dueAt - this.#now,
    }))
  }

  get invocations(): MachineTest['invocations'] {
    return this.#pending.map(({ actor, src }) => {
      const promise = this.#tree.find(actor) as AnyActorRef
      return { id: promise.id, src, input: promise.getSnapshot().input }
    })
  }

  getSnapshot(): AnyMachineSnapshot {
    return this.#tree.root.getSnapshot()
  }

  /** For a saved instance, this message only applies the new definition. */
  start({ input, snapshot }: TestMachineOptions): Promise<AnyMachineSnapshot> {
    return this.#call(() => this.#deliver(...startMessage(this.#definition, this.#key, input, snapshot)))
  }

  send(event: unknown): Promise<AnyMachineSnapshot> {
    return this.#call(() => {
      const [type, fields] = parseEvent(event)
      const { values } = new ActorTree(this.#definition, this.#key)
      return this.#deliver(parseMessageType(this.#definition, type), values.mark(fields))
    })
  }

  advance(duration: Duration): Promise<AnyMachineSnapshot> {
    return this.#call(async () => {
      const end = this.#now + parseDuration(duration)
      while (this.#now < end) {
        this.#now = Math.max(this.#now, Math.min(end, this.#state.timers[0]?.dueAt ?? end))
        await this.#runDueWork()
      }
    })
  }

  resolve(name: string, output?: unknown): Promise<AnyMachineSnapshot> {
    return this.#call(() => this.#settle(this.#findPending(name), false, output))
  }

  reject(name: string, error: unknown): Promise<AnyMachineSnapshot> {
    return this.#call(() => this.#settle(this.#findPending(name), true, error))
  }

  resume(): Promise<AnyMachineSnapshot> {
    return this.#call(() => this.#deliver(MACHINE_MESSAGES.resume, null))
  }

  save(): SavedInstance {
    const payload = this.#payload
    return { key: this.#key, now: this.#now, state: typeof payload === 'string' ? payload : [...payload] }
  }

  get #state(): MachineState {
    return decodeValue(this.#payload) as MachineState
  }

  get #pending(): readonly Invocation[] {
    return this.#state.invocations.toSorted((left, right) => left.actor - right.actor)
  }

  #findPending(name: string): Invocation {
    const pending = this.#pending
    const found =
      pending.find(({ actor }) => this.#tree.find(actor)?.id === name) ?? pending.find(({ src }) => src === name)
    if (found !== undefined) return found
    const names = this.invocations.map(({ id, src }) => `${id} (${src})`).join(', ') || 'none'
    throw invalidArgument('name', `no invocation ${show(name)} is pending. Pending invocations: ${names}`)
  }

  /** Calls run one at a time, like the messages of a stored instance. */
  #call(work: () => Promise<void>): Promise<AnyMachineSnapshot> {
    const result = this.#lastCall.then(async () => {
      await work()
      await this.#runDueWork()
      return this.getSnapshot()
    })
    this.#lastCall = result.catch(() => undefined)
    return result
  }

  async #runDueWork(): Promise<void> {
    for (let count = 0; count <= MESSAGES_PER_INSTANT_MAX; count += 1) {
      const [timer] = this.#state.timers
      const stubbed = this.#pending.find(({ src }) => this.#stubs.has(src))
      if (stubbed !== undefined) await this.#runStub(stubbed)
      else if (timer !== undefined && timer.dueAt <= this.#now) await this.#deliver(MACHINE_MESSAGES.timer, timer.name)
      else return
    }
    const problem = `the machine ran more than ${MESSAGES_PER_INSTANT_MAX} stubs and timers without any delay. Check the cycle through ${JSON.stringify(this.getSnapshot().value)}`
    throw new HoldfastError('INVALID_STATE', problem, { details: { limit: MESSAGES_PER_INSTANT_MAX } })
  }

  async #runStub(invocation: Invocation): Promise<void> {
    const { actor: source, src } = invocation
    const { startedBy } = this.#state
    const tree = await readInstance(this.#definition, this.#key, this.#state)
    const { values } = tree
    endSubscriptions(tree.actors)
    const relayed: RelayedEvent[] = []
    divertEvents(tree.root, (_, receiver, event) =>
      relayed.push({
        startedBy,
        source,
        target: tree.numberOf(receiver),
        event: markStorable(values, event, 'event', LIMITS.payloadBytes),
      }),
    )
    const result = await this.#jobs.run(async (context) => {
      setHost(tree.root, { context, values })
      return callPromise(tree.find(source) as AnyActorRef, context.signal, this.#stubs.get(src))
    })
    for (const event of relayed) await this.#deliver(MACHINE_MESSAGES.relay, event)
    const isRejected = result.status === 'rejected'
    await this.#settle(invocation, isRejected, isRejected ? result.reason : result.value, values)
  }

  #settle({ name }: Invocation, isRejected: boolean, value: unknown, values = this.#tree.values): Promise<void> {
    const data = markStorable(values, value, isRejected ? 'error' : 'output', LIMITS.payloadBytes)
    return this.#deliver(MACHINE_MESSAGES.result, { task: name, value: { isRejected, data } satisfies PromiseOutcome })
  }

  async #deliver(type: string, message: unknown): Promise<void> {
    const [key, now, state, payloadBytesMax] = [this.#key, this.#now, this.#payload, LIMITS.payloadBytes]
    const { version: stateVersion, emitCount } = state === NO_STATE ? { version: 0, emitCount: 0 } : this.#state
    const encoded = encodeValue(message, 'message', payloadBytesMax)
    const delivery = { key, type, state, stateVersion, payloadBytesMax, now, sentAt: now }
    const exchange: Exchange = { delivery, middleware: [], outcome: null }
    await this.#run(decodeValue(encoded), await this.#jobs.eventContext(), exchange)
    const outcome = exchange.outcome as MessageOutcome
    if ('mismatch' in outcome) throw new HoldfastError('ENTITY_MISMATCH', outcome.mismatch)
    this.#payload = outcome.state
    const next = this.#state
    this.#tree = await readInstance(this.#definition, key, next)
    for (const { event } of next.emitted.slice(next.emitted.length - (next.emitCount - emitCount)))
      this.emitted.push(this.#tree.values.restore(event))
  }
}
