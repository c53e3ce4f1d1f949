/**
 * Lets the listeners of preloads report an uncaught error without handling it. Node treats any listener as a handler, so
 * an error tracker would otherwise keep a thread or process alive whose attempt can never finish.
 */
import { toFailure } from '../src/core/failure.ts'
import { PRELOAD_REPORT_MS } from '../src/core/node-flags.ts'
import { isContained } from '../src/core/steps/stray-rejections.ts'
import type { CrashMessage } from './member-protocol.ts'

type UncaughtEvent = 'uncaughtException' | 'unhandledRejection'
type Emit = (event: string, ...args: unknown[]) => boolean

// Captured before any handler module loads, because a module may replace `process.exit`.
const exit = process.exit.bind(process)

const listenersOf = (event: UncaughtEvent): unknown[] => process.rawListeners(event)

/** Create this before anything but the preloads has added a listener. */
export class UncaughtErrors {
  /** False from a load or teardown until the next attempt. Those have a time limit, so they cannot hang. */
  isEnabled = false
  /** The kind of error that the preloads are reporting. An exception replaces a rejection. */
  crashKind: 'rejection' | 'exception' | null = null
  readonly #preloaded = {
    uncaughtException: listenersOf('uncaughtException'),
    unhandledRejection: listenersOf('unhandledRejection'),
  }
  readonly #interceptors = new WeakSet<Emit>()
  /** A replacement of `process.emit` may call an earlier interceptor. */
  #isIntercepting = false
  readonly #post: (message: CrashMessage) => void
  readonly #fatalListener: unknown

  /** `fatalListener` is the listener that ends a process after an exception, whatever other listeners it has. */
  constructor(post: (message: CrashMessage) => void, fatalListener?: (error: unknown) => void) {
    this.#post = post
    this.#fatalListener = fatalListener
    if (Object.values(this.#preloaded).flat().length === 0) return
    // Packages such as signal-exit replace `process.emit`, and may call a version that they saved in a preload.
    let emit = this.#intercept(process.emit as Emit)
    const set = (replacement: Emit): void => {
      emit = this.#intercept(replacement)
    }
    Object.defineProperty(process, 'emit', { configurable: true, get: () => emit, set })
  }

  /** True while the preloads report a crash. No attempt may start then. */
  get isCrashing(): boolean {
    return this.crashKind !== null
  }

  #intercept(emit: Emit): Emit {
    if (this.#interceptors.has(emit)) return emit
    const interceptor: Emit = (event, ...args) => {
      const notify = (): boolean => emit.call(process, event, ...args)
      if (!this.isEnabled || this.#isIntercepting || !Object.hasOwn(this.#preloaded, event)) return notify()
      if (event === 'unhandledRejection' && isContained(args[0])) return notify()
      this.#isIntercepting = true
      try {
        return event === 'unhandledRejection' ? this.#onRejection(notify) : this.#onException(notify, args)
      } finally {
        this.#isIntercepting = false
      }
    }
    this.#interceptors.add(interceptor)
    return interceptor
  }

  /** If this returns false, Node follows `--unhandled-rejections`, and by default raises an uncaught exception. */
  #onRejection(notify: () => boolean): boolean {
    const isHandled = this.#addedListeners('unhandledRejection').length > 0
    notify()
    return isHandled
  }

  #onException(notify: () => boolean, [error, origin]: unknown[]): boolean {
    const added = this.#addedListeners('uncaughtException')
    const isFatal = added.length === 0 || added.includes(this.#fatalListener)
    const isRejection = origin === 'unhandledRejection'
    const isReportedAsRejection = isRejection && this.#preloaded.unhandledRejection.length > 0
    if (isFatal && this.isCrashing) this.#crash(error, isRejection)
    // No listener can keep a process alive after an exception, and its handler must not get more time for side effects.
    if (added.includes(this.#fatalListener) && !isReportedAsRejection) return notify()
    if (isFatal && (isReportedAsRejection || this.#preloaded.uncaughtException.length > 0))
      this.#crash(error, isRejection)
    // A preload that listens to both events would report the error twice.
    if (isReportedAsRejection && added.every((listener) => listener === this.#fatalListener)) return true
    return notify() || this.isCrashing
  }

  /** Omits each listener of a preload only once, because a handler may add the same function, such as `console.error`. */
  #addedListeners(event: UncaughtEvent): unknown[] {
    const added = listenersOf(event)
    for (const listener of this.#preloaded[event])
      if (added.includes(listener)) added.splice(added.indexOf(listener), 1)
    return added
  }

  #crash(error: unknown, isRejection: boolean): void {
    if (this.crashKind === 'exception' || (this.isCrashing && isRejection)) return
    if (!this.isCrashing) setTimeout(() => exit(1), PRELOAD_REPORT_MS)
    this.crashKind = isRejection ? 'rejection' : 'exception'
    this.#post({ type: 'crashing', failure: toFailure(error), isRejection })
  }
}
