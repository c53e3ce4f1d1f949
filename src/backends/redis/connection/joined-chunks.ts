/**
 * Frees the socket chunks of a large `HGET` reply as soon as the driver has joined them. They are half of the garbage
 * of a large input, and V8 runs a full collection for every few megabytes of dead buffers.
 */
import { Socket } from 'node:net'
import type { Redis } from 'ioredis'
import { freeBytes } from '../../../core/values/byte-views.ts'

/** More than the length and the line ends around a value. */
const FRAMING_BYTES = 32

/** A value that lies within one chunk is a view of that chunk. The driver has copied any other value. */
const spansChunks = (chunks: readonly Buffer[]): boolean =>
  chunks.filter(({ length }) => length > FRAMING_BYTES).length > 1

/**
 * Call this once the driver listens to the socket, so that it parses each chunk first. Both members are private to the
 * driver. Without them, the garbage collector frees the chunks.
 */
export function freeJoinedChunks(redis: Partial<Pick<Redis, 'stream' | 'commandQueue'>>): void {
  if (!(redis.stream instanceof Socket) || redis.stream.listenerCount('data') === 0) return
  /** The `HGET` whose reply was next after the previous chunk, and the later chunks that hold only that reply. */
  let reading: { readonly command: object; readonly chunks: Buffer[] } | null = null
  redis.stream.on('data', (chunk: Buffer) => {
    const command = redis.commandQueue?.peekFront?.()?.command
    if (reading !== null && reading.command === command) reading.chunks.push(chunk)
    else {
      if (reading !== null && spansChunks(reading.chunks)) freeBytes(reading.chunks)
      reading = command?.name === 'HGET' ? { command, chunks: [] } : null
    }
  })
}
