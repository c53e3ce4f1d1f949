/**
 * Builds the error for a driver package that is missing or incompatible. The error includes the command that fixes the
 * problem, for the package manager that installed Holdfast.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { HoldfastError } from '../../core/errors.ts'
import { MODULE_URL } from '../../worker-file.ts'

export type PackageManager = 'npm' | 'pnpm' | 'yarn' | 'yarn 1'

/** The marker file that each package manager writes to `node_modules`. */
const MARKER_FILES: readonly (readonly [file: string, manager: PackageManager])[] = [
  ['.modules.yaml', 'pnpm'],
  ['.yarn-state.yml', 'yarn'],
  ['.yarn-integrity', 'yarn 1'],
]

/**
 * Detects the package manager that installed `file`. Defaults to npm if there is no marker, for example in a bundle.
 */
export function packageManagerOf(file: string = fileURLToPath(MODULE_URL)): PackageManager {
  const [project, pathInPackage] = file.split(/[\\/]node_modules[\\/]/)
  if (project === undefined || pathInPackage === undefined) return 'npm'
  return MARKER_FILES.find(([markerFile]) => existsSync(join(project, 'node_modules', markerFile)))?.[1] ?? 'npm'
}

const ADD_COMMANDS: Readonly<Record<PackageManager, string>> = {
  npm: 'npm install',
  pnpm: 'pnpm add',
  yarn: 'yarn add',
  'yarn 1': 'yarn add',
}

export function commandToAdd(packageSpec: string, manager: PackageManager): string {
  return `${ADD_COMMANDS[manager]} ${packageSpec}`
}

/** Returns the commands that approve a package's install script, in case it was blocked, and run it. */
export function commandsToBuild(name: string, manager: PackageManager): string {
  if (manager === 'pnpm') return `pnpm approve-builds ${name} && pnpm rebuild ${name}`
  if (manager === 'yarn') return `yarn rebuild ${name}, with ${yarnBuildSetting(name)} in package.json`
  // Yarn 1 cannot rebuild a single package, but npm can do so in a folder that Yarn created.
  if (manager === 'yarn 1') return `npm rebuild ${name}`
  return `npm rebuild ${name} (npm 12 also wants: npm install-scripts approve ${name})`
}

const yarnBuildSetting = (name: string): string => `"dependenciesMeta": { "${name}": { "built": true } }`

/**
 * Returns the command that replaces the installed version with an older one that must be built from source. Modern Yarn
 * needs a resolution, or it would install both versions and Holdfast would keep using the newer one.
 */
export function commandToReplace(name: string, version: string, manager: PackageManager): string {
  if (manager !== 'yarn') return commandToAdd(`${name}@${version}`, manager)
  return `yarn install, with "resolutions": { "${name}": "^${version}" } and ${yarnBuildSetting(name)} in package.json`
}

export interface MissingDependency {
  readonly dependency: string
  /** The feature that needs the package, such as `the SQLite store`. */
  readonly user: string
  readonly problem: string
  readonly advice: string
  readonly cause?: unknown
}

export function dependencyMissing({ dependency, user, problem, advice, cause }: MissingDependency): HoldfastError {
  return new HoldfastError('DEPENDENCY_MISSING', `${user} needs the package ${dependency}: ${problem}. ${advice}`, {
    details: { dependency, problem, advice, outcome: 'refused' },
    cause,
  })
}

/** Awaits an import that depends on pg. Throws DEPENDENCY_MISSING if pg is not installed. */
export async function withPg<T>(loading: Promise<T>, manager?: PackageManager): Promise<T> {
  try {
    return await loading
  } catch (cause) {
    // ES modules report a missing "package". A CommonJS bundle without the driver reports a missing "module".
    const isMissing = cause instanceof Error && /Cannot find (package|module) 'pg'/.test(cause.message)
    if (!isMissing) throw cause
    const advice = `Run: ${commandToAdd('pg@8', manager ?? packageManagerOf())}`
    const problem = 'it is not installed'
    throw dependencyMissing({ dependency: 'pg', user: 'the PostgreSQL store', problem, advice, cause })
  }
}
