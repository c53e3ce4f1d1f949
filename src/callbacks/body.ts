/** Reads the body of a callback up to a size limit, and converts it to a value by its content type. */
import { gunzipSync } from 'node:zlib'
import { BODY_FORM_HEADER } from '../core/http.ts'
import { isIntegerText, scanJson } from '../core/values/json-text.ts'
import { type Charsets, charsetOf, decode, utf8BeforeLatin, xmlCharsetOf } from './charset.ts'
import { parseMultipart, parseUrlEncoded } from './form.ts'
import { Refusal } from './refusal.ts'

const JSON_TYPE = /[/+]json$/
const TEXT_TYPE = /^text\/|[/+]xml$/
const OTHER_CHARSET = /("_?charset_?":"|^<\?xml[^>]*encoding=["'])(?!utf)/i
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g
const JSON_LIMITS = { depth: 1_000, heapBytes: 512 * 1024 * 1024 }

const tooLarge = (limit: number): Refusal =>
  new Refusal(413, `the body exceeds the limit of ${limit} bytes. Send less, or raise bodyBytesMax in connect()`)

const consumed = (): Refusal =>
  new Refusal(500, 'a body parser has consumed or changed the body. Mount callbackHandler before the parser')

/** Returns the decompressed body. Stops reading at the limit, whatever `content-length` says. */
export async function readBody({ body, bodyUsed, headers }: Request, limit: number): Promise<Buffer> {
  const declaredBytes = Number(headers.get('content-length') ?? Number.NaN)
  if (declaredBytes > limit) throw tooLarge(limit)
  // A body parser turns an empty body into `{}`.
  if (declaredBytes === 0) return Buffer.alloc(0)
  if (bodyUsed || headers.get(BODY_FORM_HEADER) === 'lost') throw consumed()
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of body ?? []) {
    size += chunk.byteLength
    if (size > limit) throw tooLarge(limit)
    chunks.push(chunk)
  }
  if (size === 0 && declaredBytes > 0) throw consumed()
  return decompress(Buffer.concat(chunks), headers, limit)
}

function decompress(bytes: Buffer, headers: Headers, limit: number): Buffer {
  const encoding = headers.get('content-encoding')?.toLowerCase() ?? ''
  if (/deflate|br|zstd|compress/.test(encoding) && !headers.has(BODY_FORM_HEADER))
    throw new Refusal(415, 'the content encoding is not supported. Send the body uncompressed or with gzip')
  // A body parser decompresses the body but leaves the header, so the first bytes decide.
  if (!encoding.includes('gzip') || bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes
  try {
    return gunzipSync(bytes, { maxOutputLength: limit })
  } catch (error) {
    const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'
    throw isTooLarge ? tooLarge(limit) : new Refusal(400, 'the body is not valid gzip')
  }
}

export function parseBody(bytes: Buffer, headers: Headers): unknown {
  if (bytes.length === 0) return null
  try {
    return parseByType(bytes, headers.get('content-type') ?? '', headers.get(BODY_FORM_HEADER))
  } catch (error) {
    // The parser's own message would copy a part of the body into the log.
    throw error instanceof Refusal ? error : new Refusal(400, 'the body does not match its content type or charset')
  }
}

/** `form` is set if a body parser has read the request, and the adapter has rebuilt the body. */
function parseByType(bytes: Buffer, contentType: string, form: string | null): unknown {
  const type = contentType.replace(/;.*/s, '').trim().toLowerCase()
  if (type === 'multipart/form-data') {
    if (form !== null) throw consumed()
    return parseMultipart(bytes, contentType)
  }
  const label = form === null ? charsetOf(bytes, contentType) : 'utf-8'
  const isJson = JSON_TYPE.test(type)
  if (form !== null && !isJson && wasMisread(bytes.toString())) throw consumed()
  const read = (charsets: Charsets): string => decode([bytes], charsets).join('')
  if (form === 'parsed' || isJson) return parseJson(read(utf8BeforeLatin(label)), form === 'parsed')
  if (type === 'application/x-www-form-urlencoded') return parseUrlEncoded(bytes, label)
  if (!TEXT_TYPE.test(type)) return bytes
  const declared = xmlCharsetOf(bytes)
  return read(label === undefined ? utf8BeforeLatin(declared) : [label, declared])
}

/** A body parser ignores a charset that the body names. It replaces the bytes that are not UTF-8, or leaves them escaped. */
const wasMisread = (text: string): boolean => OTHER_CHARSET.test(text) && /\ufffd|%[89a-f][\da-f]/i.test(text)

const fitsNumber = (text: string): boolean => !isIntegerText(text) || Number.isSafeInteger(Number(text))

/** A 64-bit id becomes a string. Rounding would corrupt it, and the sender cannot react to a rejection. */
function parseJson(text: string, isRebuilt: boolean): unknown {
  const { exceeded, changedNumber } = scanJson(text, { ...JSON_LIMITS, acceptsNumber: fitsNumber })
  if (exceeded !== null) throw new Refusal(413, 'the JSON body is nested too deeply or has too many values')
  const value: unknown = JSON.parse(text)
  if (changedNumber === null) return value
  if (isRebuilt) throw consumed()
  return JSON.parse(text.replace(STRING_OR_NUMBER, (token) => (fitsNumber(token) ? token : `"${token}"`)))
}
