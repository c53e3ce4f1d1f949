/**
 * The parts of an output whose data could not be stored, such as a promise. Each is stored as a mark, which is plain
 * data that every release can decode. Before the application receives the output, its marks become guards, which throw
 * when they are read.
 */
import { types } from 'node:util'
import { HoldfastError } from '../errors.ts'
import { toProperty } from './inspection.ts'
import { mapObjects } from './map-objects.ts'

/** This key is stored. Its value says what the part was. */
export const LOST_KEY = '$holdfast$leftOut'

interface Mark {
  readonly [LOST_KEY]: string
  /** The part was a getter of a class, so spreading or serializing its owner did not read it. */
  readonly isGetter?: true
}

// The symbols are registered, because a handler module can have its own copy of Holdfast.
/** Set on a guarded output: the job or step that it came from. */
const SOURCE = Symbol.for('holdfast.outputSource')
/** Set on a guard: the mark that it replaces. */
const MARK = Symbol.for('holdfast.lostPart')

export const markLost = (reason: string): Mark => ({ [LOST_KEY]: reason })
export const markLostGetter = (reason: string): Mark => ({ [LOST_KEY]: reason, isGetter: true })

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null
const isMark = (value: unknown): value is Mark => isObject(value) && Object.hasOwn(value, LOST_KEY)

/** Returns an object that can be awaited, assigned and logged. Any other use calls `fail`. */
export function unreadableObject(fail: () => never, target: object = {}): object {
  // `await` and type checks read these members of any value.
  const isProbe = (key: string | symbol): boolean =>
    typeof key === 'symbol' ? key !== Symbol.iterator : key === 'then' || key === 'constructor'
  return new Proxy(target, { get: (_, key) => (isProbe(key) ? Reflect.get(target, key) : fail()) })
}

class Guards {
  constructor(private readonly source: string) {}

  /** A whole output, or a member of a Map or Set, has no property that could become a getter. */
  apply(value: unknown, path: string): unknown {
    if (isMark(value)) return this.#placeholder(value, path)
    if (!isObject(value) || ArrayBuffer.isView(value)) return value
    if (types.isSet(value)) return new Set([...value].map((item, index) => this.apply(item, `[...${path}][${index}]`)))
    if (types.isMap(value)) return new Map([...value].map((entry, index) => this.#applyToEntry(entry, path, index)))
    for (const [key, member] of Object.entries(value)) {
      const memberPath = toProperty(Array.isArray(value) ? Number(key) : key)(path)
      if (isMark(member)) this.#defineGetter(value, key, member, memberPath)
      else if (isObject(member)) Reflect.set(value, key, this.apply(member, memberPath))
    }
    return value
  }

  #applyToEntry([key, item]: readonly [unknown, unknown], path: string, index: number): [unknown, unknown] {
    return [this.apply(key, `[...${path}.keys()][${index}]`), this.apply(item, `[...${path}.values()][${index}]`)]
  }

  #placeholder(mark: Mark, path: string): object {
    const fail = this.#thrower(mark, path)
    // The mark's own key makes the placeholder show its reason in a log, and makes a spread throw.
    return unreadableObject(fail, Object.defineProperty({ ...mark }, MARK, { value: mark }))
  }

  #defineGetter(owner: object, key: string, mark: Mark, path: string): void {
    Object.defineProperty(owner, key, {
      enumerable: mark.isGetter !== true,
      get: Object.assign(this.#thrower(mark, path), { [MARK]: mark }),
      set: (value: unknown) => void Object.defineProperty(owner, key, { value, enumerable: true, writable: true }),
    })
  }

  #thrower({ [LOST_KEY]: reason }: Mark, path: string): () => never {
    return () => {
      const problem = `${path} of ${this.source} was not stored: ${reason}. Return plain data from the handler: await its promises, and read its streams`
      // A retry cannot bring the part back.
      throw Object.assign(new HoldfastError('RESULT_NOT_KEPT', problem, { details: { path } }), { permanent: true })
    }
  }
}

/** Replaces the marks of a freshly decoded output in place. Errors name `source`, such as "the step 'resize'". */
export function guardLostParts(output: unknown, source: string): unknown {
  const guarded = new Guards(source).apply(output, 'output')
  return isObject(guarded) ? Object.defineProperty(guarded, SOURCE, { value: source }) : guarded
}

/** Returns undefined unless the value is a result of `guardLostParts`. */
export const sourceOfGuarded = (value: unknown): string | undefined =>
  isObject(value) ? Reflect.get(value, SOURCE) : undefined

/** Copies a guarded output with marks in place of its guards, to show or forward it. Any other value is returned as is. */
export function withLostMarks(output: unknown): unknown {
  if (sourceOfGuarded(output) === undefined) return output
  return mapObjects(output, (object, map) => {
    if (MARK in object) return { ...Object(object[MARK]) }
    const properties = ArrayBuffer.isView(object) ? [] : Object.entries(Object.getOwnPropertyDescriptors(object))
    const marks = new Map(properties.flatMap(([key, { get }]) => (get && MARK in get ? [[key, get[MARK]]] : [])))
    if (marks.size === 0) return undefined
    const keys = new Set([...Object.keys(object), ...marks.keys()])
    const entries = [...keys].map((key) => [key, map(marks.get(key) ?? Reflect.get(object, key))])
    return Object.assign(Array.isArray(object) ? [] : {}, Object.fromEntries(entries))
  })
}

/** Applies a conversion that reads every part of a value, which may be a guarded output. */
export function convertIntactParts(value: unknown, convert: (value: unknown) => unknown): unknown {
  const source = sourceOfGuarded(value)
  return source === undefined ? convert(value) : guardLostParts(convert(withLostMarks(value)), source)
}
