/** Reads the JSON body of a write. Rejects it if parsing would change a value or could exhaust the heap. */
import { type ErrorCode, HoldfastError, invalidArgument } from '../../core/errors.ts'
import { BODY_FORM_HEADER } from '../../core/http/conventions.ts'
import { Refusal } from '../../core/http/refusal.ts'
import { type RequestBody, withBody } from '../../core/http/request-body.ts'
import { DUPLICATE_KEY, describeChange, isExactNumber } from '../../core/values/json-text.ts'
import { decodeUnicode } from '../../core/values/unicode-text.ts'

type Body = Readonly<Record<string, unknown>>

/** `bodyBytesMax` limits a new job's input to 1 MiB by default. This leaves room for a higher limit and for JSON overhead. */
const BODY_BYTES_MAX = 16 * 1024 * 1024
/** Routes walk the body recursively. A job input has at most 64 levels, and a Map takes three levels in JSON. */
const BODY_DEPTH_MAX = 256

export const RAW_BODY_FIX = "mount the dashboard before the body parser, or keep the body's bytes in rawBody"

const CODE_BY_STATUS: Readonly<Record<number, ErrorCode>> = { 413: 'PAYLOAD_TOO_LARGE', 503: 'OVERLOADED' }

/** True if the application's body parser consumed the body, and a framework adapter serialized it again. */
export const wasParsedBefore = ({ headers }: Request): boolean => headers.get(BODY_FORM_HEADER) === 'parsed'

/** Calls `use` with the parsed body, which counts against the process's memory limit until the call has settled. */
export async function withJsonBody<T>(request: Request, use: (body: Body) => Promise<T>): Promise<T> {
  try {
    return await withBody(request, { bytesMax: BODY_BYTES_MAX }, (sent) => use(parseBody(sent, request)))
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const { status, message, limit } = error
    const details = { field: 'body', ...(limit !== undefined && { limit }) }
    throw new HoldfastError(CODE_BY_STATUS[status] ?? 'INVALID_ARGUMENT', message, { details })
  }
}

function parseBody(sent: RequestBody, request: Request): Body {
  if (sent.bytes.length === 0) return {}
  const decode = (bytes: Buffer): string => decodeBody(bytes, request.headers)
  const isRebuilt = wasParsedBefore(request)
  const acceptsNumber = (number: string): boolean =>
    isExactNumber(number) && (!isRebuilt || Math.abs(Number(number)) <= Number.MAX_SAFE_INTEGER)
  const { value, ...scan } = sent.parseJson({ decode, depth: BODY_DEPTH_MAX, acceptsNumber })
  const body = requireObject(value)
  if (scan.duplicateKey !== null) throw invalidArgument(scan.duplicateKey || 'body', DUPLICATE_KEY)
  if (scan.changedNumber === null) return body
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

function requireObject(value: unknown): Body {
  if (value === undefined) throw invalidArgument('body', 'expected valid JSON')
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw invalidArgument('body', 'expected an object')
  return value as Body
}
