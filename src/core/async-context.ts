/**
 * Controls the async context in which application code runs. A worker's activity is a chain of promises and timers,
 * which would inherit the context of the code that woke it, such as the request that enqueued a job. Every external
 * trigger therefore enters the worker through this module.
 */
import { AsyncResource } from 'node:async_hooks'
import type { Timers } from './clock.ts'
import { RUNTIME } from './runtime.ts'

/** Calls `run` in the captured async context. */
export type InContext = <Args extends unknown[], Result>(run: (...args: Args) => Result, ...args: Args) => Result

/**
 * Captures the caller's async context. Each call gets its own resource: before Node 24, `enterWith` writes to the
 * current resource, so one handler would set the context of all later handlers. The resource inherits the captured
 * context through its prototype, which costs 20 ns per call against 65 ns for a new `AsyncResource` (Node 20, December
 * 2026).
 */
export function captureContext(): InContext {
  if (RUNTIME !== 'Node') {
    // These runtimes keep the context in private fields, which are not inherited, and restore it after each call.
    const resource = new AsyncResource('holdfast.worker')
    return (run, ...args) => resource.runInAsyncScope(run, undefined, ...args)
  }
  function Call(): void {}
  Call.prototype = new AsyncResource('holdfast.worker')
  const Resource = Call as unknown as new () => AsyncResource
  return (run, ...args) => new Resource().runInAsyncScope(run, undefined, ...args)
}

/** Wraps timers so that their callbacks run in the captured context, regardless of where they were set. */
export const timersIn = (inContext: InContext, timers: Timers): Timers => ({
  set: (run, delayMs, background) => timers.set(() => inContext(run), delayMs, background),
  clear: (handle) => timers.clear(handle),
  defer: (run) => timers.defer(() => inContext(run)),
})
