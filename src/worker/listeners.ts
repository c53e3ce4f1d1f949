/**
 * The event listeners of a worker or consumer. Listeners are user code that runs inside Holdfast's own control flow. If
 * a listener throws or rejects, the error goes to `onThrow` and the remaining listeners are still called.
 */

import { EventEmitter } from 'node:events'
import { types } from 'node:util'
import { captureContext } from '../core/async-context.ts'
import { invalidArgument } from '../core/errors.ts'
import { show } from '../core/options/config.ts'

type Listener = (...args: never[]) => void

export class Listeners<Events extends Record<keyof Events, unknown[]>> {
  private readonly emitter = new EventEmitter()
  private readonly inContext = captureContext()

  constructor(
    private readonly eventNames: ReadonlySet<string>,
    private readonly onThrow: (event: string, error: unknown) => void,
  ) {}

  has(event: keyof Events & string): boolean {
    return this.emitter.listenerCount(event) > 0
  }

  /** Throws INVALID_ARGUMENT for an unknown event. */
  on(event: keyof Events & string, listener: Listener): void {
    this.requireListener(event, listener)
    this.emitter.on(event, listener as () => void)
  }

  /** Throws INVALID_ARGUMENT for an unknown event. */
  once(event: keyof Events & string, listener: Listener): void {
    this.requireListener(event, listener)
    this.emitter.once(event, listener as () => void)
  }

  off(event: keyof Events & string, listener: Listener): void {
    this.emitter.off(event, listener as () => void)
  }

  /** Never throws. */
  emit<E extends keyof Events & string>(event: E, ...args: Events[E]): void {
    for (const listener of this.emitter.rawListeners(event)) {
      try {
        const result: unknown = this.inContext(() => Reflect.apply(listener, this.emitter, args))
        if (types.isPromise(result)) result.catch((error: unknown) => this.onThrow(event, error))
      } catch (error) {
        this.onThrow(event, error)
      }
    }
  }

  /** Rejects unknown event names, because such a listener would silently never be called. */
  private requireListener(event: string, listener: unknown): void {
    if (!this.eventNames.has(event))
      throw invalidArgument('event', `expected one of ${[...this.eventNames].join(', ')}; got ${show(event)}`)
    if (typeof listener !== 'function') throw invalidArgument('listener', 'expected a function')
  }
}
