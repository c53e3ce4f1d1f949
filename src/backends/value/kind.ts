/**
 * MessagePack extension types for values that MessagePack lacks or would alter. The type numbers are stored and must
 * never change. Version 0.1 reads only the first seven. A value that contains any other type is "marked": it starts
 * with `FORMAT_MARKER` and `FORMAT_VERSION`. No valid MessagePack starts that way, so an older reader rejects the whole
 * value instead of misreading it.
 */
import { types } from 'node:util'
import { HoldfastError } from '../../core/errors.ts'

export const FORMAT_MARKER = 0xc1
/** Version 2 is taken by `envelope.ts`. */
export const FORMAT_VERSION = 1
/** Holdfast versions without codec support do not know this format version, so they ask for an upgrade. */
export const ENVELOPE_VERSION = 2

/** The types that every version of Holdfast can read. */
export const KIND = { undefined: 1, date: 2, bigint: 3, bytes: 4, buffer: 5, number: 6, utf16: 7 } as const
export const LAST_UNMARKED_KIND = 7

/** The types that only marked values contain. The content of a Map or Set is a MessagePack array. */
export const MARKED_KIND = { map: 16, set: 17, url: 18, arrayBuffer: 19 } as const

/** Typed arrays and DataView, keyed by class name. Their elements are stored little-endian. */
const VIEW_KINDS: Readonly<Record<string, number>> = {
  DataView: 32,
  Int8Array: 33,
  Uint8ClampedArray: 34,
  Int16Array: 35,
  Uint16Array: 36,
  Int32Array: 37,
  Uint32Array: 38,
  Float32Array: 39,
  Float64Array: 40,
  BigInt64Array: 41,
  BigUint64Array: 42,
  Float16Array: 43,
}
const VIEW_NAMES = new Map(Object.entries(VIEW_KINDS).map(([name, kind]) => [kind, name]))

/** A value encoded as a MessagePack extension. */
export interface Extension {
  readonly kind: number
  /** Bytes or ASCII text. */
  readonly data: Uint8Array | string
}

export const UNDEFINED: Extension = { kind: KIND.undefined, data: '' }

/** The built-in getter for a typed array's class name. It works across realms, and returns undefined for a DataView. */
const typedArrayName = Object.getOwnPropertyDescriptor(Object.getPrototypeOf(Uint8Array.prototype), Symbol.toStringTag)
  ?.get as (this: unknown) => string | undefined

const kindOfView = (view: ArrayBufferView): number | undefined => VIEW_KINDS[typedArrayName.call(view) ?? 'DataView']

/** Returns the extension for a view, an ArrayBuffer or a URL, or null for any other object. */
export function markedExtensionOf(value: object): Extension | null {
  if (ArrayBuffer.isView(value)) {
    const kind = kindOfView(value)
    return kind === undefined ? null : { kind, data: new Uint8Array(value.buffer, value.byteOffset, value.byteLength) }
  }
  if (types.isArrayBuffer(value)) return { kind: MARKED_KIND.arrayBuffer, data: new Uint8Array(value) }
  return value instanceof URL ? { kind: MARKED_KIND.url, data: value.href } : null
}

type ViewClass = new (buffer: ArrayBuffer) => ArrayBufferView

/** Decodes a view into its own buffer. Returns null for an unknown type, and throws if the byte length is invalid. */
export function readView(kind: number, bytes: Uint8Array): ArrayBufferView | null {
  const name = VIEW_NAMES.get(kind)
  if (name === undefined) return null
  const ctor: unknown = Reflect.get(globalThis, name)
  if (typeof ctor !== 'function') {
    throw new HoldfastError('STORE_CORRUPT', `a stored value contains a ${name}, which requires Node 24 or later`)
  }
  return new (ctor as ViewClass)(new Uint8Array(bytes).buffer)
}
