/**
 * The rules for user values, which the codec and handler threads share. An inspection rejects anything that cannot be
 * serialized, with the path in the error, determines which encoding the value needs, and replaces errors and class
 * instances with their data.
 */

import { types } from 'node:util'
import { HoldfastError } from '../errors.ts'
import { errorData } from '../failure.ts'
import { hasSymbolKeys, isPlainData, MERGED_KEYS, objectDataOf } from './object-data.ts'
import { classNameOf } from './plain-data.ts'
import { ESCAPE_BYTES, textBytesOf } from './text-bytes.ts'
import { elementsMax } from './value-limits.ts'

export const VALUE_DEPTH_MAX = 64
export const OBJECT_KEYS_MAX = 10_000

/** An oversized value of up to this size is still encoded, so that the error can report its exact size. */
const MEASURED_BYTES_MAX = 2 * 1024 * 1024

const IDENTIFIER = /^[A-Za-z_$][\w$]*$/

/** A further rule for objects other than plain data. Returns the problem, or null. */
export type ObjectRule = (object: object) => string | null

/** Turns the path of a container into the path of one of its parts. */
type PathStep = (path: string) => string

export const toProperty =
  (key: string | number): PathStep =>
  (path) =>
    IDENTIFIER.test(String(key)) ? `${path}.${key}` : `${path}[${JSON.stringify(key)}]`
const toSetItems: PathStep = (path) => `[...${path}]`
const toMapKey =
  (index: number): PathStep =>
  (path) =>
    `[...${path}.keys()][${index}]`
const toMapValue =
  (key: unknown, index: number): PathStep =>
  (path) =>
    typeof key === 'string' || typeof key === 'number'
      ? `${path}.get(${JSON.stringify(key)})`
      : `[...${path}.values()][${index}]`

/**
 * Traverses one value, and stops at the limit on its bytes or elements. Without that bound, an object with many shared
 * references could take practically forever.
 */
export class Inspection {
  /** True if JSON can represent the value without loss. */
  isJson = true
  /** True if the value contains a type that needs the marked format (see `backends/value/kind.ts`). */
  isMarked = false
  /** If true, every container is copied. Otherwise a container is copied only if one of its parts is replaced. */
  protected readonly copiesAll: boolean = false
  protected readonly keysMax: number = OBJECT_KEYS_MAX
  protected partsVisited = 0
  /** The rule that the value broke. */
  private problem: string | null = null
  /** The path of a failure, innermost step first. It is collected while the stack unwinds, so valid values need none. */
  private readonly failedAt: PathStep[] = []
  /** The characters of all strings and keys. Each takes at least one byte. */
  private characters = 0
  private readonly charactersMax: number
  private elementsLeft: number

  constructor(
    private readonly root: string,
    private readonly limitBytes: number,
    private readonly rule?: ObjectRule,
  ) {
    this.charactersMax = Math.max(limitBytes, Math.min(limitBytes * 2, MEASURED_BYTES_MAX))
    this.elementsLeft = elementsMax(limitBytes)
  }

  /** Returns the data to encode. Throws INVALID_PAYLOAD with `details.path`, or PAYLOAD_TOO_LARGE. */
  inspect(value: unknown): unknown {
    try {
      const data = this.visit(value, 0)
      const isLong = this.characters > MEASURED_BYTES_MAX && this.characters * ESCAPE_BYTES > this.limitBytes
      if (isLong && textBytesOf(data, this.isJson) > this.limitBytes) this.rejectAsTooLarge()
      return data
    } catch (thrown) {
      const problem = this.problem ?? this.describeThrown(thrown)
      const path = this.failedAt.reduceRight((outer, step) => step(outer), this.root)
      throw new HoldfastError('INVALID_PAYLOAD', `${path}: ${problem}`, { details: { path } })
    }
  }

  /** Handles an error that is not a broken rule, such as one from a getter. By default the caller receives it as is. */
  protected describeThrown(thrown: unknown): string {
    throw thrown
  }

  /** Returns the data for a valid URL, ArrayBuffer or view. */
  protected leafData(value: URL | ArrayBuffer | ArrayBufferView): object {
    return value
  }

  protected reject(problem: string): never {
    this.problem = problem
    throw new TypeError(problem)
  }

