/**
 * Sends `ctx.progress` of one attempt in a thread or process to the main thread. A value is normally sent at once,
 * because a CPU-bound handler may block right after its report, and no timer would run. A token bucket keeps very
 * frequent reports from flooding the main thread. Without a token, only the latest value is sent: when the next token is
 * due, when the attempt ends, or before the next step.
 */
import type { HoldfastError } from '../src/core/errors.ts'
import { sendable } from './clonable.ts'
import type { MainChannel, TaskScope } from './main-channel.ts'

const BURST = 100
const TOKEN_MS = 10
/** A report waits for its write only if no other report has waited within this time. */
const AWAIT_EVERY_MS = 250
const RESOLVED = Promise.resolve()

export class ThreadProgress {
  readonly #scope: TaskScope
  readonly #channel: MainChannel
  #latest: { readonly value: unknown } | null = null
  /** The time at which the bucket is full again. */
  #fullAt = Number.NEGATIVE_INFINITY
  #awaitedAt = Number.NEGATIVE_INFINITY
  #hasPendingCall = false
  #timer: NodeJS.Timeout | undefined
  #leaseLostError: HoldfastError | null = null

  constructor(scope: TaskScope, channel: MainChannel) {
    this.#scope = scope
    this.#channel = channel
    scope.flushProgress = () => this.#flush()
  }

  report(reported: unknown): Promise<void> {
    // The value is copied now, because the handler may change it later.
    const value = sendable(reported, 'progress')
    if (this.#leaseLostError !== null) throw this.#leaseLostError
    const now = performance.now()
    // A handler that never yields reads no replies, so it must not collect unanswered calls.
    const isCallDue = !this.#hasPendingCall && now - this.#awaitedAt >= AWAIT_EVERY_MS
    if (isCallDue || this.#scope.isEnded) return this.#sendAndWait(value, now)
    const waitMs = this.#fullAt - now - BURST * TOKEN_MS
    if (waitMs <= 0) this.#send(value)
    else {
      this.#latest = { value }
      this.#timer ??= setTimeout(() => this.#flush(), waitMs).unref()
    }
    return RESOLVED
  }

  #send(value: unknown): void {
    this.#latest = null
    this.#fullAt = Math.max(this.#fullAt, performance.now()) + TOKEN_MS
    this.#channel.post(this.#scope, { type: 'report', task: this.#scope.task, value })
  }

  #sendAndWait(value: unknown, now: number): Promise<void> {
    this.#latest = null
    this.#awaitedAt = now
    this.#hasPendingCall = true
    const { task } = this.#scope
    const stored = this.#channel.call(this.#scope, (call) => ({ type: 'progress', task, call, value })) as Promise<void>
    const onAnswer = (error: HoldfastError | undefined): void => {
      this.#hasPendingCall = false
      if (error?.code === 'LEASE_LOST') this.#leaseLostError = error
    }
    stored.then(() => onAnswer(undefined), onAnswer)
    return stored
  }

  #flush(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    if (this.#latest !== null) this.#send(this.#latest.value)
  }
}
