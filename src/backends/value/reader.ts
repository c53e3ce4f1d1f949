/**
 * Decodes the subset of MessagePack that `pack.ts` writes. Any input yields either plain data or an error. msgpackr is
 * not used here because its extensions are global: corrupt or crafted bytes could run the application's extensions or
 * create msgpackr's own types. Memory is allocated only for bytes that are present, never for a declared length.
 */
import { VALUE_DEPTH_MAX } from '../../core/values/inspection.ts'
import { KIND, LAST_UNMARKED_KIND, MARKED_KIND, readView } from './kind.ts'

const SPECIAL_NUMBERS: Readonly<Record<string, number>> = {
  '-0': -0,
  NaN: Number.NaN,
  Infinity: Number.POSITIVE_INFINITY,
  '-Infinity': Number.NEGATIVE_INFINITY,
}
/** Up to this length, a JavaScript loop decodes text faster than `Buffer.toString`. */
const SHORT_TEXT_BYTES = 16

function corrupt(problem: string): never {
  throw new TypeError(problem)
}

export class Reader {
  private readonly bytes: Buffer
  private readonly view: DataView
  private offset: number

  constructor(
    payload: Uint8Array,
    private readonly isMarked: boolean,
  ) {
    const { buffer, byteOffset, byteLength } = payload
    this.bytes = Buffer.from(buffer, byteOffset, byteLength)
    this.view = new DataView(buffer, byteOffset, byteLength)
    // A marked value starts with two bytes: the marker and the format version.
    this.offset = isMarked ? 2 : 0
  }

  /** Decodes the value. Throws if any bytes follow it. */
  readAll(): unknown {
    const value = this.read(0)
    if (this.offset !== this.bytes.length) corrupt('unexpected bytes after the value')
    return value
  }

  /** Decodes one value. The tokens are listed in https://github.com/msgpack/msgpack/blob/master/spec.md#formats */
  private read(depth: number): unknown {
    const token = this.view.getUint8(this.offset)
    this.offset += 1
    // The "fix" formats store a small number or length in the low bits of the token.
    if (token < 0x80) return token // positive fixint
    if (token < 0x90) return this.readObject(token & 0x0f, depth) // fixmap
    if (token < 0xa0) return this.readArray(token & 0x0f, depth) // fixarray
    if (token < 0xc0) return this.readText(token & 0x1f) // fixstr
    if (token >= 0xe0) return token - 0x100 // negative fixint
    switch (token) {
      case 0xc0:
        return null
      case 0xc2:
        return false
      case 0xc3:
        return true
      case 0xd9: // str 8, 16 and 32
      case 0xda:
      case 0xdb:
        return this.readText(this.readLength(token - 0xd9))
      case 0xdc: // array 16 and 32
      case 0xdd:
        return this.readArray(this.readLength(token - 0xdb), depth)
      case 0xde: // map 16 and 32
      case 0xdf:
        return this.readObject(this.readLength(token - 0xdd), depth)
      case 0xc7: // ext 8, 16 and 32
      case 0xc8:
      case 0xc9:
        return this.readExtension(this.readLength(token - 0xc7), depth)
      default:
        // 0xd4 to 0xd8 are fixext 1, 2, 4, 8 and 16.
        return token >= 0xd4 ? this.readExtension(1 << (token - 0xd4), depth) : this.readNumber(token)
    }
  }

  private readNumber(token: number): number {
    const { view } = this
    switch (token) {
      case 0xcb:
        return view.getFloat64(this.consume(8))
      case 0xcc:
        return view.getUint8(this.consume(1))
      case 0xcd:
        return view.getUint16(this.consume(2))
      case 0xce:
        return view.getUint32(this.consume(4))
      case 0xcf:
        return Number(view.getBigUint64(this.consume(8)))
      case 0xd0:
        return view.getInt8(this.consume(1))
      case 0xd1:
        return view.getInt16(this.consume(2))
      case 0xd2:
        return view.getInt32(this.consume(4))
      case 0xd3:
        return Number(view.getBigInt64(this.consume(8)))
      default:
        return corrupt(`unknown type byte ${token}`)
    }
  }

