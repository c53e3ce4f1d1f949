/** Covers the cases in which inheriting the flags of tsx or ts-node is not enough. `npm run test:runtimes` tests them. */
import { rmSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import threads from 'node:worker_threads'
import { tsNode, tsxApiUrl } from '../../core/import-module.ts'
import { FIRST_FOLDER, parseFlags, preloadOf } from '../../core/node-flags.ts'

/** The preload by which the `tsx` command controls its child. */
export const TSX_PREFLIGHT = /[\\/]tsx[\\/]dist[\\/]preflight\.cjs$/

/** The `ts-node` command appends its own script and arguments to `execArgv`, which a thread cannot run. */
export function withTsNodeAsPreload(words: readonly string[]): readonly string[] {
  const script = words.find((word) => /[\\/]ts-node[\\/]dist[\\/]bin\.js$/.test(word))
  if (script === undefined) return words
  const index = words.indexOf(script)
  const register = join(script, '../../register', tsNode()?.options.transpileOnly ? 'transpile-only.js' : 'index.js')
  const preloads = parseFlags(words.slice(index + 1)).filter((flag) => preloadOf(flag) !== null)
  return [...words.slice(0, index), `--require=${register}`, ...preloads]
}

/** The `ts-node` command finds its project from its arguments, which a handler does not get. */
export function tsNodeEnvironment(): NodeJS.ProcessEnv {
  const project = tsNode()?.configFilePath
  return project === undefined ? {} : { TS_NODE_PROJECT: project }
}

/** tsx registers itself in a thread only if Node has `isInternalThread`, which came with 22.14. */
export function withTsxForThreads(flag: string): readonly string[] {
  const match = /^--import=(?:tsx(?:\/esm)?|(file:.*\/tsx\/dist\/(?:loader|esm\/index)\.mjs))$/.exec(flag)
  const api = match === null || 'isInternalThread' in threads ? null : tsxApiUrl(match[1] ?? join(FIRST_FOLDER, '/'))
  if (api === null) return [flag]
  const source = `import { register } from ${JSON.stringify(api)}; register()`
  return [flag, `--import=data:text/javascript,${encodeURIComponent(source)}`]
}

function tsxPipeOf(pid: number): string {
  const path = join(tmpdir(), `tsx-${process.geteuid?.() ?? userInfo().username}`, `${pid}.pipe`)
  return process.platform === 'win32' ? `\\\\?\\pipe\\${path}` : path
}

let isRelaying = false

/**
 * tsx reports each file that it loads to a pipe that is named after the parent process. For a handler process, that is
 * the worker, which passes the reports on to `tsx watch`. A failure only means that these files are not watched.
 */
export function relayToTsxWatch(): void {
  if (isRelaying || !process.execArgv.some((word) => TSX_PREFLIGHT.test(word))) return
  isRelaying = true
  const ignore = (): void => undefined
  const path = tsxPipeOf(process.pid)
  const server = createServer((reports) => pipeline(reports.unref(), connect(tsxPipeOf(process.ppid)).unref(), ignore))
  try {
    rmSync(path)
  } catch {
    // The file exists only if a process with the same PID was killed.
  }
  server.on('error', ignore).listen({ path, exclusive: true }).unref()
  process.once('exit', () => server.close())
}
