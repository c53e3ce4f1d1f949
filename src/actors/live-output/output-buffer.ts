/**
 * Buffers the values that one attempt passes to `ctx.emit` until they are stored. `AttemptUpdates` adds them to the
 * attempt's job updates and to its ack.
 *
 * A buffer first opens: it reads where earlier runs stopped, and pins the job if necessary. It then seals its values
 * into chunks. A sealed chunk never changes, and stays in the buffer until the store confirms it. Every write starts at
 * the oldest unconfirmed chunk, so no order of arrival can leave a gap.
 */
import type { OutputChunk } from '../../backends/protocol/index.ts'
import { delay } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { LIVE_OUTPUT_BYTES_MAX, liveOutputFull, unstorableValue } from '../../core/live-output.ts'
import { retentionOf } from '../../definitions/retention.ts'
import { type AttemptOwner, postponeIfUnreadable } from '../attempt/attempt-owner.ts'
import { type Deferred, type EmittedOutput, newDeferred } from '../attempt/attempt-updates.ts'
import { type ChunkHeader, encodeLine, formatChunk, type ParsedChunk, parseChunk } from './chunk.ts'
import { needsPin, OUTPUT_TRIGGER } from './output-pin.ts'

/** A chunk ends with the value that brings it to this size. */
const CHUNK_BYTES = 32 * 1024
/** A write ends with the chunk that brings it to this size. */
const WRITE_BYTES = 512 * 1024
/** The most output that is sent with an ack. One call can contain hundreds of acks. */
const ACK_BYTES_MAX = 16 * 1024
/** `emit` waits while more than this is buffered. */
const BUFFER_BYTES = 256 * 1024
const RETRY_DELAY_MS = 250

const RESOLVED = Promise.resolve()

interface SealedChunk {
  readonly chunk: OutputChunk
  readonly bytes: number
}

/** A value that was emitted before the buffer was open. */
interface EarlyValue {
  readonly line: string
  /** The number of step and wait results that the handler had received. Null inside a step. */
  readonly resultCount: number | null
}

const lineBytes = (line: string): number => Buffer.byteLength(line) + 1

export class OutputBuffer implements EmittedOutput {
  error: HoldfastError | null = null
  readonly #owner: AttemptOwner
  readonly #needsPin: boolean
  /** Null once the buffer is open. */
  #early: EarlyValue[] | null = []
  #attempt: number
  /** Set if this run resumes a suspended one. See `ChunkHeader`. */
  #resumesAfter: number | undefined
  #lastNumber = 0
  #totalBytes = 0
  #hasNewValues = false
  #lines: string[] = []
  #unsealedBytes = 0
  #sealed: SealedChunk[] = []
  #inFlightCount = 0
  /** The size of all values that are not stored yet. */
  #bufferedBytes = 0
  #whenRoom: Deferred | null = null
  #isSuspended = false
  #onDrained: (() => void) | null = null
  #isStopped = false

  constructor(owner: AttemptOwner) {
    const { env, job } = owner
    this.#owner = owner
    this.#attempt = job.attempt
    this.#needsPin = needsPin(retentionOf(env.retention, job))
    void this.#open()
  }

