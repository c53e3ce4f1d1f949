/**
 * Deals with the `ctx` calls of code that has outlived its handler, such as a callback of `forEach`. Nobody holds the
 * promise of such code, so an error would end the process. It is logged instead. Handler threads load this file.
 */
import { toFailure } from '../failure.ts'
import type { Failure } from '../job.ts'
import type { UnlimitedCode } from '../warning-codes.ts'
import { onSettled } from './awaited.ts'
import { containIfLate } from './stray-rejections.ts'

export interface DroppedCall {
  /** The name of the method of `ctx`. */
  readonly method: string
  /** Absent if the call never settles. */
  readonly error?: Pick<Failure, 'code' | 'message'>
}

export interface LateCallTransport {
  /** True once the handler has returned or thrown, or its attempt has ended without it. */
  readonly hasFinished: boolean
  readonly isAborted: boolean
  /** True if calls no longer settle. */
  readonly isMuted?: boolean
  reportDropped(call: DroppedCall): void
}

export function logDropped(log: { warn(fields: object, message: string): void }, { method, error }: DroppedCall): void {
  log.warn(
    { code: 'LATE_CALL_DROPPED' satisfies UnlimitedCode, method, error },
    `ctx.${method} failed or was dropped after its handler had finished. Await the code that calls it, with for…of or Promise.all instead of forEach`,
  )
}

const IGNORE = (): void => undefined

export class LateCalls {
  readonly #transport: LateCallTransport
  /** Millions of progress reports can share one promise, which must not get a callback for each. */
  #latest: Map<string, Promise<unknown>> | null = null

  constructor(transport: LateCallTransport) {
    this.#transport = transport
  }

  /** Call this when a call starts. Returns true if the call is late. */
  onCall(method: string): boolean {
    if (this.#transport.isMuted === true) this.#transport.reportDropped({ method })
    return this.#transport.hasFinished
  }

  /** Watches a call that `PendingCalls` does not count. */
  watch<T>(method: string, promise: Promise<T>): Promise<T> {
    this.#latest ??= new Map()
    if (this.#latest.get(method) === promise) return promise
    this.#latest.set(method, promise)
    this.onCall(method)
    onSettled(promise, IGNORE, (error) => this.onFailed(method, error))
    return promise
  }

  /** Call this before the handler's code receives the error. */
  onFailed(method: string, error: unknown, isLate = this.#transport.hasFinished): void {
    const transport = this.#transport
    let isReported = false
    const report = (): void => {
      if (isReported) return
      isReported = true
      const { code, message } = toFailure(error)
      transport.reportDropped({ method, error: { code, message } })
    }
    if (isLate) report()
    // The handler may finish before Node reports the rejection. While it runs, it may be waiting for the failed code.
    containIfLate(error, () => {
      const isOver = transport.hasFinished || transport.isAborted
      if (isOver) report()
      return isOver
    })
  }
}
