/**
 * Keeps the error of a step or wait from ending the process. The call may belong to an async function whose promise
 * nobody holds, such as a callback of `forEach`. Holdfast cannot reach that promise, so it recognises the error when Node
 * reports the rejection.
 */

/** Bounds the search, because causes can form a cycle. */
const CAUSES_MAX = 8

type Emit = (event: string, ...args: unknown[]) => boolean

/** Receives a promise that has rejected with the error and has no handler. */
type StrayListener = (promise: Promise<unknown>) => void

interface Interception {
  /** Null stands for an error that was thrown after the handler had returned, and that nobody can act on. */
  readonly listenersByError: WeakMap<object, StrayListener | null>
  installedEmit: unknown
}

/** Shared by all copies of the package, which would otherwise wrap each other's function until the stack overflows. */
const SHARED = Symbol.for('holdfast.strayRejections')
const shared: Interception = Reflect.get(globalThis, SHARED) ?? { listenersByError: new WeakMap(), installedEmit: null }
Reflect.defineProperty(globalThis, SHARED, { value: shared })
const { listenersByError } = shared

/** Call this before `error` is thrown into a handler's code. */
export function containError(error: unknown, onStray: StrayListener | null): void {
  if (typeof error !== 'object' || error === null) return
  listenersByError.set(error, onStray)
  // Packages such as signal-exit replace `process.emit` with a function that skips later replacements.
  if (process.emit !== shared.installedEmit) interceptRejections()
}

/** True if Holdfast handles an unhandled rejection. An application with a listener still hears of a failed step. */
export function isContained(reason: unknown): boolean {
  const listener = listenerOf(reason)
  return listener === null || (listener !== undefined && process.listenerCount('unhandledRejection') === 0)
}

/** A listener would not do: Node would treat every other rejection of the application as handled too. */
function interceptRejections(): void {
  const emit = process.emit as Emit
  const interceptor: Emit = (event, ...args) => {
    if (event !== 'unhandledRejection' || !isContained(args[0])) return emit.call(process, event, ...args)
    listenerOf(args[0])?.(args[1] as Promise<unknown>)
    return true
  }
  process.emit = interceptor as typeof process.emit
  // A handler thread may wrap the function when it is assigned.
  shared.installedEmit = process.emit
}

function listenerOf(reason: unknown): StrayListener | null | undefined {
  let error = reason
  for (let depth = 0; depth < CAUSES_MAX && typeof error === 'object' && error !== null; depth += 1) {
    if (listenersByError.has(error)) return listenersByError.get(error)
    error = Object.getOwnPropertyDescriptor(error, 'cause')?.value
  }
  return undefined
}
