/**
 * Rejects a call whose handler has returned. The `finally` blocks around the call must run, but its async function may
 * be a callback of `forEach`, whose promise nobody holds. An unhandled rejection of that promise would end the process.
 */
import { promiseHooks } from 'node:v8'
import { onSettled } from './awaited.ts'

/** Calls `reject` in a task of its own, so that only the code which the rejection resumes is affected. */
export function rejectQuietly(reject: () => void): void {
  setImmediate(() => {
    const settled = new Set<Promise<unknown>>()
    const stop = collectSettled(settled)
    reject()
    // The tick follows the pending promise callbacks, and precedes Node's check for unhandled rejections.
    queueMicrotask(() =>
      process.nextTick(() => {
        stop()
        for (const promise of settled) onSettled(promise, () => undefined)
      }),
    )
  })
}

/** Only a hook can reach the promise of another async function. Returns a function that removes the hook. */
function collectSettled(settled: Set<Promise<unknown>>): () => void {
  try {
    return promiseHooks.onSettled((promise) => void settled.add(promise)) as () => void
  } catch {
    // Other runtimes may lack promise hooks.
    return () => undefined
  }
}
