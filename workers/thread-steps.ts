/**
 * The thread's side of the steps of one attempt. The main thread knows the checkpoints and decides when a step's
 * function must run, and this side calls it. An error thrown by the function stays here, so that the handler receives
 * the same error object.
 */

import { AsyncLocalStorage } from 'node:async_hooks'
import type { StepTransport } from '../src/actors/attempt/handler-context.ts'
import { systemClock } from '../src/core/clock.ts'
import { HoldfastError } from '../src/core/errors.ts'
import { tagWithStep, toFailure } from '../src/core/failure.ts'
import { Awaited } from '../src/core/steps/awaited.ts'
import { checked, requireFunction, unstorableResult } from '../src/core/steps/misuse.ts'
import { Unawaited } from '../src/core/steps/unawaited.ts'
import { retryDelay } from '../src/core/time/retry-delay.ts'
import { fromCloneable } from '../src/core/values/structured-clone.ts'
import type { StepInfo, StepOptions, WaitForOptions } from '../src/definitions/step.ts'
import type { OpenTransaction } from '../src/transactions/caller-transaction.ts'
import { sendable } from './clonable.ts'
import type { StepCallRef, StepReply, ThreadStep } from './handler-protocol.ts'
import type { MainChannel, StepOrder, TaskScope } from './main-channel.ts'

type StepFunction = (step: StepInfo) => unknown

interface StepRequest {
  readonly type: 'step' | 'transaction'
  readonly name: string
  readonly run: unknown
  readonly options?: StepOptions | undefined
}

/** Tracks the step that the current code runs in. */
const inside = new AsyncLocalStorage<StepCallRef>()
let lastCallId = 0

export const currentStepCall = (): StepCallRef | undefined => inside.getStore()

function inNewCall<T>(name: string, call: () => T): T {
  lastCallId += 1
  return inside.run({ id: lastCallId, name }, call)
}

/** Marks the call of a wait as a step call, which the channel drops after the attempt. */
const NO_ORDERS = (): void => undefined

export class ThreadSteps implements StepTransport {
  readonly #scope: TaskScope
  readonly #channel: MainChannel
  readonly #open: OpenTransaction | null
  readonly #unawaited = new Unawaited()
  #lastWait = 0

