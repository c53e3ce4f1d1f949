/**
 * Decodes the subset of MessagePack that `pack.ts` writes. Any input yields either plain data or an error. msgpackr is
 * not used here because its extensions are global: corrupt or crafted bytes could run the application's extensions or
 * create msgpackr's own types. Memory is allocated only for bytes that are present, never for a declared length.
 */
import { KIND, LAST_OLD_KIND, MARKED_KIND, readView } from './kind.ts'

const NUMBERS: Readonly<Record<string, number>> = {
  '-0': -0,
  NaN: Number.NaN,
  Infinity: Number.POSITIVE_INFINITY,
  '-Infinity': Number.NEGATIVE_INFINITY,
}
/** Up to this length, a JavaScript loop decodes text faster than `Buffer.toString`. */
const SHORT_TEXT = 16

function damaged(problem: string): never {
  throw new TypeError(problem)
}

export interface ReaderOptions {
  /** The maximum nesting depth. */
  readonly depthMax: number
  /** The offset at which the MessagePack data starts. */
  readonly start: number
  readonly isMarked: boolean
}

export class Reader {
  private readonly bytes: Buffer
  private readonly view: DataView
  private readonly depthMax: number
  private readonly isMarked: boolean
  private at: number

  constructor(payload: Uint8Array, { depthMax, start, isMarked }: ReaderOptions) {
    const { buffer, byteOffset, byteLength } = payload
    this.bytes = Buffer.from(buffer, byteOffset, byteLength)
    this.view = new DataView(buffer, byteOffset, byteLength)
    this.depthMax = depthMax
    this.isMarked = isMarked
    this.at = start
  }

  /** Decodes the value. Throws if any bytes follow it. */
  whole(): unknown {
    const value = this.read(0)
    if (this.at !== this.bytes.length) damaged('unexpected bytes after the value')
    return value
  }

  private read(depth: number): unknown {
    const token = this.view.getUint8(this.at)
    this.at += 1
    if (token < 0x80) return token
    if (token < 0x90) return this.readObject(token & 0x0f, depth)
    if (token < 0xa0) return this.readArray(token & 0x0f, depth)
    if (token < 0xc0) return this.readText(token & 0x1f)
    if (token >= 0xe0) return token - 0x100
    switch (token) {
      case 0xc0:
        return null
      case 0xc2:
        return false
      case 0xc3:
        return true
      case 0xd9:
      case 0xda:
      case 0xdb:
        return this.readText(this.readLength(token - 0xd9))
      case 0xdc:
      case 0xdd:
        return this.readArray(this.readLength(token - 0xdb), depth)
      case 0xde:
      case 0xdf:
        return this.readObject(this.readLength(token - 0xdd), depth)
      case 0xc7:
      case 0xc8:
      case 0xc9:
        return this.readExtension(this.readLength(token - 0xc7), depth)
      default:
        return token >= 0xd4 ? this.readExtension(1 << (token - 0xd4), depth) : this.readNumber(token)
    }
  }

  private readNumber(token: number): number {
    const { view, at } = this
    switch (token) {
      case 0xcb:
        this.at += 8
        return view.getFloat64(at)
      case 0xcc:
        this.at += 1
        return view.getUint8(at)
      case 0xcd:
        this.at += 2
        return view.getUint16(at)
      case 0xce:
        this.at += 4
        return view.getUint32(at)
      case 0xcf:
        this.at += 8
        return Number(view.getBigUint64(at))
      case 0xd0:
        this.at += 1
        return view.getInt8(at)
      case 0xd1:
        this.at += 2
        return view.getInt16(at)
      case 0xd2:
        this.at += 4
        return view.getInt32(at)
      case 0xd3:
        this.at += 8
        return Number(view.getBigInt64(at))
      default:
        return damaged(`unknown type byte ${token}`)
    }
  }

  /** Reads a length of 1, 2 or 4 bytes. */
  private readLength(size: number): number {
    const { view, at } = this
    this.at += 1 << size
    return size === 0 ? view.getUint8(at) : size === 1 ? view.getUint16(at) : view.getUint32(at)
  }

  /** Consumes `count` bytes and returns their offset. Throws if the input is too short. */
  private take(count: number): number {
    const from = this.at
    this.at += count
    if (this.at > this.bytes.length) damaged('the value is truncated')
    return from
  }

  private readText(length: number): string {
    const from = this.take(length)
    if (length > SHORT_TEXT) return this.bytes.toString('utf8', from, this.at)
    let text = ''
    for (let index = from; index < this.at; index += 1) {
      const unit = this.bytes[index] ?? 0
      if (unit > 0x7f) return this.bytes.toString('utf8', from, this.at)
      text += String.fromCharCode(unit)
    }
    return text
  }

  private enter(depth: number, parts: number): void {
    if (depth >= this.depthMax) damaged('the value exceeds the nesting limit')
    if (parts > this.bytes.length - this.at) damaged('the value is truncated')
  }

  private readArray(length: number, depth: number): unknown[] {
    this.enter(depth, length)
    const items: unknown[] = []
    for (let index = 0; index < length; index += 1) items.push(this.read(depth + 1))
    return items
  }

  private readObject(length: number, depth: number): object {
    this.enter(depth, length * 2)
    const value: Record<string, unknown> = {}
    for (let index = 0; index < length; index += 1) {
      const key = this.read(this.depthMax)
      if (typeof key !== 'string' || key === '__proto__') damaged('invalid object key')
      value[key] = this.read(depth + 1)
    }
    return value
  }

  private readExtension(length: number, depth: number): unknown {
    const kind = this.bytes[this.take(1)] ?? 0
    const from = this.take(length)
    const part = this.bytes.subarray(from, this.at)
    if (kind <= LAST_OLD_KIND) return readOld(kind, part)
    if (!this.isMarked) damaged(`unknown extension type ${kind}`)
    switch (kind) {
      case MARKED_KIND.map:
        return new Map(pairs(this.readInside(from, depth)))
      case MARKED_KIND.set:
        return new Set(this.readInside(from, depth))
      case MARKED_KIND.url:
        return new URL(part.toString())
      case MARKED_KIND.arrayBuffer:
        return new Uint8Array(part).buffer
      default:
        return readView(kind, part) ?? damaged(`unknown extension type ${kind}`)
    }
  }

  /** Decodes the array inside a Map or Set extension. */
  private readInside(from: number, depth: number): readonly unknown[] {
    const end = this.at
    this.at = from
    const items = this.read(depth)
    if (!Array.isArray(items) || this.at !== end) damaged('a Map or Set extension does not contain an array')
    return items
  }
}

function* pairs(items: readonly unknown[]): Generator<readonly [unknown, unknown]> {
  if (items.length % 2 !== 0) damaged('a Map key has no value')
  for (let index = 0; index < items.length; index += 2) yield [items[index], items[index + 1]]
}

function readOld(kind: number, part: Buffer): unknown {
  switch (kind) {
    case KIND.undefined:
      return undefined
    case KIND.date: {
      const date = new Date(Number(part.toString('latin1')))
      return Number.isNaN(date.getTime()) ? damaged('invalid date') : date
    }
    case KIND.bigint:
      return BigInt(part.toString('latin1'))
    case KIND.bytes:
      return new Uint8Array(part)
    case KIND.buffer:
      return Buffer.from(part)
    case KIND.number:
      return NUMBERS[part.toString('latin1')] ?? damaged('invalid number')
    case KIND.utf16:
      return part.toString('utf16le')
    default:
      return damaged(`unknown extension type ${kind}`)
  }
}
