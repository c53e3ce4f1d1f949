/**
 * Loads better-sqlite3. Missing, of another version, not built or built for another Node are one error, DEPENDENCY_MISSING, which says what to
 * do on this Node: version 13 brings its binaries and needs Node 22, version 12 is compiled at install on Node 20.
 */
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { delimiter, join } from 'node:path'
import type Database from 'better-sqlite3'
import type { HoldfastError } from '../../../core/errors.ts'
import { HERE } from '../../../worker-file.ts'
import {
  commandsToBuild,
  commandToAdd,
  commandToReplace,
  dependencyMissing,
  type PackageManager,
  packageManagerOf,
} from '../../shared/package-advice.ts'

export type Driver = typeof Database

const NAME = 'better-sqlite3'
/** Below this SQLite can lose a reset of the log: https://www.sqlite.org/releaselog/3_51_3.html */
const SQLITE_VERSION_MIN = '3.51.3'
/** From here on version 13 runs; before it, loading it ends the whole process with a segmentation fault, which nothing can catch. */
const NODE_WITH_BINARIES = 22

/** What the advice depends on. */
export interface Machine {
  readonly nodeVersion: string
  readonly manager: PackageManager
  /** True when nothing can be compiled here. */
  readonly lacksCompiler: boolean
}

/** One of each is needed to compile a native package. */
const TOOLS = [
  ['make', 'gmake'],
  ['c++', 'g++', 'clang++'],
  ['python3', 'python'],
] as const

/** Whether a tool that node-gyp needs is in no folder of `path`. On Windows it finds its tools elsewhere, so there nothing is said. */
export function lacksCompiler(path = process.env.PATH ?? '', platform: string = process.platform): boolean {
  if (platform === 'win32') return false
  const folders = path.split(delimiter).filter((folder) => folder !== '')
  const isThere = (tool: string): boolean => folders.some((folder) => existsSync(join(folder, tool)))
  return TOOLS.some((names) => !names.some(isThere))
}

/** Looked at only when there is something to tell. */
const THIS_MACHINE: Machine = {
  nodeVersion: process.version,
  get manager() {
    return packageManagerOf()
  },
  get lacksCompiler() {
    return lacksCompiler()
  },
}

const majorOf = (version: string): number => Number.parseInt(version.replace(/^v/, ''), 10)

/** The version that is there but does not load; null: none is there, or it has to be another one anyway. */
type Unloadable = number | null

function adviceOn({ nodeVersion, manager, lacksCompiler }: Machine, unloadable: Unloadable): string {
  const node = majorOf(nodeVersion)
  const hasBinaries = node >= NODE_WITH_BINARIES
  if (hasBinaries && unloadable !== 13)
    return `Run: ${commandToAdd(`${NAME}@13`, manager)} (it brings its binaries for Node ${node}; nothing is compiled)`
  const command = unloadable === 12 ? commandsToBuild(NAME, manager) : commandToReplace(NAME, '12', manager)
  if (!lacksCompiler) return `Run: ${command} (it is compiled for Node ${node}, which takes a minute or two)`
  const newer = hasBinaries
    ? ''
    : `Take Node ${NODE_WITH_BINARIES} or later, for which version 13 brings its binaries. Or `
  const install = `${newer === '' ? 'Install' : 'install'} them (Debian: apt-get install build-essential python3)`
  return `For Node ${node} it is compiled, and this machine lacks make, a C++ compiler or Python 3. ${newer}${install} and run: ${command}`
}

function missing(problem: string, machine: Machine, unloadable: Unloadable, cause?: unknown): HoldfastError {
  const advice = adviceOn(machine, unloadable)
  return dependencyMissing({ dependency: NAME, user: 'the SQLite store', problem, advice, cause })
}

function checkDriverVersion(version: string, machine: Machine): void {
  const [major = 0, minor = 0, patch = 0] = version.split('.').map((part) => Number.parseInt(part, 10))
  const isInRange = major === 13 || (major === 12 && (minor > 11 || (minor === 11 && patch >= 1)))
  if (!isInRange) throw missing(`version ${version} is installed; ^12.11.1 or ^13 is needed`, machine, null)
  const node = majorOf(machine.nodeVersion)
  if (major === 13 && node < NODE_WITH_BINARIES)
    throw missing(`version ${version} is installed, which crashes Node ${node}`, machine, null)
}

/** Throws DEPENDENCY_MISSING when the SQLite inside the driver is too old. */
export function checkSqliteVersion(version: string): void {
  const order = version.localeCompare(SQLITE_VERSION_MIN, 'en', { numeric: true })
  if (order >= 0) return
  throw missing(`it brings SQLite ${version}; ${SQLITE_VERSION_MIN} or later is needed`, THIS_MACHINE, null)
}

/** What the loader of native code says, for a reader who does not know it. */
function loadProblem(cause: unknown): string {
  const text = cause instanceof Error ? cause.message : String(cause)
  if (/NODE_MODULE_VERSION/.test(text)) return 'it is installed, but was built for another version of Node'
  if (/bindings file|Cannot find module/.test(text))
    return 'it is installed, but was not built: its install script did not run, or failed'
  return `it is installed, but its native part does not load (${text.split('\n', 1)[0]})`
}

/**
 * Reads the version first, then loads the package and its native part, which it loads itself only when a database is opened. `load` stands in for
 * `require` in tests.
 */
export function loadDriver(load: (name: string) => unknown = createRequire(HERE), machine = THIS_MACHINE): Driver {
  let manifest: unknown
  try {
    manifest = load(`${NAME}/package.json`)
  } catch (cause) {
    throw missing('it is not installed', machine, null, cause)
  }
  const found = typeof manifest === 'object' && manifest !== null && 'version' in manifest ? manifest.version : ''
  const version = String(found)
  checkDriverVersion(version, machine)
  try {
    const driver = load(NAME) as Driver
    new driver(':memory:').close()
    return driver
  } catch (cause) {
    throw missing(loadProblem(cause), machine, majorOf(version), cause)
  }
}
