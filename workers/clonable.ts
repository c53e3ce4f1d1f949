/**
 * Copies a handler's value into plain data before it is sent to the main thread. Each getter is read exactly once, and
 * sending the copy cannot fail. That matters because a failed send inside piscina would end the thread. Values that
 * `src/backends/codec.ts` could not store are rejected here, with the path of the offending part. It is used for
 * outputs, progress values and the inputs of new jobs.
 */
import { types } from 'node:util'
import { HoldfastError } from '../src/core/errors.ts'
import { errorData, toFailure } from '../src/core/failure.ts'
import { hasSymbolKeys, isPlainData, MERGED_KEYS, objectDataOf } from '../src/core/values/object-data.ts'
import { classNameOf } from '../src/core/values/plain-data.ts'
import { placeholderFor, withPlaceholders } from '../src/core/values/structured-clone.ts'

/** The same nesting limit as in `src/backends/codec.ts`. */
const DEPTH_MAX = 64

/** Beyond this many parts, copies are memoized, because a value may refer to the same parts many times. */
const MEMOIZE_FROM = 10_000

/**
 * A part that cannot be sent, with its path. `is` tells it apart from anything that a getter throws, even a Proxy,
 * without running any of that value's code.
 */
class CloneFailure {
  #path: string
  readonly reason: string

  constructor(reason: string) {
    this.#path = ''
    this.reason = reason
  }

  static is(thrown: unknown): thrown is CloneFailure {
    return typeof thrown === 'object' && thrown !== null && #path in thrown
  }

  get path(): string {
    return this.#path
  }

  /** Prepends one level to the path of the failure. */
  static withPathPrefix(segment: string, thrown: unknown): CloneFailure {
    const failure = CloneFailure.is(thrown)
      ? thrown
      : new CloneFailure(`cannot be serialized: ${toFailure(thrown).message}`)
    failure.#path = segment + failure.#path
    return failure
  }
}

/** Returns the built-in class of a typed array or DataView, even if the value is an instance of a subclass. */
function viewClass(value: ArrayBufferView): new (memory: ArrayBuffer) => ArrayBufferView {
  const name = Reflect.get(Object.getPrototypeOf(Uint8Array.prototype), Symbol.toStringTag, value) ?? 'DataView'
  return Reflect.get(globalThis, name)
}

/** Copies an ArrayBuffer or a view, and returns null for other values. Only the viewed part of a buffer is copied. */
function copyMemory(value: object): object | null {
  if (types.isArrayBuffer(value)) return new Uint8Array(new Uint8Array(value)).buffer
  if (!ArrayBuffer.isView(value)) return null
  const { buffer, byteOffset, byteLength } = value
  return new (viewClass(value))(new Uint8Array(new Uint8Array(buffer, byteOffset, byteLength)).buffer)
}

/** Returns the number of entries of a Map or Set, or the number of bytes of a view. */
function partCount(value: object): number {
  if (types.isMap(value) || types.isSet(value)) return value.size
  return ArrayBuffer.isView(value) ? value.byteLength : 0
}

class Copier {
  hasPlaceholders = false
  private partsVisited = 0
  private copies: Map<object, unknown> | null = null

  copy(value: unknown, depth: number, key: string | number = ''): unknown {
    if (typeof value === 'object') return value === null ? null : this.copyObject(value, depth, key)
    if (typeof value === 'function' || typeof value === 'symbol') {
      throw new CloneFailure(`a ${typeof value} cannot be serialized`)
    }
    return value
  }

  private copyObject(value: object, depth: number, key: string | number): unknown {
    if (types.isProxy(value)) throw new CloneFailure('a Proxy cannot be serialized')
    if (depth >= DEPTH_MAX) throw new CloneFailure(`nested deeper than ${DEPTH_MAX} levels, or refers to itself`)
    if (Array.isArray(value)) return this.copyArray(value, depth)
    if (isPlainData(value)) return this.copyPlain(value, depth)
    if (types.isDate(value)) return value
    return this.copyOther(value, depth, key)
  }

  private copyOther(value: object, depth: number, key: string | number): unknown {
    const earlierCopy = this.findCopy(value, partCount(value))
    if (earlierCopy !== undefined) return earlierCopy
    const copy =
      this.copyLeaf(value) ??
      this.copyCollection(value, depth) ??
      errorData(value) ??
      this.copyInstance(value, depth, key)
    this.remember(value, copy)
    return copy
  }

