/**
 * Encodes values that JSON cannot represent as MessagePack. msgpackr receives only plain objects, arrays and
 * primitives, because its extension registry is global and belongs to the application. Holdfast's own extension types
 * are replaced by placeholders before packing and spliced into the bytes afterwards.
 */
import { types } from 'node:util'
import { Packr } from 'msgpackr/pack'
import { HoldfastError } from '../../core/errors.ts'
import {
  type Extension,
  FORMAT_MARKER,
  FORMAT_VERSION,
  KIND,
  MARKED_KIND,
  markedExtensionOf,
  UNDEFINED,
} from './kind.ts'

const packr = new Packr({ useRecords: false, variableMapSize: true, useToJSON: false })

/**
 * The placeholder for an extension. No other value packs to these bytes. No MessagePack token or UTF-8 text contains
 * 0xC1, so eight in a row must be one 8-byte number, and JavaScript numbers have a different type byte than a bigint.
 */
const PLACEHOLDER = 0xc1c1c1c1c1c1c1c1n
const PLACEHOLDER_BYTES = Buffer.from('cfc1c1c1c1c1c1c1c1', 'hex')

/** Builds a copy of a value with placeholders for msgpackr, and collects the extensions in order. */
class Skeleton {
  readonly extensions: Extension[] = []

  copy(value: unknown): unknown {
    switch (typeof value) {
      case 'string':
        return value.isWellFormed()
          ? value
          : this.addExtension({ kind: KIND.utf16, data: Buffer.from(value, 'utf16le') })
      case 'number':
        if (Object.is(value, -0)) return this.addExtension({ kind: KIND.number, data: '-0' })
        return Number.isFinite(value) ? value : this.addExtension({ kind: KIND.number, data: String(value) })
      case 'undefined':
        return this.addExtension(UNDEFINED)
      case 'bigint':
        return this.addExtension({ kind: KIND.bigint, data: String(value) })
      case 'object':
        return value === null ? null : this.copyObject(value)
      case 'boolean':
        return value
      default:
        throw new TypeError(`a value changed to a ${typeof value} during encoding`)
    }
  }

  private copyObject(value: object): unknown {
    if (Array.isArray(value)) return this.copyArray(value)
    if (types.isDate(value)) return this.addExtension({ kind: KIND.date, data: String(value.getTime()) })
    if (types.isUint8Array(value))
      return this.addExtension({ kind: Buffer.isBuffer(value) ? KIND.buffer : KIND.bytes, data: value })
    if (types.isMap(value)) return this.addExtension({ kind: MARKED_KIND.map, data: packTree([...value].flat(1), 0) })
    if (types.isSet(value)) return this.addExtension({ kind: MARKED_KIND.set, data: packTree([...value], 0) })
    const extension = markedExtensionOf(value)
    if (extension !== null) return this.addExtension(extension)
    return this.copyPlain(value)
  }

  private copyArray(value: readonly unknown[]): unknown[] {
    const copy: unknown[] = []
    for (const item of value) copy.push(this.copy(item))
    return copy
  }

  private copyPlain(value: object): object {
    const copy: Record<string, unknown> = {}
    for (const [key, item] of Object.entries(value)) {
      if (!key.isWellFormed()) {
        const problem = 'a key with a lone surrogate cannot be serialized together with non-JSON values'
        throw new HoldfastError('INVALID_PAYLOAD', problem)
      }
      copy[key] = this.copy(item)
    }
    // msgpackr detects plain objects by their `constructor` property. A Map packs to the same bytes.
    return Object.hasOwn(copy, 'constructor') ? new Map(Object.entries(copy)) : copy
  }

  private addExtension(extension: Extension): bigint {
    this.extensions.push(extension)
    return PLACEHOLDER
  }
}

/** The MessagePack `fixext` tokens, keyed by data length. */
const FIXEXT_TOKENS: Readonly<Record<number, number>> = { 1: 0xd4, 2: 0xd5, 4: 0xd6, 8: 0xd7, 16: 0xd8 }

/** Returns the size of an extension's header: the token, then 0, 1, 2 or 4 length bytes, then the extension type. */
function headerSize(length: number): number {
  if (FIXEXT_TOKENS[length] !== undefined) return 2
  if (length < 0x1_00) return 3
  return length < 0x1_00_00 ? 4 : 6
}

/** Below this many bytes, a JavaScript loop copies and searches faster than a native call. */
const SHORT_RUN_BYTES = 48

/** Builds the final bytes by replacing each placeholder in the packed skeleton with its extension. */
class Assembly {
  readonly bytes: Uint8Array
  private readOffset = 0
  private writeOffset: number

  constructor(
    private readonly packed: Buffer,
    extensions: readonly Extension[],
    reservedBytes: number,
  ) {
    let size = reservedBytes + packed.length - extensions.length * PLACEHOLDER_BYTES.length
    for (const { data } of extensions) size += headerSize(data.length) + data.length
    this.bytes = new Uint8Array(size)
    this.writeOffset = reservedBytes
    for (const extension of extensions) {
      const offset = this.nextPlaceholder()
      this.writeBytes(packed, this.readOffset, offset)
      this.writeHeader(extension)
      if (typeof extension.data === 'string') this.writeText(extension.data)
      else this.writeBytes(extension.data, 0, extension.data.length)
      this.readOffset = offset + PLACEHOLDER_BYTES.length
    }
    this.writeBytes(packed, this.readOffset, packed.length)
  }

  private nextPlaceholder(): number {
    const { packed, readOffset: from } = this
    for (let index = from; index < from + SHORT_RUN_BYTES; index += 1) {
      if (packed[index] === PLACEHOLDER_BYTES[0] && packed.readBigUint64BE(index + 1) === PLACEHOLDER) return index
    }
    return packed.indexOf(PLACEHOLDER_BYTES, from + SHORT_RUN_BYTES)
  }

  private writeBytes(source: Uint8Array, from: number, end: number): void {
    if (end - from < SHORT_RUN_BYTES) {
      for (let index = from; index < end; index += 1) this.writeByte(source[index] ?? 0)
      return
    }
    this.bytes.set(source.subarray(from, end), this.writeOffset)
    this.writeOffset += end - from
  }

  private writeHeader({ kind, data: { length } }: Extension): void {
    const fixextToken = FIXEXT_TOKENS[length]
    if (fixextToken !== undefined) this.writeByte(fixextToken)
    else {
      const lengthBytes = headerSize(length) - 2
      this.writeByte(0xc7 + Math.log2(lengthBytes)) // ext 8, ext 16 or ext 32
      for (let shift = (lengthBytes - 1) * 8; shift >= 0; shift -= 8) this.writeByte(length >>> shift)
    }
    this.writeByte(kind)
  }

  private writeText(text: string): void {
    for (let index = 0; index < text.length; index += 1) this.writeByte(text.charCodeAt(index))
  }

  private writeByte(byte: number): void {
    this.bytes[this.writeOffset] = byte
    this.writeOffset += 1
  }
}

/** Packs one value and leaves `reservedBytes` free bytes at the start. */
function packTree(value: unknown, reservedBytes: number): Uint8Array {
  const skeleton = new Skeleton()
  const packed = packr.encode(skeleton.copy(value))
  return new Assembly(packed, skeleton.extensions, reservedBytes).bytes
}

/** `isMarked` must be true if the value contains a type that needs the marked format. */
export function packValue(value: unknown, isMarked: boolean): Uint8Array {
  if (!isMarked) return packTree(value, 0)
  const packed = packTree(value, 2)
  packed.set([FORMAT_MARKER, FORMAT_VERSION])
  return packed
}
