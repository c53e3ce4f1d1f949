/**
 * Sends the values of `ctx.emit` from one attempt in a thread or process to the main thread, which encodes and stores
 * them. A value is sent immediately, so it arrives even if the handler never yields. Only the values of a burst are
 * batched, so that they cannot flood the main thread.
 */
import type { HoldfastError } from '../src/core/errors.ts'
import {
  isPreview,
  liveOutputBytesMax,
  liveOutputFull,
  SMALL_VALUES,
  unstorableValue,
} from '../src/core/live-output.ts'
import { processLimits } from '../src/core/values/value-limits.ts'
import { sendable } from './clonable.ts'
import type { EmittedValue } from './handler-protocol.ts'
import type { MainChannel, TaskScope } from './main-channel.ts'
import { currentStepCall } from './thread-steps.ts'

/** Within one interval, only this many values get a message of their own. */
const BURST_VALUES = 100
const BURST_INTERVAL_MS = 10
const BATCH_VALUES_MAX = 2_000
/** Each time it has emitted this much, the handler gets a promise that waits for room in the main thread's buffer. */
const WINDOW_BYTES = 64 * 1024

const RESOLVED = Promise.resolve()

export class ThreadOutput {
  readonly #scope: TaskScope
  readonly #channel: MainChannel
  #batch: EmittedValue[] = []
  #burstStartedAt = Number.NEGATIVE_INFINITY
  #burstValues = 0
  readonly #bytesMax = liveOutputBytesMax(processLimits().highestBytes)
  #totalBytes = 0
  #smallBytes = 0
  #windowBytes = 0
  #timer: NodeJS.Timeout | undefined
  #error: HoldfastError | null = null

  constructor(scope: TaskScope, channel: MainChannel) {
    this.#scope = scope
    this.#channel = channel
  }

  emit(emitted: unknown): Promise<void> {
    const { reason, isEnded } = this.#scope
    if (reason?.code === 'BAD_EMIT' || reason?.code === 'LEASE_LOST') this.#error ??= reason
    if (this.#error !== null) throw this.#error
    let value: unknown
    try {
      value = sendable(emitted, 'value')
    } catch (error) {
      throw this.#reject(unstorableValue(error as HoldfastError))
    }
    const bytes = minimumSize(value) + 1
    const countedBytes = isPreview(emitted) ? 0 : bytes
    this.#totalBytes += countedBytes
    this.#windowBytes += bytes
    // A handler that never yields cannot receive the main thread's error, and would fill the port's queue.
    if (this.#totalBytes > this.#bytesMax) throw this.#reject(liveOutputFull(this.#bytesMax))
    if (bytes < SMALL_VALUES.belowBytes) this.#smallBytes += countedBytes
    if (this.#smallBytes > SMALL_VALUES.bytesMax) throw this.#reject(liveOutputFull(SMALL_VALUES.bytesMax))
    this.#batch.push([value, currentStepCall() ?? null])
    if (this.#windowBytes >= WINDOW_BYTES || isEnded) return this.#sendAndWait()
    if (!this.#isBurst() || this.#batch.length >= BATCH_VALUES_MAX) this.#flush()
    else if (this.#timer === undefined) {
      this.#timer = setTimeout(() => this.#flush(), BURST_INTERVAL_MS).unref()
      this.#scope.flushOutput = () => this.#flush()
    }
    return RESOLVED
  }

  #isBurst(): boolean {
    const now = performance.now()
    if (now - this.#burstStartedAt >= BURST_INTERVAL_MS) {
      this.#burstStartedAt = now
      this.#burstValues = 0
    }
    this.#burstValues += 1
    return this.#burstValues > BURST_VALUES
  }

  #takeBatch(): readonly EmittedValue[] {
    clearTimeout(this.#timer)
    this.#timer = undefined
    this.#scope.flushOutput = null
    return this.#batch.splice(0)
  }

  #flush(): void {
    this.#channel.post(this.#scope, { type: 'emit', task: this.#scope.task, values: this.#takeBatch() })
  }

  #sendAndWait(): Promise<void> {
    const { task } = this.#scope
    const values = this.#takeBatch()
    this.#windowBytes = 0
    return this.#channel.call(this.#scope, (call) => ({ type: 'emitAndWait', task, call, values })) as Promise<void>
  }

  #reject(error: HoldfastError): HoldfastError {
    const { message, details } = error
    this.#error = error
    this.#channel.post(this.#scope, { type: 'badEmit', task: this.#scope.task, message, details })
    return error
  }
}

/** Returns a size that the encoded value has at least. Stops counting early, because parts may be shared. */
function minimumSize(value: unknown): number {
  if (typeof value === 'string') return value.length
  if (typeof value !== 'object' || value === null) return 0
  if (ArrayBuffer.isView(value) || value instanceof ArrayBuffer) return value.byteLength
  const parts = value instanceof Map || value instanceof Set ? value.values() : Object.values(value)
  let size = 0
  for (const part of parts) {
    size += minimumSize(part) + 1
    if (size > SMALL_VALUES.bytesMax) break
  }
  return size
}
