/**
 * Divides the tests into Vitest projects and sets, by their folders. A project decides how a file runs, and a set
 * decides when.
 *
 * A file named `suites.test.ts` runs the suites of its folder on a store, and each store is a project. The other files
 * are in the project `general`, whose files share processes, or in `isolated`, whose files do not.
 */
import { readdirSync } from 'node:fs'
import { FAILED_SEEDS } from './failed-seeds.ts'

export const STORES = ['memory', 'sqlite', 'postgres', 'redis', 'redis-cluster'] as const
export type StoreName = (typeof STORES)[number]

/** `npm test` runs `core`, and `npm run test:stores` runs the others. */
export const CI_SETS = ['core', 'conformance', 'stores', 'processes'] as const
export const SETS = [...CI_SETS, 'other-stores', 'release'] as const
export type SetName = (typeof SETS)[number]

/** A test file in one project. */
interface Entry {
  readonly project: string
  readonly file: string
  readonly env: Readonly<Record<string, string>>
}

/** Whether a file is below one of these folders of `test/`. */
export const isIn = (file: string, folders: readonly string[]): boolean =>
  folders.some((folder) => file.startsWith(`test/${folder}/`))

export const runsSuites = (file: string): boolean => file.endsWith('/suites.test.ts')

const EVERY_STORE = ['contract', 'api/every-store']
/** A Cluster runs the same scripts as Redis, so CI omits it for the suites that do not cross queues. */
const WITHIN_ONE_QUEUE = [
  ...['encryption', 'live-output', 'machines', 'sequences', 'steps', 'worker'].map((name) => `contract/${name}`),
  'api/every-store/values',
  'api/every-store/worker',
]
/** The fixed server of all other API suites is Redis. */
const ON_POSTGRES = [
  'api/blobs',
  'api/entities',
  'api/hooks',
  'api/machines',
  'api/results',
  'api/sequences',
  'api/streams',
]

/** Returns the stores on which CI runs a suite. */
export function storesOf(file: string): readonly StoreName[] {
  if (isIn(file, WITHIN_ONE_QUEUE)) return STORES.filter((store) => store !== 'redis-cluster')
  if (isIn(file, EVERY_STORE)) return STORES
  return ['memory', isIn(file, ON_POSTGRES) ? 'postgres' : 'redis']
}

const ONE_BACKEND = ['unit/backends/postgres', 'unit/backends/redis', 'unit/backends/sqlite', 'unit/lua']
const SERVER_HELPERS = ['support/clock', 'support/power', 'support/reuse', 'support/servers']

function setOf({ project, file }: Entry): SetName {
  if (project.startsWith('seed-')) return 'stores'
  if (project === 'memory') return 'core'
  if (runsSuites(file)) return storesOf(file).some((store) => store === project) ? 'conformance' : 'other-stores'
  if (file.includes('/slow/')) return 'release'
  if (isIn(file, ['api/large', 'system/stores', ...ONE_BACKEND, ...SERVER_HELPERS])) return 'stores'
  return isIn(file, ['system', 'tools', 'unit/actors/pool']) ? 'processes' : 'core'
}

/** This project counts the traffic of hundreds of workers, which needs every core. It runs after all others. */
export const ALONE = { project: 'fleet', file: 'test/system/slow/fleet/growth.test.ts' }

function projectOf(file: string): string {
  if (file === ALONE.file) return ALONE.project
  // These files depend on the state of their process, or test the threads that a shared process reuses.
  return file.endsWith('.isolated.test.ts') || isIn(file, ['api/observe', 'system/chaos']) ? 'isolated' : 'general'
}

/** Folders and files that inject faults or use system tools. The test commands skip them on macOS and Windows. */
const LINUX_ONLY = [
  ...['browser', 'bundle', 'chaos', 'deploys', 'faults', 'monitoring', 'move', 'package', 'servers', 'slow'].map(
    (name) => `system/${name}`,
  ),
  ...['fleet', 'postgres', 'redis', 'sqlite', 'transactional'].map((name) => `system/stores/${name}`),
  ...[
    'system/docs/order-machine',
    'system/pool/libraries',
    'tools/package',
    'tools/test-command',
    'unit/actors/pool/browser-folders',
  ],
  ...ONE_BACKEND,
  ...SERVER_HELPERS,
]

export const isLinuxOnly = (file: string): boolean => LINUX_ONLY.some((path) => file.startsWith(`test/${path}`))

function listEntries(): readonly Entry[] {
  const files = readdirSync(new URL('.', import.meta.url), { recursive: true, encoding: 'utf8' })
    .map((path) => `test/${path.replaceAll('\\', '/')}`)
    .filter((file) => file.endsWith('.test.ts') && !file.includes('/node_modules/'))
  const entries = files.flatMap((file): Entry[] =>
    runsSuites(file)
      ? STORES.map((store) => ({ project: store, file, env: { HOLDFAST_TEST_STORE: store } }))
      : [{ project: projectOf(file), file, env: {} }],
  )
  const replays = FAILED_SEEDS.map(({ seed, file, store }) => ({
    project: store === undefined ? `seed-${seed}` : `seed-${seed}-${store}`,
    file,
    env: { HOLDFAST_SEED: String(seed), ...(store === undefined ? {} : { HOLDFAST_TEST_STORE: store }) },
  }))
  return [...entries, ...replays]
}

export interface Project {
  readonly name: string
  readonly include: string[]
  readonly env: Readonly<Record<string, string>>
}

/** The set `sentry` runs the tests of steps, waits, takes and sub-jobs again, with the Sentry SDK loaded. */
const WITH_SENTRY = [
  ...['steps', 'limits', 'subjobs'].flatMap((feature) => [`api/${feature}`, `contract/${feature}`]),
  'api/every-store/workflows',
]

const isInSet = (entry: Entry, set: string): boolean =>
  set === 'sentry' ? isIn(entry.file, WITH_SENTRY) : set === 'all' || setOf(entry) === set

/** Returns the projects of one set, or of all sets. */
export function projectsOf(set = 'all'): readonly Project[] {
  if (!['all', 'sentry', ...SETS].includes(set))
    throw new Error(`Unknown test set '${set}'. Choose from: ${SETS.join(', ')}.`)
  const projects = new Map<string, Project>()
  for (const { project: name, file, env } of listEntries().filter((entry) => isInSet(entry, set)))
    projects.set(name, { name, env, include: [...(projects.get(name)?.include ?? []), file] })
  return [...projects.values()]
}
