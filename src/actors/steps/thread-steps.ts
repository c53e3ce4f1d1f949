/**
 * The main thread's side of the steps of a handler in a thread or process. It uses the same `StepRun` as an inline
 * handler, but the step functions are called in the thread.
 */
import type { MainMessage, StepCallRef, StepReply, ThreadStep } from '../../../workers/handler-protocol.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { Failure } from '../../core/job.ts'
import { Awaited, type Interest, outcomeOf } from '../../core/steps/awaited.ts'
import { fromCloneable, toCloneable } from '../../core/values/structured-clone.ts'
import type { StepInfo, StepOptions, WaitForOptions } from '../../definitions/step.ts'
import { type AttemptOwner, leaseLost } from '../attempt/attempt-owner.ts'
import type { AbortReason } from '../pool/run-message.ts'
import { inScope, insideOf, type StepScope } from './step-call.ts'
import { StepRun } from './step-run.ts'
import type { Commit } from './step-transaction.ts'

type Post = (message: MainMessage) => void

/** Stands in for an error that a step's function threw in the thread. */
class ThreadError extends Error {
  readonly code: string
  readonly permanent: boolean
  readonly delay: number | undefined
  readonly snoozeScope: Failure['snoozeScope']

  constructor({ code, message, name, stack, cause, permanent, retryAfterMs, snoozeScope }: Failure) {
    super(message, cause === undefined ? undefined : { cause })
    this.name = retryAfterMs === undefined || snoozeScope !== undefined ? (name ?? 'Error') : 'RetryAfter'
    this.code = code
    this.permanent = permanent === true
    this.delay = retryAfterMs
    this.snoozeScope = snoozeScope
    if (stack !== undefined) this.stack = stack
  }
}

interface Running {
  readonly resolve: (value: unknown) => void
  readonly reject: (error: ThreadError) => void
  /** Set only for a transaction. */
  readonly askNumber?: () => Promise<number>
}

export class ThreadSteps {
  readonly #owner: AttemptOwner
  readonly #run: StepRun
  readonly #running = new Map<number, Running>()
  readonly #waits = new Map<number, Promise<unknown>>()
  readonly #scopes = new Map<number, StepScope>()
  #requestTick: () => void = () => undefined
  #afterTick: (() => void) | null = null

  constructor(owner: AttemptOwner) {
    this.#owner = owner
    // Results are paced by the thread's event loop, not by this one. Otherwise a later result could overtake one that
    // the handler is about to request.
    this.#run = new StepRun(owner, (next) => {
      this.#afterTick = next
      // Deferred so that the request follows the last result, which has not been posted yet.
      owner.env.timers.defer(this.#requestTick)
    })
  }

  ticked(): void {
    if (this.#afterTick !== null) this.#owner.env.timers.defer(this.#afterTick)
    this.#afterTick = null
  }

  step(call: number, step: ThreadStep, post: Post): Promise<StepReply> {
    const run = (info: StepInfo): Promise<unknown> =>
      new Promise((resolve, reject) => {
        this.#running.set(call, { resolve, reject })
        info.signal.addEventListener('abort', () => post({ type: 'late', call, reason: reasonOf(info.signal) }))
        post({ type: 'step', call, key: info.key, attempt: info.attempt })
      })
    const given = (fromCloneable(step.options) as StepOptions | null) ?? undefined
    const begun = this.#begin(step, post, (name) => this.#run.step(name, run, given))
    return this.#answer(call, begun)
  }

  transaction(call: number, step: ThreadStep, post: Post): Promise<StepReply> {
    const commit: Commit = (order, askNumber) =>
      new Promise((resolve, reject) => {
        this.#running.set(call, { resolve, reject, askNumber })
        post({ type: 'commit', call, order })
      })
    const begun = this.#begin(step, post, (name) => this.#run.transaction(name, commit))
    return this.#answer(call, begun)
  }

  async number(step: number): Promise<number> {
    const askNumber = this.#running.get(step)?.askNumber
    if (askNumber === undefined) throw leaseLost(this.#owner.job, 'the transaction has ended')
    return await askNumber()
  }

  /** Runs `work` in the scope of a step function that the thread has called. */
  inCall<T>({ id, name }: StepCallRef, work: () => T): T {
    const scope = this.#scopes.get(id) ?? { owner: this.#owner, name }
    this.#scopes.set(id, scope)
    return inScope(scope, work)
  }

  /** Only the thread knows whether a step was awaited. */
  unawaited(name: string): void {
    this.#run.unawaited.add(name)
  }

  async drainSteps(lost: readonly unknown[], failure: Failure): Promise<void> {
    for (const name of lost) this.#run.unawaited.lost.add(name)
    await this.#run.drainSteps(failure)
  }

  #begin({ task, name, outer }: ThreadStep, post: Post, begin: (name: string) => Promise<unknown>): Promise<unknown> {
    this.#requestTick = () => post({ type: 'tick', task })
    return insideOf(this.#owner, outer, () => begin(name as string))
  }

  async #answer(call: number, begun: Promise<unknown>): Promise<StepReply> {
    try {
      return { value: toCloneable(await begun) }
    } catch (error) {
      if (error instanceof ThreadError) return { hasThrown: true }
      throw error
    } finally {
      this.#running.delete(call)
    }
  }

  stepped(step: number, value: unknown, failure: Failure | undefined): void {
    const running = this.#running.get(step)
    if (failure === undefined) running?.resolve(fromCloneable(value))
    else running?.reject(new ThreadError(failure))
  }

  /** The thread asks for the result with `awaited`, and reports with `interest` whether the handler is waiting for it. */
  wait(wait: number, step: ThreadStep, isSleep: boolean, post: Post): void {
    const given = fromCloneable(step.options)
    const begun = this.#begin(step, post, (name) =>
      isSleep ? this.#run.sleep(name, given) : this.#run.waitFor(name, given as WaitForOptions),
    )
    this.#waits.set(wait, begun)
  }

  async awaited(wait: number): Promise<unknown> {
    const begun = this.#waits.get(wait)
    return begun === undefined ? undefined : toCloneable(await outcomeOf(begun))
  }

  interest(wait: number, interest: Interest, isNew: boolean): void {
    const begun = this.#waits.get(wait)
    if (begun !== undefined) Awaited.relay(begun, interest, isNew)
  }
}

function reasonOf({ reason }: AbortSignal): AbortReason {
  const { code, message } = reason as HoldfastError
  return { code, message }
}
