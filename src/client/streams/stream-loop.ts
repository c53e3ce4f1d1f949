/**
 * Implements `each()` on top of a consumer. The consumer's handler passes one event to the loop, and resolves when the
 * loop requests the next event. If the loop exits with `break` or an error, the current event is not acknowledged.
 */
import type { ConsumeContext, ConsumeHandler } from '../../definitions/consumer.ts'
import type { StreamEvent } from '../../definitions/stream.ts'
import type { Consumer } from '../../worker/consumer.ts'

/**
 * Iterates over a group's events. The iterator keeps waiting for new events until you leave the loop, abort the
 * `signal` option or close the client.
 */
export interface EventLoop<Events = Record<string, unknown>>
  extends AsyncIterator<StreamEvent<Events>, void, undefined> {
  /**
   * The abort signal for the current event. Read it inside the loop body. It aborts when the consumer loses the
   * partition, when the deadline of `hf.close()` passes, or when the `signal` option aborts.
   */
  readonly signal: AbortSignal
  /** Ends the iteration, even while `next()` is pending. */
  return(): Promise<IteratorReturnResult<void>>
  [Symbol.asyncIterator](): EventLoop<Events>
}

type Next = IteratorResult<StreamEvent, void>

const DONE: IteratorReturnResult<void> = { done: true, value: undefined }

interface PendingEvent {
  readonly event: StreamEvent
  readonly acknowledge: () => void
  readonly signal: AbortSignal
}

/** Starts the consumer. `onStopped` is called when the consumer has stopped. */
export type StartLoop = (handler: ConsumeHandler, onStopped: () => void) => Promise<Consumer>

export class StreamLoop implements EventLoop {
  readonly #start: StartLoop
  #consumer: Promise<Consumer> | null = null
  /** The event that the consumer has delivered and the loop has not requested yet. */
  #pending: PendingEvent | null = null
  /** The event that the loop body is processing. */
  #current: PendingEvent | null = null
  #resolveNext: ((next: Next) => void) | null = null
  #lastNextCall: Promise<unknown> = Promise.resolve()
  #isFinished = false

  readonly #cancelSignal: AbortSignal | null
  /** Backs `signal`. It is created on first use, once for each event. */
  #controller: AbortController | null = null

  constructor(cancelSignal: AbortSignal | null, start: StartLoop) {
    this.#cancelSignal = cancelSignal
    this.#start = start
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController()
    const aborted = [this.#current?.signal, this.#cancelSignal].find((each) => each?.aborted)
    if (aborted) this.#controller.abort(aborted.reason)
    return this.#controller.signal
  }

  /** The event in the loop body gets the default stop deadline to finish. Without one, the consumer stops at once. */
  readonly #onCancel = (): void => {
    this.#controller?.abort(this.#cancelSignal?.reason)
    const options = this.#current === null ? { deadline: 0 } : {}
    this.#end()
    // If the consumer could not start, `next` reports the error.
    this.#consumer?.then((consumer) => consumer.stop(options)).catch(() => {})
  }

  /** Concurrent calls are answered in order. */
  next(): Promise<Next> {
    const next = (): Promise<Next> => this.#next()
    const reply = this.#lastNextCall.then(next, next)
    this.#lastNextCall = reply
    return reply
  }

  async #next(): Promise<Next> {
    this.#current?.acknowledge()
    this.#current = null
    const next = this.#isFinished || this.#cancelSignal?.aborted ? DONE : await this.#nextPending()
    // A cancelled loop ends only after its acknowledgements are stored and its partitions are released.
    return next.done && this.#cancelSignal?.aborted ? this.return() : next
  }

  async #nextPending(): Promise<Next> {
    this.#consumer ??= this.#startConsumer()
    await this.#consumer
    return new Promise((resolve) => {
      this.#resolveNext = resolve
      this.#deliverPending()
    })
  }

  async #startConsumer(): Promise<Consumer> {
    this.#cancelSignal?.addEventListener('abort', this.#onCancel)
    try {
      return await this.#start(
        ([event], context) => this.#handOver(event as StreamEvent, context),
        () => this.#end(),
      )
    } catch (error) {
      this.#cancelSignal?.removeEventListener('abort', this.#onCancel)
      throw error
    }
  }

  /** Resolves when the loop has finished processing the event. */
  #handOver(event: StreamEvent, { signal }: ConsumeContext): Promise<void> {
    return new Promise((resolve, reject) => {
      const pending = { event, acknowledge: resolve, signal }
      this.#pending = pending
      signal.addEventListener('abort', () => {
        if (this.#pending === pending) this.#pending = null
        if (this.#current === pending) this.#controller?.abort(signal.reason)
        reject(signal.reason)
      })
      this.#deliverPending()
    })
  }

  #deliverPending(): void {
    const [resolveNext, pending] = [this.#resolveNext, this.#pending]
    if (resolveNext === null) return
    if (this.#isFinished) {
      this.#resolveNext = null
      resolveNext(DONE)
    } else if (pending !== null) {
      this.#resolveNext = null
      this.#pending = null
      this.#current = pending
      this.#controller = null
      resolveNext({ done: false, value: pending.event })
    }
  }

  #end(): void {
    this.#isFinished = true
    this.#cancelSignal?.removeEventListener('abort', this.#onCancel)
    this.#deliverPending()
  }

  async return(): Promise<IteratorReturnResult<void>> {
    this.#end()
    const consumer = await this.#consumer?.catch(() => null)
    await consumer?.stop({ deadline: 0 })
    return DONE
  }

  [Symbol.asyncIterator](): this {
    return this
  }
}
