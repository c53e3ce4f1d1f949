/** Reads the body of a callback up to a size limit, and converts it to a value by its content type. */
import { gunzipSync } from 'node:zlib'
import { BODY_FORM_HEADER } from '../core/http.ts'
import { isIntegerText, scanJson } from '../core/values/json-text.ts'
import { Refusal } from './refusal.ts'

const JSON_TYPE = /[/+]json$/
const TEXT_TYPE = /^text\/|[/+]xml$/
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g
const JSON_LIMITS = { depth: 1_000, heapBytes: 512 * 1024 * 1024 }

const tooLarge = (limit: number): Refusal =>
  new Refusal(413, `the body exceeds the limit of ${limit} bytes. Send less, or raise payloadBytesMax`)

const consumed = (): Refusal =>
  new Refusal(500, 'a body parser has consumed or changed the body. Mount callbackHandler before the parser')

/** Returns the decompressed body. Stops reading at the limit, whatever `content-length` says. */
export async function readBody({ body, bodyUsed, headers }: Request, limit: number): Promise<Buffer> {
  const declaredBytes = Number(headers.get('content-length') ?? Number.NaN)
  if (declaredBytes > limit) throw tooLarge(limit)
  // A body parser turns an empty body into `{}`.
  if (declaredBytes === 0) return Buffer.alloc(0)
  if (bodyUsed) throw consumed()
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of body ?? []) {
    size += chunk.byteLength
    if (size > limit) throw tooLarge(limit)
    chunks.push(chunk)
  }
  const isExpected = declaredBytes > 0 || (headers.has('transfer-encoding') && headers.has('content-type'))
  if (size === 0 && isExpected) throw consumed()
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

export async function parseBody(bytes: Buffer, headers: Headers): Promise<unknown> {
  if (bytes.length === 0) return null
  try {
    return await parseByType(bytes, headers.get('content-type') ?? '', headers.get(BODY_FORM_HEADER))
  } catch (error) {
    // The parser's own message would copy a part of the body into the log.
    throw error instanceof Refusal ? error : new Refusal(400, 'the body does not match its content type or charset')
  }
}

/** `form` is set if a body parser has read the request, and the adapter has rebuilt the body. */
async function parseByType(bytes: Buffer, contentType: string, form: string | null): Promise<unknown> {
  const type = contentType.replace(/;.*/s, '').trim().toLowerCase()
  if (type === 'multipart/form-data') {
    if (form !== null) throw consumed()
    return parseMultipart(bytes, contentType)
  }
  const charset = form === null ? charsetOf(bytes, contentType) : 'utf-8'
  const decode = (text: Buffer): string => new TextDecoder(charset, { fatal: true }).decode(text)
  if (form === 'parsed' || JSON_TYPE.test(type)) return parseJson(decode(bytes), form === 'parsed')
  if (type === 'application/x-www-form-urlencoded') return parseForm(bytes, decode)
  return TEXT_TYPE.test(type) ? decode(bytes) : bytes
}

function charsetOf(bytes: Buffer, contentType: string): string {
  const start = bytes.toString('hex', 0, 3)
  if (start === 'efbbbf') return 'utf-8'
  if (start.startsWith('fffe')) return 'utf-16le'
  if (start.startsWith('feff')) return 'utf-16be'
  return /;\s*charset="?([\w-]+)/i.exec(contentType)?.[1] ?? 'utf-8'
}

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

/** `URLSearchParams` would ignore the charset, and replace the bytes that are not UTF-8. */
function parseForm(bytes: Buffer, decode: (text: Buffer) => string): unknown {
  const toByte = (_: string, hex: string): string => String.fromCharCode(Number.parseInt(hex, 16))
  const read = (part: string): string =>
    decode(Buffer.from(part.replaceAll('+', ' ').replace(/%([\da-f]{2})/gi, toByte), 'latin1'))
  const fields = bytes.toString('latin1').matchAll(/(?=[^&])([^&=]*)=?([^&]*)/g)
  return groupFields(Array.from(fields, ([, name = '', value = '']) => [read(name), read(value)]))
}

async function parseMultipart(bytes: Buffer, contentType: string): Promise<unknown> {
  const form = await new Response(new Uint8Array(bytes), { headers: { 'content-type': contentType } }).formData()
  const fields: [string, unknown][] = []
  for (const [name, value] of form) {
    if (typeof value === 'string') fields.push([name, value])
    else fields.push([name, { name: value.name, type: value.type, bytes: Buffer.from(await value.arrayBuffer()) }])
  }
  return groupFields(fields)
}

/** A repeated field becomes an array. */
function groupFields(fields: readonly (readonly [string, unknown])[]): Record<string, unknown> {
  const groups = new Map<string, unknown[]>()
  for (const [name, value] of fields) {
    const values = groups.get(name) ?? []
    values.push(value)
    groups.set(name, values)
  }
  return Object.fromEntries(Array.from(groups, ([name, values]) => [name, values.length === 1 ? values[0] : values]))
}
