/**
 * Buffers the values that one attempt passes to `ctx.emit` until they are stored. `AttemptUpdates` adds them to the
 * attempt's job updates and to its ack.
 *
 * A buffer first opens: it reads where earlier runs stopped, and pins the job if necessary. If the run resumes a
 * suspended one, its values then pass through a `ReplayFilter`. The buffer seals the remaining values into chunks. A
 * sealed chunk never changes, and stays in the buffer until the store confirms it. Every write starts at the oldest
 * unconfirmed chunk, so no order of arrival can leave a gap.
 */
import type { Ack, OutputChunk } from '../../../backends/protocol/index.ts'
import { delay } from '../../../core/clock.ts'
import type { HoldfastError } from '../../../core/errors.ts'
import {
  isPreview,
  liveOutputBytesMax,
  liveOutputFull,
  PREVIEW,
  SMALL_VALUES,
  unstorableValue,
} from '../../../core/live-output.ts'
import { retentionOf } from '../../../definitions/retention.ts'
import { type ResultNumberOf, type ResumePoint, receivedInEither } from '../../../rules/steps/resume-point.ts'
import { type AttemptOwner, postponeIfUnreadable } from '../attempt-owner.ts'
import { type Deferred, type EmittedOutput, newDeferred } from '../attempt-updates.ts'
import { type ChunkHeader, encodeLine, formatChunk, PackedLines, type ParsedChunk, stepFields } from './chunk.ts'
import { countStoredValues, findInterruptedSteps, readLastChunk, readResumePoint } from './earlier-output.ts'
import { needsPin, OUTPUT_TRIGGER } from './output-pin.ts'
import { ReplayFilter } from './replay-filter.ts'
import { ValueShapes } from './value-shapes.ts'

/** A chunk ends with the value that brings it to this size. */
const CHUNK_BYTES = 32 * 1024
/** A write ends with the chunk that brings it to this size. */
const WRITE_BYTES = 512 * 1024
/** The most output that is sent with an ack. One call can contain hundreds of acks. */
const ACK_BYTES_MAX = 16 * 1024
/** `emit` waits while more than this is buffered. */
const BUFFER_BYTES = 256 * 1024
/** How much more a handler may emit once an upload keeps failing. */
const OUTAGE_BYTES = 4 * 1024 * 1024
/** Previews leave the rest of the job's limit to its other values. */
const PREVIEW_SHARE = 0.5
const RETRY_DELAY_MS = 250
/** Precedes the step name of a value that a try emits after it has failed, which keeps it apart from the next try. */
const LATE_STEP_PREFIX = '~late/'

const RESOLVED = Promise.resolve()

interface SealedChunk {
  readonly chunk: OutputChunk
  readonly bytes: number
}

/** Consecutive values that wait for the buffer to open, or for the filter. */
interface QueuedValues {
  readonly lines: PackedLines
  readonly step: string | null
  /** Set if the step failed after these values. */
  isWithdrawn?: true
  /** The number of call events that preceded the values. */
  readonly eventCount: number
  bytes: number
}

/** One call of a step's function. */
export interface EmittingStep {
  readonly name: string
  /** A call that has timed out may still be running. Its values would mix with those of the next call. */
  readonly hasFailed?: boolean
}

const isLateStep = (step: string | null | undefined): boolean => step?.startsWith(LATE_STEP_PREFIX) === true
const lineBytes = (line: string): number => Buffer.byteLength(line) + 1

export class OutputBuffer implements EmittedOutput {
  error: HoldfastError | null = null
  readonly #owner: AttemptOwner
  readonly #needsPin: boolean
  #queued: QueuedValues[] = []
  #queuedBytes = 0
  #smallBytes = 0
  #capacityBytes = BUFFER_BYTES
  /** True while the buffer opens, and while it passes queued values to the filter. */
  #isBusy = true
  #attempt: number
  /** Null unless this run resumes a suspended one. */
  #resumed: { readonly mark: ParsedChunk; readonly point: ResumePoint; readonly filter: ReplayFilter } | null = null
  /** The number of the handler's call events that the filter has seen. */
  #followedCount = 0
  /** Set when the attempt is over, if the values that the filter still holds need a decision. */
  #needsDecision = false
  #lastNumber = 0
  #totalBytes = 0
  #hasNewValues = false
  /** The number of new values outside steps. */
  #valueCount = 0
  #shapes = new ValueShapes([])
  #lines: string[] = []
  /** The step of each value in `#lines`. Empty if they were emitted outside steps. */
  #lineSteps: string[] = []
  #stepsFrom: number | null = null
  /** The steps that have emitted values in this run, and have not withdrawn them. */
  readonly #emittingSteps = new Set<string>()
  #unsealedBytes = 0
  #sealed: SealedChunk[] = []
  #inFlightCount = 0
  /** The size of the values in `#lines` and `#sealed`. */
  #bufferedBytes = 0
  #whenRoom: Deferred | null = null
  /** Set if the next run continues this attempt. */
  #suspension: ResumePoint | null = null
  #onDrained: (() => void) | null = null
  #isStopped = false
  #isFull = false
  #dropsPreviews = false