  private copyInstance(value: object, depth: number, key: string | number): unknown {
    const data = objectDataOf(value, key)
    if ('problem' in data) throw new CloneFailure(data.problem)
    return 'properties' in data ? this.copyPlain(data.properties, depth) : this.copy(data.replacement, depth + 1, key)
  }

  private copyLeaf(value: object): object | null {
    try {
      const placeholder = placeholderFor(value)
      if (placeholder !== null) this.hasPlaceholders = true
      return placeholder ?? copyMemory(value)
    } catch (error) {
      // A TypeError means a detached buffer. Any other error is a failed allocation.
      if (!(error instanceof TypeError)) throw error
      throw new CloneFailure(`a ${classNameOf(value)} whose buffer was transferred cannot be serialized`)
    }
  }

  private copyCollection(value: object, depth: number): object | null {
    if (!types.isMap(value) && !types.isSet(value)) return null
    const items = this.copyArray([...value.values()], depth)
    const keys = types.isMap(value) ? this.copyArray([...value.keys()], depth) : null
    const copy = keys === null ? new Set(items) : new Map(keys.map((key, index) => [key, items[index]]))
    if (copy.size < items.length) throw new CloneFailure(MERGED_KEYS)
    return copy
  }

  private copyArray(value: readonly unknown[], depth: number): readonly unknown[] {
    const earlierCopy = this.findCopy(value, value.length)
    if (earlierCopy !== undefined) return earlierCopy as readonly unknown[]
    const copy: unknown[] = []
    this.remember(value, copy)
    // The length is read once, because a getter inside the array may append to it.
    const { length } = value
    let index = 0
    try {
      for (; index < length; index += 1) {
        const item = value[index]
        // Holes cannot be stored. Stopping at the first one matters, because there may be four billion of them.
        if (item === undefined && !(index in value)) throw new CloneFailure('a hole in an array cannot be serialized')
        copy.push(this.copy(item, depth + 1, index))
      }
    } catch (error) {
      throw CloneFailure.withPathPrefix(`[${index}]`, error)
    }
    return copy
  }

  private copyPlain(value: object, depth: number): object {
    const keys = Object.keys(value)
    const earlierCopy = this.findCopy(value, keys.length)
    if (earlierCopy !== undefined) return earlierCopy as object
    const copy: Record<string, unknown> = {}
    this.remember(value, copy)
    let currentKey = ''
    try {
      for (const key of keys) {
        currentKey = key
        if (key === '__proto__') throw new CloneFailure('the key __proto__ cannot be serialized')
        const item: unknown = Reflect.get(value, key)
        copy[key] = typeof item === 'string' || typeof item === 'number' ? item : this.copy(item, depth + 1, key)
      }
    } catch (error) {
      throw CloneFailure.withPathPrefix(`.${currentKey}`, error)
    }
    if (hasSymbolKeys(value)) throw new CloneFailure('symbol keys cannot be serialized')
    return copy
  }

  /** Counts the parts of `value`, and returns its earlier copy if one was memoized. */
  private findCopy(value: object, parts: number): unknown {
    this.partsVisited += 1 + parts
    return this.partsVisited <= MEMOIZE_FROM ? undefined : this.copies?.get(value)
  }

  private remember(value: object, copy: unknown): void {
    if (this.partsVisited <= MEMOIZE_FROM) return
    this.copies ??= new Map()
    this.copies.set(value, copy)
  }
}

/**
 * Returns a copy of `value` that is safe to send. The receiver restores it with `fromCloneable`. Throws INVALID_PAYLOAD
 * with `details.path`, which starts with `root`.
 */
export function sendable(value: unknown, root: string): unknown {
  // Fast path: most handlers return nothing or a primitive.
  if (value === undefined || typeof value === 'string' || typeof value === 'number') return value
  try {
    const copier = new Copier()
    const copy = copier.copy(value, 0)
    return copier.hasPlaceholders ? withPlaceholders(copy) : copy
  } catch (error) {
    const { path: innerPath, reason } = CloneFailure.withPathPrefix('', error)
    const path = `${root}${innerPath}`
    throw new HoldfastError('INVALID_PAYLOAD', `${path}: ${reason}`, { details: { path } })
  }
}