  /** Reads a length field of `2 ** sizeLog2` bytes. */
  private readLength(sizeLog2: number): number {
    const start = this.consume(1 << sizeLog2)
    if (sizeLog2 === 0) return this.view.getUint8(start)
    return sizeLog2 === 1 ? this.view.getUint16(start) : this.view.getUint32(start)
  }

  /** Consumes `count` bytes and returns their offset. Throws if the input is too short. */
  private consume(count: number): number {
    const from = this.offset
    this.offset += count
    if (this.offset > this.bytes.length) corrupt('the value is truncated')
    return from
  }

  private readText(length: number): string {
    const from = this.consume(length)
    if (length > SHORT_TEXT_BYTES) return this.bytes.toString('utf8', from, this.offset)
    let text = ''
    for (let index = from; index < this.offset; index += 1) {
      const unit = this.bytes[index] ?? 0
      if (unit > 0x7f) return this.bytes.toString('utf8', from, this.offset)
      text += String.fromCharCode(unit)
    }
    return text
  }

  /** Each item takes at least one byte, so a count above the remaining bytes cannot be valid. */
  private checkContainer(depth: number, itemCount: number): void {
    if (depth >= VALUE_DEPTH_MAX) corrupt('the value exceeds the nesting limit')
    if (itemCount > this.bytes.length - this.offset) corrupt('the value is truncated')
  }

  private readArray(length: number, depth: number): unknown[] {
    this.checkContainer(depth, length)
    const items: unknown[] = []
    for (let index = 0; index < length; index += 1) items.push(this.read(depth + 1))
    return items
  }

  private readObject(length: number, depth: number): object {
    this.checkContainer(depth, length * 2)
    const value: Record<string, unknown> = {}
    for (let index = 0; index < length; index += 1) {
      // Reading at the maximum depth rejects a key that is an array or an object.
      const key = this.read(VALUE_DEPTH_MAX)
      if (typeof key !== 'string' || key === '__proto__') corrupt('invalid object key')
      value[key] = this.read(depth + 1)
    }
    return value
  }

  private readExtension(length: number, depth: number): unknown {
    const kind = this.bytes[this.consume(1)] ?? 0
    const from = this.consume(length)
    const data = this.bytes.subarray(from, this.offset)
    if (kind <= LAST_UNMARKED_KIND) return readUnmarkedExtension(kind, data)
    if (!this.isMarked) corrupt(`unknown extension type ${kind}`)
    switch (kind) {
      case MARKED_KIND.map:
        return new Map(pairs(this.readNestedArray(from, depth)))
      case MARKED_KIND.set:
        return new Set(this.readNestedArray(from, depth))
      case MARKED_KIND.url:
        return new URL(data.toString())
      case MARKED_KIND.arrayBuffer:
        return new Uint8Array(data).buffer
      default:
        return readView(kind, data) ?? corrupt(`unknown extension type ${kind}`)
    }
  }

  /** Decodes the array inside a Map or Set extension. */
  private readNestedArray(from: number, depth: number): readonly unknown[] {
    const end = this.offset
    this.offset = from
    const items = this.read(depth)
    if (!Array.isArray(items) || this.offset !== end) corrupt('a Map or Set extension does not contain an array')
    return items
  }
}

function* pairs(items: readonly unknown[]): Generator<readonly [unknown, unknown]> {
  if (items.length % 2 !== 0) corrupt('a Map key has no value')
  for (let index = 0; index < items.length; index += 2) yield [items[index], items[index + 1]]
}

function readUnmarkedExtension(kind: number, data: Buffer): unknown {
  switch (kind) {
    case KIND.undefined:
      return undefined
    case KIND.date: {
      const date = new Date(Number(data.toString('latin1')))
      return Number.isNaN(date.getTime()) ? corrupt('invalid date') : date
    }
    case KIND.bigint:
      return BigInt(data.toString('latin1'))
    case KIND.bytes:
      return new Uint8Array(data)
    case KIND.buffer:
      return Buffer.from(data)
    case KIND.number:
      return SPECIAL_NUMBERS[data.toString('latin1')] ?? corrupt('invalid number')
    case KIND.utf16:
      return data.toString('utf16le')
    default:
      return corrupt(`unknown extension type ${kind}`)
  }
}
