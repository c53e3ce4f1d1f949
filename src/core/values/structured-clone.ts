/**
 * Preserves Buffers and URLs in messages between threads and processes. Structured clone would turn a Buffer into a
 * Uint8Array and a URL into `{}`, so each is sent as a stand-in: an array that starts with a String object, which no
 * valid payload can contain. A value that contains stand-ins is wrapped in the same way, so that the receiver does not
 * have to copy or traverse any other value.
 */
import { types } from 'node:util'

type Tag = 'value' | 'buffer' | 'url'
export type Placeholder = readonly [tag: object, content: unknown]

const tagged = (tag: Tag, content: unknown): Placeholder => [Object(tag) as object, content]

/** Returns null if the object needs no stand-in. */
export function placeholderFor(value: object): Placeholder | null {
  if (value instanceof URL) return tagged('url', value.href)
  // Copy the bytes, so that a view into a large buffer does not send the whole buffer.
  return Buffer.isBuffer(value) ? tagged('buffer', new Uint8Array(value)) : null
}

/** Marks a value as containing stand-ins that the receiver must restore. */
export const withPlaceholders = (value: unknown): Placeholder => tagged('value', value)

function read(value: object): Placeholder | null {
  return Array.isArray(value) && types.isStringObject(value[0]) ? (value as unknown as Placeholder) : null
}

function original(value: object): unknown {
  const placeholder = read(value)
  if (placeholder === null) return null
  const [tag, content] = placeholder
  if (String(tag) === 'url') return new URL(content as string)
  const { buffer, byteOffset, byteLength } = content as Uint8Array
  return Buffer.from(buffer, byteOffset, byteLength)
}

/** Restores the Buffers and URLs in a received value. */
export function fromCloneable(value: unknown): unknown {
  const placeholder = typeof value === 'object' && value !== null ? read(value) : null
  return placeholder === null ? value : new Replacer(original).of(placeholder[1])
}

/** Prepares a value on the main thread for sending. Returns the value itself if it needs no stand-ins. */
export function toCloneable(value: unknown): unknown {
  const replacer = new Replacer(placeholderFor)
  const copy = replacer.of(value)
  return replacer.count === 0 ? value : withPlaceholders(copy)
}

/** Copies plain data and replaces selected objects in it. Shared references stay shared in the copy. */
class Replacer {
  count = 0
  private readonly copies = new Map<object, unknown>()

  constructor(private readonly other: (value: object) => unknown) {}

  of(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value
    const known = this.copies.get(value)
    if (known !== undefined) return known
    const other = this.other(value)
    if (other === null) return this.ofParts(value)
    this.count += 1
    this.copies.set(value, other)
    return other
  }

  private ofParts(value: object): unknown {
    if (Array.isArray(value)) {
      const copy: unknown[] = []
      this.copies.set(value, copy)
      for (const item of value) copy.push(this.of(item))
      return copy
    }
    if (types.isMap(value)) {
      const copy = new Map<unknown, unknown>()
      this.copies.set(value, copy)
      for (const [key, item] of value) copy.set(this.of(key), this.of(item))
      return copy
    }
    if (types.isSet(value)) {
      const copy = new Set<unknown>()
      this.copies.set(value, copy)
      for (const item of value) copy.add(this.of(item))
      return copy
    }
    const prototype: unknown = Object.getPrototypeOf(value)
    if (prototype !== Object.prototype && prototype !== null) return value
    const copy: Record<string, unknown> = {}
    this.copies.set(value, copy)
    for (const [key, item] of Object.entries(value)) copy[key] = this.of(item)
    return copy
  }
}
