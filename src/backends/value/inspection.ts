/**
 * Validates a value before it is encoded. It rejects anything that cannot be serialized, with the path in the error,
 * and determines which encoding the value needs.
 */

import { types } from 'node:util'
import { HoldfastError } from '../../core/errors.ts'
import { errorData } from '../../core/failure.ts'
import { classNameOf } from '../../core/values/plain-data.ts'
import { isPlainObject } from '../../core/values/type-checks.ts'
import { markedExtensionOf } from './kind.ts'

export const VALUE_DEPTH_MAX = 64
export const OBJECT_KEYS_MAX = 10_000

function rejectValue(path: string, problem: string): never {
  throw new HoldfastError('INVALID_PAYLOAD', `${path}: ${problem}`, { details: { path } })
}

const IDENTIFIER = /^[A-Za-z_$][\w$]*$/
const propertyPath = (path: string, key: string): string =>
  IDENTIFIER.test(key) ? `${path}.${key}` : `${path}[${JSON.stringify(key)}]`

/**
 * Traverses one value. Every part takes at least one byte when encoded, so the traversal stops once it has visited more
 * parts than the byte limit. Without that bound, an object with many shared references could take practically forever.
 */
export class Inspection {
  /** True if JSON can represent the value without loss. */
  isJson = true
  /** True if the value contains a type that needs the marked format (see `kind.ts`). */
  isMarked = false
  /** True if the value contains errors, which are stored as plain data. */
  hasErrors = false
  private partsLeft: number
  /**
   * The remaining characters, each at least one byte. The allowance is twice the limit, so that a moderately oversized
   * value is still encoded and the error can report its exact size.
   */
  private textLeft: number

  constructor(
    private readonly root: string,
    private readonly limitBytes: number,
  ) {
    this.partsLeft = limitBytes
    this.textLeft = limitBytes * 2
  }

  visit(value: unknown, path: string, depth: number): void {
    this.countParts(1)
    switch (typeof value) {
      case 'string':
        this.countText(value.length)
        return
      case 'boolean':
        return
      case 'number':
        if (!Number.isFinite(value) || Object.is(value, -0)) this.isJson = false
        return
      case 'undefined':
      case 'bigint':
        this.isJson = false
        return
      case 'object':
        if (value !== null) this.visitObject(value, path, depth)
        return
      default:
        rejectValue(path, `a ${typeof value} cannot be serialized`)
    }
  }

  private countParts(count: number): void {
    this.partsLeft -= count
    if (this.partsLeft < 0) this.rejectAsTooLarge()
  }

  private countText(characters: number): void {
    this.textLeft -= characters
    if (this.textLeft < 0) this.rejectAsTooLarge()
  }

  private rejectAsTooLarge(): never {
    const { root, limitBytes } = this
    throw new HoldfastError(
      'PAYLOAD_TOO_LARGE',
      `${root}: more than ${limitBytes} bytes encoded, which is the limit${limitOption(root)}`,
      { details: { field: root, limit: limitBytes } },
    )
  }

  private visitObject(value: object, path: string, depth: number): void {
    if (depth >= VALUE_DEPTH_MAX) rejectValue(path, `nested deeper than ${VALUE_DEPTH_MAX} levels, or refers to itself`)
    if (Array.isArray(value)) this.visitArray(value, path, depth)
    else if (isPlainObject(value)) this.visitPlain(value, path, depth)
    // Use `util.types` rather than `instanceof`: objects from another realm, such as a test VM, have other classes.
    else if (types.isDate(value)) {
      if (Number.isNaN(value.getTime())) rejectValue(path, 'an invalid Date cannot be serialized')
      this.isJson = false
    } else if (types.isUint8Array(value)) this.visitBytes(value, path)
    else this.visitOther(value, path, depth)
  }

  private visitArray(value: readonly unknown[], path: string, depth: number): void {
    this.countParts(value.length)
    let characters = 0
    for (let index = 0; index < value.length; index += 1) {
      const item = value[index]
      if (item === undefined && !(index in value))
        rejectValue(`${path}[${index}]`, 'a hole in an array cannot be serialized')
      // Large arrays mostly hold numbers and strings. Checking them inline avoids building a path for each item.
      if (typeof item === 'string') characters += item.length
      else if (typeof item !== 'number' || item === 0 || !Number.isFinite(item))
        this.visit(item, `${path}[${index}]`, depth + 1)
    }
    this.countText(characters)
  }

  private visitPlain(value: object, path: string, depth: number): void {
    const keys = Object.keys(value)
    if (keys.length > OBJECT_KEYS_MAX) rejectValue(path, `more than ${OBJECT_KEYS_MAX} keys`)
    this.countParts(keys.length)
    let characters = 0
    for (const key of keys) {
      const item: unknown = Reflect.get(value, key)
      if (key === '__proto__') rejectValue(path, 'the key __proto__ cannot be serialized')
      characters += key.length
      if (typeof item === 'string') characters += item.length
      else if (typeof item !== 'boolean' && (typeof item !== 'number' || item === 0 || !Number.isFinite(item)))
        this.visit(item, propertyPath(path, key), depth + 1)
    }
    this.countText(characters)
    if (Object.getOwnPropertySymbols(value).length > 0) rejectValue(path, 'symbol keys cannot be serialized')
  }

  /** Views that share a buffer are each encoded, and counted, separately. */
  private visitBytes(value: ArrayBuffer | ArrayBufferView, path: string): void {
    if (value.byteLength === 0 && isDetached(value)) {
      rejectValue(path, `${withArticle(classNameOf(value))} whose buffer was transferred cannot be serialized`)
    }
    this.countParts(value.byteLength)
    this.isJson = false
  }

  private visitOther(value: object, path: string, depth: number): void {
    const data = errorData(value)
    if (data !== null) {
      this.hasErrors = true
      this.visitPlain(data, path, depth)
      return
    }
    this.isJson = false
    this.isMarked = true
    if (types.isMap(value)) this.visitMap(value, path, depth)
    else if (types.isSet(value)) this.visitArray([...value], `[...${path}]`, depth)
    else if (ArrayBuffer.isView(value) || types.isArrayBuffer(value)) this.visitBytes(value, path)
    else if (value instanceof URL) this.countText(value.href.length)
    else if (markedExtensionOf(value) === null) {
      const kinds = 'plain objects, arrays, Map, Set, Date, bigint, URL, typed arrays or errors'
      rejectValue(path, `an instance of ${classNameOf(value)} cannot be serialized; use ${kinds}`)
    }
  }

  private visitMap(value: ReadonlyMap<unknown, unknown>, path: string, depth: number): void {
    this.countParts(value.size)
    let index = 0
    for (const [key, item] of value) {
      const isNamed = typeof key === 'string' || typeof key === 'number'
      this.visit(key, `[...${path}.keys()][${index}]`, depth + 1)
      this.visit(item, isNamed ? `${path}.get(${JSON.stringify(key)})` : `[...${path}.values()][${index}]`, depth + 1)
      index += 1
    }
  }
}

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
