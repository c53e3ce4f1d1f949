/**
 * Writes zlib streams (RFC 1950) without blocking the event loop for long. Store calls must not depend on libuv's thread
 * pool, so a stream is compressed on this thread, one slice at a time. A slice that would not shrink is only copied.
 */
import { constants, deflateRawSync, deflateSync } from 'node:zlib'
import { systemClock, systemTimers } from '../../../core/clock.ts'
import { looksRandom } from './looks-random.ts'

/** A reader inflates a stream in one call. This limits how long that takes. */
const COMPRESSED_BYTES_MAX = 2 * 1024 * 1024
/** On everyday JSON, zlib's default level takes twice as long and saves 3% more. */
const LEVEL = 2
/** The largest uncompressed ("stored") block of RFC 1951. */
const SLICE_BYTES = 65_535
const WINDOW_BYTES = 32_768
const STREAM_HEADER = Buffer.of(0x78, 0x01)
const BLOCK_HEADER_BYTES = 5
const CHECKSUM_BYTES = 4
const WORK_MS = 2
const WORK_PER_PAUSE = 0.25

/** Use one instance for a batch of streams, so that many small streams also yield to the event loop. */
export class Compressor {
  #yieldAt = systemClock.monotonic() + WORK_MS

  /** Returns one stream with the bytes of all pieces. */
  async compress(pieces: readonly Buffer[]): Promise<Buffer> {
    const length = pieces.reduce((sum, piece) => sum + piece.length, 0)
    if (length > SLICE_BYTES) return this.compressSlices(pieces, length)
    await this.yieldIfDue()
    const plain = Buffer.concat(pieces, length)
    return looksRandom(plain) ? this.compressSlices([plain], length) : deflateSmall(plain)
  }

  private async compressSlices(pieces: readonly Buffer[], length: number): Promise<Buffer> {
    const framingBytes = STREAM_HEADER.length + Math.ceil(length / SLICE_BYTES) * BLOCK_HEADER_BYTES + CHECKSUM_BYTES
    const stream = Buffer.allocUnsafe(length + framingBytes)
    let [end, bytesLeft, checksum] = [STREAM_HEADER.copy(stream), length, 1]
    let previous: Buffer | null = null
    for (const slice of slicesOf(pieces)) {
      await this.yieldIfDue()
      bytesLeft -= slice.length
      const isLast = bytesLeft === 0
      const isSkipped = length > COMPRESSED_BYTES_MAX || looksRandom(slice)
      const deflated = isSkipped ? slice : deflateSlice(slice, previous, isLast)
      const blocks = deflated.length < slice.length ? [deflated] : [storedBlockHeader(slice.length, isLast), slice]
      for (const bytes of blocks) end += bytes.copy(stream, end)
      checksum = adler32(slice, checksum)
      previous = slice
    }
    return stream.subarray(0, stream.writeInt32BE(checksum, end))
  }

  /** If handlers block the event loop, the work grows with the pause. Otherwise the archive could never catch up. */
  private async yieldIfDue(): Promise<void> {
    const pausedAt = systemClock.monotonic()
    if (pausedAt < this.#yieldAt) return
    await new Promise<void>((resolve) => systemTimers.defer(resolve))
    const now = systemClock.monotonic()
    this.#yieldAt = now + Math.max(WORK_MS, (now - pausedAt) * WORK_PER_PAUSE)
  }
}

/** Every slice but the last has `SLICE_BYTES`. Only a slice that spans several pieces is a copy. */
function* slicesOf(pieces: readonly Buffer[]): Generator<Buffer> {
  const views: Buffer[] = []
  const takeSlice = (): Buffer => (views.length === 1 ? (views.pop() as Buffer) : Buffer.concat(views.splice(0)))
  let total = 0
  for (const piece of pieces) {
    for (let offset = 0; offset < piece.length; ) {
      const view = piece.subarray(offset, offset + SLICE_BYTES - (total % SLICE_BYTES))
      views.push(view)
      offset += view.length
      total += view.length
      if (total % SLICE_BYTES === 0) yield takeSlice()
    }
  }
  if (views.length > 0) yield takeSlice()
}

function deflateSmall(plain: Buffer): Buffer {
  // Setting up zlib's default buffers would take longer than compressing a typical job.
  const windowBits = Math.min(15, Math.max(10, Math.ceil(Math.log2(plain.length + 512))))
  const chunkSize = Math.max(constants.Z_MIN_CHUNK, plain.length >> 1)
  return deflateSync(plain, { level: LEVEL, windowBits, memLevel: windowBits - 6, chunkSize })
}

/** A sync flush ends on a byte boundary, so that the blocks of the next slice can follow. */
function deflateSlice(slice: Buffer, previous: Buffer | null, isLast: boolean): Buffer {
  const finishFlush = isLast ? constants.Z_FINISH : constants.Z_SYNC_FLUSH
  const window = previous === null ? {} : { dictionary: previous.subarray(-WINDOW_BYTES) }
  return deflateRawSync(slice, { level: LEVEL, memLevel: constants.Z_MAX_MEMLEVEL, finishFlush, ...window })
}

const storedBlockHeader = (length: number, isLast: boolean): Buffer =>
  Buffer.of(Number(isLast), length, length >> 8, ~length, ~length >> 8)

const ADLER_MODULUS = 65_521
/** The sums of this many bytes fit in a signed 32-bit integer. */
const ADLER_RUN_BYTES = 2_048

/** Continues the checksum of a stream. Node does not export zlib's function. */
function adler32(bytes: Buffer, checksum: number): number {
  let low = checksum & 0xffff
  let high = checksum >>> 16
  for (let start = 0; start < bytes.length; start += ADLER_RUN_BYTES) {
    const end = Math.min(bytes.length, start + ADLER_RUN_BYTES)
    for (let index = start; index < end; index += 1) {
      low = (low + (bytes[index] as number)) | 0
      high = (high + low) | 0
    }
    low %= ADLER_MODULUS
    high %= ADLER_MODULUS
  }
  return (high << 16) | low
}