  /** Returns the attempt's buffer, and opens it on first use. */
  static of(owner: AttemptOwner): OutputBuffer {
    owner.updates.output ??= new OutputBuffer(owner)
    return owner.updates.output as OutputBuffer
  }

  /** Opens the buffer if a crashed run has emitted values in steps, because this run may never emit. Never rejects. */
  static async withdrawAfterCrash(owner: AttemptOwner): Promise<void> {
    // A job without live output must not depend on this read. The first `emit` repeats it.
    const lastChunk = await readLastChunk(owner).catch(() => null)
    if (lastChunk?.stepsFrom !== undefined && !owner.isOver) OutputBuffer.of(owner)
  }

  constructor(owner: AttemptOwner) {
    const { env, job } = owner
    this.#owner = owner
    this.#attempt = job.attempt
    this.#needsPin = needsPin(retentionOf(env.retention, job))
    void this.#open()
  }

  /** Throws BAD_EMIT, which also fails the attempt: a handler that does not await `emit` must not lose values silently. */
  emit(value: unknown, from: EmittingStep | null): Promise<void> {
    if (this.error !== null) throw this.error
    if (isPreview(value)) return this.#emitPreview(value)
    // A late value must be stored: it may come from a connection that the failed try opened and the next try still uses.
    const step = from?.hasFailed === true ? LATE_STEP_PREFIX + from.name : (from?.name ?? null)
    const { env } = this.#owner
    let line: string
    try {
      line = encodeLine(value, env.payloadBytesMax)
    } catch (error) {
      throw this.reject(unstorableValue(error as HoldfastError))
    }
    if (line.length < SMALL_VALUES.belowBytes) this.#smallBytes += line.length + 1
    if (this.#smallBytes > SMALL_VALUES.bytesMax) throw this.reject(liveOutputFull(SMALL_VALUES.bytesMax))
    if (step !== null) this.#emittingSteps.add(step)
    return this.#add(line, step)
  }

  #emitPreview(value: unknown): Promise<void> {
    let line = ''
    try {
      line = encodeLine(value, this.#owner.env.payloadBytesMax)
    } catch {
      this.#dropsPreviews = true
    }
    return this.#dropsPreviews ? RESOLVED : this.#add(line, PREVIEW)
  }

  #add(line: string, step: string | null): Promise<void> {
    if (this.#isBusy || this.#resumed !== null) this.#enqueue(line, step)
    else this.#append(line, step)
    if (this.error !== null) throw this.error
    if (this.hasRoom) return RESOLVED
    this.#whenRoom ??= newDeferred()
    return this.#whenRoom.promise
  }

  withdraw(step: string): void {
    const { isOver, abortedBy } = this.#owner
    // Nothing replaces the values of a cancelled job, so its viewers keep them.
    if (isOver || abortedBy?.code === 'JOB_CANCELLED' || !this.#emittingSteps.delete(step)) return
    if (this.#isBusy) this.#lastQueued(step).isWithdrawn = true
    else this.#addWithdrawal([step])
  }

  onCallEvent(): void {
    if (!this.#isBusy && this.#resumed?.filter.isHolding === true) void this.#processQueue()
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
    return this.#isBusy || this.isWritable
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
    if (this.pendingBytes <= BUFFER_BYTES) this.#capacityBytes = BUFFER_BYTES
    this.#wakeWaiters()
  }

  onWriteFailed(finalError: HoldfastError | null): void {
    const wasWriting = this.#inFlightCount > 0
    this.#inFlightCount = 0
    if (finalError !== null && (wasWriting || finalError.code === 'LEASE_LOST')) this.#stop(finalError)
  }

  drain({ kind }: Ack): Promise<void> | null {
    this.#suspension = this.#owner.updates.steps?.resumePoint ?? this.#suspension
    // After a retry or a release, the next run reaches the held values again.
    this.#needsDecision = kind !== 'retry' && kind !== 'release'
    if (!this.#isBusy && this.#resumed !== null) void this.#processQueue()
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
    if (this.#suspension !== null && this.#hasNewValues) this.#addMark(this.#suspension)
    this.#warnIfSkipped()
    return this.#sealed.map(({ chunk }) => chunk)
  }

  /** An ack without retention carries no update, so a pinned job stores everything first. */
  get #isDrained(): boolean {
    return this.#isStopped || (!this.#isBusy && this.#bufferedBytes <= (this.#needsPin ? 0 : ACK_BYTES_MAX))
  }

  get hasRoom(): boolean {
    return this.pendingBytes <= this.#capacityBytes
  }

  growForOutage(): void {
    if (this.#capacityBytes > BUFFER_BYTES) return
    this.#capacityBytes = this.pendingBytes + OUTAGE_BYTES
    this.#wakeWaiters()
  }

  get pendingBytes(): number {
    return this.#bufferedBytes + this.#queuedBytes
  }

  get #header(): ChunkHeader {
    const stepsFrom = this.#stepsFrom
    return { attempt: this.#attempt, totalBytes: this.#totalBytes, ...(stepsFrom !== null && { stepsFrom }) }
  }

  #lastQueued(step: string | null): QueuedValues {
    const eventCount = this.#owner.updates.steps?.callEvents.length ?? 0
    let last = this.#queued.at(-1)
    if (last === undefined || last.step !== step || last.isWithdrawn || last.eventCount !== eventCount) {
      last = { lines: new PackedLines(), step, eventCount, bytes: 0 }
      this.#queued.push(last)
    }
    return last
  }

  get #bytesMax(): number {
    return liveOutputBytesMax(this.#owner.env.payloadBytesMax)
  }

  #enqueue(line: string, step: string | null): void {
    const last = this.#lastQueued(step)
    const bytes = lineBytes(line)
    last.lines.push(line)
    last.bytes += bytes
    this.#queuedBytes += bytes
    const retainedBytes = this.#resumed?.filter.retainedBytes ?? 0
    if (this.#queuedBytes + retainedBytes > this.#bytesMax) this.reject(liveOutputFull(this.#bytesMax))
    if (!this.#isBusy) void this.#processQueue()
  }

  #append(line: string, step: string | null): void {
    if (this.#isFull || this.#isStopped) return
    const bytes = lineBytes(line)
    if (step === PREVIEW) {
      this.#dropsPreviews ||= this.#totalBytes + bytes > PREVIEW_SHARE * this.#bytesMax
      if (this.#dropsPreviews) return
    }
    if (this.#totalBytes + bytes > this.#bytesMax) {
      this.#isFull = true
      this.reject(liveOutputFull(this.#bytesMax))
      return
    }
    if ((step === null) !== (this.#lineSteps.length === 0)) this.#seal()
    // Late values are withdrawn before the next valid one.
    if (isLateStep(this.#lineSteps.at(-1)) && !isLateStep(step)) this.#seal()
    if (step !== null) {
      this.#stepsFrom ??= this.#lastNumber
      this.#lineSteps.push(step)
    } else {
      this.#valueCount += 1
      this.#shapes.onStored(line)
    }
    this.#hasNewValues = true
    this.#owner.updates.hasAdvanced = true
    this.#totalBytes += bytes
    this.#bufferedBytes += bytes
    this.#unsealedBytes += bytes
    if (this.#lines.push(line) === 1) this.#owner.updates.onEmitted()
    if (this.#unsealedBytes >= CHUNK_BYTES) this.#seal()
  }

  #seal(): void {
    if (this.#lines.length === 0) return
    const lateSteps = new Set(this.#lineSteps.filter(isLateStep))
    this.#addChunk({ ...this.#header, ...stepFields(this.#lineSteps) })
    if (lateSteps.size > 0) this.#addChunk({ ...this.#header, withdrawn: [...lateSteps] })
  }

  #addWithdrawal(withdrawn: readonly string[]): void {
    if (this.#isStopped || this.#isFull || withdrawn.length === 0) return
    this.#seal()
    this.#unsealedBytes = lineBytes(withdrawn.join())
    this.#bufferedBytes += this.#unsealedBytes
    this.#addChunk({ ...this.#header, withdrawn })
    this.#owner.updates.onEmitted()
  }

  /** Appends a mark: a chunk without values that tells the next run where this one was suspended. */
  #addMark(point: ResumePoint): void {
    const { mark, point: earlier = point, filter } = this.#resumed ?? {}
    // A run can stop before it gets as far as the previous one, for example at a wait that a deployment has added.
    const furthest = filter?.isPastPoint === false ? { ...point, ...earlier } : point
    const resumeAt = { ...furthest, ...receivedInEither([point, earlier], this.#resultNumberOf) }
    const valueCount = Math.max(mark?.valueCount ?? 0, filter?.ignoredCount ?? 0) + this.#valueCount
    this.#addChunk({ ...this.#header, ...this.#shapes.header, resumeAt, valueCount })
  }

  #warnIfSkipped(): void {
    if (this.#resumed === null) return
    const { mark, filter } = this.#resumed
    const added = filter.ignoredCount - (mark.valueCount ?? filter.ignoredCount)
    const skipped = Math.max(added, this.#shapes.unknownCount)
    if (skipped <= 0) return
    const { env, job } = this.#owner
    env.warn(
      { code: 'OUTPUT_SKIPPED', job_id: job.id, type: job.type, values: skipped },
      'a resumed job emitted additional or different values in code that it had already run, and viewers do not receive them. Emit them inside a step',
    )
  }

  #addChunk(header: ChunkHeader): void {
    this.#lastNumber += Math.max(1, this.#lines.length)
    const chunk = { end: this.#lastNumber, data: formatChunk(header, this.#lines) }
    this.#sealed.push({ chunk, bytes: this.#unsealedBytes })
    this.#lines = []
    this.#lineSteps = []
    this.#unsealedBytes = 0
  }

  #wakeWaiters(): void {
    if (this.hasRoom) {
      this.#whenRoom?.resolve()
      this.#whenRoom = null
    }
    if (this.#isDrained) this.#onDrained?.()
  }

  /** Discards the buffer, because the store will not accept it. */
  #stop(error: HoldfastError): void {
    this.#isStopped = true
    this.#isBusy = false
    this.#queued = []
    this.#lines = []
    this.#sealed = []
    this.reject(error)
    this.#owner.updates.onEmitted()
    this.#onDrained?.()
  }

  /** Retries for as long as the store is unavailable. Returns null if the buffer has stopped. */
  async #read<T>(storeCall: () => Promise<T>): Promise<T | null> {
    while (!this.#isStopped) {
      try {
        return await storeCall()
      } catch (thrown) {
        const error = thrown as HoldfastError
        if (error.retryable) await delay(RETRY_DELAY_MS, this.#owner.env.timers)
        else this.#stop(error)
        postponeIfUnreadable(this.#owner, error)
      }
    }
    return null
  }

  async #open(): Promise<void> {
    await this.#read(async () => {
      const [lastChunk] = await Promise.all([readLastChunk(this.#owner), this.#pin()])
      if (lastChunk === null) return
      const point = await readResumePoint(this.#owner, lastChunk)
      // No step is running when a job is suspended.
      const interrupted = point === null ? await findInterruptedSteps(this.#owner, lastChunk) : []
      this.#continueAfter(lastChunk, point)
      this.#addWithdrawal(interrupted)
    })
    await this.#processQueue()
  }

  async #pin(): Promise<void> {
    if (!this.#needsPin) return
    const { env, job } = this.#owner
    await env.backend.ask('dependency.create', { dependencies: [{ parent: job.id, child: OUTPUT_TRIGGER }] })
  }

  readonly #resultNumberOf: ResultNumberOf = (name) => this.#owner.updates.steps?.resultNumberOf(name)

  #continueAfter(lastChunk: ParsedChunk, point: ResumePoint | null): void {
    // The job's own attempt count restarts after a suspension, and a release does not increase it.
    this.#attempt = point === null ? Math.max(this.#attempt, lastChunk.attempt + 1) : lastChunk.attempt
    this.#totalBytes = lastChunk.totalBytes
    this.#lastNumber = lastChunk.end
    if (point === null) return
    this.#shapes = new ValueShapes(lastChunk.shapes)
    const filter = new ReplayFilter({
      point,
      resultNumberOf: this.#resultNumberOf,
      countStored: async () => (await this.#read(() => countStoredValues(this.#owner, lastChunk))) ?? new Map(),
      accept: (line) => this.#append(line, null),
      onIgnored: (line) => this.#shapes.onIgnored(line),
    })
    this.#resumed = { mark: lastChunk, point, filter }
  }

  /** Handles the queued values and the handler's call events in the order in which they happened. */
  async #processQueue(): Promise<void> {
    const { updates } = this.#owner
    const filter = this.#resumed?.filter ?? null
    this.#isBusy = true
    while (!this.#isStopped) {
      const [values] = this.#queued
      const isEventNext = filter !== null && this.#followedCount < (values?.eventCount ?? Number.POSITIVE_INFINITY)
      const event = isEventNext ? updates.steps?.callEvents[this.#followedCount] : undefined
      if (event !== undefined) {
        this.#followedCount += 1
        await updates.steps?.whenLoaded()
        await filter?.follow(event)
      } else if (values !== undefined) {
        this.#queued.shift()
        if (filter !== null) await (values.step !== null ? filter.decideHeld() : filter.add(values.lines, values.bytes))
        // The filter has taken the values outside steps.
        values.lines.drain((line) => this.#append(line, values.step))
        if (values.isWithdrawn && values.step !== null) this.#addWithdrawal([values.step])
        this.#queuedBytes -= values.bytes
      } else if (this.#needsDecision && filter?.isHolding === true) await filter.decideHeld()
      else break
    }
    this.#isBusy = false
    updates.onEmitted()
    this.#wakeWaiters()
  }
}
