/**
 * The parts of an output whose data could not be stored, such as a promise. Each is stored as a mark, which is plain
 * data that every release can decode. Before the application receives the output, its marks become guards, which throw
 * when they are read.
 */
import { types } from 'node:util'
import { HoldfastError, isHoldfastError } from '../errors.ts'
import { toProperty } from './inspection.ts'
import { mapObjects, type Replace } from './map-objects.ts'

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

const [COPY_START, COPY_END] = [Symbol('holdfast.copyStart'), Symbol('holdfast.copyEnd')]

/**
 * Lets a spread, a rest pattern or `Object.assign` copy an object with guards. The copy gets a placeholder for each, so
 * the part stays lost there. Only these operations also describe the symbol keys, so two such keys enclose the others.
 */
function copyable(owner: object, placeholders: ReadonlyMap<string | symbol, object>): object {
  let isCopying = false
  Object.defineProperties(owner, { [COPY_START]: {}, [COPY_END]: {} })
  return new Proxy(owner, {
    ownKeys: () => [...new Set([COPY_START, ...Reflect.ownKeys(owner)])],
    getOwnPropertyDescriptor(_, key) {
      if (key === COPY_START || key === COPY_END) isCopying = key === COPY_START
      return Reflect.getOwnPropertyDescriptor(owner, key)
    },
    get: (_, key) =>
      (isCopying && Reflect.getOwnPropertyDescriptor(owner, key)?.get && placeholders.get(key)) ||
      Reflect.get(owner, key),
  })
}

class Guards {
  constructor(private readonly source: string) {}

  /** A whole output, or a member of a Map or Set, has no property that could become a getter. */
  apply(value: unknown, path: string): unknown {
    if (isMark(value)) return this.#placeholder(value, path)
    if (!isObject(value) || ArrayBuffer.isView(value)) return value
    if (types.isSet(value)) return new Set([...value].map((item, index) => this.apply(item, `[...${path}][${index}]`)))
    if (types.isMap(value)) return new Map([...value].map((entry, index) => this.#applyToEntry(entry, path, index)))
    const placeholders = new Map<string, object>()
    for (const [key, member] of Object.entries(value)) {
      const memberPath = toProperty(Array.isArray(value) ? Number(key) : key)(path)
      if (isMark(member)) this.#defineGetter(value, key, member, memberPath)
      else if (isObject(member)) Reflect.set(value, key, this.apply(member, memberPath))
      if (isMark(member) && member.isGetter !== true && !Array.isArray(value))
        placeholders.set(key, this.#placeholder(member, memberPath))
    }
    return placeholders.size === 0 ? value : copyable(value, placeholders)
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
export const withLostMarks = (output: unknown): unknown =>
  sourceOfGuarded(output) === undefined ? output : replaceGuards(output)

/** Like `withLostMarks`, but always traverses the value, which may contain an output or be a part of one. */
function replaceGuards(value: unknown): unknown {
  return mapObjects(value, (object, map) => {
    if (MARK in object) return { ...Object(object[MARK]) }
    const properties = ArrayBuffer.isView(object) ? [] : Object.entries(Object.getOwnPropertyDescriptors(object))
    const marks = new Map(properties.flatMap(([key, { get }]) => (get && MARK in get ? [[key, get[MARK]]] : [])))
    if (marks.size === 0) return undefined
    const keys = new Set([...Object.keys(object), ...marks.keys()])
    const entries = [...keys].map((key) => [key, map(marks.get(key) ?? Reflect.get(object, key))])
    return Object.assign(Array.isArray(object) ? [] : {}, Object.fromEntries(entries))
  })
}

/** A getter can throw a proxy, whose traps must not run. */
export const isLostPartError = (error: unknown): boolean =>
  !types.isProxy(error) && isHoldfastError(error) && error.code === 'RESULT_NOT_KEPT'

/** Stores a value that may contain an output. That does not read the lost parts, which stay lost for the next reader. */
export function storeWithLostParts<Stored>(value: unknown, store: (value: unknown) => Stored): Stored {
  try {
    return store(value)
  } catch (error) {
    if (!isLostPartError(error)) throw error
    return store(replaceGuards(value))
  }
}

/** Like `mapObjects`, for a value that may contain an output. Its lost parts stay lost. */
export function mapIntactParts(value: unknown, replace: Replace): unknown {
  const convert = (root: unknown): unknown =>
    mapObjects(root, (object, map) => (isMark(object) ? object : replace(object, map)))
  const source = sourceOfGuarded(value)
  try {
    if (source === undefined) return convert(value)
  } catch (error) {
    if (!isLostPartError(error)) throw error
  }
  return guardLostParts(convert(replaceGuards(value)), source ?? 'another job')
}
