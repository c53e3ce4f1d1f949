/**
 * The body reader of every HTTP route. It limits the bytes of a body, and the memory that all bodies take when they are
 * parsed. An exhausted heap ends the process, so the memory is reserved before it is allocated.
 */
import { isAscii } from 'node:buffer'
import { REQUEST_BYTES_MAX } from '../heap.ts'
import { type JsonLimits, type JsonScan, scanJson } from '../values/json-text.ts'
import { type ByteLimit, readBytes } from './body-bytes.ts'
import { Refusal } from './refusal.ts'
import { type MemoryPool, Reservation } from './reservation.ts'

const DEPTH_MAX = 1_000
/** A route that stores a value holds it, the pieces of its encoding, and the joined encoding. */
const STORED_COPIES = { text: 3, objects: 3 }
/** Any other route holds the value and its source text. */
const READ_COPIES = { text: 2, objects: 1 }

/** Buffers are outside the heap, so they are counted separately. */
const BUFFERS: MemoryPool = { limit: REQUEST_BYTES_MAX, used: 0 }
const HEAP: MemoryPool = { limit: REQUEST_BYTES_MAX, used: 0 }

interface JsonOptions extends Partial<Pick<JsonLimits, 'depth' | 'acceptsNumber'>> {
  /** Default: UTF-8, with invalid bytes replaced. */
  readonly decode?: (bytes: Buffer) => string
  /** Set to false if the route does not store the value, which needs less memory. */
  readonly isStored?: boolean
  /** The status for a body that is nested too deeply. Default: 400. */
  readonly depthStatus?: number
}

interface ParsedJson extends Pick<JsonScan, 'changedNumber' | 'duplicateKey'> {
  /** Undefined if the body is not valid JSON. */
  readonly value: unknown
}

/** Calls `use` with the body, whose memory stays reserved until the call has settled. Throws a `Refusal` at a limit. */
export async function withBody<T>(
  request: Request,
  limit: ByteLimit,
  use: (body: RequestBody) => Promise<T>,
): Promise<T> {
  const [buffer, heap] = [new Reservation(BUFFERS), new Reservation(HEAP)]
  try {
    return await use(new RequestBody(await readBytes(request, limit, buffer), heap))
  } finally {
    buffer.resize(0)
    heap.resize(0)
  }
}

export class RequestBody {
  /** The decompressed bytes. Turn them into strings only through `parseText` or `parseJson`. */
  readonly bytes: Buffer
  readonly #heap: Reservation

  constructor(bytes: Buffer, heap: Reservation) {
    this.bytes = bytes
    this.#heap = heap
  }

  /** For a parser that returns strings, and limits their number. `escapePrefix` starts the format's character escapes. */
  parseText<T>(parse: (bytes: Buffer) => T, escapePrefix?: string): T {
    this.#heap.resize(STORED_COPIES.text * stringBytes(this.bytes, escapePrefix))
    return parse(this.bytes)
  }

  parseJson(options: JsonOptions = {}): ParsedJson {
    const { decode = decodeUtf8, isStored = true, depth = DEPTH_MAX, depthStatus = 400, ...checks } = options
    const copies = isStored ? STORED_COPIES : READ_COPIES
    const textBytes = copies.text * stringBytes(this.bytes, '\\u')
    this.#heap.resize(textBytes)
    const text = decode(this.bytes)
    const heapBytes = (HEAP.limit - textBytes) / copies.objects
    const scan = scanJson(text, { ...checks, depth, charBytes: 0, heapBytes })
    if (scan.exceeded === 'depth')
      throw new Refusal(depthStatus, `the body is nested deeper than ${depth} levels. Send a flatter value`, depth)
    this.#heap.resize(textBytes + copies.objects * scan.heapBytes)
    try {
      return { ...scan, value: JSON.parse(text) }
    } catch {
      return { ...scan, value: undefined }
    }
  }

  /** Parses a corrected text with the same structure, while the result of `parseJson` is still in memory. */
  reparseJson(correct: () => string): unknown {
    this.#heap.resize(2 * this.#heap.bytes)
    return JSON.parse(correct())
  }
}

/** One character beyond Latin-1 makes V8 use two bytes for every character of a string. */
function stringBytes(bytes: Buffer, escapePrefix: string | undefined): number {
  const isNarrow = isAscii(bytes) && (escapePrefix === undefined || !bytes.includes(escapePrefix))
  return bytes.length * (isNarrow ? 1 : 2)
}

const decodeUtf8 = (bytes: Buffer): string => new TextDecoder().decode(bytes)
