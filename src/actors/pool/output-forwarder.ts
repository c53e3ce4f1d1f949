/**
 * Forwards the stdout and stderr of handler threads and processes to those of this process. Pauses between reads leave
 * the event loop time for other work. A handler that prints faster blocks until its pipe has room.
 */
import type { Readable } from 'node:stream'
import type { TimerHandle, Timers } from '../../core/clock.ts'
import { OutputPipe } from './output-pipe.ts'
import { OutputSink } from './output-sink.ts'

const PAUSE_MS = 4
/** The size of libuv's reads. A smaller chunk means that the pipe is empty. */
const FULL_READ_BYTES = 64 * 1024
/** More full reads than the pipes of an exited process can hold. A surviving program may write on after them. */
const FINAL_READS = 16
const STDERR_TAIL_CHARS = 4_096

const stdoutSink = new OutputSink(() => process.stdout)
const stderrSink = new OutputSink(() => process.stderr)

export type OutputMemory = Readonly<Record<'stdout' | 'stderr', SharedArrayBuffer>>

export class ThreadForwarder {
  readonly #stdout = new OutputPipe()
  readonly #stderr = new OutputPipe()
  readonly memory: OutputMemory = { stdout: this.#stdout.memory, stderr: this.#stderr.memory }
  readonly #timers: Timers
  #timer: TimerHandle = null

  constructor(timers: Timers) {
    this.#timers = timers
  }

  flushSoon(): void {
    this.#timer ??= this.#timers.set(() => this.flush(), PAUSE_MS, true)
  }

  flush(): void {
    if (this.#timer !== null) this.#timers.clear(this.#timer)
    this.#timer = null
    const stdout = this.#stdout.read()
    if (stdout !== null) stdoutSink.write(stdout)
    const stderr = this.#stderr.read()
    if (stderr !== null) stderrSink.write(stderr)
  }
}

export class ProcessForwarder {
  /** The end of stderr, where a process that aborts prints the reason. */
  tail = ''
  readonly #timers: Timers
  readonly #streams: readonly (Readable | null)[]
  #readsWithoutPause = 0

  constructor(stdout: Readable | null, stderr: Readable | null, timers: Timers) {
    this.#timers = timers
    this.#streams = [stdout, stderr]
    stdout?.on('data', (chunk: Buffer) => stdoutSink.write(this.#throttle(stdout, chunk)))
    stderr?.on('data', (chunk: Buffer) => {
      const lines = this.#throttle(stderr, chunk)
      this.tail = (this.tail + lines.toString('latin1')).slice(-STDERR_TAIL_CHARS)
      stderrSink.write(lines)
    })
  }

  /** Reads the rest without pauses, after the process has exited. Returns true if output may still be unread. */
  finish(): boolean {
    this.#readsWithoutPause = FINAL_READS
    for (const stream of this.#streams) stream?.resume()
    return this.#streams.some((stream) => stream?.readableEnded === false)
  }

  /** Returns the part to write now. An incomplete line waits, so that other output does not split it. */
  #throttle(stream: Readable, chunk: Buffer): Buffer {
    if (chunk.length < FULL_READ_BYTES) return chunk
    if (this.#readsWithoutPause > 0) {
      this.#readsWithoutPause -= 1
      return chunk
    }
    stream.pause()
    this.#timers.set(() => stream.resume(), PAUSE_MS, true)
    const end = chunk.lastIndexOf('\n') + 1 || chunk.length
    if (end < chunk.length) stream.unshift(chunk.subarray(end))
    return chunk.subarray(0, end)
  }
}
