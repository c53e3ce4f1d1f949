/**
 * Keeps background calls to the store out of an application's traces. Without this, an instrumented driver such as `pg`
 * starts a root trace for every poll and heartbeat of an idle worker.
 */
import type { Backend } from '../backends/backend.ts'

export interface TraceControl {
  /** Calls `run` with tracing suppressed. */
  untraced<T>(run: () => T): T
  /** True if the caller is inside a span that has not ended. */
  isInOpenSpan(): boolean
}

/** Timers and sockets inherit the context in which they are created, so opening the backend is untraced as well. */
export async function openUntraced(
  { untraced, isInOpenSpan }: TraceControl,
  open: () => Promise<Backend>,
): Promise<Backend> {
  const backend = await untraced(open)
  const overrides: Partial<Backend> = {
    // A worker that was started inside a span keeps that context after the span ends, so check that it is still open.
    call: (type, request) =>
      isInOpenSpan() ? backend.call(type, request) : untraced(() => backend.call(type, request)),
    subscribe: (...args) => {
      const subscription = untraced(() => backend.subscribe(...args))
      return wrapMethods(subscription, untraced)
    },
  }
  return wrapMethods(backend, untraced, overrides)
}

/** Returns a view of `target` in which every method that has no override runs inside `around`. */
function wrapMethods<T extends object>(target: T, around: <R>(run: () => R) => R, overrides: Partial<T> = {}): T {
  return new Proxy(target, {
    get(_, key) {
      if (Object.hasOwn(overrides, key)) return Reflect.get(overrides, key)
      const member: unknown = Reflect.get(target, key)
      return typeof member === 'function' ? (...args: unknown[]) => around(() => member.apply(target, args)) : member
    },
  })
}
