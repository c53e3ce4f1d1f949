/**
 * In which asynchronous context code of the application runs. What a worker does goes from promise to timer to promise, and would carry on in
 * the context of whoever woke it, such as the request that enqueued a job. So all that comes from outside enters through here.
 */
import { AsyncResource } from 'node:async_hooks'
import type { Timers } from './clock.ts'

/** Calls `run` in the context in which this was made. */
export type InContext = <Args extends unknown[], Result>(run: (...args: Args) => Result, ...args: Args) => Result

/**
 * Keeps the context of the caller. Each call has a resource of its own: until Node 24 `enterWith` writes into the resource in which it is called,
 * so that one handler would choose the context of all later ones. It reads what was kept through its prototype: 20 ns a call, where a new
 * `AsyncResource` costs 65 (Node 20, December 2026).
 */
export function keepContext(): InContext {
  function Call(): void {}
  Call.prototype = new AsyncResource('holdfast.worker')
  const Resource = Call as unknown as new () => AsyncResource
  return (run, ...args) => new Resource().runInAsyncScope(run, undefined, ...args)
}

/** Timers whose time is up in that context, whoever set them. */
export const timersIn = (inContext: InContext, timers: Timers): Timers => ({
  set: (run, delayMs, background) => timers.set(() => inContext(run), delayMs, background),
  clear: (handle) => timers.clear(handle),
  defer: (run) => timers.defer(() => inContext(run)),
})
