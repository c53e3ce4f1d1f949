/**
 * Calls the `run` hooks of middleware around one call of a handler, on the main thread or in a handler thread. A hook
 * can fail the call, but only the handler can make it succeed, so a mistake in a hook never completes a job that did
 * not run. Handler threads load this file, so it must not import the rest of the engine.
 */
import { HoldfastError } from '../../core/errors.ts'
import type { Middleware, RunningJob } from '../../definitions/middleware.ts'
import type { JobInfo } from '../pool/run-message.ts'

export interface ChainParts {
  /** Outermost first. Each must have a `run` hook: one without it would fail the call for not calling `next()`. */
  readonly middleware: readonly Middleware[]
  readonly job: JobInfo
  readonly batch: RunningJob['batch']
  /** A function, because the main thread does not decode the input of a thread handler unless a hook reads it. */
  readonly input: () => unknown
  readonly signal: () => AbortSignal
  readonly abortReason: () => HoldfastError | null
}

/** After these aborts, the output of a handler is discarded. */
export const discardsOutput = (reason: HoldfastError | null): boolean =>
  reason?.code === 'TIMEOUT' || reason?.code === 'DEADLINE_EXCEEDED' || reason?.code === 'LEASE_LOST'

const misuse = (problem: string): HoldfastError =>
  new HoldfastError('INVALID_STATE', `a middleware ${problem}; run(job, next) must call next() once before it returns`)

const ignore = (): void => undefined

export class MiddlewareChain {
  /** True between the call of the handler and its outcome. At other times, only hooks are running. */
  isInHandler = false
  /** Resolves when the handler has returned or thrown, and never rejects. Null until the handler is called. */
  handlerFinished: Promise<void> | null = null
  /** Like `handlerFinished`, for each hook that was called. */
  readonly hooksFinished: Promise<void>[] = []
  readonly #parts: ChainParts
  readonly #job: RunningJob
  #isSuspended = false
  #hooksResult: Promise<unknown> | null = null
  /** These settle the `next()` of the innermost hook. They do nothing until that hook has called it. */
  #resolveNext: (output: unknown) => void = ignore
  #rejectNext: (error: unknown) => void = ignore

  constructor(parts: ChainParts) {
    this.#parts = parts
    const { job, batch } = parts
    const isSuspended = (): boolean => this.#isSuspended
    this.#job = {
      ...{ id: job.jobId, type: job.type, queue: job.queue, attempt: job.attempt, maxAttempts: job.maxAttempts },
      metadata: batch === null ? job.metadata : null,
      batch,
      get input() {
        return parts.input()
      },
      get signal() {
        return parts.signal()
      },
      get isSuspended() {
        return isSuspended()
      },
    }
  }

  /** Resolves with the handler's output. Rejects with its error, or with the error of the outermost hook that threw. */
  run(handler: () => unknown): Promise<unknown> {
    this.#hooksResult = this.#runHook(0, handler)
    return this.#hooksResult
  }

  /**
   * Resolves `next()`, because the handler of a suspended job never settles. The handler must have been called, or
   * there is no `next()` to resolve.
   */
  suspend(): void {
    this.#isSuspended = true
    this.#resolveNext(undefined)
  }

  /**
   * Rejects `next()` without waiting for the handler. Resolves when both the handler and the hooks have finished.
   * The attempt must already be aborted: only `abortReason` stops a handler that has not been called yet.
   */
  abandon(reason: HoldfastError): Promise<unknown> {
    this.#rejectNext(reason)
    return Promise.allSettled([this.handlerFinished, this.#hooksResult])
  }

  /** Runs the hook at `index`. Its `next()` runs the following hook, or the handler after the last one. */
  async #runHook(index: number, handler: () => unknown): Promise<unknown> {
    const middleware = this.#parts.middleware[index]
    if (middleware === undefined) return this.#runHandler(handler)
    let inner: Promise<unknown> | null = null
    let hasReturned = false
    const runInnerOnce = (): Promise<unknown> => {
      if (inner !== null) return Promise.reject(misuse('called next() twice'))
      if (hasReturned) return Promise.reject(misuse('called next() too late'))
      inner = this.#runHook(index + 1, handler)
      return inner
    }
    const next = (): Promise<unknown> => {
      const result = runInnerOnce()
      // The hook need not await the promise, so its rejection must not be an unhandled one.
      result.catch(ignore)
      return result
    }
    try {
      await new Promise<void>((resolve, reject) => {
        const returned = Promise.resolve(middleware.run?.(this.#job, next))
        this.hooksFinished.push(returned.then(() => resolve(), reject))
      })
    } finally {
      hasReturned = true
      // The attempt keeps its slot and its lease for as long as the handler runs.
      await Promise.allSettled([inner])
    }
    if (inner === null) throw misuse('did not call next()')
    return inner
  }

  /** Like the recorded failure of an attempt, the abort reason takes precedence over the handler's error. */
  #runHandler(handler: () => unknown): Promise<unknown> {
    const { abortReason } = this.#parts
    const call = async (): Promise<unknown> => {
      // An abort can arrive while a hook is awaiting something.
      if (abortReason() !== null) throw abortReason()
      this.isInHandler = true
      try {
        const output = await handler()
        if (discardsOutput(abortReason())) throw abortReason()
        return output
      } catch (error) {
        throw abortReason() ?? error
      } finally {
        this.isInHandler = false
      }
    }
    return new Promise((resolve, reject) => {
      this.#resolveNext = resolve
      this.#rejectNext = reject
      // Deadlock detection follows the async stack trace to `handlerFinished`. With `then(resolve)`, V8 would follow
      // the promise of `next()` instead.
      this.handlerFinished = call().then((output) => resolve(output), reject)
    })
  }
}
