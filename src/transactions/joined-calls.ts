/**
 * The calls of `ctx.enqueue`, `ctx.publish` and `ctx.sendEvent` inside one transaction of a step. They write through
 * that transaction, which waits for them, and rolls back if one of them fails. This runs in the handler's thread.
 */
import {
  driverErrorOf,
  type TransactionRows,
  type TransactionStep,
  type TransactionValue,
} from '../backends/transactional.ts'
import { HoldfastError, isHoldfastError } from '../core/errors.ts'
import { misuse } from '../core/steps/misuse.ts'
import { ADAPTED, type CallerTransaction, refuse } from './caller-transaction.ts'

export type JoinedMethod = 'enqueue' | 'enqueueMany' | 'publish' | 'sendEvent'

/** The rows of a statement that a thread has run for the main thread, or the driver's error. */
export type StatementReply = { readonly rows: TransactionRows } | { readonly code: string; readonly message: string }

const NOOP = (): void => undefined

/** A transaction whose end Holdfast sees, whichever library runs it. Workers are then notified without a poll. */
export class TransactionEnd {
  readonly #listeners = new Set<() => void>()

  readonly onEnd = (listener: () => void): void => void this.#listeners.add(listener)

  notify(): void {
    for (const listener of this.#listeners) listener()
    this.#listeners.clear()
  }
}

export class JoinedCalls {
  /** The first error of a call, whether or not the handler has seen it. */
  failure: { readonly error: unknown } | null = null
  readonly caller: CallerTransaction
  readonly #end = new TransactionEnd()
  readonly onEnd = this.#end.onEnd
  #state: 'open' | 'closed' | 'committed' | 'rolledBack' = 'open'
  #pending = 0
  #writes = 0
  #onIdle = NOOP

  /** A thread has no client, so the main thread builds its statements. A synchronous transaction cannot wait for that. */
  constructor(
    private readonly step: string,
    caller: CallerTransaction,
    private readonly isInThread: boolean,
  ) {
    const execute = (text: string, values: TransactionValue[]) => {
      // A statement after the rollback would commit on its own.
      if (this.#state !== 'open') throw this.#rolledBack()
      return caller.execute(text, values)
    }
    this.caller = {
      ...caller,
      execute,
      canOutliveTransaction: false,
      onEnd: this.onEnd,
      [ADAPTED]: true,
    } as CallerTransaction
  }

  /** Returns the transaction for a write, or null if it has committed. */
  forWrite(): CallerTransaction | null {
    if (this.#state === 'committed') return null
    if (this.#state !== 'open') throw this.#rolledBack()
    this.#writes += 1
    return this.caller
  }

  /**
   * Runs a call. Its errors are thrown in a synchronous transaction, as those of `enqueueTx` are. A call that comes after
   * the step's function, such as one from a commit hook, runs only if the transaction commits.
   */
  add<T>(method: JoinedMethod, call: () => Promise<T>): Promise<T> {
    const result = this.#state === 'open' ? this.#join(method, call) : this.#afterCommit(call)
    result.catch(NOOP)
    return result
  }

  #join<T>(method: JoinedMethod, call: () => Promise<T>): Promise<T> {
    return this.caller.isSynchronous ? this.#joinSync(method, call) : this.#joinAsync(method, call)
  }

  #joinSync<T>(method: JoinedMethod, call: () => Promise<T>): Promise<T> {
    const writes = this.#writes
    try {
      if (this.isInThread)
        throw this.#cannotJoin(
          method,
          'it is synchronous, and runs in a thread or process',
          `Use hf.${method === 'enqueueMany' ? 'enqueue' : method}Tx with a client of the handler module`,
        )
      const result = call()
      if (this.#writes > writes) return result
      result.catch(NOOP)
      throw this.#cannotJoin(method, 'it is synchronous, and the schema is asynchronous', 'Use a synchronous schema')
    } catch (error) {
      throw this.#fail(method, error)
    }
  }

  async #joinAsync<T>(method: JoinedMethod, call: () => Promise<T>): Promise<T> {
    this.#pending += 1
    try {
      return await call()
    } catch (error) {
      throw this.#fail(method, error)
    } finally {
      this.#pending -= 1
      if (this.#pending === 0) this.#onIdle()
    }
  }

  async #afterCommit<T>(call: () => Promise<T>): Promise<T> {
    if (this.#state === 'closed') await new Promise<void>(this.#end.onEnd)
    if (this.#state !== 'committed') throw this.#rolledBack()
    return await call()
  }

  /** Runs a statement that the main thread has built for a call of this thread. */
  async runStatement({ text, values }: TransactionStep): Promise<StatementReply> {
    const { caller } = this
    try {
      if (!caller.isSynchronous) await caller.probe()
      caller.requireOpen()
      // A Buffer arrives as a Uint8Array, which not every driver binds.
      const bound = values.map((value) => (value instanceof Uint8Array ? Buffer.from(value) : value))
      return { rows: (await caller.execute(text, bound)).map((row) => (Array.isArray(row) ? [...row] : { ...row })) }
    } catch (error) {
      return driverErrorOf(error)
    }
  }

  #fail(method: JoinedMethod, thrown: unknown): unknown {
    const error = this.#withFix(method, thrown)
    this.failure ??= { error }
    return error
  }

  #withFix(method: JoinedMethod, error: unknown): unknown {
    if (!isHoldfastError(error) || error.code !== 'STORE_DENIED') return error
    return this.#cannotJoin(
      method,
      error.message,
      `Grant its role the privileges of ${method === 'publish' ? 'publishTx' : 'enqueueTx'}`,
    )
  }

  #cannotJoin(method: JoinedMethod, reason: string, fix: string): HoldfastError {
    const problem = `ctx.${method} cannot join it: ${reason}. ${fix}, or make the call in a step after the transaction`
    return misuse('transaction', this.step, refuse(problem))
  }

  #rolledBack(): HoldfastError {
    return new HoldfastError(
      'INVALID_STATE',
      `the transaction '${this.step}' has not committed, so its call was not made`,
    )
  }

  /** Resolves when no call is pending. */
  async settled(): Promise<void> {
    while (this.#pending > 0 && this.#state === 'open')
      await new Promise<void>((resolve) => {
        this.#onIdle = resolve
      })
    this.close()
  }

  close(): void {
    if (this.#state === 'open') this.#state = 'closed'
  }

  /** Fails the transaction without waiting for its pending calls, which can send no more statements. */
  abandon(error: Error): void {
    if (this.#pending === 0) return
    this.failure ??= { error }
    this.close()
    this.#onIdle()
  }

  end(hasCommitted: boolean): void {
    this.#state = hasCommitted ? 'committed' : 'rolledBack'
    this.#end.notify()
  }
}
