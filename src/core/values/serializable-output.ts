/**
 * Extracts the serializable part of a handler output that the codec (`backends/codec.ts`) has rejected. A handler that
 * returned has done its work, so its return value must not fail the job. Objects with `toJSON` are replaced by its
 * result, other class instances by their own properties, and the rest is omitted and reported by path. Inline handlers,
 * threads and processes all use this module.
 */

import { types } from 'node:util'
import { toFailure } from '../failure.ts'
import { holdsCredentials, httpFieldsOf, isHeaders } from './http-objects.ts'
import { VALUE_DEPTH_MAX } from './inspection.ts'
import { hasSymbolKeys, losesPrivateData } from './object-data.ts'
import { classNameOf } from './plain-data.ts'
import { isPlainObject } from './type-checks.ts'

/** Describes the omitted parts of an output. `isEntireOutput` is true if the whole output was omitted. */
export interface OmittedOutput {
  readonly why: string
  readonly isEntireOutput: boolean
}

export interface SerializableOutput {
  readonly value: unknown
  /** Null if nothing was omitted. */
  readonly omitted: OmittedOutput | null
}

/** This is more values than any store accepts, and still quick to traverse. */
const PARTS_MAX = 1_000_000
/** The maximum number of omitted paths that the message lists. */
const REPORTED_PATHS_MAX = 5

/** Marks a value that was omitted. */
const OMITTED = Symbol('omitted')
/** Marks an object that is being copied. Reaching it again means that the value has a cycle. */
const IN_PROGRESS = Symbol('in progress')

class SerializableCopier {
  readonly problems: string[] = []
  private parts = 0
  private readonly copies = new Map<object, unknown>()

  copy(value: unknown, path: string, key = '', depth = 0): unknown {
    if (typeof value === 'function' || typeof value === 'symbol') return this.omit(path, `a ${typeof value}`)
    if (typeof value !== 'object' || value === null) return value
    const earlierCopy = this.copies.get(value)
    if (earlierCopy === IN_PROGRESS) return this.omit(path, 'it refers to itself')
    if (earlierCopy !== undefined) return earlierCopy
    if (depth >= VALUE_DEPTH_MAX) return this.omit(path, `nested deeper than ${VALUE_DEPTH_MAX} levels`)
    this.copies.set(value, IN_PROGRESS)
    let copy: unknown
    try {
      copy = this.copyObject(value, { path, key, depth: depth + 1 })
    } catch (error) {
      copy = this.omit(path, toFailure(error).message)
    }
    this.copies.set(value, copy)
    return copy
  }

  private omit(path: string, reason: string): typeof OMITTED {
    this.problems.push(`${path}: ${reason}`)
    return OMITTED
  }

  private copyObject(value: object, location: Location): unknown {
    if (types.isDate(value)) return Number.isNaN(value.getTime()) ? this.omit(location.path, 'an invalid Date') : value
    if (ArrayBuffer.isView(value) || types.isArrayBuffer(value)) {
      // This throws if the buffer was transferred.
      new Uint8Array(ArrayBuffer.isView(value) ? value.buffer : value)
      return value
    }
    if (value instanceof URL || types.isNativeError(value)) return value
    if (Array.isArray(value)) return this.copyItems(value, location)
    if (types.isSet(value)) return new Set(this.copyItems([...value], { ...location, path: `[...${location.path}]` }))
    if (types.isMap(value)) return this.copyMap(value, location)
    if (types.isBoxedPrimitive(value)) return value.valueOf()
    return this.copyInstance(value, location)
  }

  private copyInstance(value: object, location: Location): unknown {
    const httpFields = isHeaders(value) ? null : httpFieldsOf(value)
    if (httpFields !== null) {
      this.omit(location.path, `the body stream of an instance of ${classNameOf(value)}`)
      return this.copyProperties(httpFields, location)
    }
    const toJSON: unknown = Reflect.get(value, 'toJSON')
    const jsonValue: unknown = typeof toJSON === 'function' ? Reflect.apply(toJSON, value, [location.key]) : value
    return jsonValue === value
      ? this.copyProperties(value, location)
      : this.copy(jsonValue, location.path, location.key, location.depth)
  }

  private countParts(count: number): void {
    this.parts += count
    if (this.parts > PARTS_MAX) throw new RangeError(`more than ${PARTS_MAX} values`)
  }

  /** Omitted items become null, so that the other items keep their indexes. */
  private copyItems(items: readonly unknown[], { path, depth }: Location): unknown[] {
    this.countParts(items.length)
    return Array.from(items, (item, index) => {
      const copy = this.copy(item, `${path}[${index}]`, String(index), depth)
      return copy === OMITTED ? null : copy
    })
  }

  private copyMap(value: ReadonlyMap<unknown, unknown>, location: Location): Map<unknown, unknown> {
    const items = this.copyItems([...value.values()], { ...location, path: `[...${location.path}.values()]` })
    const keys = this.copyItems([...value.keys()], { ...location, path: `[...${location.path}.keys()]` })
    return new Map(keys.map((key, index) => [key, items[index]]))
  }

  /** Copies own properties. The function properties of a class instance are methods and are skipped silently. */
  private copyProperties(value: object, { path, depth }: Location): object {
    const copy: Record<string, unknown> = {}
    const keys = Object.keys(value)
    this.countParts(keys.length)
    for (const key of keys) {
      const item = this.readProperty(value, key, path)
      if (item === OMITTED || (typeof item === 'function' && !isPlainObject(value))) continue
      const itemCopy = this.copy(item, `${path}.${key}`, key, depth)
      if (itemCopy !== OMITTED) copy[key] = itemCopy
    }
    if (isPlainObject(value)) {
      if (hasSymbolKeys(value)) this.omit(path, 'properties with symbol keys')
    } else if (keys.length === 0) this.omit(path, `an instance of ${classNameOf(value)} has no enumerable properties`)
    else if (
      losesPrivateData(
        value,
        Object.values(copy).some((item) => item !== undefined),
      )
    )
      this.omit(path, `the private fields of an instance of ${classNameOf(value)}`)
    return copy
  }

  private readProperty(value: object, key: string, path: string): unknown {
    if (key === '__proto__') return this.omit(path, 'the key __proto__')
    try {
      const item: unknown = Reflect.get(value, key)
      const isResponse = ('status' in value || 'statusCode' in value) && 'headers' in value
      if (!isResponse) return item
      if (holdsCredentials('', key, item)) return this.omit(`${path}.${key}`, 'it may hold credentials')
      return isHeaders(Object(item)) ? httpFieldsOf(Object(item)) : item
    } catch (error) {
      return this.omit(`${path}.${key}`, toFailure(error).message)
    }
  }
}

interface Location {
  readonly path: string
  readonly key: string
  readonly depth: number
}

/** Returns the serializable part of a value. Never throws. */
export function extractSerializable(value: unknown): SerializableOutput {
  const copier = new SerializableCopier()
  const copy = copier.copy(value, 'output')
  const { problems } = copier
  if (problems.length === 0) return { value: copy, omitted: null }
  const unlistedCount = problems.length - REPORTED_PATHS_MAX
  const reason =
    problems.slice(0, REPORTED_PATHS_MAX).join('; ') + (unlistedCount > 0 ? `; and ${unlistedCount} more` : '')
  const isEntireOutput = copy === OMITTED
  return { value: isEntireOutput ? undefined : copy, omitted: { why: reason, isEntireOutput } }
}
