/** Rehearses one message of an entity as an ordinary job, and reports the changes instead of storing them. */

import { decodeValue } from '../../backends/codec.ts'
import { HoldfastError } from '../../core/errors.ts'
import { LIMITS, parseInteger, refuseUnknown } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { askCycleError } from '../../core/steps/ask.ts'
import { misuse } from '../../core/steps/misuse.ts'
import { type AnyEntity, type EntityKey, parseEntityKey, parseMessageType, schemaOf } from '../../definitions/entity.ts'
import { markClasses, restoreClasses } from '../../definitions/entity-classes.ts'
import type { InlineHandler } from '../../definitions/handler.ts'
import type { JobContext } from '../../definitions/job-context.ts'
import type { Middleware } from '../../definitions/middleware.ts'
import type { Delivery, EntityChanges, Exchange, OutgoingMessage, RunMessage } from '../../rules/entities/exchange.ts'
import { decodeState, encodeState, loadState, NO_STATE } from '../../rules/entities/state.ts'
import type { Rehearsal } from './rehearsal.ts'

/** The input of `rehearse()` for an entity handler. */
export interface RehearsedMessage<Type = string, Message = unknown> {
  /** The key of the entity. */
  readonly key: EntityKey
  /** The stored state before the message. Default: none, so the handler starts from the initial state. */
  readonly state?: unknown
  /** The version that stored `state`. Pass an earlier one to test `migrate`. Default: the current version. */
  readonly version?: number | Unset
  /** The message type. */
  readonly type: Type
  /** The value of the message. */
  readonly message: Message
  /** The value of `ctx.sentAt`. Default: the current time. */
  readonly sentAt?: number | Date | Unset
}

/** The result of `rehearse()` for an entity handler. */
export interface EntityRehearsal<State = unknown, Reply = unknown> extends Rehearsal {
  /** The handler's reply, which is also the `output`. */
  readonly reply: Reply
  /** The new state, or undefined if the handler has deleted it. */
  readonly state: State | undefined
  /** The timers that the handler has set. `due` is a duration in milliseconds, or a time. */
  readonly timers: readonly { name: string; due: number | Date; every?: number; type: string; message: unknown }[]
  /** The names of the timers that the handler has cleared and not set again, or `all` after `ctx.deleteState()`. */
  readonly clearedTimers: readonly string[] | 'all'
  /** The calls of `ctx.send`, in order. `entity` is the name of the receiver's definition. */
  readonly sends: readonly { entity: string; key: string; type: string; message: unknown }[]
}

/** The job that a rehearsal runs. */
export interface RehearsedJob {
  readonly handler: InlineHandler<unknown>
  readonly input: unknown
  /** Returns the results of the last successful run, apart from its output. */
  readChanges(): Readonly<Record<string, unknown>>
}

const FIELDS = new Set(['key', 'state', 'version', 'type', 'message', 'sentAt'])

/** Rejects with ENTITY_MISMATCH if a worker would postpone the message. */
export async function messageAsJob(
  entity: AnyEntity,
  runMessage: RunMessage,
  given: RehearsedMessage,
  middleware: readonly Middleware[],
): Promise<RehearsedJob> {
  if ('machine' in entity)
    throw new HoldfastError(
      'UNSUPPORTED',
      `rehearse() cannot run the machine '${entity.name}'. Use testMachine() from holdfast/xstate`,
    )
  refuseUnknown(given, FIELDS, 'input')
  const payloadBytesMax = LIMITS.payloadBytes
  const delivery: Delivery = {
    key: parseEntityKey(given.key),
    type: parseMessageType(entity, given.type),
    state: given.state === undefined ? NO_STATE : encodeState(entity, given.state, payloadBytesMax),
    stateVersion: parseInteger(given.version ?? entity.version, 'version', 1, Number.MAX_SAFE_INTEGER),
    payloadBytesMax,
    now: Date.now(),
    sentAt: parseInteger(Number(given.sentAt ?? Date.now()), 'sentAt', 0, Number.MAX_SAFE_INTEGER),
  }
  if (delivery.state !== NO_STATE) await loadState(entity, delivery.state, delivery.stateVersion)
  let exchange: Exchange
  const run: InlineHandler<unknown>['run'] = (message, context) => {
    exchange = { delivery, middleware, outcome: null }
    return runMessage(message, refusingOwnKey(context, entity, delivery.key), exchange)
  }
  return {
    handler: { kind: 'inline', contract: { ...entity.job, input: schemaOf(entity, delivery.type) }, run },
    input: markClasses(entity, given.message),
    readChanges: () => decodeChanges(entity, exchange.outcome as EntityChanges),
  }
}

/** A rehearsed message is not in its entity's sequence, where a worker would find this cycle. */
function refusingOwnKey(context: JobContext<unknown>, own: AnyEntity, ownKey: string): JobContext<unknown> {
  const ask: JobContext['ask'] = (name, entity, key, ...message) =>
    entity?.name === own.name && entity.job.queue === own.job.queue && String(key) === ownKey
      ? Promise.reject(misuse('ask', name, askCycleError(own.name)))
      : context.ask(name, entity, key, ...message)
  return new Proxy(context, { get: (target, member) => (member === 'ask' ? ask : Reflect.get(target, member)) })
}

/** A message to another entity keeps its markers if only the receiver lists their classes. */
function restoreKnown(entity: AnyEntity, message: unknown): unknown {
  try {
    return restoreClasses(entity, message)
  } catch {
    return message
  }
}

const contentOf = (entity: AnyEntity, { address, payload }: OutgoingMessage): { type: string; message: unknown } => ({
  type: address.message,
  message: restoreKnown(entity, decodeValue(payload)),
})

function decodeChanges(
  entity: AnyEntity,
  changes: EntityChanges,
): Pick<EntityRehearsal, keyof EntityChanges & keyof EntityRehearsal> {
  const { state, timers, clearedTimers, sends } = changes
  const staysCleared = (name: string): boolean => !timers.some((timer) => timer.name === name)
  return {
    state: state === NO_STATE ? undefined : decodeState(entity, state),
    timers: timers.map(({ name, due, everyMs, ...timer }) => ({
      name,
      due: 'until' in due ? new Date(due.until) : due.spanMs,
      ...(everyMs !== undefined && { every: everyMs }),
      ...contentOf(entity, timer),
    })),
    clearedTimers: clearedTimers === 'all' ? 'all' : [...new Set(clearedTimers)].filter(staysCleared),
    sends: sends.map((send) => ({ entity: send.job.type, key: send.address.key, ...contentOf(entity, send) })),
  }
}
