/** Reads the JSON body of a write. Rejects it if parsing would change a value or could exhaust the heap. */
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { JSON_INPUT_BYTES_MAX } from '../../core/heap.ts'
import { BODY_FORM_HEADER } from '../../core/http.ts'
import { DUPLICATE_KEY, describeChange, isExactNumber, type JsonScan, scanJson } from '../../core/values/json-text.ts'
import { decodeUnicode } from '../../core/values/unicode-text.ts'

type Body = Readonly<Record<string, unknown>>

/** `bodyBytesMax` limits a new job's input to 1 MiB by default. This leaves room for a higher limit and for JSON overhead. */
const BODY_BYTES_MAX = 16 * 1024 * 1024
/** Routes walk the body recursively. A job input has at most 64 levels, and a Map takes three levels in JSON. */
const BODY_DEPTH_MAX = 256

export const RAW_BODY_FIX = "mount the dashboard before the body parser, or keep the body's bytes in rawBody"

/** The estimated size of the parsed bodies of all requests in progress. */
let heapBytesInUse = 0

/** True if the application's body parser consumed the body, and a framework adapter serialized it again. */
export const wasParsedBefore = ({ headers }: Request): boolean => headers.get(BODY_FORM_HEADER) === 'parsed'

/** Calls `use` with the parsed body, which counts against the process's memory limit until the call has settled. */
export async function withJsonBody<T>(request: Request, use: (body: Body) => Promise<T>): Promise<T> {
  const { body, heapBytes } = parseBody(await readBytes(request), request)
  heapBytesInUse += heapBytes
  try {
    return await use(body)
  } finally {
    heapBytesInUse -= heapBytes
  }
}

/** Buffers are outside the heap, so bodies that are still arriving cannot fill it. */
async function readBytes({ body }: Request): Promise<Buffer> {
  const chunks: Uint8Array[] = []
  let bytes = 0
  for await (const chunk of body ?? []) {
    bytes += chunk.byteLength
    if (bytes > BODY_BYTES_MAX) throw tooLarge(`exceeds the limit of ${BODY_BYTES_MAX} bytes`, BODY_BYTES_MAX)
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}

const tooLarge = (problem: string, limit: number): HoldfastError =>
  new HoldfastError('PAYLOAD_TOO_LARGE', `the request body ${problem}; store the data elsewhere and send a reference`, {
    details: { field: 'body', limit },
  })

function parseBody(bytes: Buffer, request: Request): { readonly body: Body; readonly heapBytes: number } {
  if (bytes.length === 0) return { body: {}, heapBytes: 0 }
  const text = decodeBody(bytes, request.headers)
  const isRebuilt = wasParsedBefore(request)
  const acceptsNumber = (number: string): boolean =>
    isExactNumber(number) && (!isRebuilt || Math.abs(Number(number)) <= Number.MAX_SAFE_INTEGER)
  const scan = scanJson(text, { depth: BODY_DEPTH_MAX, heapBytes: JSON_INPUT_BYTES_MAX, acceptsNumber })
  requireCapacity(scan)
  const body = parseObject(text)
  if (scan.duplicateKey !== null) throw invalidArgument(scan.duplicateKey || 'body', DUPLICATE_KEY)
  if (scan.changedNumber === null) return { body, heapBytes: scan.heapBytes }
  const problem = isRebuilt
    ? `the application's body parser may have rounded this number, which is beyond 2^53; pass it as a quoted string, or ${RAW_BODY_FIX}`
    : describeChange(scan.changedNumber.text)
  throw invalidArgument(scan.changedNumber.path || 'body', problem)
}

function decodeBody(bytes: Buffer, headers: Headers): string {
  const type = headers.get('content-type') ?? ''
  if (!/^application\/json\b/i.test(type)) throw invalidArgument('content-type', 'expected application/json')
  const wasDecoded = headers.has(BODY_FORM_HEADER)
  const charset = /;\s*charset\s*=\s*"?([\w.:-]{1,40})/i.exec(type)?.[1] ?? 'utf-8'
  // Some clients name a default charset whatever they send, so the name is not a safe way to decode the body.
  if (!/^utf-?(?:8|16)/i.test(charset) && bytes.some((byte) => byte > 0x7f))
    throw invalidArgument('content-type', `the charset ${charset} is not supported; send UTF-8 with charset=utf-8`)
  const text = decodeUnicode(bytes)
  if (text === null) throw invalidArgument('body', 'the text is not valid UTF-8; encode the body as UTF-8')
  if (wasDecoded && text.includes('\ufffd'))
    throw invalidArgument(
      'body',
      `it contains U+FFFD, with which the application's body parser replaces invalid bytes; encode the body as UTF-8. To send that character, ${RAW_BODY_FIX}`,
    )
  return text
}

function requireCapacity({ exceeded, heapBytes }: JsonScan): void {
  if (exceeded === 'depth')
    throw invalidArgument('body', `it is nested deeper than ${BODY_DEPTH_MAX} levels; send a flatter value`)
  const limit = JSON_INPUT_BYTES_MAX
  if (exceeded === 'heapBytes') throw tooLarge(`would take more than ${limit} bytes of memory when parsed`, limit)
  if (heapBytesInUse + heapBytes <= limit) return
  const message = `the requests in progress would take more than ${limit} bytes of memory; send this request again later`
  throw new HoldfastError('OVERLOADED', message, { details: { field: 'body', limit } })
}

function parseObject(text: string): Body {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch {
    throw invalidArgument('body', 'expected valid JSON')
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw invalidArgument('body', 'expected an object')
  return value as Body
}
