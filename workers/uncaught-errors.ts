/**
 * Lets the listeners of preloads report an uncaught error without handling it. Node treats any listener as a handler, so
 * an error tracker would otherwise keep a thread or process alive whose attempt can never finish.
 */
import { toFailure } from '../src/core/failure.ts'
import { PRELOAD_REPORT_MS } from '../src/core/node-flags.ts'
import type { CrashMessage } from './member-protocol.ts'

type UncaughtEvent = 'uncaughtException' | 'unhandledRejection'

// Captured before any handler module loads, because a module may replace `process.exit`.
const exit = process.exit.bind(process)

const listenersOf = (event: UncaughtEvent): unknown[] => process.rawListeners(event)

/** Create this before anything but the preloads has added a listener. */
export class UncaughtErrors {
  /** False from a load or teardown until the next attempt. Those have a time limit, so they cannot hang. */
  isEnabled = false
  /** True while the preloads report a crash. No attempt may start then. */
  isCrashing = false
  readonly #preloaded = {
    uncaughtException: listenersOf('uncaughtException'),
    unhandledRejection: listenersOf('unhandledRejection'),
  }
  readonly #emit = process.emit.bind(process) as (event: string, ...args: unknown[]) => boolean
  readonly #post: (message: CrashMessage) => void
  readonly #fatalListener: unknown

  /** `fatalListener` is the listener that ends a process after an exception, whatever other listeners it has. */
  constructor(post: (message: CrashMessage) => void, fatalListener?: (error: unknown) => void) {
    this.#post = post
    this.#fatalListener = fatalListener
    if (Object.values(this.#preloaded).flat().length === 0) return
    process.emit = ((event: string, ...args: unknown[]): boolean => {
      if (this.isEnabled && event === 'unhandledRejection') return this.#onRejection(args)
      if (this.isEnabled && event === 'uncaughtException') return this.#onException(args)
      return this.#emit(event, ...args)
    }) as typeof process.emit
  }

  /** If this returns false, Node follows `--unhandled-rejections`, and by default raises an uncaught exception. */
  #onRejection(args: unknown[]): boolean {
    const isHandled = this.#addedListeners('unhandledRejection').length > 0
    this.#emit('unhandledRejection', ...args)
    return isHandled
  }

  #onException(args: unknown[]): boolean {
    const [error, origin] = args
    const added = this.#addedListeners('uncaughtException')
    const isFatal = added.length === 0 || added.includes(this.#fatalListener)
    const isReportedAsRejection = origin === 'unhandledRejection' && this.#preloaded.unhandledRejection.length > 0
    if (isFatal && (isReportedAsRejection || this.#preloaded.uncaughtException.length > 0)) this.#crash(error)
    // A preload that listens to both events would report the error twice.
    if (isReportedAsRejection && added.every((listener) => listener === this.#fatalListener)) return true
    return this.#emit('uncaughtException', ...args) || this.isCrashing
  }

  /** Omits each listener of a preload only once, because a handler may add the same function, such as `console.error`. */
  #addedListeners(event: UncaughtEvent): unknown[] {
    const added = listenersOf(event)
    for (const listener of this.#preloaded[event])
      if (added.includes(listener)) added.splice(added.indexOf(listener), 1)
    return added
  }

  #crash(error: unknown): void {
    if (this.isCrashing) return
    this.isCrashing = true
    this.#post({ type: 'crashing', failure: toFailure(error) })
    setTimeout(() => exit(1), PRELOAD_REPORT_MS)
  }
}
