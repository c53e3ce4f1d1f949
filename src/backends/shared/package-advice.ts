/**
 * What to do about a package that a store needs and that is missing or does not fit: the command that mends it, in the words of the
 * package manager that installed Holdfast.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { HoldfastError } from '../../core/errors.ts'
import { HERE } from '../../worker-file.ts'

export type PackageManager = 'npm' | 'pnpm' | 'yarn' | 'yarn 1'

/** What each leaves in the `node_modules` that it has written. */
const MARKS: readonly (readonly [file: string, manager: PackageManager])[] = [
  ['.modules.yaml', 'pnpm'],
  ['.yarn-state.yml', 'yarn'],
  ['.yarn-integrity', 'yarn 1'],
]

/** Who installed the package that holds `file`; npm where nobody left a mark, such as for a bundle. */
export function packageManagerOf(file: string = fileURLToPath(HERE)): PackageManager {
  const [project, inside] = file.split(/[\\/]node_modules[\\/]/)
  if (project === undefined || inside === undefined) return 'npm'
  return MARKS.find(([mark]) => existsSync(join(project, 'node_modules', mark)))?.[1] ?? 'npm'
}

const ADD: Readonly<Record<PackageManager, string>> = {
  npm: 'npm install',
  pnpm: 'pnpm add',
  yarn: 'yarn add',
  'yarn 1': 'yarn add',
}

export function commandToAdd(what: string, manager: PackageManager): string {
  return `${ADD[manager]} ${what}`
}

/** The commands that let the install script of a package run, if it was held back, and run it. */
export function commandsToBuild(name: string, manager: PackageManager): string {
  if (manager === 'pnpm') return `pnpm approve-builds ${name} && pnpm rebuild ${name}`
  if (manager === 'yarn') return `yarn rebuild ${name}, with ${permissionOf(name)} in package.json`
  // Yarn 1 builds all packages anew or none; npm can build one in a folder that it has not written.
  if (manager === 'yarn 1') return `npm rebuild ${name}`
  return `npm rebuild ${name} (npm 12 also wants: npm install-scripts approve ${name})`
}

const permissionOf = (name: string): string => `"dependenciesMeta": { "${name}": { "built": true } }`

/**
 * The command that puts an older version, which has to be built, in the place of the one that was chosen. Yarn would leave the other one to
 * Holdfast and add this one beside it.
 */
export function commandToReplace(name: string, version: string, manager: PackageManager): string {
  if (manager !== 'yarn') return commandToAdd(`${name}@${version}`, manager)
  return `yarn install, with "resolutions": { "${name}": "^${version}" } and ${permissionOf(name)} in package.json`
}

export interface Missing {
  readonly dependency: string
  /** Who needs it, such as `the SQLite store`. */
  readonly user: string
  readonly problem: string
  readonly advice: string
  readonly cause?: unknown
}

export function dependencyMissing({ dependency, user, problem, advice, cause }: Missing): HoldfastError {
  return new HoldfastError('DEPENDENCY_MISSING', `${user} needs the package ${dependency}: ${problem}. ${advice}`, {
    details: { dependency, problem, advice, outcome: 'refused' },
    cause,
  })
}

/** Waits for code that imports pg. Throws DEPENDENCY_MISSING when that is not installed. */
export async function withPg<T>(loading: Promise<T>, manager?: PackageManager): Promise<T> {
  try {
    return await loading
  } catch (cause) {
    // Of an ES module, or of a bundle in CommonJS that left the driver out.
    const isMissing = cause instanceof Error && /Cannot find (package|module) 'pg'/.test(cause.message)
    if (!isMissing) throw cause
    const advice = `Run: ${commandToAdd('pg@8', manager ?? packageManagerOf())}`
    throw dependencyMissing({
      dependency: 'pg',
      user: 'the PostgreSQL store',
      problem: 'it is not installed',
      advice,
      cause,
    })
  }
}
