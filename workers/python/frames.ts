/**
 * The messages between a handler process and `host.py`. A frame has two 32-bit lengths, a JSON head and a binary body.
 * In the head, `{ [MARK]: [kind, ...] }` stands for a value that JSON cannot hold: a number as text, or a range of the body.
 */
import { randomUUID } from 'node:crypto'
import type { Readable, Writable } from 'node:stream'

/** Random, so that no input or output can contain it. */
export const MARK = randomUUID()

const LENGTHS_BYTES = 8
/** By NumPy's names for their types. */
const VECTORS = {
  ...{ u1: Uint8Array, u2: Uint16Array, u4: Uint32Array, u8: BigUint64Array, f4: Float32Array, f8: Float64Array },
  ...{ i1: Int8Array, i2: Int16Array, i4: Int32Array, i8: BigInt64Array },
}
const VECTOR_ENTRIES = [...Object.entries(VECTORS), ['u1', Uint8ClampedArray], ['u1', DataView]] as const

type Marked = readonly ['int' | 'float', text: string] | readonly ['floats' | keyof typeof VECTORS, number, number]

export class FrameWriter {
  readonly #parts: Uint8Array[] = []
  #length = 0

  /** Returns the value for the head. Throws a permanent error that names the path of a value that Python cannot get. */
  encode(value: unknown, path: string): unknown {
    if (value == null || typeof value === 'string' || typeof value === 'boolean') return value
    if (typeof value === 'bigint') return { [MARK]: ['int', String(value)] }
    if (typeof value === 'number') {
      if (Object.is(value, -0)) return { [MARK]: ['float', '-0'] }
      return Math.abs(value) <= Number.MAX_SAFE_INTEGER ? value : { [MARK]: ['float', String(value)] }
    }
    if (Array.isArray(value)) return value.map((item, index) => this.encode(item, `${path}[${index}]`))
    if ([Object.prototype, null].includes(Object.getPrototypeOf(value)))
      return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, this.encode(item, `${path}.${key}`)]))
    const view = value instanceof ArrayBuffer ? new Uint8Array(value) : value
    const [kind] = VECTOR_ENTRIES.find(([, type]) => view instanceof type) ?? []
    if (kind === undefined || !ArrayBuffer.isView(view)) {
      const fix = 'Use JSON values, BigInts, bytes or typed arrays'
      const message = `${path}: Python cannot receive the type ${Object(value).constructor?.name}. ${fix}`
      throw Object.assign(new TypeError(message), { permanent: true })
    }
    this.#parts.push(new Uint8Array(view.buffer, view.byteOffset, view.byteLength))
    this.#length += view.byteLength
    return { [MARK]: [kind, this.#length - view.byteLength, this.#length] }
  }

  write(pipe: Writable, message: object): void {
    const head = Buffer.from(JSON.stringify(message))
    const lengths = Buffer.alloc(LENGTHS_BYTES)
    lengths.writeUInt32LE(head.length, 0)
    lengths.writeUInt32LE(this.#length, 4)
    pipe.cork()
    for (const part of [lengths, head, ...this.#parts]) pipe.write(part)
    pipe.uncork()
  }
}

function decodeMarked([kind, start, end]: Marked, body: Buffer): unknown {
  if (kind === 'int') return BigInt(start)
  if (kind === 'float') return Number(start)
  // A copy, because a typed array must be aligned, and a view would take the whole frame to the worker.
  const { buffer } = new Uint8Array(body.subarray(Number(start), end))
  if (kind === 'floats') return Array.from(new Float64Array(buffer))
  return kind === 'u1' ? Buffer.from(buffer) : new VECTORS[kind](buffer)
}

function decode(value: unknown, body: Buffer): unknown {
  if (typeof value !== 'object' || value === null) return value
  const fields = value as Record<string, unknown>
  if (MARK in fields) return decodeMarked(fields[MARK] as Marked, body)
  for (const key of Object.keys(fields)) fields[key] = decode(fields[key], body)
  return fields
}

export function readFrames(pipe: Readable, onMessage: (message: unknown) => void): void {
  let chunks: Buffer[] = []
  let missingBytes = LENGTHS_BYTES
  pipe.on('data', (chunk: Buffer) => {
    chunks.push(chunk)
    missingBytes -= chunk.length
    if (missingBytes > 0) return
    let rest = Buffer.concat(chunks)
    while (missingBytes <= 0) {
      const bodyAt = LENGTHS_BYTES + rest.readUInt32LE(0)
      const end = bodyAt + rest.readUInt32LE(4)
      missingBytes = end - rest.length
      if (missingBytes > 0) break
      onMessage(decode(JSON.parse(rest.toString('utf8', LENGTHS_BYTES, bodyAt)), rest.subarray(bodyAt, end)))
      rest = rest.subarray(end)
      missingBytes = LENGTHS_BYTES - rest.length
    }
    chunks = [rest]
  })
}
