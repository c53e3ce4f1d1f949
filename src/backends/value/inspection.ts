/**
 * Validates a value before it is encoded. It rejects anything that cannot be serialized, with the path in the error,
 * determines which encoding the value needs, and replaces errors and class instances with their data.
 */

import { types } from 'node:util'
import { HoldfastError } from '../../core/errors.ts'
import { errorData } from '../../core/failure.ts'
import { hasSymbolKeys, isPlainData, MERGED_KEYS, objectDataOf } from '../../core/values/object-data.ts'
import { classNameOf } from '../../core/values/plain-data.ts'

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

  /** Returns the data to encode. That is `value` itself, unless a part of it had to be replaced. */
  visit(value: unknown, path: string, depth: number, key: string | number = ''): unknown {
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
        return value === null ? null : this.visitObject(value, path, depth, key)
      default:
        return rejectValue(path, `a ${typeof value} cannot be serialized`)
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

  private visitObject(value: object, path: string, depth: number, key: string | number): unknown {
    if (depth >= VALUE_DEPTH_MAX) rejectValue(path, `nested deeper than ${VALUE_DEPTH_MAX} levels, or refers to itself`)
    if (Array.isArray(value)) return this.visitArray(value, path, depth)
    if (isPlainData(value)) return this.visitPlain(value, path, depth)
    // Use `util.types` rather than `instanceof`: objects from another realm, such as a test VM, have other classes.
    if (types.isDate(value)) {
      if (Number.isNaN(value.getTime())) rejectValue(path, 'an invalid Date cannot be serialized')
      this.isJson = false
    } else if (types.isUint8Array(value)) this.visitBytes(value, path)
    else
      return needsMarkedFormat(value)
        ? this.visitMarked(value, path, depth)
        : this.visitInstance(value, path, depth, key)
    return value
  }

  private visitArray(value: readonly unknown[], path: string, depth: number): readonly unknown[] {
    this.countParts(value.length)
    let characters = 0
    let copy: unknown[] | null = null
    for (let index = 0; index < value.length; index += 1) {
      const item = value[index]
      if (item === undefined && !(index in value))
        rejectValue(`${path}[${index}]`, 'a hole in an array cannot be serialized')
      // Large arrays mostly hold numbers and strings. Checking them inline avoids building a path for each item.
      if (typeof item === 'string') characters += item.length
      else if (typeof item !== 'number' || item === 0 || !Number.isFinite(item)) {
        const data = this.visit(item, `${path}[${index}]`, depth + 1, index)
        if (Object.is(data, item)) continue
        copy ??= [...value]
        copy[index] = data
      }
    }
    this.countText(characters)
    return copy ?? value
  }

  private visitPlain(value: object, path: string, depth: number): object {
    const keys = Object.keys(value)
    if (keys.length > OBJECT_KEYS_MAX) rejectValue(path, `more than ${OBJECT_KEYS_MAX} keys`)
    this.countParts(keys.length)
    let characters = 0
    let copy: Record<string, unknown> | null = null
    for (const key of keys) {
      const item: unknown = Reflect.get(value, key)
      if (key === '__proto__') rejectValue(path, 'the key __proto__ cannot be serialized')
      characters += key.length
      if (typeof item === 'string') characters += item.length
      else if (typeof item !== 'boolean' && (typeof item !== 'number' || item === 0 || !Number.isFinite(item))) {
        const data = this.visit(item, propertyPath(path, key), depth + 1, key)
        if (Object.is(data, item)) continue
        copy ??= { ...value }
        copy[key] = data
      }
    }
    this.countText(characters)
    if (hasSymbolKeys(value)) rejectValue(path, 'symbol keys cannot be serialized')
    return copy ?? value
  }

  /** Views that share a buffer are each encoded, and counted, separately. */
  private visitBytes(value: ArrayBuffer | ArrayBufferView, path: string): void {
    if (value.byteLength === 0 && isDetached(value)) {
      rejectValue(path, `${withArticle(classNameOf(value))} whose buffer was transferred cannot be serialized`)
    }
    this.countParts(value.byteLength)
    this.isJson = false
  }

  private visitMarked(value: object, path: string, depth: number): object {
    this.isJson = false
    this.isMarked = true
    if (types.isMap(value)) return this.visitMap(value, path, depth)
    if (types.isSet(value)) {
      const items = [...value]
      const data = this.visitArray(items, `[...${path}]`, depth)
      return data === items ? value : requireSameSize(value, new Set(data), path)
    }
    if (value instanceof URL) this.countText(value.href.length)
    else this.visitBytes(value as ArrayBuffer | ArrayBufferView, path)
    return value
  }

  private visitInstance(value: object, path: string, depth: number, key: string | number): unknown {
    const error = errorData(value)
    const data = error === null ? objectDataOf(value, key) : { properties: error }
    if ('problem' in data) rejectValue(path, data.problem)
    // A replacement counts as a level, so that an endless chain of `toJSON` calls reaches the depth limit.
    return 'properties' in data
      ? this.visitPlain(data.properties, path, depth)
      : this.visit(data.replacement, path, depth + 1, key)
  }

  private visitMap(value: ReadonlyMap<unknown, unknown>, path: string, depth: number): object {
    this.countParts(value.size)
    const entries: [unknown, unknown][] = []
    let isChanged = false
    for (const [key, item] of value) {
      const index = entries.length
      const isNamed = typeof key === 'string' || typeof key === 'number'
      const keyData = this.visit(key, `[...${path}.keys()][${index}]`, depth + 1)
      const itemPath = isNamed ? `${path}.get(${JSON.stringify(key)})` : `[...${path}.values()][${index}]`
      const itemData = this.visit(item, itemPath, depth + 1, index)
      entries.push([keyData, itemData])
      isChanged ||= !Object.is(keyData, key) || !Object.is(itemData, item)
    }
    return isChanged ? requireSameSize(value, new Map(entries), path) : value
  }
}

const needsMarkedFormat = (value: object): boolean =>
  types.isMap(value) ||
  types.isSet(value) ||
  ArrayBuffer.isView(value) ||
  types.isArrayBuffer(value) ||
  value instanceof URL

function requireSameSize(original: { readonly size: number }, copy: { readonly size: number }, path: string): object {
  if (copy.size < original.size) rejectValue(path, MERGED_KEYS)
  return copy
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
