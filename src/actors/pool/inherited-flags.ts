/** Decides which flags of the worker's command line a handler thread or process inherits. */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { workerData } from 'node:worker_threads'
import { FIRST_FOLDER, nodeFlags, parseFlags, preloadOf } from '../../core/node-flags.ts'
import { flagsRejectedByThreads } from '../../core/programs/start-helper.ts'
import { RUNTIME } from '../../core/runtime.ts'
import type { Isolation } from '../../definitions/isolation.ts'
import { TSX_PREFLIGHT, withTsNodeAsPreload, withTsxForThreads } from './typescript-runners.ts'

/** With these flags, Node would run something other than Holdfast's entry point. */
export const ENTRY_FLAG =
  /^(-\w|--$|--(eval|print|input-type|interactive|check|run|entry-url|watch|(experimental-)?test|(build-)?snapshot)\b)/

const NOT_INHERITED = [
  ENTRY_FLAG,
  // Only one process can own a port, a name or an output file.
  /^--(inspect|debug-port|title|(cpu|heap)-prof-name|trace-event)/,
  // The environment already has these values. Reading them again would undo the `env` option.
  /^--(env-file|experimental-(default-)?config-file)/,
  // These were chosen for the worker's own needs, and a handler may need more.
  /^--((max|min|initial)-[\w-]*(space|heap)-size|stack-size)/,
  /^--((experimental-)?(permission|policy)|allow-(?!natives))/,
  // These preloads serve only the process that their tool has started.
  TSX_PREFLIGHT,
  /[\\/]vitest[\\/]suppress-warnings\.cjs$/,
]

function resolveFrom(folder: string, specifier: string): string | null {
  try {
    return createRequire(pathToFileURL(join(folder, 'index.js'))).resolve(specifier)
  } catch {
    return null
  }
}

/** Node resolves a preload from the working directory, which may have changed, even before Holdfast was loaded. */
function withAbsolutePreload(flag: string): string {
  const specifier = preloadOf(flag)
  // Node should resolve a package itself if it can, because `import` and `require` may get different files.
  if (specifier === null || (!specifier.startsWith('.') && resolveFrom('.', specifier) !== null)) return flag
  const path = resolveFrom(FIRST_FOLDER, specifier) ?? resolveFrom(process.env.PWD ?? '.', specifier)
  if (path === null) return flag
  return flag.slice(0, -specifier.length) + (flag.startsWith('--require') ? path : pathToFileURL(path).href)
}

const isInsideHandler = (): boolean =>
  workerData?.holdfastLoadLock !== undefined || /holdfast-worker\.[cm]?js$/.test(process.argv[1] ?? '')

export function inheritedFlags(kind: Isolation['kind']): readonly string[] {
  if (RUNTIME !== 'Node') return []
  const flags = parseFlags(withTsNodeAsPreload(process.execArgv))
    .filter((flag) => !NOT_INHERITED.some((pattern) => pattern.test(flag)))
    // A preload that starts a worker would otherwise start handlers without end.
    .filter((flag) => preloadOf(flag) === null || !isInsideHandler())
    .map(withAbsolutePreload)
  if (kind === 'process') return flags
  // A thread rejects the flags that already apply to its whole process.
  const rejected = flagsRejectedByThreads(flags)
  return flags.filter((flag) => !rejected.includes(flag)).flatMap(withTsxForThreads)
}

/** Gives a process a free port if the worker has an inspector. Node prints the address. */
export function inspectorFlags(): readonly string[] {
  const isInspected = RUNTIME === 'Node' && nodeFlags().some((flag) => /^--inspect(-brk|-wait)?(=|$)/.test(flag))
  return isInspected ? ['--inspect=127.0.0.1:0'] : []
}
