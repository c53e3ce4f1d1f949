/**
 * Encodes values that JSON cannot represent as MessagePack. msgpackr receives only plain objects, arrays and
 * primitives, because its extension registry is global and belongs to the application. Holdfast's own extension types
 * are replaced by placeholders before packing and spliced into the bytes afterwards.
 */
import { types } from 'node:util'
import { Packr } from 'msgpackr/pack'
import { HoldfastError } from '../../core/errors.ts'
import { errorData } from '../../core/failure.ts'
import { FORM, KIND, type Leaf, MARK, MARKED_KIND, markedLeaf, UNDEFINED } from './kind.ts'

const packr = new Packr({ useRecords: false, variableMapSize: true, useToJSON: false })

/**
 * The placeholder for an extension. No other value packs to these bytes. No MessagePack token or UTF-8 text contains
 * 0xC1, so eight in a row must be one 8-byte number, and JavaScript numbers have a different type byte than a bigint.
 */
const PLACEHOLDER = 0xc1c1c1c1c1c1c1c1n
const PLACEHOLDER_BYTES = Buffer.from('cfc1c1c1c1c1c1c1c1', 'hex')

/** Builds a copy of a value with placeholders for msgpackr, and collects the extensions in order. */
class Skeleton {
  readonly leaves: Leaf[] = []

  of(value: unknown): unknown {
    switch (typeof value) {
      case 'string':
        return value.isWellFormed() ? value : this.put({ kind: KIND.utf16, data: Buffer.from(value, 'utf16le') })
      case 'number':
        if (Object.is(value, -0)) return this.put({ kind: KIND.number, data: '-0' })
        return Number.isFinite(value) ? value : this.put({ kind: KIND.number, data: String(value) })
      case 'undefined':
        return this.put(UNDEFINED)
      case 'bigint':
        return this.put({ kind: KIND.bigint, data: String(value) })
      case 'object':
        return value === null ? null : this.ofObject(value)
      case 'boolean':
        return value
      default:
        throw new TypeError(`a value changed to a ${typeof value} during encoding`)
    }
  }

  private ofObject(value: object): unknown {
    if (Array.isArray(value)) return this.ofArray(value)
    if (types.isDate(value)) return this.put({ kind: KIND.date, data: String(value.getTime()) })
    if (types.isUint8Array(value))
      return this.put({ kind: Buffer.isBuffer(value) ? KIND.buffer : KIND.bytes, data: value })
    if (types.isMap(value)) return this.put({ kind: MARKED_KIND.map, data: packTree([...value].flat(1), 0) })
    if (types.isSet(value)) return this.put({ kind: MARKED_KIND.set, data: packTree([...value], 0) })
    const leaf = markedLeaf(value)
    if (leaf !== null) return this.put(leaf)
    return this.ofPlain(errorData(value) ?? value)
  }

  private ofArray(value: readonly unknown[]): unknown[] {
    const copy: unknown[] = []
    for (const item of value) copy.push(this.of(item))
    return copy
  }

  private ofPlain(value: object): object {
    const copy: Record<string, unknown> = {}
    for (const [key, item] of Object.entries(value)) {
      if (!key.isWellFormed()) {
        const problem = 'a key with a lone surrogate cannot be serialized together with non-JSON values'
        throw new HoldfastError('INVALID_PAYLOAD', problem)
      }
      copy[key] = this.of(item)
    }
    // msgpackr detects plain objects by their `constructor` property. A Map packs to the same bytes.
    return Object.hasOwn(copy, 'constructor') ? new Map(Object.entries(copy)) : copy
  }

  private put(leaf: Leaf): bigint {
    this.leaves.push(leaf)
    return PLACEHOLDER
  }
}

/** The MessagePack `fixext` tokens, keyed by data length. */
const FIXEXT_TOKENS: Readonly<Record<number, number>> = { 1: 0xd4, 2: 0xd5, 4: 0xd6, 8: 0xd7, 16: 0xd8 }

/** Returns the size of an extension's header in bytes. */
function headSize(length: number): number {
  if (FIXEXT_TOKENS[length] !== undefined) return 2
  return length < 0x1_00 ? 3 : length < 0x1_00_00 ? 4 : 6
}

/** Below this many bytes, a JavaScript loop copies and searches faster than a native call. */
const SHORT_RUN_BYTES = 48

/** Builds the final bytes by replacing each placeholder in the packed skeleton with its extension. */
class Assembly {
  readonly whole: Uint8Array
  private from = 0
  private to: number

  constructor(
    private readonly packed: Buffer,
    leaves: readonly Leaf[],
    reservedBytes: number,
  ) {
    let size = reservedBytes + packed.length - leaves.length * PLACEHOLDER_BYTES.length
    for (const { data } of leaves) size += headSize(data.length) + data.length
    this.whole = new Uint8Array(size)
    this.to = reservedBytes
    for (const leaf of leaves) {
      const offset = this.nextPlaceholder()
      this.put(packed, this.from, offset)
      this.putHead(leaf)
      if (typeof leaf.data === 'string') this.putText(leaf.data)
      else this.put(leaf.data, 0, leaf.data.length)
      this.from = offset + PLACEHOLDER_BYTES.length
    }
    this.put(packed, this.from, packed.length)
  }

  private nextPlaceholder(): number {
    const { packed, from } = this
    for (let at = from; at < from + SHORT_RUN_BYTES; at += 1) {
      if (packed[at] === PLACEHOLDER_BYTES[0] && packed.readBigUint64BE(at + 1) === PLACEHOLDER) return at
    }
    return packed.indexOf(PLACEHOLDER_BYTES, from + SHORT_RUN_BYTES)
  }

  private put(source: Uint8Array, from: number, end: number): void {
    if (end - from < SHORT_RUN_BYTES) {
      for (let at = from; at < end; at += 1) this.putByte(source[at] ?? 0)
      return
    }
    this.whole.set(source.subarray(from, end), this.to)
    this.to += end - from
  }

  private putHead({ kind, data: { length } }: Leaf): void {
    const fixed = FIXEXT_TOKENS[length]
    if (fixed !== undefined) this.putByte(fixed)
    else {
      const width = headSize(length) - 2
      this.putByte(width === 1 ? 0xc7 : width === 2 ? 0xc8 : 0xc9)
      for (let shift = (width - 1) * 8; shift >= 0; shift -= 8) this.putByte(length >>> shift)
    }
    this.putByte(kind)
  }

  private putText(text: string): void {
    for (let index = 0; index < text.length; index += 1) this.putByte(text.charCodeAt(index))
  }

  private putByte(byte: number): void {
    this.whole[this.to] = byte
    this.to += 1
  }
}

/** Packs one value and leaves `reservedBytes` free bytes at the start. */
function packTree(value: unknown, reservedBytes: number): Uint8Array {
  const skeleton = new Skeleton()
  const packed = packr.encode(skeleton.of(value))
  return new Assembly(packed, skeleton.leaves, reservedBytes).whole
}

/** `isMarked` must be true if the value contains a type that needs the marked format. */
export function packValue(value: unknown, isMarked: boolean): Uint8Array {
  if (!isMarked) return packTree(value, 0)
  const packed = packTree(value, 2)
  packed.set([MARK, FORM])
  return packed
}
