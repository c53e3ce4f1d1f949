/** Replaces actor references, errors and class instances in a value with markers that the codec can store, and restores them. */

import type { AnyActorRef } from 'xstate'
import { HoldfastError } from '../../core/errors.ts'
import { errorData } from '../../core/failure.ts'
import { findClass, type ListedClass, markInstance, restoreInstance } from '../../core/values/classes.ts'
import { lostClassProblem } from '../../core/values/lost-class.ts'
import { escapeKeys, isRestoredByCodec, mapObjects, type Replace, unescapeKeys } from '../../core/values/map-objects.ts'
import { objectDataOf } from '../../core/values/object-data.ts'
import { classNameOf } from '../../core/values/plain-data.ts'
import { isError, isPlainObject } from '../../core/values/type-checks.ts'
import { hasDroppedParts, markDropped, restoreDropped } from './dropped-parts.ts'
import { classNamesOf, UnlistedErrors } from './unlisted-errors.ts'

/** A subclass of `Error`. */
export type ErrorClass = abstract new (...args: never) => Error

const ACTOR_MARKER = 'holdfast$actor'
const ERROR_MARKER = 'holdfast$error'
/** The names of an error's classes that the definition does not list, most specific first. */
const UNLISTED_MARKER = 'holdfast$unlisted'
const ERROR_LIMITS = { bytesMax: 64_000, isJson: false }
/** After copying this many members, `mark` reuses its copies. Many children or events can share one large value. */
const SEPARATE_COPIES_MAX = 500_000
const BUILT_IN_ERRORS = [Error, TypeError, RangeError, SyntaxError, ReferenceError, URIError, EvalError, AggregateError]

export interface ActorNumbers {
  numberOf(actor: AnyActorRef): number
  actorOf(number: number, id: string): AnyActorRef
}

const isActor = (value: object): value is AnyActorRef =>
  'sessionId' in value && typeof Reflect.get(value, 'getSnapshot') === 'function'

const memberCount = (object: object): number =>
  Array.isArray(object)
    ? object.length
    : object instanceof Map || object instanceof Set
      ? object.size
      : isPlainObject(object)
        ? Object.keys(object).length
        : 1

export class ValueMarkers {
  /** The classes of the marked values that will be restored as plain objects or plain errors. */
  readonly lostClasses = new Set<string>()
  /** The actors to which the marked values refer. */
  readonly references = new Set<AnyActorRef>()
  readonly unlistedErrors = new UnlistedErrors()
  readonly #errorClasses: readonly ErrorClass[]
  readonly #copies = new Map<object, unknown>()
  #copiedMembers = 0

  constructor(
    errorClasses: readonly ErrorClass[],
    private readonly actors: ActorNumbers,
    private readonly classes: readonly ListedClass[] = [],
  ) {
    this.#errorClasses = [...errorClasses, ...BUILT_IN_ERRORS]
  }

  /** Forgets the references and copies of the values that were marked so far. */
  reset(): void {
    this.references.clear()
    this.#copies.clear()
    this.#copiedMembers = 0
  }

