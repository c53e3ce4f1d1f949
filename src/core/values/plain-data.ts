/**
 * Copies any value into size-limited plain data without calling its getters, `toJSON`, `toString` or iterators. Parts
 * that are unreadable, too deep or too large are replaced by a placeholder. The copy is lossy and is meant for display,
 * such as thrown objects and log fields. A response is copied as its status and headers, and requests and secret
 * headers are left out. `backends/codec.ts` stores values without loss.
 */

import { types } from 'node:util'
import { holdsCredentials, httpFieldsOf, isLooseCredential } from './http-objects.ts'
import { maskedStart } from './secret-text.ts'
import { isError } from './type-checks.ts'

export interface PlainLimits {
  /** The maximum nesting depth. */
  readonly depth: number
  /** The maximum total number of values. */
  readonly parts: number
  /** The maximum length of one string, in UTF-16 code units. */
  readonly chars: number
  /** The maximum total length of all strings, including keys. Unlimited if absent. */
  readonly allChars?: number
  /** If true, only people read the copy. Credentials are then also masked in text, and looked for outside requests. */
  readonly isDiagnostic?: boolean
}

/** Returns well-formed text of at most `chars` code units. Truncated text ends with an ellipsis. */
function boundedText(text: string, chars: number): string {
  const truncated = text.length > chars ? `${text.slice(0, chars - 1)}…` : text
  return truncated.toWellFormed()
}

const ELLIPSIS_BYTES = 3

/** Like `boundedText`, but the limit is in bytes of UTF-8. */
export function boundedBytes(text: string, bytes: number): string {
  // A UTF-16 code unit takes at most three bytes of UTF-8.
  if (text.length * 3 <= bytes) return text.toWellFormed()
  const encoded = Buffer.from(text.slice(0, bytes + 1))
  if (encoded.byteLength <= bytes) return text.toWellFormed()
  let end = bytes - ELLIPSIS_BYTES
  // Move back to a character boundary. UTF-8 continuation bytes have the form 10xxxxxx.
  while (end > 0 && ((encoded[end] ?? 0) & 0xc0) === 0x80) end -= 1
  return `${encoded.toString('utf8', 0, end)}…`
}

/** Like `boundedBytes`, with the credentials in the text masked. */
export const maskedBytes = (text: string, bytes: number): string => boundedBytes(maskedStart(text, bytes), bytes)

/** Reads an own data property. Returns undefined if it is missing or is a getter, or if a proxy trap throws. */
function ownData(value: object, key: string): unknown {
  try {
    return Object.getOwnPropertyDescriptor(value, key)?.value
  } catch {
    return undefined
  }
}

/** `fetch` also takes its headers as a list of names and values. */
function isSecretPair(listKey: string, item: unknown): boolean {
  const name = /headers$/i.test(listKey) && Array.isArray(item) ? ownData(item, '0') : undefined
  return typeof name === 'string' && holdsCredentials(listKey, name, undefined)
}

/** Returns the name of an object's class, for error messages. */
export function classNameOf(value: object): string {
  const ctor: unknown = Reflect.get(value, 'constructor')
  return typeof ctor === 'function' && ctor.name !== '' ? ctor.name : 'an unnamed class'
}

const dateText = (date: Date): string => {
  const ms = Date.prototype.getTime.call(date)
  return Number.isNaN(ms) ? 'Invalid Date' : new Date(ms).toISOString()
}

type FormatError = (error: Error) => unknown

/** `formatError` converts the errors inside the value. Without it, they are copied like any other object. */
export const toPlain = (value: unknown, limits: PlainLimits, formatError: FormatError | null = null): unknown =>
  new PlainCopier(limits, formatError).copy(value, 0)

/** The approximate size of one value, excluding its text. */
const PART_BYTES = 16

/** Like `toPlain`, but also returns the approximate size of the copy in bytes. */
export function measuredPlain(
  value: unknown,
  limits: PlainLimits,
  formatError: FormatError,
): { readonly plain: unknown; readonly size: number } {
  const copier = new PlainCopier(limits, formatError)
  const plain = copier.copy(value, 0)
  return { plain, size: copier.chars + copier.parts * PART_BYTES }
}

class PlainCopier {
  private partsLeft: number
  /** UTF-16 units copied so far. */
  chars = 0

  constructor(
    private readonly limits: PlainLimits,
    private readonly formatError: FormatError | null,
  ) {
    this.partsLeft = limits.parts
  }

  get parts(): number {
    return this.limits.parts - this.partsLeft
  }

  private copyText(value: string): string {
    const { chars, allChars, isDiagnostic } = this.limits
    const charsMax = allChars === undefined ? chars : Math.max(1, Math.min(chars, allChars - this.chars))
    const text = boundedText(isDiagnostic ? maskedStart(value, charsMax) : value, charsMax)
    this.chars += text.length
    // Stop the traversal.
    if (allChars !== undefined && this.chars >= allChars) this.partsLeft = Math.min(this.partsLeft, 0)
    return text
  }

  copy(value: unknown, depth: number, key = ''): unknown {
    this.partsLeft -= 1
    switch (typeof value) {
      case 'string':
        return this.copyText(value)
      case 'number':
        return Number.isFinite(value) ? value : String(value)
      case 'boolean':
        return value
      case 'undefined':
        return undefined
      case 'object':
        return value === null ? null : this.tryCopyObject(value, depth, key)
      case 'bigint':
        return this.copyText(String(value))
      default:
        return `[${typeof value}]`
    }
  }

  /** A proxy may be revoked or have a trap that throws. It is then replaced by a placeholder. */
  private tryCopyObject(value: object, depth: number, key: string): unknown {
    try {
      return this.copyObject((!types.isProxy(value) && httpFieldsOf(value)) || value, depth, key)
    } catch {
      return '[unreadable]'
    }
  }

  private copyObject(value: object, depth: number, ownKey: string): unknown {
    if (types.isDate(value)) return dateText(value)
    if (ArrayBuffer.isView(value)) return `[${value.byteLength} bytes]`
    if (this.formatError !== null && isError(value)) return this.copy(this.formatError(value), depth)
    if (depth >= this.limits.depth) return Array.isArray(value) ? '[array]' : '[object]'
    return Array.isArray(value) ? this.copyArray(value, depth, ownKey) : this.copyProperties(value, depth, ownKey)
  }

  private copyProperties(value: object, depth: number, ownKey: string): object {
    const copy: Record<string, unknown> = Object.create(null)
    for (const key of Object.keys(value)) {
      if (this.partsLeft <= 0) {
        copy['…'] = '[more]'
        break
      }
      const property = Object.getOwnPropertyDescriptor(value, key)
      if (holdsCredentials(ownKey, key, property?.value)) continue
      if (this.limits.isDiagnostic && isLooseCredential(value, key, property?.value)) continue
      copy[this.copyText(key)] =
        property !== undefined && 'value' in property ? this.copy(property.value, depth + 1, key) : '[getter]'
    }
    return copy
  }

  private copyArray(value: readonly unknown[], depth: number, ownKey: string): unknown {
    const copy: unknown[] = []
    for (let index = 0; index < value.length; index += 1) {
      if (this.partsLeft <= 0) {
        copy.push('[more]')
        break
      }
      const item = ownData(value, String(index))
      if (!isSecretPair(ownKey, item)) copy.push(this.copy(item, depth + 1) ?? null)
    }
    return copy
  }
}
