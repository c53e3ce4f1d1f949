/** Hashes and reads the body of an S3 object in slices, so that a transfer does not block the event loop. */
import { createHash } from 'node:crypto'
import { addAbortSignal, Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import zlib from 'node:zlib'

const SLICE_BYTES = 256 * 1024

/** Without these headers, the SDK hashes the whole body in one synchronous call, and again for each retry. */
export async function checksumHeaders(
  bytes: Uint8Array,
  sendsCrc: boolean,
  signal?: AbortSignal,
): Promise<Record<string, string>> {
  const sha256 = createHash('sha256')
  // Node 22 has crc32 only from 22.2.
  const crc = sendsCrc && 'crc32' in zlib ? Buffer.alloc(4) : null
  for (let start = 0; start < bytes.length; start += SLICE_BYTES) {
    const slice = bytes.subarray(start, start + SLICE_BYTES)
    sha256.update(slice)
    crc?.writeUInt32BE(zlib.crc32(slice, crc.readUInt32BE()))
    await yieldToEventLoop()
    signal?.throwIfAborted()
  }
  return {
    'x-amz-content-sha256': sha256.digest('hex'),
    ...(crc === null ? {} : { 'x-amz-checksum-crc32': crc.toString('base64') }),
  }
}

/** The body is a Node stream, or a web stream if the client uses `fetch`. */
export async function readBody(body: unknown, length: number | undefined, signal?: AbortSignal): Promise<Uint8Array> {
  const stream = body instanceof Readable ? body : Readable.fromWeb(body as Parameters<typeof Readable.fromWeb>[0])
  // In some SDK versions, the body never ends after its socket closes. Aborting the request is not enough for those.
  if (signal !== undefined) addAbortSignal(signal, stream)
  if (length === undefined) return buffer(stream)
  const bytes = Buffer.allocUnsafeSlow(length)
  let received = 0
  for await (const chunk of stream as AsyncIterable<Uint8Array>) {
    bytes.set(chunk, received)
    received += chunk.length
  }
  if (received !== length) throw new Error(`S3 closed the connection after ${received} of ${length} bytes`)
  return bytes
}