  mark<Value>(value: Value): Value {
    return this.#mark(value, (object, map) => {
      if (!isRestoredByCodec(object)) this.lostClasses.add(classNameOf(object))
      return escapeKeys(object, map)
    })
  }

  /** Like `mark`, but throws INVALID_PAYLOAD if an instance in the context would lose its methods or getters. */
  markSnapshot<Snapshot extends object>(snapshot: Snapshot): Snapshot {
    if (!('context' in snapshot)) return this.mark(snapshot)
    return Object.assign(this.mark({ ...snapshot, context: null }), { context: this.#markContext(snapshot.context) })
  }

  #markContext<Value>(context: Value): Value {
    return this.#mark(context, (object, map) => {
      const problem = lostClassProblem(object)
      if (problem !== null)
        throw new HoldfastError('INVALID_PAYLOAD', `context: ${problem}`, { details: { path: 'context' } })
      if (isRestoredByCodec(object)) return escapeKeys(object, map)
      // An instance without methods can contain other instances.
      const data = objectDataOf(object, '')
      return 'properties' in data ? map(data.properties) : undefined
    })
  }

  #mark<Value>(value: Value, markOther: Replace): Value {
    const replace: Replace = (object, map) => {
      this.#copiedMembers += memberCount(object)
      const marked = markDropped(object, map) ?? markInstance(this.classes, object, map)
      if (marked !== undefined) return marked
      if (isActor(object)) return this.#markActor(object)
      if (isError(object)) return this.#markError(object, errorData(object, ERROR_LIMITS))
      return markOther(object, map)
    }
    return mapObjects(value, replace, this.#copiedMembers > SEPARATE_COPIES_MAX ? this.#copies : undefined) as Value
  }

  /** True for an object that can only be stored whole. */
  hasMarker(object: object): boolean {
    return hasDroppedParts(object) || isActor(object) || findClass(this.classes, object) !== undefined
  }

  /** Returns a copy in which each text, and the properties of each nested error, take a small share of `bytesMax`. */
  shortenError(error: Error, bytesMax: number): unknown {
    const share = Math.ceil(bytesMax / 16)
    return this.#restoreError(
      this.#markError(error, errorData(error, { ...ERROR_LIMITS, bytesMax: share, textBytesMax: share })),
    )
  }

  restore<Value>(value: Value): Value {
    return mapObjects(value, (object, map) => {
      if (ERROR_MARKER in object) return this.#restoreError(object)
      if (ACTOR_MARKER in object) return this.actors.actorOf(Number(object[ACTOR_MARKER]), Reflect.get(object, 'id'))
      return restoreDropped(object, map) ?? restoreInstance(this.classes, object, map) ?? unescapeKeys(object, map)
    }) as Value
  }

  /** The constructor is not called, because its parameters are unknown. */
  toError(data: object, classNames: readonly unknown[]): Error {
    const { unlisted, listed } = this.#splitClasses(classNames)
    const { prototype } = listed
    const error: Error = Object.setPrototypeOf(new Error(), prototype)
    for (const [key, value] of Object.entries(data)) {
      const enumerable = !['name', 'message', 'stack', 'cause'].includes(key)
      Object.defineProperty(error, key, { value, enumerable, writable: true, configurable: true })
    }
    if (unlisted.length > 0) this.unlistedErrors.add(error, unlisted)
    return error
  }

  #markActor(actor: AnyActorRef): object {
    this.references.add(actor)
    return { [ACTOR_MARKER]: this.actors.numberOf(actor), id: actor.id }
  }

  /** `data` is the plain copy of `error`. Its depth is limited, so a cycle of causes ends. */
  #markError(error: unknown, data: unknown): unknown {
    if (!isError(error)) return data
    const { unlisted, listed } = this.#splitClasses([
      ...(this.unlistedErrors.namesOf(error) ?? []),
      ...classNamesOf(error),
    ])
    if (listed.name !== classNameOf(error)) this.lostClasses.add(classNameOf(error))
    const marked = {
      ...Object(data),
      [ERROR_MARKER]: listed.name,
      ...(unlisted.length > 0 && { [UNLISTED_MARKER]: unlisted }),
    }
    if (marked.cause !== undefined) marked.cause = this.#markError(error.cause, marked.cause)
    if (Array.isArray(marked.errors))
      marked.errors = marked.errors.map((each: unknown, index: number) =>
        this.#markError((error as AggregateError).errors[index], each),
      )
    return marked
  }

  #restoreError(marked: unknown): unknown {
    if (!(ERROR_MARKER in Object(marked))) return marked
    const { [ERROR_MARKER]: className, [UNLISTED_MARKER]: unlisted = [], ...data } = Object(marked)
    if (data.cause !== undefined) data.cause = this.#restoreError(data.cause)
    if (Array.isArray(data.errors)) data.errors = data.errors.map((each: unknown) => this.#restoreError(each))
    return this.toError(data, [...unlisted, className])
  }

  /** Compares names, because an error can come from another realm or from another copy of a library. */
  #splitClasses(classNames: readonly unknown[]): { readonly unlisted: readonly string[]; readonly listed: ErrorClass } {
    const unlisted = new Set<string>()
    for (const className of classNames) {
      const listed = this.#errorClasses.find(({ name }) => name === className)
      if (listed !== undefined) return { unlisted: [...unlisted], listed }
      if (typeof className === 'string' && className !== '') unlisted.add(className)
    }
    return { unlisted: [...unlisted], listed: Error }
  }
}