  private rethrowAt(step: PathStep, thrown: unknown): never {
    this.failedAt.push(step)
    throw thrown
  }

  private visit(value: unknown, depth: number, key: string | number = ''): unknown {
    this.countParts(1)
    switch (typeof value) {
      case 'string':
        this.countText(value.length)
        return value
      case 'boolean':
        return value
      case 'number':
        if (!Number.isFinite(value) || Object.is(value, -0)) this.isJson = false
        return value
      case 'undefined':
      case 'bigint':
        this.isJson = false
        return value
      case 'object':
        return value === null ? null : this.visitObject(value, depth, key)
      default:
        return this.reject(`a ${typeof value} cannot be serialized`)
    }
  }

  private countParts(count: number): void {
    this.partsVisited += count
    if (this.partsVisited > this.limitBytes) this.rejectAsTooLarge()
  }

  private countText(characters: number): void {
    this.characters += characters
    if (this.characters > this.charactersMax) this.rejectAsTooLarge()
  }

  private countElements(count: number): void {
    this.elementsLeft -= count
    if (this.elementsLeft < 0) this.rejectElements()
  }

  private rejectElements(): never {
    const limit = elementsMax(this.limitBytes)
    throw new HoldfastError(
      'PAYLOAD_TOO_LARGE',
      `${this.root}: more than ${limit} elements (items, properties and objects), which is the limit. Use a Buffer, a typed array or a string, or set payloadBytesMax in connect()`,
      { details: { field: this.root, limit, reason: 'elements' } },
    )
  }

  private rejectAsTooLarge(): never {
    const { root, limitBytes } = this
    throw new HoldfastError(
      'PAYLOAD_TOO_LARGE',
      `${root}: more than ${limitBytes} bytes encoded, which is the limit${limitOption(root)}`,
      { details: { field: root, limit: limitBytes } },
    )
  }

  protected visitObject(value: object, depth: number, key: string | number): unknown {
    if (depth >= VALUE_DEPTH_MAX) this.reject(`nested deeper than ${VALUE_DEPTH_MAX} levels, or refers to itself`)
    if (depth > 0) this.countElements(1)
    const isArray = Array.isArray(value)
    if (!isArray && isPlainData(value)) return this.visitPlain(value, depth)
    const problem = this.rule?.(value) ?? null
    if (problem !== null) this.reject(problem)
    if (isArray) return this.visitArray(value, depth)
    // Use `util.types` rather than `instanceof`: objects from another realm, such as a test VM, have other classes.
    if (types.isDate(value)) {
      if (Number.isNaN(value.getTime())) this.reject('an invalid Date cannot be serialized')
      this.isJson = false
      return value
    }
    if (types.isUint8Array(value)) return this.visitBytes(value)
    return needsMarkedFormat(value) ? this.visitMarked(value, depth) : this.visitInstance(value, depth, key)
  }

  private visitArray(value: readonly unknown[], depth: number): readonly unknown[] {
    // The length is read once, because a getter inside the array may append to it.
    const { length } = value
    this.countParts(length)
    this.countElements(length)
    let characters = 0
    let copy: unknown[] | null = this.copiesAll ? [] : null
    let index = 0
    try {
      for (; index < length; index += 1) {
        const item = value[index]
        if (item === undefined && !(index in value)) this.reject('a hole in an array cannot be serialized')
        let data = item
        if (typeof item === 'string') characters += item.length
        else if (!isJsonNumber(item)) data = this.visit(item, depth + 1, index)
        if (copy === null && !Object.is(data, item)) copy = [...value]
        if (copy !== null) copy[index] = data
      }
    } catch (thrown) {
      this.rethrowAt(toProperty(index), thrown)
    }
    this.countText(characters)
    const items = copy ?? value
    return items.length > length ? items.slice(0, length) : items
  }

