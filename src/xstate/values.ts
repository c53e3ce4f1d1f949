/** Replaces actor references and errors in a value with markers that the codec can store, and restores them. */
import { types } from 'node:util'
import type { AnyActorRef } from 'xstate'
import { errorData } from '../core/failure.ts'
import { VALUE_DEPTH_MAX } from '../core/values/inspection.ts'
import { classNameOf } from '../core/values/plain-data.ts'
import { isError, isPlainObject } from '../core/values/type-checks.ts'

/** A subclass of `Error`. */
export type ErrorClass = abstract new (...args: never) => Error

const ACTOR_MARKER = 'holdfast$actor'
const ERROR_MARKER = 'holdfast$error'
/** Precedes an application's key that Holdfast or XState would otherwise read as a marker. */
const ESCAPE = 'holdfast$:'
const BUILT_IN_ERRORS = [Error, TypeError, RangeError, SyntaxError, ReferenceError, URIError, EvalError, AggregateError]

export interface ActorNumbers {
  numberOf(actor: AnyActorRef): number
  actorOf(number: number, id: string): AnyActorRef
}

const isActor = (value: object): value is AnyActorRef =>
  'sessionId' in value && typeof Reflect.get(value, 'getSnapshot') === 'function'

const isRestoredByCodec = (value: object): boolean =>
  types.isDate(value) || types.isAnyArrayBuffer(value) || ArrayBuffer.isView(value) || value instanceof URL

const isContainer = (value: object): boolean =>
  Array.isArray(value) || isPlainObject(value) || types.isMap(value) || types.isSet(value)

type Replace = (object: object, map: (member: unknown) => unknown) => unknown

/** Copies a value, with each object for which `replace` returns a result replaced. */
function mapObjects(root: unknown, replace: Replace): unknown {
  const ancestors = new Set<object>()
  let isUnstorable = false
  const map = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value
    // The codec reports a cycle or deep nesting, with its path.
    isUnstorable ||= ancestors.has(value) || ancestors.size > VALUE_DEPTH_MAX
    if (isUnstorable) return value
    ancestors.add(value)
    const copy = replace(value, map) ?? (isContainer(value) ? mapMembers(value, map) : value)
    ancestors.delete(value)
    return copy
  }
  return map(root)
}

function mapMembers(container: object, map: (member: unknown) => unknown): object {
  if (Array.isArray(container)) return container.map(map)
  if (types.isSet(container)) return new Set([...container].map(map))
  if (types.isMap(container)) return new Map([...container].map(([key, member]) => [map(key), map(member)]))
  // The spread keeps symbol keys, so that the codec rejects them.
  const copy: Record<string, unknown> = { ...container }
  for (const key of Object.keys(copy)) copy[key] = map(copy[key])
  return copy
}

const escapeKey = (key: string): string => (key.startsWith('holdfast$') || key === 'xstate$$type' ? ESCAPE + key : key)
const unescapeKey = (key: string): string => (key.startsWith(ESCAPE) ? key.slice(ESCAPE.length) : key)

/** Returns undefined if no key changes. */
function renameKeys(object: object, rename: (key: string) => string, map: (member: unknown) => unknown): unknown {
  if (!isPlainObject(object) || Object.keys(object).every((key) => rename(key) === key)) return undefined
  return Object.fromEntries(Object.entries(object).map(([key, member]) => [rename(key), map(member)]))
}

export class ValueMarkers {
  /** The classes of the marked values that will be restored as plain objects or plain errors. */
  readonly lostClasses = new Set<string>()
  /** The actors to which the marked values refer. */
  readonly references = new Set<AnyActorRef>()
  readonly #errorClasses: readonly ErrorClass[]

  constructor(
    errorClasses: readonly ErrorClass[],
    private readonly actors: ActorNumbers,
  ) {
    this.#errorClasses = [...errorClasses, ...BUILT_IN_ERRORS]
  }

  mark<Value>(value: Value): Value {
    return mapObjects(value, (object, map) => {
      if (isActor(object)) return this.#markActor(object)
      if (isError(object)) return this.#markError(object, errorData(object))
      if (!isContainer(object) && !isRestoredByCodec(object)) this.lostClasses.add(classNameOf(object))
      // The codec calls `toJSON`, which may hide the object's other members.
      if ('toJSON' in object && typeof object.toJSON === 'function') return object
      return renameKeys(object, escapeKey, map)
    }) as Value
  }

  restore<Value>(value: Value): Value {
    return mapObjects(value, (object, map) => {
      if (ERROR_MARKER in object) return this.#restoreError(object)
      if (ACTOR_MARKER in object) return this.actors.actorOf(Number(object[ACTOR_MARKER]), Reflect.get(object, 'id'))
      return renameKeys(object, unescapeKey, map)
    }) as Value
  }

  /** The constructor is not called, because its parameters are unknown. */
  toError(data: object, className: unknown): Error {
    const { prototype } = this.#errorClasses.find(({ name }) => name === className) ?? Error
    const error: Error = Object.setPrototypeOf(new Error(), prototype)
    for (const [key, value] of Object.entries(data)) {
      const enumerable = !['name', 'message', 'stack', 'cause'].includes(key)
      Object.defineProperty(error, key, { value, enumerable, writable: true, configurable: true })
    }
    return error
  }

  #markActor(actor: AnyActorRef): object {
    this.references.add(actor)
    return { [ACTOR_MARKER]: this.actors.numberOf(actor), id: actor.id }
  }

  /** `data` is the plain copy of `error`. Its depth is limited, so a cycle of causes ends. */
  #markError(error: unknown, data: unknown): unknown {
    if (!isError(error)) return data
    const className = this.#nearestClassName(error)
    if (className !== classNameOf(error)) this.lostClasses.add(classNameOf(error))
    const marked = { ...Object(data), [ERROR_MARKER]: className }
    if (marked.cause !== undefined) marked.cause = this.#markError(error.cause, marked.cause)
    if (Array.isArray(marked.errors))
      marked.errors = marked.errors.map((each: unknown, index: number) =>
        this.#markError((error as AggregateError).errors[index], each),
      )
    return marked
  }

  #restoreError(marked: unknown): unknown {
    if (!(ERROR_MARKER in Object(marked))) return marked
    const { [ERROR_MARKER]: className, ...data } = Object(marked)
    if (data.cause !== undefined) data.cause = this.#restoreError(data.cause)
    if (Array.isArray(data.errors)) data.errors = data.errors.map((each: unknown) => this.#restoreError(each))
    return this.toError(data, className)
  }

  /** Compares names, because an error can come from another realm or from another copy of a library. */
  #nearestClassName(error: object): string {
    const prototype: object | null = Object.getPrototypeOf(error)
    if (prototype === null) return Error.name
    const known = this.#errorClasses.find(({ name }) => name === prototype.constructor?.name)
    return known?.name ?? this.#nearestClassName(prototype)
  }
}
