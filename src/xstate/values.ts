/** Replaces actor references and errors in a value with markers that the codec can store, and restores them. */
import { types } from 'node:util'
import type { AnyActorRef } from 'xstate'
import { errorData } from '../core/failure.ts'
import { classNameOf } from '../core/values/plain-data.ts'
import { isError, isPlainObject } from '../core/values/type-checks.ts'

/** A subclass of `Error`. */
export type ErrorClass = abstract new (...args: never) => Error

const ACTOR_MARKER = 'holdfast$actor'
const ERROR_MARKER = 'holdfast$error'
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

/** Copies a value, with each object for which `replace` returns a result replaced. A cycle is left to the codec. */
function mapObjects(value: unknown, replace: (object: object) => unknown, ancestors = new Set<object>()): unknown {
  if (typeof value !== 'object' || value === null || ancestors.has(value)) return value
  const replacement = replace(value)
  if (replacement !== undefined || !isContainer(value)) return replacement ?? value
  ancestors.add(value)
  const copy = mapMembers(value, (member) => mapObjects(member, replace, ancestors))
  ancestors.delete(value)
  return copy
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

export class ValueMarkers {
  /** The classes of the marked values that will be restored as plain objects or plain errors. */
  readonly lostClasses = new Set<string>()
  readonly #errorClasses: readonly ErrorClass[]

  constructor(
    errorClasses: readonly ErrorClass[],
    private readonly actors: ActorNumbers,
  ) {
    this.#errorClasses = [...errorClasses, ...BUILT_IN_ERRORS]
  }

  mark<Value>(value: Value): Value {
    return mapObjects(value, (object) => {
      if (isActor(object)) return { [ACTOR_MARKER]: this.actors.numberOf(object), id: object.id }
      if (isError(object)) return this.#markError(object)
      if (!isContainer(object) && !isRestoredByCodec(object)) this.lostClasses.add(classNameOf(object))
      // The codec calls `toJSON`, which may hide the object's other members.
      return 'toJSON' in object && typeof object.toJSON === 'function' ? object : undefined
    }) as Value
  }

  restore<Value>(value: Value): Value {
    return mapObjects(value, (object) => {
      if (ACTOR_MARKER in object) return this.actors.actorOf(Number(object[ACTOR_MARKER]), Reflect.get(object, 'id'))
      if (!(ERROR_MARKER in object)) return undefined
      const { [ERROR_MARKER]: className, ...data } = object
      return this.toError(data, className)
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

  #markError(error: Error): object {
    const exact = this.#errorClasses.find(({ name }) => name === classNameOf(error))
    if (exact === undefined) this.lostClasses.add(classNameOf(error))
    const known = exact ?? this.#errorClasses.find((errorClass) => error instanceof errorClass) ?? Error
    return { ...errorData(error), [ERROR_MARKER]: known.name }
  }
}
