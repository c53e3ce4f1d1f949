/**
 * Throttles `ctx.progress` for one attempt in a thread, so that frequent reports cannot flood the main thread. The
 * first value is sent immediately. Within the next interval only the latest value is sent, when the interval or
 * the attempt ends, or before the next step. Log lines are not throttled this way, because the last line before a crash
 * matters most (see `log-window.ts`).
 */
import type { HoldfastError } from '../src/core/errors.ts'
import { sendable } from './clonable.ts'
import type { MainChannel, TaskScope } from './main-channel.ts'

const INTERVAL_MS = 250

export class ThreadProgress {
  readonly #scope: TaskScope
  readonly #channel: MainChannel
  #latest: { readonly value: unknown } | null = null
  #sentAt = Number.NEGATIVE_INFINITY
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
    const waitMs = this.#sentAt + INTERVAL_MS - performance.now()
    if (waitMs <= 0 || this.#scope.isEnded) return this.#send(value)
    this.#latest = { value }
    this.#timer ??= setTimeout(() => this.#flush(), waitMs).unref()
    return Promise.resolve()
  }

  #send(value: unknown): Promise<void> {
    this.#latest = null
    this.#sentAt = performance.now()
    const { task } = this.#scope
    const stored = this.#channel.call(this.#scope, (call) => ({ type: 'progress', task, call, value })) as Promise<void>
    stored.catch((error: HoldfastError) => {
      if (error.code === 'LEASE_LOST') this.#leaseLostError = error
    })
    return stored
  }

  #flush(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    if (this.#latest !== null) void this.#send(this.#latest.value)
  }
}
