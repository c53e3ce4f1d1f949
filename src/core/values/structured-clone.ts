/**
 * Preserves Buffers and URLs in messages between threads and processes. Structured clone would turn a Buffer into a
 * Uint8Array and a URL into `{}`, so each is sent as a placeholder: an array that starts with a String object, which no
 * valid payload can contain. A value that contains placeholders is wrapped in the same way, so that the receiver does not
 * have to copy or traverse any other value. An output with lost parts is a placeholder too, which keeps its guards.
 */

import { types } from 'node:util'
import { guardLostParts, sourceOfGuarded, withLostMarks } from './lost-parts.ts'
import { isPlainObject } from './type-checks.ts'

type Tag = 'value' | 'buffer' | 'url' | 'guarded'
export type Placeholder = readonly [tag: object, content: unknown]

const tagged = (tag: Tag, content: unknown): Placeholder => [Object(tag) as object, content]

/** Returns null if the object needs no placeholder. */
export function placeholderFor(value: object): Placeholder | null {
  if (value instanceof URL) return tagged('url', value.href)
  // Copy the bytes, so that a view into a large buffer does not send the whole buffer.
  return Buffer.isBuffer(value) ? tagged('buffer', new Uint8Array(value)) : null
}

/** Sending copies the bytes anyway, so a Buffer that has its memory to itself needs no copy before that. */
function uncopiedPlaceholderFor(value: object, memory?: ArrayBuffer[]): Placeholder | null {
  const source = sourceOfGuarded(value)
  if (source !== undefined) return tagged('guarded', [toCloneable(withLostMarks(value)), source])
  const ownsMemory =
    Buffer.isBuffer(value) && types.isArrayBuffer(value.buffer) && value.length === value.buffer.byteLength
  if (!ownsMemory || value.length === 0) return placeholderFor(value)
  memory?.push(value.buffer as ArrayBuffer)
  return tagged('buffer', new Uint8Array(value.buffer))
}

/** Marks a value as containing placeholders that the receiver must restore. */
export const withPlaceholders = (value: unknown): Placeholder => tagged('value', value)

function asPlaceholder(value: object): Placeholder | null {
  return Array.isArray(value) && types.isStringObject(value[0]) ? (value as unknown as Placeholder) : null
}

function restorePlaceholder(value: object): unknown {
  const placeholder = asPlaceholder(value)
  if (placeholder === null) return null
  const [tag, content] = placeholder
  if (String(tag) === 'url') return new URL(content as string)
  if (String(tag) === 'guarded') {
    const [output, source] = content as readonly [unknown, string]
    return guardLostParts(fromCloneable(output), source)
  }
  const bytes = content as Uint8Array
  // Bytes from another process are an unaligned view of the whole message.
  return Buffer.from((bytes.length === bytes.buffer.byteLength ? bytes : new Uint8Array(bytes)).buffer)
}

/** Restores the Buffers and URLs in a received value. */
export function fromCloneable(value: unknown): unknown {
  const placeholder = typeof value === 'object' && value !== null ? asPlaceholder(value) : null
  return placeholder === null ? value : new Replacer(restorePlaceholder).copy(placeholder[1])
}

/**
 * Prepares a value on the main thread for sending. Returns the value itself if it needs no placeholders. `memory`
 * receives the memory of its Buffers, for a caller that may transfer it.
 */
export function toCloneable(value: unknown, memory?: ArrayBuffer[]): unknown {
  const replacer = new Replacer((part) => uncopiedPlaceholderFor(part, memory))
  const copy = replacer.copy(value)
  return replacer.count === 0 ? value : withPlaceholders(copy)
}

/** Copies plain data and replaces selected objects in it. Shared references stay shared in the copy. */
class Replacer {
  count = 0
  private readonly copies = new Map<object, unknown>()

  /** `replace` returns the replacement for an object, or null to copy the object. */
  constructor(private readonly replace: (value: object) => unknown) {}

  copy(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value
    const earlierCopy = this.copies.get(value)
    if (earlierCopy !== undefined) return earlierCopy
    const replacement = this.replace(value)
    if (replacement === null) return this.copyContainer(value)
    this.count += 1
    this.copies.set(value, replacement)
    return replacement
  }

  private copyContainer(value: object): unknown {
    if (Array.isArray(value)) {
      const copy: unknown[] = []
      this.copies.set(value, copy)
      for (const item of value) copy.push(this.copy(item))
      return copy
    }
    if (types.isMap(value)) {
      const copy = new Map<unknown, unknown>()
      this.copies.set(value, copy)
      for (const [key, item] of value) copy.set(this.copy(key), this.copy(item))
      return copy
    }
    if (types.isSet(value)) {
      const copy = new Set<unknown>()
      this.copies.set(value, copy)
      for (const item of value) copy.add(this.copy(item))
      return copy
    }
    if (!isPlainObject(value)) return value
    const copy: Record<string, unknown> = {}
    this.copies.set(value, copy)
    for (const [key, item] of Object.entries(value)) copy[key] = this.copy(item)
    return copy
  }
}