  constructor(scope: TaskScope, channel: MainChannel, open: OpenTransaction | null) {
    this.#open = open
    this.#scope = scope
    this.#channel = channel
    scope.onStepsEnd = () => {
      for (const name of this.#unawaited.names) channel.post(scope, { type: 'unawaited', task: scope.task, name })
    }
    scope.drainSteps = (failure) => {
      const lost = [...this.#unawaited.lost].filter((name) => typeof name === 'string')
      return channel.call(scope, (call) => ({ type: 'drainSteps', task: scope.task, call, lost, failure }))
    }
  }

  step(name: string, run: StepFunction, options?: StepOptions): Promise<unknown> {
    let late = new AbortController()
    const reply = this.#ask({ type: 'step', name, run, options }, (order) => {
      if (order.type === 'late') late.abort(new HoldfastError(order.reason.code, order.reason.message))
      if (order.type !== 'step') return null
      late = new AbortController()
      return resultOf(run, new CalledStep(name, order, [this.#scope.signal, late.signal]))
    })
    return this.#unawaited.step(name, tagWithStep(name, reply))
  }

  transaction(name: string, run: (transaction: never) => unknown): Promise<unknown> {
    const { task } = this.#scope
    const commit = async ({ call: step, order }: Extract<StepOrder, { type: 'commit' }>): Promise<void> => {
      // Imported lazily, because it loads the codec and the transaction adapters, which most threads do not need.
      const { commitStep } = await import('../src/transactions/step-commit.ts')
      await commitStep({
        order,
        open: this.#open,
        run,
        clock: systemClock,
        askNumber: () =>
          this.#channel.call(this.#scope, (call) => ({ type: 'number', task, call, step })) as Promise<number>,
        inside: (call) => inNewCall(name, call),
      })
    }
    const reply = this.#ask({ type: 'transaction', name, run }, (order) =>
      order.type === 'commit' ? commit(order) : null,
    )
    return this.#unawaited.step(name, tagWithStep(name, reply))
  }

  sleep(name: string, until: unknown): Promise<unknown> {
    return this.#wait(name, until, true)
  }

  waitFor(name: string, options?: WaitForOptions): Promise<unknown> {
    return this.#wait(name, options, false)
  }

  /**
   * Requests a step or a transaction from the main thread. `execute` carries out each instruction that comes back. It
   * returns a promise for the result to report, or null if there is nothing to report.
   */
  async #ask(
    { type, name, run, options }: StepRequest,
    execute: (order: StepOrder) => Promise<unknown> | null,
  ): Promise<unknown> {
    requireFunction(type, name, run)
    const { task } = this.#scope
    const named = checked(type, name, () => namedAs(name, options))
    let thrown: unknown
    let latest: Promise<unknown> | null = null
    const onOrder = (order: StepOrder): void => {
      const work = execute(order)
      if (work === null) return
      latest = work
      void Promise.allSettled([work]).then(([end]) => {
        // A try that has timed out must not report its result as that of the next try.
        // @guard step-ignores-superseded-try
        if (work !== latest) return
        const isDone = end.status === 'fulfilled'
        if (!isDone) thrown = end.reason
        const failure = isDone ? undefined : toFailure(thrown, (delay) => retryDelay(delay, systemClock))
        this.#channel.post(this.#scope, {
          type: 'stepped',
          task,
          step: order.call,
          value: isDone ? end.value : undefined,
          failure,
        })
      })
    }
    const reply = await this.#channel.call(this.#scope, (call) => ({ type, task, call, ...named }), onOrder)
    if ('hasThrown' in (reply as StepReply)) throw thrown
    return fromCloneable((reply as { readonly value: unknown }).value)
  }

  /** Starts the wait immediately, but requests its result only once the handler awaits it. */
  #wait(name: string, options: unknown, isSleep: boolean): Promise<unknown> {
    const { task } = this.#scope
    this.#lastWait += 1
    const wait = this.#lastWait
    let reply: (value: unknown) => void = () => undefined
    const answered = new Promise((resolve) => {
      reply = resolve
    })
    let isAsked = false
    const ask = (): void => {
      if (isAsked) return
      isAsked = true
      reply(
        this.#channel
          .call(this.#scope, (call) => ({ type: 'awaited', task, call, wait }), NO_ORDERS)
          .then(fromCloneable),
      )
    }
    try {
      const named = checked(isSleep ? 'sleep' : 'waitFor', name, () => namedAs(name, options))
      this.#channel.post(this.#scope, { type: 'wait', task, wait, isSleep, ...named })
    } catch (error) {
      isAsked = true
      reply(Promise.reject(error))
    }
    return Awaited.of(tagWithStep(name, answered), (interest, isNew) => {
      ask()
      this.#channel.post(this.#scope, { type: 'interest', task, wait, interest, isNew })
    })
  }
}

async function resultOf(run: StepFunction, info: StepInfo): Promise<unknown> {
  const result = await inNewCall(info.name, () => run(info))
  try {
    return sendable(result, 'result')
  } catch (cause) {
    throw unstorableResult(info.name, cause)
  }
}

const namedAs = (name: unknown, options: unknown): Omit<ThreadStep, 'task'> => ({
  name: sendable(name, 'name'),
  options: sendable(options, 'options') ?? null,
  outer: inside.getStore()?.name ?? null,
})

/** The argument of a step's function. Its signal is created on first use. */
class CalledStep implements StepInfo {
  readonly name: string
  readonly key: string
  readonly attempt: number
  readonly #signals: AbortSignal[]
  #signal: AbortSignal | null = null

  constructor(name: string, { key, attempt }: Extract<StepOrder, { type: 'step' }>, signals: AbortSignal[]) {
    this.name = name
    this.key = key
    this.attempt = attempt
    this.#signals = signals
  }

  get signal(): AbortSignal {
    this.#signal ??= AbortSignal.any(this.#signals)
    return this.#signal
  }
}
