/**
 * Any value that a job can hold as JSON, which the command line prints and the dashboard sends: what JSON lacks is told apart by one key. And
 * back again. Pure.
 */
import { isDeepStrictEqual } from 'node:util'

/** What JSON leaves as it is but a terminal may act on, escaped; the value stays the same. */
const UNSAFE_JSON = /[\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]/g
const escapeUnit = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`

/**
 * JSON of any value that a job can hold: what JSON lacks is told apart by one key, `$bigint`, `$bytes` (base64) or
 * `$number` (`NaN`, `Infinity`, `-Infinity`), else by its class in lower case, such as `$map` or `$float32array`; dates are ISO strings;
 * `undefined` is left out.
 */
export function toJson(value: unknown, indent?: number): string {
  const text = JSON.stringify(jsonable(value), null, indent) ?? 'null'
  return text.replace(UNSAFE_JSON, escapeUnit)
}

/** The same as plain data, but for dates, which are left as they are. */
export function jsonable(value: unknown): unknown {
  if (typeof value === 'bigint') return { $bigint: String(value) }
  if (typeof value === 'number') return Number.isFinite(value) ? value : { $number: String(value) }
  if (typeof value !== 'object' || value === null || value instanceof Date) return value
  if (value instanceof Uint8Array) return { $bytes: base64(value) }
  if (Array.isArray(value)) return value.map(jsonable)
  return jsonableKind(value) ?? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, jsonable(item)]))
}

/** null: a plain object. */
function jsonableKind(value: object): object | null {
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

/** By the names that `toJson` gives them. */
const VIEWS = new Map(
  Object.getOwnPropertyNames(globalThis)
    .filter((name) => /^(?!Uint8Array)\w+\d+(?:Clamped)?Array$/.test(name))
    .map((name) => [`$${name.toLowerCase()}`, Reflect.get(globalThis, name) as typeof Float64Array]),
)

const INSTANT = /^\d{4}-\d{2}-\d{2}T[\d:.]+(?:Z|[+-]\d{2}:?\d{2})$/
const BASE64 = /^[A-Za-z0-9+/]*={0,2}$/
const ODD_NUMBERS: Readonly<Record<string, number>> = {
  NaN: Number.NaN,
  Infinity: Number.POSITIVE_INFINITY,
  '-Infinity': Number.NEGATIVE_INFINITY,
}
const BYTES = new Set(['$bytes', '$arraybuffer', '$dataview'])

/** The value that `jsonable` writes as an object with this one key; undefined: there is none. */
export function reviveKind(name: string, held: unknown): unknown {
  if (typeof held === 'string') return reviveText(name, held)
  if (!Array.isArray(held)) return undefined
  if (name === '$set') return new Set(held)
  if (name === '$map')
    return held.every((entry) => Array.isArray(entry) && entry.length === 2) ? new Map(held) : undefined
  const view = VIEWS.get(name)
  try {
    return view?.from(held)
  } catch {
    return undefined
  }
}

function reviveText(name: string, text: string): unknown {
  if (name === '$bigint' && /^-?\d+$/.test(text)) return BigInt(text)
  if (name === '$number') return ODD_NUMBERS[text]
  if (name === '$url' && URL.canParse(text)) return new URL(text)
  if (!BYTES.has(name) || !BASE64.test(text)) return undefined
  const bytes = Buffer.from(text, 'base64')
  if (name === '$bytes') return bytes
  const { buffer } = new Uint8Array(bytes)
  return name === '$dataview' ? new DataView(buffer) : buffer
}

export const toDate = (value: unknown): unknown =>
  typeof value === 'string' && INSTANT.test(value) && !Number.isNaN(Date.parse(value)) ? new Date(value) : value

export const isPlain = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value))

type Shown = Readonly<Record<string, unknown>>

/**
 * The value of edited JSON, beside the value that was shown and what was shown of it: what was left as it was shown is that value itself, with its
 * dates and all that was hidden in it.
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
  const [[name, held] = ['', null]] = entries
  const kind = entries.length === 1 ? reviveKind(name, held) : undefined
  if (kind !== undefined) return kind
  const [shownParts, parts]: readonly [Shown, Shown] = isPlain(shown) && isPlain(source) ? [shown, source] : [{}, {}]
  return Object.fromEntries(entries.map(([key, item]) => [key, reviveEdited(item, shownParts[key], parts[key])]))
}
