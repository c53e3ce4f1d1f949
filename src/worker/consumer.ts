/** The public `Consumer` class, a facade over `ConsumerRuntime`. */
import type { ConsumerEvents } from './consumer-events.ts'
import type { ConsumerRuntime } from './consumer-runtime.ts'
import { parseStopDeadline, type StopOptions } from './worker.ts'

type Listener<E extends keyof ConsumerEvents> = (...args: ConsumerEvents[E]) => void

/** A running consumer of a stream. */
export class Consumer {
  readonly #runtime: ConsumerRuntime
  readonly #stop: (deadlineMs: number) => Promise<void>

  constructor(
    /** The consumer id, as shown in `groups()`. */
    readonly id: string,
    runtime: ConsumerRuntime,
    stop: (deadlineMs: number) => Promise<void>,
  ) {
    this.#runtime = runtime
    this.#stop = stop
  }

  /** The partitions that this consumer currently holds. */
  get partitions(): readonly number[] {
    return this.#runtime.partitions
  }

  /** Adds an event listener. Events are local to this consumer and are not stored. */
  on<E extends keyof ConsumerEvents>(event: E, listener: Listener<E>): this {
    this.#runtime.events.on(event, listener as never)
    return this
  }

  /** Adds a listener that is called only for the next event. */
  once<E extends keyof ConsumerEvents>(event: E, listener: Listener<E>): this {
    this.#runtime.events.once(event, listener as never)
    return this
  }

  /** Removes a listener. */
  off<E extends keyof ConsumerEvents>(event: E, listener: Listener<E>): this {
    this.#runtime.events.off(event, listener as never)
    return this
  }

  /**
   * Stops the consumer gracefully. The consumer waits for running handlers until `deadline` (default 30 s). It then
   * aborts the remaining handlers and releases its partitions. Unacknowledged events are delivered to another consumer.
   */
  async stop(options: StopOptions = {}): Promise<void> {
    await this.#stop(parseStopDeadline(options))
  }
}
