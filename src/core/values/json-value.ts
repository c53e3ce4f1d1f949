/**
 * Converts job values to and from the JSON that the CLI prints and the dashboard sends. A type that JSON lacks is
 * written as an object with a single tag key.
 */

import { isDeepStrictEqual } from 'node:util'
import { EncryptedValue } from './codec.ts'
import { withLostMarks } from './lost-parts.ts'

/** The dashboard and the CLI show the size of a larger value, and offer it as a download. */
export const DISPLAY_BYTES_MAX = 256 * 1024

/** Characters that JSON does not escape but that a terminal may interpret. Escaping them does not change the value. */
const UNSAFE_JSON = /[\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]/g
const escapeUnit = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`

/**
 * Serializes any job value as JSON. Types that JSON lacks are tagged: `$bigint`, `$bytes` (base64), `$number` (`NaN`,
 * `Infinity`, `-Infinity`), or the class name in lower case, such as `$map` or `$float32array`. Dates become ISO
 * strings, and `undefined` is omitted. A lost part of an output is shown as its mark.
 */
export function toJson(value: unknown, indent?: number): string {
  const text = JSON.stringify(jsonable(value), null, indent) ?? 'null'
  return text.replace(UNSAFE_JSON, escapeUnit)
}

/** Like `toJson`, but returns plain data instead of text. Dates are left unchanged. */
export function jsonable(given: unknown): unknown {
  const value = withLostMarks(given)
  if (typeof value === 'bigint') return { $bigint: String(value) }
  if (typeof value === 'number') return Number.isFinite(value) ? value : { $number: String(value) }
  if (typeof value !== 'object' || value === null || value instanceof Date) return value
  if (value instanceof EncryptedValue) return value.toJSON()
  if (value instanceof Uint8Array) return { $bytes: base64(value) }
  if (Array.isArray(value)) return value.map(jsonable)
  return tagBuiltIn(value) ?? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, jsonable(item)]))
}

/** Returns the tagged form of a built-in type, or null for a plain object. */
function tagBuiltIn(value: object): object | null {
  if (value instanceof Map) return { $map: [...value].map((entry) => entry.map(jsonable)) }
  if (value instanceof Set) return { $set: [...value].map(jsonable) }
  if (value instanceof URL) return { $url: value.href }
  if (value instanceof ArrayBuffer) return { $arraybuffer: base64(new Uint8Array(value)) }
  if (value instanceof DataView) return { $dataview: base64(value) }
  if (!ArrayBuffer.isView(value)) return null
  const name = Object.prototype.toString.call(value).slice('[object '.length, -1)
  return { [`$${name.toLowerCase()}`]: Array.from(value as Float64Array | BigInt64Array, jsonable) }
}

const base64 = ({ buffer, byteOffset, byteLength }: ArrayBufferView): string =>
  Buffer.from(buffer, byteOffset, byteLength).toString('base64')

/** The typed array classes, keyed by their `toJson` tag. */
const TYPED_ARRAYS = new Map(
  Object.getOwnPropertyNames(globalThis)
    .filter((name) => /^(?!Uint8Array)\w+\d+(?:Clamped)?Array$/.test(name))
    .map((name) => [`$${name.toLowerCase()}`, Reflect.get(globalThis, name) as typeof Float64Array]),
)

const INSTANT = /^\d{4}-\d{2}-\d{2}T[\d:.]+(?:Z|[+-]\d{2}:?\d{2})$/
const BASE64 = /^[A-Za-z0-9+/]*={0,2}$/
const NON_FINITE_NUMBERS: Readonly<Record<string, number>> = {
  NaN: Number.NaN,
  Infinity: Number.POSITIVE_INFINITY,
  '-Infinity': Number.NEGATIVE_INFINITY,
}
const BINARY_TAGS = new Set(['$bytes', '$arraybuffer', '$dataview'])

/** Restores a value from the tag and content that `jsonable` wrote. Returns undefined if they are not a valid pair. */
export function reviveKind(name: string, content: unknown): unknown {
  if (typeof content === 'string') return reviveText(name, content)
  if (!Array.isArray(content)) return undefined
  if (name === '$set') return new Set(content)
  if (name === '$map')
    return content.every((entry) => Array.isArray(entry) && entry.length === 2) ? new Map(content) : undefined
  const view = TYPED_ARRAYS.get(name)
  try {
    return view?.from(content)
  } catch {
    return undefined
  }
}

function reviveText(name: string, text: string): unknown {
  if (name === '$bigint' && /^-?\d+$/.test(text)) return BigInt(text)
  if (name === '$number') return NON_FINITE_NUMBERS[text]
  if (name === '$url' && URL.canParse(text)) return new URL(text)
  if (!BINARY_TAGS.has(name) || !BASE64.test(text)) return undefined
  const bytes = Buffer.from(text, 'base64')
  if (name === '$bytes') return bytes
  const { buffer } = new Uint8Array(bytes)
  return name === '$dataview' ? new DataView(buffer) : buffer
}

export const toDate = (value: unknown): unknown =>
  typeof value === 'string' && INSTANT.test(value) && !Number.isNaN(Date.parse(value)) ? new Date(value) : value

export const isPlain = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value))

type PlainObject = Readonly<Record<string, unknown>>

/**
 * Converts JSON that a user edited back into a value. `source` is the original value and `shown` is the JSON that was
 * displayed for it. Unedited parts are taken from `source`, which preserves their dates and redacted fields.
 */
export function reviveEdited(edited: unknown, shown: unknown, source: unknown): unknown {
  if (isDeepStrictEqual(edited, shown)) return source
  if (source instanceof Date) return toDate(edited)
  if (Array.isArray(edited)) {
    const [shownItems, items] = Array.isArray(shown) && Array.isArray(source) ? [shown, source] : [[], []]
    return edited.map((item, index) => reviveEdited(item, shownItems[index], items[index]))
  }
  if (!isPlain(edited)) return edited
  const entries = Object.entries(edited)
  const [[name, content] = ['', null]] = entries
  const revived = entries.length === 1 ? reviveKind(name, content) : undefined
  if (revived !== undefined) return revived
  const [shownFields, sourceFields]: readonly [PlainObject, PlainObject] =
    isPlain(shown) && isPlain(source) ? [shown, source] : [{}, {}]
  return Object.fromEntries(
    entries.map(([key, item]) => [key, reviveEdited(item, shownFields[key], sourceFields[key])]),
  )
}