  /** Throws BAD_EMIT, which also fails the attempt: a handler that does not await `emit` must not lose values silently. */
  emit(value: unknown, isInStep: boolean): Promise<void> {
    if (this.error !== null) throw this.error
    const { env, updates } = this.#owner
    let line: string
    try {
      line = encodeLine(value, env.payloadBytesMax)
    } catch (error) {
      throw this.reject(unstorableValue(error as HoldfastError))
    }
    const resultCount = isInStep ? null : (updates.steps?.resultCount ?? 0)
    if (this.#early === null) this.#append(line, resultCount)
    else {
      this.#early.push({ line, resultCount })
      this.#bufferedBytes += lineBytes(line)
      if (this.#bufferedBytes > LIVE_OUTPUT_BYTES_MAX) this.reject(liveOutputFull())
    }
    if (this.error !== null) throw this.error
    if (this.#bufferedBytes <= BUFFER_BYTES) return RESOLVED
    this.#whenRoom ??= newDeferred()
    return this.#whenRoom.promise
  }

  /** Rejects all further values and aborts the attempt. The values before the error are still stored. */
  reject(error: HoldfastError): HoldfastError {
    this.error ??= error
    this.#whenRoom?.reject(this.error)
    this.#whenRoom = null
    this.#owner.abort(this.error)
    return this.error
  }

  get isWritable(): boolean {
    return this.#lines.length > 0 || this.#sealed.length > this.#inFlightCount
  }

  get hasUnsent(): boolean {
    return this.#early !== null || this.isWritable
  }

  take(): readonly OutputChunk[] {
    this.#seal()
    const chunks: OutputChunk[] = []
    let writeBytes = 0
    for (const { chunk, bytes } of this.#sealed) {
      if (writeBytes >= WRITE_BYTES) break
      chunks.push(chunk)
      writeBytes += bytes
    }
    this.#inFlightCount = chunks.length
    return chunks
  }

  onWriteStored(): void {
    for (const { bytes } of this.#sealed.splice(0, this.#inFlightCount)) this.#bufferedBytes -= bytes
    this.#inFlightCount = 0
    this.#wakeWaiters()
  }

  onWriteFailed(finalError: HoldfastError | null): void {
    const wasWriting = this.#inFlightCount > 0
    this.#inFlightCount = 0
    if (finalError !== null && (wasWriting || finalError.code === 'LEASE_LOST')) this.#stop(finalError)
  }

  drain(isSuspended: boolean): Promise<void> | null {
    this.#isSuspended = isSuspended
    if (this.#isDrained) return null
    return new Promise((resolve) => {
      this.#onDrained = resolve
    })
  }

  end(): readonly OutputChunk[] {
    this.#whenRoom?.resolve()
    if (this.#isStopped) return []
    this.#isStopped = true
    this.#seal()
    // Without new values, the mark of the previous suspension is still the last chunk, and still correct.
    if (this.#isSuspended && this.#hasNewValues)
      this.#addChunk({ ...this.#header, suspendedAfter: this.#owner.updates.steps?.resultCount ?? 0 })
    return this.#sealed.map(({ chunk }) => chunk)
  }

  /** An ack without retention carries no update, so a pinned job stores everything first. */
  get #isDrained(): boolean {
    return this.#isStopped || (this.#early === null && this.#bufferedBytes <= (this.#needsPin ? 0 : ACK_BYTES_MAX))
  }

  get #header(): ChunkHeader {
    return { attempt: this.#attempt, totalBytes: this.#totalBytes }
  }

  /** Returns false if the value exceeds the job's limit. */
  #append(line: string, resultCount: number | null): boolean {
    // The suspended run has already emitted the values of the code that is now being replayed.
    if (resultCount !== null && this.#resumesAfter !== undefined && resultCount <= this.#resumesAfter) return true
    const bytes = lineBytes(line)
    if (this.#totalBytes + bytes > LIVE_OUTPUT_BYTES_MAX) {
      this.reject(liveOutputFull())
      return false
    }
    this.#hasNewValues = true
    this.#totalBytes += bytes
    this.#bufferedBytes += bytes
    this.#unsealedBytes += bytes
    if (this.#lines.push(line) === 1) this.#owner.updates.onEmitted()
    if (this.#unsealedBytes >= CHUNK_BYTES) this.#seal()
    return true
  }

  #seal(): void {
    if (this.#lines.length > 0) this.#addChunk(this.#header)
  }

  #addChunk(header: ChunkHeader): void {
    this.#lastNumber += Math.max(1, this.#lines.length)
    const chunk = { end: this.#lastNumber, data: formatChunk(header, this.#lines) }
    this.#sealed.push({ chunk, bytes: this.#unsealedBytes })
    this.#lines = []
    this.#unsealedBytes = 0
  }

  #wakeWaiters(): void {
    if (this.#bufferedBytes <= BUFFER_BYTES) {
      this.#whenRoom?.resolve()
      this.#whenRoom = null
    }
    if (this.#isDrained) this.#onDrained?.()
  }

  /** Discards the buffer, because the store will not accept it. */
  #stop(error: HoldfastError): void {
    this.#isStopped = true
    this.#early = null
    this.#lines = []
    this.#sealed = []
    this.reject(error)
    this.#owner.updates.onEmitted()
    this.#onDrained?.()
  }

  /** Retries for as long as the store is unavailable. */
  async #open(): Promise<void> {
    while (!this.#isStopped) {
      try {
        const [lastChunk] = await Promise.all([this.#readLastChunk(), this.#pin()])
        if (!this.#isStopped) this.#continueAfter(lastChunk)
        return
      } catch (thrown) {
        const error = thrown as HoldfastError
        if (error.retryable) await delay(RETRY_DELAY_MS, this.#owner.env.timers)
        else this.#stop(error)
        postponeIfUnreadable(this.#owner, error)
      }
    }
  }

  async #pin(): Promise<void> {
    if (!this.#needsPin) return
    const { env, job } = this.#owner
    await env.backend.ask('dependency.create', { dependencies: [{ parent: job.id, child: OUTPUT_TRIGGER }] })
  }

  /** Even attempt 1 may follow an earlier run, because a release and a suspension leave no attempt count behind. */
  async #readLastChunk(): Promise<ParsedChunk | null> {
    const { env, job } = this.#owner
    const readPage = async (after: number) =>
      (await env.backend.ask('job.liveOutput', { queries: [{ id: job.id, after }] })).pages[0]
    // Every value and every suspension mark together cannot reach this number, so the page has no chunks.
    const last = (await readPage(2 * LIVE_OUTPUT_BYTES_MAX))?.last ?? 0
    const chunk = last === 0 ? undefined : (await readPage(last - 1))?.chunks[0]
    return chunk === undefined ? null : parseChunk(chunk)
  }

  #continueAfter(lastChunk: ParsedChunk | null): void {
    if (lastChunk !== null) {
      const { attempt, totalBytes, suspendedAfter, end } = lastChunk
      // The job's own attempt count restarts after a suspension, and a release does not increase it.
      this.#attempt = suspendedAfter === undefined ? Math.max(this.#attempt, attempt + 1) : attempt
      this.#resumesAfter = suspendedAfter
      this.#totalBytes = totalBytes
      this.#lastNumber = end
    }
    const early = this.#early ?? []
    this.#early = null
    this.#bufferedBytes = 0
    for (const { line, resultCount } of early) if (!this.#append(line, resultCount)) break
    this.#owner.updates.onEmitted()
    this.#wakeWaiters()
  }
}
