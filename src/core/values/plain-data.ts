/**
 * Copies any value into size-limited plain data without calling its getters, `toJSON`, `toString` or iterators. Parts
 * that are unreadable, too deep or too large are replaced by a placeholder. The copy is lossy and is meant for display,
 * such as thrown objects and log fields. `backends/codec.ts` stores values without loss.
 */
import { types } from 'node:util'

export interface PlainLimits {
  /** The maximum nesting depth. */
  readonly depth: number
  /** The maximum total number of values. */
  readonly parts: number
  /** The maximum length of one string, in UTF-16 code units. */
  readonly chars: number
  /** The maximum total length of all strings, including keys. Unlimited if absent. */
  readonly allChars?: number
}

/** Returns well-formed text of at most `chars` code units. Truncated text ends with an ellipsis. */
function boundedText(text: string, chars: number): string {
  const cut = text.length > chars ? `${text.slice(0, chars - 1)}…` : text
  return cut.toWellFormed()
}

const ELLIPSIS_BYTES = 3

/** Like `boundedText`, but the limit is in bytes of UTF-8. */
export function boundedBytes(text: string, bytes: number): string {
  if (text.length * 3 <= bytes) return text.toWellFormed()
  const encoded = Buffer.from(text.slice(0, bytes + 1))
  if (encoded.byteLength <= bytes) return text.toWellFormed()
  let end = bytes - ELLIPSIS_BYTES
  // Move back to a character boundary.
  while (end > 0 && ((encoded[end] ?? 0) & 0xc0) === 0x80) end -= 1
  return `${encoded.toString('utf8', 0, end)}…`
}

/** Reads an own data property. Returns undefined if it is missing or is a getter, or if a proxy trap throws. */
function ownData(value: object, key: string): unknown {
  try {
    return Object.getOwnPropertyDescriptor(value, key)?.value
  } catch {
    return undefined
  }
}

const dateText = (date: Date): string => {
  const ms = Date.prototype.getTime.call(date)
  return Number.isNaN(ms) ? 'Invalid Date' : new Date(ms).toISOString()
}

/** `errors` converts the errors inside the value. Without it, they are copied like any other object. */
export function toPlain(
  value: unknown,
  limits: PlainLimits,
  errors: ((error: Error) => unknown) | null = null,
): unknown {
  return new Copy(limits, errors).of(value, 0)
}

/** The approximate size of one value, excluding its text. */
const PART_BYTES = 16

/** Like `toPlain`, but also returns the approximate size of the copy in bytes. */
export function measuredPlain(
  value: unknown,
  limits: PlainLimits,
  errors: (error: Error) => unknown,
): { readonly plain: unknown; readonly size: number } {
  const copy = new Copy(limits, errors)
  const plain = copy.of(value, 0)
  return { plain, size: copy.chars + copy.parts * PART_BYTES }
}

class Copy {
  private left: number
  /** UTF-16 units copied so far. */
  chars = 0

  constructor(
    private readonly limits: PlainLimits,
    private readonly errors: ((error: Error) => unknown) | null,
  ) {
    this.left = limits.parts
  }

  get parts(): number {
    return this.limits.parts - this.left
  }

  private text(value: string): string {
    const { chars, allChars } = this.limits
    const text = boundedText(
      value,
      allChars === undefined ? chars : Math.max(1, Math.min(chars, allChars - this.chars)),
    )
    this.chars += text.length
    // Stop the traversal.
    if (allChars !== undefined && this.chars >= allChars) this.left = Math.min(this.left, 0)
    return text
  }

  of(value: unknown, depth: number): unknown {
    this.left -= 1
    switch (typeof value) {
      case 'string':
        return this.text(value)
      case 'number':
        return Number.isFinite(value) ? value : String(value)
      case 'boolean':
        return value
      case 'undefined':
        return undefined
      case 'object':
        return value === null ? null : this.guarded(value, depth)
      case 'bigint':
        return this.text(String(value))
      default:
        return `[${typeof value}]`
    }
  }

  /** A proxy may be revoked or have a trap that throws. It is then replaced by a placeholder. */
  private guarded(value: object, depth: number): unknown {
    try {
      return this.ofObject(value, depth)
    } catch {
      return '[unreadable]'
    }
  }

  private ofObject(value: object, depth: number): unknown {
    if (types.isDate(value)) return dateText(value)
    if (ArrayBuffer.isView(value)) return `[${value.byteLength} bytes]`
    if (this.errors !== null && value instanceof Error) return this.of(this.errors(value), depth)
    if (depth >= this.limits.depth) return Array.isArray(value) ? '[array]' : '[object]'
    if (Array.isArray(value)) return this.ofArray(value, depth)
    const copy: Record<string, unknown> = Object.create(null)
    for (const key of Object.keys(value)) {
      if (this.left <= 0) {
        copy['…'] = '[more]'
        break
      }
      const property = Object.getOwnPropertyDescriptor(value, key)
      copy[this.text(key)] =
        property !== undefined && 'value' in property ? this.of(property.value, depth + 1) : '[getter]'
    }
    return copy
  }

  private ofArray(value: readonly unknown[], depth: number): unknown {
    const copy: unknown[] = []
    for (let index = 0; index < value.length; index += 1) {
      if (this.left <= 0) {
        copy.push('[more]')
        break
      }
      copy.push(this.of(ownData(value, String(index)), depth + 1) ?? null)
    }
    return copy
  }
}
