/**
 * Loads the code of workers when the first worker starts, so that a producer never pays for it. The load must be
 * synchronous: `import()` waits for libuv's pool, and would let later calls overtake `hf.worker()`. Where that is not
 * possible, `connect()` loads the code in advance. This file is next to `worker-file.ts`, which resolves its import.
 */
import { isMainThread } from 'node:worker_threads'
import { HoldfastError } from './core/errors.ts'
import { loadPino, loadXState } from './core/load-library.ts'
import { nodeFlags, preloadOf } from './core/node-flags.ts'
import { requirableSpecifier, tryRequire } from './worker-file.ts'

type WorkerCode = typeof import('./worker/worker-code.ts')

const importCode = (): Promise<WorkerCode> => import('./worker/worker-code.ts')

let loaded: WorkerCode | null = null

/**
 * Node 20 aborts if the application stops one of its threads during a `require` (see `load-lock.ts`). A preload such as
 * tsx can make `require` compile a second copy of every module.
 */
export const canRequireWorkerCode = (): boolean =>
  isMainThread && requirableSpecifier(importCode) !== null && !nodeFlags().some((flag) => preloadOf(flag) !== null)

function retain(code: WorkerCode): WorkerCode {
  // A running worker must not need a file that a deployment may have deleted.
  loadPino()
  loadXState()
  loaded = code
  return code
}

/**
 * Returns null if the code can only be imported. It ignores `canRequireWorkerCode`, which `connect()` has applied: a
 * client from `connectWith()` runs in virtual time, and that would not wait for an import.
 */
export function requireWorkerCode(): WorkerCode | null {
  if (loaded !== null) return loaded
  const code = tryRequire(importCode)
  // A loader that was registered at run time may have returned a second copy.
  return code?.HoldfastError === HoldfastError ? retain(code) : null
}

/** Rejects with DEPENDENCY_MISSING if the code cannot be loaded. */
export async function importWorkerCode(): Promise<WorkerCode> {
  try {
    return loaded ?? retain(await importCode())
  } catch (cause) {
    throw new HoldfastError(
      'DEPENDENCY_MISSING',
      'could not load the code of workers. If a deployment has deleted or replaced the files of holdfast, restart this process',
      { cause, details: { dependency: 'holdfast', outcome: 'refused' } },
    )
  }
}
