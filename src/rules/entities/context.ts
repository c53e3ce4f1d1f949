/** The `ctx` argument of an entity's handlers: the job's context, plus the state, the timers and the sends. */
import { HoldfastError, isHoldfastError } from '../../core/errors.ts'
import type { Duration } from '../../core/time/duration.ts'
import type { AppContext } from '../../definitions/app-context.ts'
import type { EntityDefinition, EntityKey } from '../../definitions/entity.ts'
import type { JobContext } from '../../definitions/job-context.ts'
import type { EntityDraft } from './draft.ts'
import { StepGuard } from './step-guard.ts'
import { parseTimerSchedule, type TimerOptions } from './timers.ts'

/**
 * The second argument of an entity's handlers. The state, the timers and the sends take effect together, and only if the
 * handler succeeds. A step can read the state, but throws BAD_STEP if it changes the entity.
 */
export interface EntityContext<State = unknown, Messages = Record<string, unknown>, Context = AppContext>
  extends JobContext<Context> {
  /** The key of the entity. */
  readonly key: string
  /**
   * When the message was sent or its timer was due, in epoch milliseconds on the store's clock. Messages and timers are
   * handled in this order. Use it instead of `Date.now()`, so that a backlog does not change the outcome.
   */
  readonly sentAt: number
  /** The state. Change it in place, or assign a new value. Every run of a handler starts from the same state. */
  state: State
  /**
   * Sends this entity a message after a duration, counted from the end of the handler, or at a time. It replaces the
   * timer with the same name. A pending timer does not block other messages.
   */
  setTimer<Type extends keyof Messages & string>(
    name: string,
    due: Duration | Date,
    type: Type,
    message: Messages[Type],
    options?: TimerOptions,
  ): void
  /** Removes a timer, if it exists. Its message is not handled, even if the timer is already due. */
  clearTimer(name: string): void
  /**
   * Sends a message to any entity, exactly once. The messages from one entity to another keep their order. The message
   * arrives before any that is sent after this handler's reply or state was seen, unless a primary of a Redis Cluster
   * goes down first. `enqueueRate` does not apply to it.
   */
  send<Accepted, Type extends keyof Accepted & string>(
    entity: EntityDefinition<unknown, Accepted, unknown, unknown>,
    key: EntityKey,
    type: Type,
    message: NoInfer<Accepted>[Type],
  ): void
  /** Deletes the state and all timers. `state` is then the initial state, which is stored only if you change it. */
  deleteState(): void
}

/** A retry would repeat an invalid call, and block the entity's other messages meanwhile. */
export const asPermanent = (error: unknown): unknown =>
  isHoldfastError(error) ? Object.assign(error, { permanent: true }) : error

type OwnMembers = Omit<EntityContext, Exclude<keyof JobContext, 'step' | 'transaction'>>

/** Includes the getters of the object's classes. */
function memberNames(object: object): readonly string[] {
  const prototype: object | null = Object.getPrototypeOf(object)
  if (prototype === null) return []
  return [...Object.getOwnPropertyNames(object).filter((name) => name !== 'constructor'), ...memberNames(prototype)]
}

/** The calls whose results can reach the handler while a step is running. */
const WAITS = new Set<unknown>([
  'sleep',
  'waitFor',
  'waitForEvent',
  'invoke',
  'invokeMany',
  'ask',
] satisfies (keyof JobContext)[])

const DRAFT = Symbol()

/** Lets the entities that Holdfast itself defines start and cancel tasks. */
export const draftOf = (ctx: object): EntityDraft => Reflect.get(ctx, DRAFT)

/** The functions are getters that return bound functions, so that `const { send } = ctx` works. */
class EntityMembers implements OwnMembers {
  readonly #job: JobContext<unknown>
  readonly #draft: EntityDraft
  readonly #steps: StepGuard

  constructor(job: JobContext<unknown>, draft: EntityDraft) {
    this.#job = job
    this.#draft = draft
    this.#steps = new StepGuard(draft)
  }

  static readonly withJobContext: ProxyHandler<EntityMembers> = {
    get(members, name) {
      const member = Reflect.get(name in members ? members : members.#job, name)
      return WAITS.has(name) ? (...args: unknown[]) => members.#steps.watchResult(member(...args)) : member
    },
    set: (members, name, value) => Reflect.set(members, name, value),
    has: (members, name) => name in members || name in members.#job,
    // These two traps make `{ ...ctx }` copy every member.
    ownKeys: (members) => [...new Set([members, members.#job].flatMap(memberNames))],
    getOwnPropertyDescriptor: (members, name) =>
      name in members || name in members.#job ? { enumerable: true, configurable: true } : undefined,
  }

  get [DRAFT](): EntityDraft {
    return this.#draft
  }
  get key(): string {
    return this.#draft.exchange.delivery.key
  }
  get sentAt(): number {
    return this.#draft.exchange.delivery.sentAt
  }
  get state(): unknown {
    return this.#steps.readState()
  }
  set state(state: unknown) {
    this.#change('state', (draft) => draft.setState(state))
  }
  get setTimer(): OwnMembers['setTimer'] {
    return (name, due, type, message, options) =>
      this.#change('setTimer', (draft) => draft.setTimer(parseTimerSchedule(name, due, options), type, message))
  }
  get clearTimer(): OwnMembers['clearTimer'] {
    return (name) => this.#change('clearTimer', (draft) => draft.clearTimer(name))
  }
  get send(): OwnMembers['send'] {
    return (entity, key, type, message) => this.#change('send', (draft) => draft.send(entity, key, type, message))
  }
  get deleteState(): OwnMembers['deleteState'] {
    return () => this.#change('deleteState', (draft) => draft.deleteState())
  }
  get step(): OwnMembers['step'] {
    return (name, run, options) => this.#steps.restoreResult(this.#job.step(name, this.#steps.wrap(name, run), options))
  }
  get transaction(): OwnMembers['transaction'] {
    return (name, run) => this.#steps.restoreResult(this.#job.transaction(name, this.#steps.wrap(name, run)))
  }

  #change(member: string, apply: (draft: EntityDraft) => void): void {
    if (this.#draft.isFinished)
      throw new HoldfastError(
        'INVALID_STATE',
        `ctx.${member} was used after the handler had returned. Await the code that uses it`,
      )
    this.#steps.requireOutsideStep(member)
    try {
      apply(this.#draft)
    } catch (error) {
      throw asPermanent(error)
    }
  }
}

export const createEntityContext = (job: JobContext<unknown>, draft: EntityDraft): EntityContext =>
  new Proxy(new EntityMembers(job, draft), EntityMembers.withJobContext) as unknown as EntityContext
