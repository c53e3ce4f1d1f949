/**
 * Writes the output of all handler threads and processes to one stream of this process. A stalled reader of that stream
 * must neither stop jobs nor exhaust memory, so the backlog is limited. Beyond the limit, only the most recent output is
 * retained, because a job prints its summary or its error last.
 */
import type { Writable } from 'node:stream'

const BACKLOG_BYTES_MAX = 16 * 1024 * 1024
/** The approximate memory of a queued write, apart from its data. */
const WRITE_OVERHEAD_BYTES = 256
const RECENT_BYTES = 64 * 1024

export class OutputSink {
  readonly #destination: () => Writable
  #backlogBytes = 0
  /** Null unless the backlog has overflowed. */
  #recent: Buffer | null = null
  #overflowBytes = 0

  /** `destination` is a function because Node opens its standard streams on first use. */
  constructor(destination: () => Writable) {
    this.#destination = destination
  }

  write(chunk: Buffer): void {
    const destination = this.#destination()
    if (this.#recent === null && this.#backlogBytes > BACKLOG_BYTES_MAX && destination.writableNeedDrain) {
      this.#recent = Buffer.alloc(0)
      destination.once('drain', () => this.#writeRecent(destination))
    }
    if (this.#recent !== null) {
      this.#overflowBytes += chunk.length
      this.#recent = Buffer.concat([this.#recent, chunk]).subarray(-RECENT_BYTES)
      return
    }
    const cost = chunk.length + WRITE_OVERHEAD_BYTES
    this.#backlogBytes += cost
    destination.write(chunk, () => {
      this.#backlogBytes -= cost
    })
  }

  #writeRecent(destination: Writable): void {
    let recent = this.#recent ?? Buffer.alloc(0)
    if (this.#overflowBytes > recent.length) {
      recent = recent.subarray(recent.indexOf('\n') + 1)
      const droppedBytes = this.#overflowBytes - recent.length
      destination.write(`\n[output truncated: dropped ${droppedBytes} bytes because this stream is read too slowly]\n`)
    }
    this.#recent = null
    this.#overflowBytes = 0
    destination.write(recent)
  }
}
