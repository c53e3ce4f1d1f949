/**
 * Locates `holdfast-worker.js`, the entry point of all Holdfast threads and processes. It must be next to this file. In
 * a bundled application it is an additional entry point next to the bundle, with the same file extension.
 */
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { isModuleNamespaceObject } from 'node:util/types'
import { type MessagePort, type Worker, workerData } from 'node:worker_threads'
import { HoldfastError } from './core/errors.ts'
import { createLoadLock, forbidLoading, guardExit, sourceWithLoadLock, withLoadLock } from './core/load-lock.ts'
import { startHelperThread } from './core/programs/start-helper.ts'

/** The role of a thread or process, passed as its first argument. */
export type WorkerRole =
  | 'handler-worker'
  | 'handler-process'
  | 'lease-keeper'
  | 'parent-watch'
  | 'program-watch'
  | 'sqlite-process'
  | 'sqlite-store'

/**
 * The URL of this file, or of the bundle that contains it. Other modules resolve paths from it, because the build moves
 * them out of their folders. A CommonJS bundle has no `import.meta`.
 */
export const MODULE_URL: string = import.meta.url ?? pathToFileURL(__filename).href

let cachedPath: string | null = null

/**
 * Returns the path of the entry point, or throws DEPENDENCY_MISSING. The path is cached once found. If a deployment
 * removes the file later, the replacement thread or process fails to start and reports the error itself.
 */
export function workerFile(alternative: string = ''): string {
  if (cachedPath !== null) return cachedPath
  const extension = /\.[cm]?js$/.exec(new URL(MODULE_URL).pathname)?.[0] ?? '.js'
  const path = fileURLToPath(new URL(`./holdfast-worker${extension}`, MODULE_URL))
  if (existsSync(path)) {
    cachedPath = path
    return path
  }
  throw new HoldfastError(
    'DEPENDENCY_MISSING',
    `${path} does not exist. Holdfast needs it to start threads and processes. If you use a bundler, add 'holdfast/worker' as an entry point named 'holdfast-worker'; see docs/operations/installing.md#bundling${alternative}`,
    { details: { dependency: 'holdfast/worker', path, outcome: 'refused' } },
  )
}

/** `require` reads ES modules synchronously. `import` reads them in libuv's thread pool, which handlers can fill. */
const REQUIRES_MODULES = process.features.require_module === true && !process.versions.bun && !process.versions.deno

/**
 * Returns the specifier of a dynamic import, given as an arrow function, or null if `require` cannot load it. The
 * specifier is read from the function's source, because a bundler rewrites it.
 */
export const requirableSpecifier = (load: () => Promise<unknown>): string | null =>
  REQUIRES_MODULES ? (/\bimport\(\s*["'`]([^"'`]+)/.exec(String(load))?.[1] ?? null) : null

/**
 * Loads the module of a dynamic import with `require`, or returns null. A relative specifier must also be valid from
 * the folder of this file. A CommonJS package has only its default export.
 */
export function tryRequire<Module>(load: () => Promise<Module>): Module | null {
  const specifier = requirableSpecifier(load)
  if (specifier === null) return null
  try {
    const required: unknown = withLoadLock(workerData?.holdfastLoadLock, () => createRequire(MODULE_URL)(specifier))
    const isCommonJsPackage = !specifier.startsWith('.') && !isModuleNamespaceObject(required)
    return (isCommonJsPackage ? { default: required } : required) as Module
  } catch {
    // The import may still succeed through a custom loader. Otherwise it reports the error.
    return null
  }
}

/** Runs a dynamic import, without libuv's thread pool if `tryRequire` can load the module. */
export const importWithoutPool = async <Module>(load: () => Promise<Module>): Promise<Module> =>
  tryRequire(load) ?? load()

const REQUIRE_ENTRY = sourceWithLoadLock(`
const file = process.argv.pop()
try { require(file) } catch { import(require('node:url').pathToFileURL(file)) }`)

export interface StoreThread {
  readonly worker: Worker
  /** Terminates the thread, unless it is loading a module. It reads its messages again after that. */
  terminateIfSafe(): void
}

/** Loading the driver would grow the young generation, which the lease thread hardly uses afterwards. */
const LEASE_THREAD_LIMITS = { resourceLimits: { maxYoungGenerationSizeMb: 6 } }

/** The lease thread cannot start from the application's bundle instead, because that would run the application again. */
const WITHOUT_LEASE_THREAD =
  '. To run inline handlers from a single file, set the worker or consumer option `maxBlocked: 0`. A handler must then not block the event loop until its lease expires'

interface StoreThreadOptions {
  /** The entry point of the copy of Holdfast that has asked for the thread. */
  readonly file?: string | undefined
  readonly transferList?: MessagePort[]
}

/** Starts a thread of a store, even if libuv's pool is full. */
export function startStoreThread(
  role: WorkerRole,
  data: object,
  onError: (error: Error) => void,
  {
    file = workerFile(role === 'lease-keeper' ? WITHOUT_LEASE_THREAD : ''),
    transferList = [],
  }: StoreThreadOptions = {},
): StoreThread {
  const lock = createLoadLock()
  const options = { workerData: { ...data, holdfastLoadLock: lock }, transferList }
  const limits = role === 'lease-keeper' ? LEASE_THREAD_LIMITS : {}
  const worker = REQUIRES_MODULES
    ? startHelperThread(REQUIRE_ENTRY, { ...options, ...limits, eval: true, argv: [role, file] }, onError)
    : startHelperThread(file, { ...options, argv: [role] }, onError)
  guardExit(worker, lock)
  return {
    worker,
    terminateIfSafe: () => {
      if (forbidLoading(lock)) void worker.terminate()
    },
  }
}
