import { fileURLToPath } from 'node:url'
import { defaultExclude, defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import './scripts/certificates.mjs'
import { hasOuterTurn, hasTurn, slice } from './scripts/slice.mjs'

// Tests run against what ships. HOLDFAST_DIST points them at another build, such as one with a planted bug.
const dist = process.env.HOLDFAST_DIST ?? fileURLToPath(new URL('./dist', import.meta.url))

/** The random-fault tests of each store. A slice runs each kind on one store, and tests the helpers of one store. */
const IN_TURN = [
  ['sqlite', 'postgres', 'redis'].map((store) => `test/chaos/processes-${store}.test.ts`),
  ['postgres', 'redis'].map((store) => `test/chaos/outage-${store}.test.ts`),
  ['postgres', 'redis', 'sqlite'].map((store) => `test/${store}/scenario.test.ts`),
  ['postgres', 'redis'].map((store) => `test/support/**/${store}-*.test.ts`),
]
/**
 * Long multi-process chaos tests, in groups of similar cost. A slice runs one group. Stores rotate with periods of two,
 * three and four, so five groups make every test meet every store.
 */
const ROUNDS = [
  ['chaos/soak', 'chaos/feed'],
  ['chaos/outage-*', 'chaos/schedules'],
  ['chaos/ordered', 'cli/demo-kill'],
  ['chaos/services', 'chaos/streams'],
  ['chaos/graph', 'chaos/steps'],
].map((names) => names.map((name) => `test/${name}.test.ts`))
/** Slow tests of central features, in two groups of similar cost. A slice runs one group. */
const HALVES = [
  ['applications/applications', 'cli/keys', 'cli/work'],
  ['cli/commands', 'cli/doctor', 'pool/isolation'],
].map((names) => names.map((name) => `test/${name}.test.ts`))
/**
 * The slowest other test files and the server fault tests, in four groups of similar cost. A slice runs every second
 * file of one group.
 */
const QUARTERS = [
  [
    'cli/examples',
    'dashboard/live-page',
    'importer/bullmq',
    'package/install',
    'postgres/cases',
    'postgres/connection/process-exit',
    'postgres/power',
    'redis/connection/sentinel-and-tls',
    'redis/faults/fault-clock',
    'redis/presence',
    'support/servers/proxy',
    'transactional/sqlite',
  ],
  [
    'adapters/examples',
    'cli/stop',
    'dashboard/page',
    'lua/refusal',
    'postgres/connection/pooler',
    'postgres/maintenance/sweep',
    'postgres/plans/plan',
    'redis/faults/fault-failover',
    'redis/faults/fault-process',
    'sqlite/power',
    'support/servers/services',
  ],
  [
    'chaos/debounce',
    'cli/demo',
    'dashboard/incident-page',
    'dashboard/operation',
    'encryption/dump',
    'lua/damage',
    'postgres/connection/database-faults',
    'postgres/fault-full',
    'postgres/maintenance/expired-partitions',
    'redis/connection/server-states',
    'runtime/heap',
    'support/servers/pooler',
  ],
  [
    'bundle/bundle',
    'cli/ai-pipeline',
    'chaos/sub-jobs',
    'dashboard/job-page',
    'lua/value',
    'postgres/plans/hostile-plan',
    'redis/cluster/cluster-load',
    'redis/faults/fault-full',
    'redis/faults/fault-server',
    'sqlite/faults',
    'support/power/power-cut',
    'transactional/postgres',
  ],
].map((names) => names.map((name) => `test/${name}.test.ts`))
const EIGHTHS = [0, 1].flatMap((half) => QUARTERS.map((files) => files.filter((_, index) => index % 2 === half)))
/** Tests that install large tools from the registry. No slice includes them. */
const FULL_RUN_ONLY = ['test/package/nest-example.test.ts']
const notInTurn = <T>(parts: T[]): T[] => parts.filter((_, index) => !hasTurn(index, parts.length))
const waiting = [
  ...(slice === null ? [] : FULL_RUN_ONLY),
  ...IN_TURN.flatMap(notInTurn),
  ...notInTurn(ROUNDS).flat(),
  ...notInTurn(HALVES).flat(),
  ...EIGHTHS.filter((_, index) => !hasOuterTurn(index, EIGHTHS.length)).flat(),
]

/**
 * The order in which files start, so that no slow file runs alone at the end. Vitest's own order is by file size, but
 * a small file may run a large shared suite.
 */
const START_ORDER = [
  /\/conformance\/(postgres|redis|sqlite)/,
  /\/(conformance|chaos)\/|\/scenario\.test\.ts$/,
  /\/(applications|demo-kill|explore|simulation)\.test\.ts$/,
  new RegExp(`/(${[...HALVES, ...QUARTERS].flat().join('|')})$`),
  // These tests start servers or processes. The remaining files are mostly unit tests that take a second or two.
  /\/test\/(cli|docs|pool|postgres|redis|released|sqlite|support|transactional)\//,
]

const rankOf = ({ moduleId }: TestSpecification): number => {
  const rank = START_ORDER.findIndex((pattern) => pattern.test(moduleId))
  return rank === -1 ? START_ORDER.length : rank
}

class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).sort((one, other) => rankOf(one) - rankOf(other))
  }
}

/**
 * Each test file runs in a new process that ends within seconds, so most of the code that V8 optimises is never used
 * enough to repay the work. This flag makes V8 optimise only the hottest functions. Later versions of Node reject it.
 */
const V8_FLAGS = process.versions.node.startsWith('20.') ? ['--interrupt-budget=1000000'] : []

export default defineConfig({
  resolve: {
    alias: [
      { find: /^holdfast$/, replacement: `${dist}/src/index.js` },
      { find: /^#dist\//, replacement: `${dist}/` },
    ],
  },
  test: {
    include: ['test/**/*.test.ts'],
    exclude: [...defaultExclude, ...waiting],
    // Let Node load the build directly, so that it is not transformed again for each of 200 test files.
    server: { deps: { external: [/\/dist\/(src|workers)\//] } },
    pool: 'forks',
    execArgv: V8_FLAGS,
    // Many tests wait for leases, servers and processes. On 2 cores, four workers keep both busy and six are slower.
    maxWorkers: 4,
    testTimeout: 30_000,
    hookTimeout: 30_000,
    sequence: { sequencer: LongFirst },
  },
})