  private visitPlain(value: object, depth: number): object {
    const keys = Object.keys(value)
    if (keys.length > this.keysMax) this.reject(`more than ${this.keysMax} keys`)
    this.countParts(keys.length)
    this.countElements(keys.length)
    let characters = 0
    let copy: Record<string, unknown> | null = this.copiesAll ? {} : null
    for (const key of keys) {
      if (key === '__proto__') this.reject('the key __proto__ cannot be serialized')
      characters += key.length
      try {
        const item: unknown = Reflect.get(value, key)
        let data = item
        if (typeof item === 'string') characters += item.length
        else if (typeof item !== 'boolean' && !isJsonNumber(item)) data = this.visit(item, depth + 1, key)
        if (copy === null && !Object.is(data, item)) copy = { ...value }
        if (copy !== null) copy[key] = data
      } catch (thrown) {
        this.rethrowAt(toProperty(key), thrown)
      }
    }
    this.countText(characters)
    if (hasSymbolKeys(value)) this.reject('symbol keys cannot be serialized')
    return copy ?? value
  }

  /** Views that share a buffer are each encoded, and counted, separately. */
  private visitBytes(value: ArrayBuffer | ArrayBufferView): object {
    if (value.byteLength === 0 && isDetached(value)) {
      this.reject(`${withArticle(classNameOf(value))} whose buffer was transferred cannot be serialized`)
    }
    this.countParts(value.byteLength)
    this.isJson = false
    return this.leafData(value)
  }

  private visitMarked(value: object, depth: number): object {
    this.isJson = false
    this.isMarked = true
    if (types.isMap(value)) return this.visitMap(value, depth)
    if (types.isSet(value)) return this.visitSet(value, depth)
    if (!(value instanceof URL)) return this.visitBytes(value as ArrayBuffer | ArrayBufferView)
    this.countText(value.href.length)
    return this.leafData(value)
  }

  private visitInstance(value: object, depth: number, key: string | number): unknown {
    const error = errorData(value)
    const data = error === null ? objectDataOf(value, key) : { properties: error }
    if ('problem' in data) this.reject(data.problem)
    // A replacement counts as a level, so that an endless chain of `toJSON` calls reaches the depth limit.
    return 'properties' in data ? this.visitPlain(data.properties, depth) : this.visit(data.replacement, depth + 1, key)
  }

  private visitSet(value: ReadonlySet<unknown>, depth: number): object {
    if (value.size > this.elementsLeft) this.rejectElements()
    const items = [...value]
    let data: readonly unknown[]
    try {
      data = this.visitArray(items, depth)
    } catch (thrown) {
      this.rethrowAt(toSetItems, thrown)
    }
    return data === items ? value : this.requireSize(new Set(data), items.length)
  }

  private visitMap(value: ReadonlyMap<unknown, unknown>, depth: number): object {
    this.countParts(value.size)
    this.countElements(2 * value.size)
    let isChanged = this.copiesAll
    const entries = [...value].map(([key, item], index): [unknown, unknown] => {
      let isKeyValid = false
      try {
        const keyData = this.visit(key, depth + 1)
        isKeyValid = true
        const itemData = this.visit(item, depth + 1, index)
        isChanged ||= !Object.is(keyData, key) || !Object.is(itemData, item)
        return [keyData, itemData]
      } catch (thrown) {
        return this.rethrowAt(isKeyValid ? toMapValue(key, index) : toMapKey(index), thrown)
      }
    })
    return isChanged || value.size > entries.length ? this.requireSize(new Map(entries), entries.length) : value
  }

  private requireSize(copy: { readonly size: number }, size: number): object {
    return copy.size < size ? this.reject(MERGED_KEYS) : copy
  }
}

/** Zero is left to the full check, because JSON cannot represent -0. */
const isJsonNumber = (value: unknown): boolean => typeof value === 'number' && value !== 0 && Number.isFinite(value)

const needsMarkedFormat = (value: object): boolean =>
  types.isMap(value) ||
  types.isSet(value) ||
  ArrayBuffer.isView(value) ||
  types.isArrayBuffer(value) ||
  value instanceof URL

/** Detects a transferred buffer, for which creating a view throws. */
function isDetached(value: ArrayBuffer | ArrayBufferView): boolean {
  try {
    new Uint8Array(ArrayBuffer.isView(value) ? value.buffer : value)
    return false
  } catch {
    return true
  }
}

const withArticle = (name: string): string => (/^[AEIO]/.test(name) ? `an ${name}` : `a ${name}`)

/** Names the option that raises the size limit of a value. The limit of metadata is fixed. */
export const limitOption = (root: string): string => (root === 'metadata' ? '' : ' (payloadBytesMax)')
