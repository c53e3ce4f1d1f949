/** Events that jobs await by a business key. Handler threads load this file. */
import { hash } from 'node:crypto'
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { HoldfastError, invalidArgument } from '../core/errors.ts'
import { EVENT_TYPE, EVENTS_QUEUE, eventSignal } from '../core/event-names.ts'
import type { JobId } from '../core/job.ts'
import { LIMITS, parseText, refuseUnknown, show } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import { Awaited, outcomeOf } from '../core/steps/awaited.ts'
import { misuse, reportAsMisuse } from '../core/steps/misuse.ts'
import { type Duration, parseDuration } from '../core/time/duration.ts'
import { type Check, checkInput, parseWithSchema } from './input-validation.ts'
import type { EnqueueOptions } from './job-definition.ts'

/** Options of `defineEvent()`. */
export interface EventOptions<Sent = unknown, Received = Sent> {
  /** Validates the value when it is sent, and again when a job receives it. Default: any value. */
  readonly value?: StandardSchemaV1<Sent, Received> | Unset
  /** How long the event is retained for jobs that start to wait later. Default 7 days. */
  readonly keep?: Duration | Unset
}

/** An event from `defineEvent()`. */
export interface EventDefinition<Sent = unknown, Received = Sent> {
  /** The name of the event. */
  readonly name: string
  /** The schema of the value, or null if any value is allowed. */
  readonly value: StandardSchemaV1<Sent, Received> | null
  /** How long the event is retained, in milliseconds. */
  readonly keepMs: number
}

/** A business key, such as the id of an order. `17` equals `'17'`. */
export type EventKey = string | number | bigint

/** The value argument of a send. It is optional if the event accepts `undefined`. */
export type EventValue<Sent> = undefined extends Sent ? [value?: Sent] : [value: Sent]

/** The result of sending an event. */
export interface SentEvent {
  /** The id of the stored event. `hf.remove(id)` deletes the event. */
  readonly id: JobId
  /** True if the key already had a value, which remains. */
  readonly deduplicated: boolean
}

/** Options of `ctx.waitForEvent()`. */
export interface WaitForEventOptions {
  /** The longest wait, as a duration of up to 10 years or as a date. */
  readonly timeout: Duration | Date
}

const NAME_CHARS = 64
const KEEP_MS = 7 * 86_400_000
/** Leaves room for the prefix and the number of the wait in a step name. */
const ADDRESS_BYTES_MAX = 184
const OPTIONS = new Set(['value', 'keep'])
const WAIT_OPTIONS = new Set(['timeout'])

/**
 * Defines an event, which is a fact about a business key. The first value for a key is retained, and every job that
 * waits for that key receives it. `name` has 1 to 64 letters, digits or the characters `_.:-`.
 */
export function defineEvent<Sent = unknown, Received = Sent>(
  name: string,
  options: EventOptions<Sent, Received> = {},
): EventDefinition<Sent, Received> {
  if (typeof name !== 'string' || name.length > NAME_CHARS || !/^[\w.:-]+$/.test(name)) {
    const problem = `name: expected 1 to ${NAME_CHARS} letters, digits or the characters _.:-; got ${show(name)}`
    throw new HoldfastError('INVALID_NAME', problem, { details: { field: 'name', limit: NAME_CHARS } })
  }
  refuseUnknown(options, OPTIONS, 'options')
  const { value = null, keep = KEEP_MS } = options
  if (value !== null && typeof value['~standard']?.validate !== 'function')
    throw invalidArgument('value', `expected a Standard Schema, such as a Zod schema; got ${show(value)}`)
  const keepMs = parseDuration(keep, 'keep')
  if (keepMs === 0) throw invalidArgument('keep', "must be longer than 0, for example '1h'")
  return Object.freeze({ name, value, keepMs })
}

/** Addresses are stored, so their format must not change. A long key is replaced by its hash. */
export function addressOf(event: EventDefinition, key: EventKey): string {
  if (typeof event?.name !== 'string' || typeof event.keepMs !== 'number')
    throw invalidArgument('event', `expected an event definition from defineEvent(); got ${show(event)}`)
  const isInteger = typeof key === 'bigint' || Number.isSafeInteger(key)
  const text = parseText(isInteger ? String(key) : key, 'key', LIMITS.idempotencyKeyChars)
  const address = `${event.name}/${text}`
  return Buffer.byteLength(address) <= ADDRESS_BYTES_MAX ? address : `${event.name}/sha256:${hash('sha256', text)}`
}

export interface EventRequest {
  readonly job: string
  readonly input: unknown
  readonly options: EnqueueOptions
}

/** A send travels as an enqueue, so that threads, steps and transactions treat it like one. */
export function eventRequest(event: EventDefinition, key: EventKey, value: unknown): EventRequest {
  const idempotencyKey = addressOf(event, key)
  const metadata = { keepMs: event.keepMs, ...(event.value !== null && { isValidated: true }) }
  const options = { queue: EVENTS_QUEUE, idempotencyKey, metadata }
  return { job: EVENT_TYPE, input: value, options }
}

export function sendEventWith(
  enqueue: (request: EventRequest) => Promise<SentEvent>,
  ...[event, key, value]: [EventDefinition, EventKey, unknown?]
): Promise<SentEvent> {
  const request = eventRequest(event, key, value)
  const check: Check = checkInput({ type: event.name, input: event.value }, value, 'value')
  return check === undefined ? enqueue(request) : check.then(() => enqueue(request))
}

type WaitForEvent = (event: EventDefinition, key: EventKey, options: WaitForEventOptions) => Promise<never>

/**
 * Builds `ctx.waitForEvent` for one run. The worker recognizes such a wait by its name, and subscribes the job. If the
 * schema rejects the value, the handler gets the error only after `onRejected`, which may stop the run instead.
 */
export function eventWaiter(
  waitFor: (name: string, options: WaitForEventOptions) => Promise<unknown>,
  onRejected?: (name: string, reason: string) => Promise<unknown>,
): WaitForEvent {
  const counts = new Map<string, number>()
  return (event, key, options) => {
    const address = reportAsMisuse('waitForEvent', event?.name, () => {
      refuseUnknown(options ?? {}, WAIT_OPTIONS, 'options')
      return addressOf(event, key)
    })
    const count = (counts.get(address) ?? 0) + 1
    counts.set(address, count)
    const name = eventSignal(address, count)
    const wait = waitFor(name, options)
    const reject = async (error: HoldfastError): Promise<never> => {
      await onRejected?.(name, error.message)
      throw misuse('waitForEvent', event.name, error)
    }
    const parsed = outcomeOf(wait).then((value) => parseReceived(event, value, reject)) as Promise<never>
    return Awaited.of(parsed, (interest, isNew) => Awaited.relay(wait, interest, isNew))
  }
}

/** `undefined` means a timeout, so an omitted value arrives as null. */
function parseReceived(
  { name, value: schema }: EventDefinition,
  value: unknown,
  reject: (error: HoldfastError) => Promise<never>,
): unknown {
  if (schema === null || value === undefined) return value
  return parseWithSchema(name, schema, value, 'value')
    .catch((error) => (value === null ? parseWithSchema(name, schema, undefined, 'value') : Promise.reject(error)))
    .then((parsed) => parsed ?? null, reject)
}
