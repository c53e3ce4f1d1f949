/**
 * Turns whatever a handler threw into a `Failure`: plain, bounded data with a code. Used on both sides of a thread.
 * No getter, `toJSON` or `toString` of user objects is called: only plain data of them is read. (The platform itself reads the name
 * and the message of an error when it writes its stack.)
 */
import { types } from 'node:util'
import type { Failure } from './job.ts'
import { FAILURE_CLASSES } from './job.ts'
import { boundedBytes, toPlain } from './values/plain-data.ts'

const MESSAGE_BYTES_MAX = 2_000
const STACK_BYTES_MAX = 8_000
const NAME_BYTES_MAX = 128
const CAUSE_DEPTH_MAX = 4
const ERRORS_MAX = 10
/** Of the errors in an error that was thrown: each attempt keeps them. */
const THROWN_ERRORS_MAX = 5
const INNER_STACK_BYTES_MAX = 1_000
/** What `fetch` says of everything; only its cause says what was wrong. */
const EMPTY_WORDS = new Set<unknown>(['fetch failed', 'terminated'])
const CODE = /^[A-Za-z][A-Za-z0-9_]{1,63}$/
/** `CODE: message`; codes of the table count in any letter case, others only in capitals. */
const PREFIX = /^([A-Za-z][A-Za-z0-9_]{1,63}):\s/

/** Getters of the platform: `name`, `message` and `code` of a DOMException, and `stack` where it is one. */
const TRUSTED_GETTERS: ReadonlySet<unknown> = new Set(
  [
    ...['name', 'message', 'code'].map((key) => Object.getOwnPropertyDescriptor(DOMException.prototype, key)),
    Object.getOwnPropertyDescriptor(new Error('shape'), 'stack'),
    Object.getOwnPropertyDescriptor(Error.prototype, 'stack'),
  ].flatMap((property) => (property?.get === undefined ? [] : [property.get])),
)
const PROTOTYPES_MAX = 32

/** A property as plain data, its own or inherited. A getter of the thrown object is passed over, never called. */
function read(value: object, key: string): unknown {
  try {
    let holder: object | null = value
    for (let depth = 0; holder !== null && depth < PROTOTYPES_MAX; depth += 1) {
      const property = Object.getOwnPropertyDescriptor(holder, key)
      if (property !== undefined && 'value' in property) return property.value
      if (property !== undefined && TRUSTED_GETTERS.has(property.get)) return Reflect.get(holder, key, value)
      holder = Object.getPrototypeOf(holder)
    }
  } catch {
    // A proxy, whose traps may throw.
  }
  return undefined
}

const text = (value: unknown, limit: number): string | undefined =>
  typeof value === 'string' ? boundedBytes(value, limit) : undefined

/** How much is looked at of a thrown object that is no error; its message is cut far below. */
const DESCRIBED = { depth: 8, parts: 1_000, chars: MESSAGE_BYTES_MAX }

function describe(value: unknown): string {
  if (typeof value === 'function') return 'a function'
  if (typeof value !== 'object' || value === null) return String(value)
  return JSON.stringify(toPlain(value, DESCRIBED))
}

function codeOf(thrown: object | null, message: string): string {
  const own = thrown === null ? undefined : read(thrown, 'code')
  if (typeof own === 'string' && CODE.test(own)) return own.toUpperCase()
  if (thrown !== null && read(thrown, 'permanent') === true) return 'PERMANENT_ERROR'
  const prefix = PREFIX.exec(message)?.[1]
  if (prefix === undefined) return 'HANDLER_ERROR'
  const folded = prefix.toUpperCase()
  return Object.hasOwn(FAILURE_CLASSES, folded) || folded === prefix ? folded : 'HANDLER_ERROR'
}

function isError(value: unknown): value is Error {
  return types.isNativeError(value) || value instanceof Error
}

/** The errors of an AggregateError, and of others that carry some. */
function errorsIn(thrown: object): readonly unknown[] {
  try {
    const errors = read(thrown, 'errors')
    return Array.isArray(errors) ? errors.slice(0, THROWN_ERRORS_MAX).filter(isError) : []
  } catch {
    return []
  }
}

const flat = ({ code, message, name, stack }: Failure): Failure => ({
  code,
  message,
  ...(name === undefined ? {} : { name }),
  ...(stack === undefined ? {} : { stack: boundedBytes(stack, INNER_STACK_BYTES_MAX) }),
})

/** What an error says, and the reasons inside it that it does not say itself. */
function wordsOf(thrown: unknown, own: unknown, { cause, errors = [] }: Pick<Failure, 'cause' | 'errors'>): string {
  const said = typeof own === 'string' ? own : ''
  const inner = cause !== undefined && EMPTY_WORDS.has(said) ? [cause] : errors
  const reasons = new Set(inner.map(({ message }) => message).filter((reason) => !said.includes(reason)))
  return [said, [...reasons].join('; ')].filter((part) => part !== '').join(': ') || describe(thrown)
}

