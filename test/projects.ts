/**
 * Divides the tests into Vitest projects and sets. Each store is a project that runs the conformance suites, and the
 * project `general` has all other files. `npm test` runs the set `core`, and `npm run test:stores` runs the rest.
 */
import { readdirSync } from 'node:fs'
import { FAILED_SEEDS } from './failed-seeds.ts'

export const STORES = ['memory', 'sqlite', 'postgres', 'redis', 'redis-cluster'] as const
export type StoreName = (typeof STORES)[number]

/** A test file in one project. */
interface Entry {
  readonly project: string
  readonly file: string
  readonly env: Readonly<Record<string, string>>
}

/** This file counts the traffic of hundreds of workers, which needs both cores. Its project runs after all others. */
export const ALONE = { project: 'fleet', file: 'test/fleet/growth.test.ts' }

const FEATURE = /^test\/conformance\/[^/]+\//
/** The features that `npm test` runs on each kind of real store. */
const CORE_FEATURE = /^test\/conformance\/(jobs|store|worker)\//
const CORE_STORES = ['sqlite', 'postgres', 'redis']
/** The files of the project `general` that `npm test` leaves to `npm run test:stores`. */
const SLOW = [
  /^test\/(bundle|chaos|fleet|importer|lua|move|package|postgres|redis|servers|sqlite|support|transactional)\//,
  /^test\/dashboard\/.*(page|operation)\.test\.ts$/,
  /^test\/cli\/(ai-pipeline|demo-kill|order-machine)\.test\.ts$/,
  /^test\/released\/(previous-release|skipped-release|rolling-deploy)\.test\.ts$/,
  /^test\/operations\//,
  /^test\/pool\/libraries\.test\.ts$/,
  // These tests need ffmpeg, which `npm test` neither requires nor installs.
  /^test\/media\//,
  // These tests need micromamba, to install an S3 server.
  /^test\/s3\//,
]
const QUICK = /^test\/((model|runtime|simulation|sql|types)\/|(docs|tidy)\.test\.ts$)/
const TOO_SLOW_FOR_QUICK = /\/(explore|heap|retained-heap|simulation)\.test\.ts$/

/** The test commands skip these files on macOS and Windows. */
export const isLinuxOnly = (file: string): boolean => SLOW.some((pattern) => pattern.test(file))

function isCore({ project, file }: Entry): boolean {
  if (project === 'general') return !SLOW.some((pattern) => pattern.test(file))
  return project === 'memory' || (CORE_STORES.includes(project) && CORE_FEATURE.test(file))
}

const SETS: Readonly<Record<string, (entry: Entry) => boolean>> = {
  all: () => true,
  core: isCore,
  stores: (entry) => !isCore(entry),
  quick: ({ project, file }) =>
    project === 'memory' || (project === 'general' && QUICK.test(file) && !TOO_SLOW_FOR_QUICK.test(file)),
}

function listEntries(): readonly Entry[] {
  const files = readdirSync(new URL('.', import.meta.url), { recursive: true, encoding: 'utf8' })
    .map((path) => `test/${path.replaceAll('\\', '/')}`)
    .filter((file) => file.endsWith('.test.ts') && !file.includes('/node_modules/'))
  const entries = files.flatMap((file): Entry[] =>
    FEATURE.test(file)
      ? STORES.map((store) => ({ project: store, file, env: { HOLDFAST_TEST_STORE: store } }))
      : [{ project: file === ALONE.file ? ALONE.project : 'general', file, env: {} }],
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

export function projectsOf(set: string): readonly Project[] {
  const isInSet = SETS[set]
  if (isInSet === undefined) throw new Error(`Unknown test set '${set}'. Choose from: ${Object.keys(SETS).join(', ')}.`)
  const projects = new Map<string, Project>()
  for (const { project: name, file, env } of listEntries().filter(isInSet))
    projects.set(name, { name, env, include: [...(projects.get(name)?.include ?? []), file] })
  return [...projects.values()]
}
