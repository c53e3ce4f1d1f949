/**
 * Divides the tests into Vitest projects and sets. A project decides how a file runs, and a set decides when.
 *
 * Each store is a project that runs the conformance suites. The other files are in the project `general`, whose files
 * share processes, or in `isolated`, whose files do not.
 */
import { readdirSync } from 'node:fs'
import { FAILED_SEEDS } from './failed-seeds.ts'

export const STORES = ['memory', 'sqlite', 'postgres', 'redis', 'redis-cluster'] as const
export type StoreName = (typeof STORES)[number]

/** `npm test` runs `core`, and `npm run test:stores` runs the next three. `npm run test:release` runs all. */
export const SETS = ['core', 'conformance', 'stores', 'processes', 'release'] as const
export type SetName = (typeof SETS)[number]

/** A test file in one project. */
interface Entry {
  readonly project: string
  readonly file: string
  readonly env: Readonly<Record<string, string>>
}

const FEATURE = /^test\/conformance\/[^/]+\//

const RELEASE = [
  // Large fleets, and releases before the previous one.
  /^test\/fleet\/growth\./,
  /^test\/released\/(older-stores\.|rolling-deploy\.|skipped-)/,
  // Exhaustive searches, and long runs that measure growth.
  /^test\/(lua\/(damage|refusal)|model\/explore|released\/moved-stores)\./,
  /^test\/(ai\/long-conversation|chaos\/soak|runtime\/(heap|peers))\./,
  // Tests beside other products: BullMQ, ffmpeg, S3, and the backup tools of each store.
  /^test\/(importer|media|operations|s3)\//,
  // The chat example, the killed demo, and a Cluster under load.
  /^test\/(cli\/(ai-pipeline|demo-kill)|redis\/cluster\/cluster-load)\./,
]

/** These files spend most of their time in child processes, in several servers or in a browser. */
const PROCESSES = [
  /^test\/(bundle|chaos|compatibility|move|package|pool|producers|servers)\//,
  /^test\/(bench|conformance\/coverage|support\/test-command|types\/projects|xstate\/versions)\./,
  /^test\/adapters\/(examples|request-bodies)\./,
  /^test\/cli\/(demo|demo-redis|examples|order-machine|stop|work|work-resources)\./,
  /^test\/dashboard\/(.*page|command|entities|keys|machines|operation|server)\./,
  /^test\/docs\/(example|recipes|tutorial)\./,
  /^test\/(blobs\/cli|cli\/entities|released\/previous-release|transactional\/outbox|xstate\/values)\./,
  /^test\/(postgres|redis|sqlite)\/(cases|eval|faults|full-pool|large-parents|lease-keeper|power|presence|process)\./,
  /^test\/redis\/(cluster|faults)\//,
  /^test\/runtime\/(entities\/handlers|process-exit|progress-timeout|retained-heap)\./,
]

/** These files run in-process, but store many megabytes. */
const LARGE = [/^test\/(ai\/(chat-guide|provider-errors)|runtime\/blob-limits)\./]

/** These files test one store, or need a database server. */
const SERVERS = [
  /^test\/(fleet|lua|postgres|redis|released|sqlite|support\/\w+|transactional)\//,
  /^test\/(applications\/applications|cli\/(doctor|migrate)|dashboard\/stores|encryption\/dump|sql\/key-flow)\./,
]

/** These files depend on the state of their process, or test the threads that the files of a shared process reuse. */
const ISOLATED = [
  /^test\/(chaos|observe)\//,
  /^test\/model\/(clock|telemetry)\./,
  /^test\/pool\/(inherited-flags|node-flags|process-cache|start)\./,
  /^test\/runtime\/(fake-timers|heap|retained-heap|worker-file)\./,
  /^test\/sqlite\/(backend|driver|open)\./,
  /^test\/(postgres|redis)\/(blocked-thread|lease-keeper)\./,
]

/** This project counts the traffic of hundreds of workers, which needs every core. It runs after all others. */
export const ALONE = { project: 'fleet', file: 'test/system/slow/fleet/growth.test.ts' }

const matches = (patterns: readonly RegExp[], file: string): boolean => patterns.some((pattern) => pattern.test(file))

function setOf({ project, file }: Pick<Entry, 'project' | 'file'>): SetName {
  if (project.startsWith('seed-')) return 'stores'
  if (FEATURE.test(file)) return project === 'memory' ? 'core' : 'conformance'
  if (matches(RELEASE, file)) return 'release'
  if (matches(PROCESSES, file)) return 'processes'
  return matches([...SERVERS, ...LARGE], file) ? 'stores' : 'core'
}

function projectOf(file: string): string {
  if (file === ALONE.file) return ALONE.project
  return matches(ISOLATED, file) ? 'isolated' : 'general'
}

/** Files that inject faults or use system tools. The test commands skip them on macOS and Windows. */
const LINUX_ONLY = [
  /^test\/(bundle|chaos|fleet|importer|lua|media|move|operations|package|postgres|redis|s3|servers|sqlite)\//,
  /^test\/(support\/(\w+\/|test-command)|transactional\/)/,
  /^test\/(cli\/(ai-pipeline|demo-kill|order-machine)|dashboard\/.*(page|operation)|pool\/libraries)\./,
  /^test\/released\/(previous-release\.|rolling-deploy\.|skipped-)/,
]

export const isLinuxOnly = (file: string): boolean => matches(LINUX_ONLY, file)

function listEntries(): readonly Entry[] {
  const files = readdirSync(new URL('.', import.meta.url), { recursive: true, encoding: 'utf8' })
    .map((path) => `test/${path.replaceAll('\\', '/')}`)
    .filter((file) => file.endsWith('.test.ts') && !file.includes('/node_modules/'))
  const entries = files.flatMap((file): Entry[] =>
    FEATURE.test(file)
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

/** Returns the projects of one set, or of all sets. */
export function projectsOf(set = 'all'): readonly Project[] {
  if (set !== 'all' && !SETS.some((name) => name === set))
    throw new Error(`Unknown test set '${set}'. Choose from: ${SETS.join(', ')}.`)
  const projects = new Map<string, Project>()
  for (const { project: name, file, env } of listEntries().filter((entry) => set === 'all' || setOf(entry) === set))
    projects.set(name, { name, env, include: [...(projects.get(name)?.include ?? []), file] })
  return [...projects.values()]
}
