/** Collects what one run of a handler changes: the state, the timers and the sends. Nothing is stored until it returns. */
import { decodeValue, encodeValue, isSamePayload, sizeOf } from '../../backends/codec.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { Payload } from '../../core/job.ts'
import { LIMITS } from '../../core/options/config.ts'
import {
  type AnyEntity,
  parseEntityKey,
  parseMessageType,
  parseUnreservedName,
  requireEntity,
  schemaOf,
} from '../../definitions/entity.ts'
import { markClasses } from '../../definitions/entity-classes.ts'
import { checkInput } from '../../definitions/input-validation.ts'
import { runEnqueueHooks } from '../../definitions/middleware.ts'
import {
  type EntityChanges,
  type Exchange,
  type NewTask,
  type NewTimer,
  type OutgoingMessage,
  outgoingMessage,
} from './exchange.ts'
import { checkState, decodeState, encodeState, NO_STATE } from './state.ts'
import type { TimerSchedule } from './timers.ts'

/** The sends and timers of one message can total this many times the payload limit. */
const OUTGOING_PAYLOADS_MAX = 4

export class EntityDraft {
  isFinished = false
  #state: unknown
  /** Set by `deleteState`. If the state still has this value at the end, none is stored. */
  #stateAfterDelete: Payload | null = null
  #clearedTimers: string[] | 'all' = []
  #timers: readonly NewTimer[] = []
  readonly #sends: OutgoingMessage[] = []
  readonly #tasks: NewTask[] = []
  readonly #cancelledTasks: string[] = []
  /** The checks of asynchronous message schemas. */
  readonly #checks: Promise<void>[] = []

  /** `state` is undefined if the entity has none. */
  constructor(
    readonly entity: AnyEntity,
    readonly exchange: Exchange,
    state: unknown,
  ) {
    this.#state = state === undefined ? decodeState(this.entity, this.#encodeInitial()) : state
  }

  /** Decoding the result gives a copy, so `initial` may return the same object for every key. */
  #encodeInitial(): Payload {
    const { key, payloadBytesMax } = this.exchange.delivery
    return encodeState(this.entity, this.entity.initial(key), payloadBytesMax)
  }

  get state(): unknown {
    return this.#state
  }

  setState(state: unknown): void {
    this.#state = state
    this.#stateAfterDelete = null
  }

  deleteState(): void {
    this.#stateAfterDelete = this.#encodeInitial()
    this.#state = decodeState(this.entity, this.#stateAfterDelete)
    this.#clearedTimers = 'all'
    this.#timers = []
  }

  setTimer(schedule: TimerSchedule, type: unknown, message: unknown): void {
    const outgoing = this.#prepare(this.entity, this.exchange.delivery.key, type, message)
    this.clearTimer(schedule.name)
    if (this.#timers.length >= LIMITS.entityTimers) throw tooManyTimers()
    this.#timers = [...this.#timers, { ...outgoing, ...schedule }]
  }

  clearTimer(name: string): void {
    parseUnreservedName(name, 'name')
    if (this.#clearedTimers !== 'all') this.#clearedTimers.push(name)
    this.#timers = this.#timers.filter((timer) => timer.name !== name)
  }

  startTask(task: Pick<NewTask, 'name' | 'stopsClock' | 'label'>, resultType: string, input: unknown): void {
    this.#tasks.push({ ...this.#prepare(this.entity, this.exchange.delivery.key, resultType, input), ...task })
  }

  cancelTask(name: string): void {
    this.#cancelledTasks.push(name)
  }

  send(entity: unknown, key: unknown, type: unknown, message: unknown): void {
    const limit = LIMITS.entitySends
    if (this.#sends.length >= limit) {
      const problem = `send: one handler can send at most ${limit} messages. Send this entity a message to continue`
      throw new HoldfastError('INVALID_ARGUMENT', problem, { details: { field: 'send', limit } })
    }
    this.#sends.push(this.#prepare(requireEntity(entity), parseEntityKey(key), type, message))
  }

  #prepare(receiver: AnyEntity, key: string, givenType: unknown, message: unknown): OutgoingMessage {
    const { delivery, middleware } = this.exchange
    const { type: jobType, queue } = receiver.job
    const type = parseMessageType(receiver, givenType)
    const payload = encodeValue(markClasses(receiver, message), 'message', delivery.payloadBytesMax)
    const schema = schemaOf(receiver, type)
    const check = schema === null ? undefined : checkInput({ type, input: schema }, decodeValue(payload), 'message')
    if (check !== undefined) {
      // `finish` reports the error, unless the handler fails first.
      check.catch(() => undefined)
      this.#checks.push(check)
    }
    const outgoing = outgoingMessage(receiver, key, type, payload)
    if (middleware.length === 0) return outgoing
    const metadata = runEnqueueHooks(middleware, { type: jobType, queue, input: message, metadata: {} })
    if (Object.keys(metadata ?? {}).length === 0) return outgoing
    return { ...outgoing, metadata: metadata as OutgoingMessage['metadata'] }
  }

  /** Rejects if the state or a message is invalid or too large. */
  async finish(): Promise<EntityChanges> {
    this.isFinished = true
    const state = encodeState(this.entity, this.#state, this.exchange.delivery.payloadBytesMax)
    const isDeleted = isSamePayload(state, this.#stateAfterDelete)
    this.#checkOutgoingSize()
    if (!isDeleted && this.entity.state !== null) await checkState(this.entity, decodeState(this.entity, state))
    for (const check of this.#checks) await check
    return {
      state: isDeleted ? NO_STATE : state,
      clearedTimers: this.#clearedTimers,
      timers: this.#timers,
      sends: this.#sends,
      tasks: this.#tasks,
      cancelledTasks: this.#cancelledTasks,
    }
  }

  #checkOutgoingSize(): void {
    const limit = OUTGOING_PAYLOADS_MAX * this.exchange.delivery.payloadBytesMax
    const bytes = [...this.#sends, ...this.#timers].reduce((sum, { payload }) => sum + sizeOf(payload), 0)
    if (bytes <= limit) return
    const problem = `send: the messages and timers of this handler total ${bytes} bytes; the limit is ${limit}. Send less data, or raise payloadBytesMax in connect()`
    throw new HoldfastError('PAYLOAD_TOO_LARGE', problem, { details: { field: 'send', bytes, limit } })
  }
}

export function tooManyTimers(): HoldfastError {
  const limit = LIMITS.entityTimers
  const problem = `setTimer: an entity can have at most ${limit} timers, including cancelled and failed ones that were not cleared. Keep the times in its state, and set one timer for the earliest`
  return new HoldfastError('INVALID_ARGUMENT', problem, { details: { field: 'setTimer', limit } })
}
