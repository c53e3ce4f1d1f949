/**
 * Carries stdout or stderr from a handler thread to the main thread, in a ring buffer of shared memory. Node's own
 * streams keep output in the thread until its event loop turns. They grow without a limit during synchronous work, and
 * lose their contents when the thread is terminated.
 */

/** A power of two, so that the byte counters can overflow. */
const CAPACITY = 256 * 1024
const WRITTEN = 0
const READ = 1
const IS_ANNOUNCED = 2
const HEADER_CELLS = 3
const HEADER_BYTES = HEADER_CELLS * Int32Array.BYTES_PER_ELEMENT

export class OutputPipe {
  readonly memory: SharedArrayBuffer
  readonly #header: Int32Array
  readonly #ring: Uint8Array

  constructor(memory: SharedArrayBuffer = new SharedArrayBuffer(HEADER_BYTES + CAPACITY)) {
    this.memory = memory
    this.#header = new Int32Array(memory, 0, HEADER_CELLS)
    this.#ring = new Uint8Array(memory, HEADER_BYTES)
  }

  /** Blocks while the pipe is full. `announce` must lead to a `read()`, and is called at most once between reads. */
  write(bytes: Uint8Array, announce: () => void): void {
    for (let offset = 0; offset < bytes.length; offset += CAPACITY) {
      this.#append(bytes.subarray(offset, offset + CAPACITY))
      if (Atomics.exchange(this.#header, IS_ANNOUNCED, 1) === 0) announce()
    }
  }

  /** Empties the pipe. Returns null if it was empty. */
  read(): Buffer | null {
    Atomics.store(this.#header, IS_ANNOUNCED, 0)
    const read = Atomics.load(this.#header, READ)
    const length = (Atomics.load(this.#header, WRITTEN) - read) | 0
    if (length === 0) return null
    const start = read & (CAPACITY - 1)
    const first = this.#ring.subarray(start, start + length)
    const bytes = Buffer.concat([first, this.#ring.subarray(0, length - first.length)])
    Atomics.add(this.#header, READ, length)
    Atomics.notify(this.#header, READ)
    return bytes
  }

  /** Waits until all bytes fit, so that the output of other threads cannot split a line. */
  #append(bytes: Uint8Array): void {
    const written = Atomics.load(this.#header, WRITTEN)
    let read = Atomics.load(this.#header, READ)
    while (((written - read) | 0) + bytes.length > CAPACITY) {
      Atomics.wait(this.#header, READ, read)
      read = Atomics.load(this.#header, READ)
    }
    const start = written & (CAPACITY - 1)
    this.#ring.set(bytes.subarray(0, CAPACITY - start), start)
    this.#ring.set(bytes.subarray(CAPACITY - start))
    Atomics.add(this.#header, WRITTEN, bytes.length)
  }
}
