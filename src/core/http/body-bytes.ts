/** Receives and decompresses the bytes of a request body. Routes use `withBody`, which also limits parsing. */
import { gunzipSync } from 'node:zlib'
import { BODY_FORM_HEADER } from './conventions.ts'
import { Refusal } from './refusal.ts'
import type { Reservation } from './reservation.ts'

export interface ByteLimit {
  readonly bytesMax: number
  /** The option of `connect()` that sets the limit, if any. */
  readonly option?: string
}

function tooLarge({ bytesMax, option }: ByteLimit): Refusal {
  const fix = option === undefined ? 'store the data elsewhere and send a reference' : `raise ${option} in connect()`
  return new Refusal(413, `the body exceeds the limit of ${bytesMax} bytes. Send less, or ${fix}`, bytesMax)
}

export const consumed = (): Refusal =>
  new Refusal(500, 'a body parser has consumed or changed the body. Mount this route before the parser')

/** Stops reading at the limit, whatever `content-length` says. */
export async function readBytes(request: Request, limit: ByteLimit, memory: Reservation): Promise<Buffer> {
  const { body, bodyUsed, headers } = request
  const declaredBytes = Number(headers.get('content-length') ?? Number.NaN)
  if (declaredBytes > limit.bytesMax) throw tooLarge(limit)
  // A body parser turns an empty body into `{}`.
  if (declaredBytes === 0) return Buffer.alloc(0)
  if (bodyUsed || headers.get(BODY_FORM_HEADER) === 'lost') throw consumed()
  const received = body ? await receive(body[Symbol.asyncIterator](), limit, memory) : Buffer.alloc(0)
  if (received.length === 0 && declaredBytes > 0) throw consumed()
  const bytes = decompress(received, headers, limit)
  memory.resize(bytes.length)
  return bytes
}

/** Copies each chunk at once, because a retained chunk takes about 100 bytes of heap even if it holds one byte. */
async function receive(chunks: AsyncIterator<Uint8Array>, limit: ByteLimit, memory: Reservation): Promise<Buffer> {
  let buffer = Buffer.alloc(0)
  let size = 0
  try {
    for (let next = await chunks.next(); next.done !== true; next = await chunks.next()) {
      const end = size + next.value.byteLength
      if (end > limit.bytesMax) throw tooLarge(limit)
      memory.resize(end)
      if (end > buffer.length) {
        const larger = Buffer.alloc(Math.min(Math.max(end, 2 * size), limit.bytesMax))
        buffer.copy(larger, 0, 0, size)
        buffer = larger
      }
      buffer.set(next.value, size)
      size = end
    }
  } catch (cause) {
    // Not awaited: cancelling a cloned body settles only when the other copy has ended too.
    chunks.return?.().catch(() => undefined)
    if (cause instanceof Refusal) throw cause
    throw Object.assign(new Refusal(503, 'the body did not arrive completely. Send the request again'), { cause })
  }
  // A hook may pass `bytes.buffer` to a signature check, so the spare capacity must go.
  return size === buffer.length ? buffer : Buffer.from(buffer.subarray(0, size))
}

/** A body parser decompresses the body but leaves the header, so the first bytes decide. */
function decompress(bytes: Buffer, headers: Headers, limit: ByteLimit): Buffer {
  const encoding = headers.get('content-encoding')?.toLowerCase() ?? ''
  const isPlain = headers.has(BODY_FORM_HEADER) || /^\{\s*"\w+"/.test(bytes.toString('latin1', 0, 64))
  if (/deflate|br|zstd|compress/.test(encoding) && !isPlain)
    throw new Refusal(415, 'the content encoding is not supported. Send the body uncompressed or with gzip')
  if (!encoding.includes('gzip') || bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes
  try {
    return gunzipSync(bytes, { maxOutputLength: limit.bytesMax })
  } catch (error) {
    const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'
    throw isTooLarge ? tooLarge(limit) : new Refusal(400, 'the body is not valid gzip')
  }
}
