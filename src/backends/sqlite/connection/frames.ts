/**
 * The bytes between the store thread and the store's process. The thread relays calls and replies without decoding
 * them, so each value is serialized once.
 */
import v8 from 'node:v8'
import { RUNTIME } from '../../../core/runtime.ts'

/** The frames have a socket of their own, because a runtime or a library may print to the standard output. */
export const CHANNEL_DESCRIPTOR = 3

/** The length of the body, and one byte for `endsTurn`. */
const HEADER_BYTES = 5

/**
 * Has the semantics of `structuredClone`. With Node's `v8.serialize`, every binary payload would be a view of the whole
 * batch. Bun has only that function, but there it copies.
 */
export function encode(value: unknown): Uint8Array {
  if (RUNTIME === 'Bun') return v8.serialize(value)
  const serializer = new v8.Serializer()
  serializer.writeHeader()
  serializer.writeValue(value)
  return serializer.releaseBuffer()
}

export function decode<Value>(bytes: Uint8Array): Value {
  if (RUNTIME === 'Bun') return v8.deserialize(bytes)
  const deserializer = new v8.Deserializer(bytes)
  deserializer.readHeader()
  return deserializer.readValue()
}

/** Joins the bodies for one write. `endsTurn` marks the last of them: the end of a batch, or the answer to one. */
export function toFrames(bodies: readonly Uint8Array[], endsTurn: boolean): Buffer {
  const frames = Buffer.allocUnsafe(bodies.reduce((sum, { length }) => sum + HEADER_BYTES + length, 0))
  let offset = 0
  bodies.forEach((body, index) => {
    frames.writeUInt32LE(body.length, offset)
    frames[offset + 4] = Number(endsTurn && index === bodies.length - 1)
    frames.set(body, offset + HEADER_BYTES)
    offset += HEADER_BYTES + body.length
  })
  return frames
}

/** Returns a listener for the chunks of a stream. It joins the chunks of a large frame only once. */
export function readFrames(onFrame: (body: Uint8Array, endsTurn: boolean) => void): (chunk: Buffer) => void {
  let chunks: Buffer[] = []
  let missingBytes = 0
  return (chunk) => {
    chunks.push(chunk)
    missingBytes -= chunk.length
    if (missingBytes > 0) return
    let rest = chunks.length === 1 ? chunk : Buffer.concat(chunks)
    for (;;) {
      const end = HEADER_BYTES + (rest.length < HEADER_BYTES ? 0 : rest.readUInt32LE(0))
      missingBytes = end - rest.length
      if (missingBytes > 0) break
      onFrame(rest.subarray(HEADER_BYTES, end), rest[4] === 1)
      rest = rest.subarray(end)
    }
    chunks = rest.length === 0 ? [] : [rest]
  }
}