type ReadDelay = (value: unknown) => number | undefined

/** What is inside an error that was thrown, as far as that is looked at. */
function insideOf(thrown: object | null, depth: number, durationOf?: ReadDelay): Pick<Failure, 'cause' | 'errors'> {
  if (thrown === null || depth >= CAUSE_DEPTH_MAX - 1) return {}
  const cause = read(thrown, 'cause') ?? undefined
  const errors = errorsIn(thrown).map((each) => toFailure(each, undefined, depth + 1))
  return {
    ...(cause === undefined ? {} : { cause: toFailure(cause, durationOf, depth + 1) }),
    ...(errors.length === 0 ? {} : { errors: errors.map(flat) }),
  }
}

/** Kept beside an error, which reaches the handler unchanged. */
const steps = new WeakMap<object, Pick<Failure, 'step'>>()

/** The failure of what `answer` rejects with will name the step. A handler may leave the promise alone. */
export function ofStep<T>(name: unknown, answer: Promise<T>): Promise<T> {
  answer.catch((thrown: unknown) => {
    if (typeof name === 'string' && typeof thrown === 'object' && thrown !== null)
      steps.set(thrown, { step: boundedBytes(name, MESSAGE_BYTES_MAX) })
  })
  return answer
}

const stepOf = (thrown: object | null): Pick<Failure, 'step'> | undefined =>
  thrown === null ? undefined : steps.get(thrown)

/** `durationOf` reads the delay of a `RetryAfter`; it is handed in so that this file needs no parser of its own. */
export function toFailure(thrown: unknown, durationOf?: ReadDelay, depth = 0): Failure {
  const object = (typeof thrown === 'object' || typeof thrown === 'function') && thrown !== null ? thrown : null
  const inside = insideOf(object, depth, durationOf)
  const said = text(wordsOf(thrown, object === null ? undefined : read(object, 'message'), inside), MESSAGE_BYTES_MAX)
  const message = said === undefined || said === '' ? 'the handler threw without a message' : said
  const name = object === null ? undefined : text(read(object, 'name'), NAME_BYTES_MAX)
  const stack = object === null ? undefined : text(read(object, 'stack'), STACK_BYTES_MAX)
  const isPermanent = object !== null && read(object, 'permanent') === true
  const failure: Failure = {
    code: codeOf(object, message),
    message,
    ...(name === undefined ? {} : { name }),
    ...(stack === undefined ? {} : { stack }),
    ...inside,
    ...stepOf(object),
    ...(isPermanent ? { permanent: true as const } : {}),
  }
  if (object === null || name !== 'RetryAfter') return failure
  return durationOf === undefined ? withoutStacks(failure) : awaited(failure, read(object, 'delay'), durationOf)
}

/** The failure of a handler that asked for a delay; where none is given the policy chooses. */
function awaited(failure: Failure, delay: unknown, durationOf: ReadDelay): Failure {
  const short = withoutStacks(failure)
  const retryAfterMs = durationOf(delay)
  if (retryAfterMs !== undefined) return { ...short, retryAfterMs }
  const isNone = delay === ''
  return isNone
    ? short
    : { ...short, message: `${short.message} (no delay that is understood: the retry policy chooses)` }
}

/** A job that asks for its next time may do so for days; where in the handler it asked is of no use to anybody. */
function withoutStacks({ stack: _stack, cause, errors, ...rest }: Failure): Failure {
  return {
    ...rest,
    ...(cause === undefined ? {} : { cause: withoutStacks(cause) }),
    ...(errors === undefined ? {} : { errors: errors.map(withoutStacks) }),
  }
}

/**
 * An error inside a value as the plain data that is kept of it: name, message, stack, code and cause, the errors of an AggregateError, and
 * what else it carries in texts, numbers and booleans, such as the status of a response. null: it is no error.
 */
export function errorData(value: unknown, depth = 0): Readonly<Record<string, unknown>> | null {
  if (!isError(value)) return null
  const data: Record<string, unknown> = {}
  for (const key of ['name', 'message', 'stack', ...Object.keys(value)]) {
    const item = key === 'stack' ? text(read(value, key), STACK_BYTES_MAX) : read(value, key)
    if (isScalar(item) && key !== '__proto__') data[key] = item
  }
  if (depth >= CAUSE_DEPTH_MAX - 1) return data
  const inner = (item: unknown): unknown => errorData(item, depth + 1) ?? toPlain(item, DESCRIBED)
  const [cause, errors] = [read(value, 'cause'), read(value, 'errors')]
  if (cause !== undefined) data.cause = inner(cause)
  if (Array.isArray(errors)) data.errors = errors.slice(0, ERRORS_MAX).map(inner)
  return data
}

const isScalar = (value: unknown): boolean =>
  typeof value === 'string' || typeof value === 'boolean' || (typeof value === 'number' && Number.isFinite(value))
