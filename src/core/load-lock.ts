/**
 * Keeps a thread from being stopped while it loads an ES module with `require`, because Node 20 then aborts the whole
 * process. Both `terminate()` and the exit of the process stop a thread. The lock is one cell of shared memory.
 */
import type { Worker } from 'node:worker_threads'

const FREE = 0
const LOADING = 1
const STOPPING = 2
/** How long a stop waits for a thread to finish loading. */
const STOP_WAIT_MS = 5_000

const liveLocks = new Set<Int32Array>()

export const createLoadLock = (): Int32Array => new Int32Array(new SharedArrayBuffer(4))

/** For a thread whose entry point is required by a library. The entry point must call `releaseLoadLock`. */
export const createHeldLoadLock = (): Int32Array => createLoadLock().fill(LOADING)

export function releaseLoadLock(lock: Int32Array): void {
  Atomics.compareExchange(lock, 0, LOADING, FREE)
  Atomics.notify(lock, 0)
}

/** Returns false while the thread is loading. Otherwise the thread is safe to stop, and loads nothing more. */
export const forbidLoading = (lock: Int32Array): boolean => Atomics.compareExchange(lock, 0, FREE, STOPPING) !== LOADING

function finishLoading(): void {
  for (const lock of liveLocks)
    while (!forbidLoading(lock) && Atomics.wait(lock, 0, LOADING, STOP_WAIT_MS) !== 'timed-out');
}

/** Terminates the thread at once, or as soon as its current load has finished. */
export async function terminateAfterLoad(thread: Worker, lock: Int32Array): Promise<void> {
  while (!forbidLoading(lock) && (await Atomics.waitAsync(lock, 0, LOADING, STOP_WAIT_MS).value) !== 'timed-out');
  await thread.terminate()
}

/** Makes the exit of this process wait for the thread's current load. */
export function guardExit(thread: Worker, lock: Int32Array): void {
  if (liveLocks.size === 0) process.on('exit', finishLoading)
  liveLocks.add(lock)
  thread.once('exit', () => {
    liveLocks.delete(lock)
    if (liveLocks.size === 0) process.off('exit', finishLoading)
  })
}

/** Runs `load` in the thread, or ends the thread if it is being stopped. Calls can nest. */
export function withLoadLock<T>(lock: Int32Array | undefined, load: () => T): T {
  if (lock === undefined) return load()
  const state = Atomics.compareExchange(lock, 0, FREE, LOADING)
  if (state === STOPPING) process.exit()
  try {
    return load()
  } finally {
    Atomics.store(lock, 0, state)
    Atomics.notify(lock, 0)
  }
}

/** Like `withLoadLock`, as the source of a thread's first script, which cannot import this module yet. */
export const sourceWithLoadLock = (load: string): string => `
const lock = require('node:worker_threads').workerData.holdfastLoadLock
if (Atomics.compareExchange(lock, 0, ${FREE}, ${LOADING}) === ${STOPPING}) process.exit()
try { ${load} } finally { Atomics.store(lock, 0, ${FREE}); Atomics.notify(lock, 0) }`
