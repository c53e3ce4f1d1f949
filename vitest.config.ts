import { fileURLToPath } from 'node:url'
import { defaultExclude, defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import './scripts/certificates.mjs'
import { hasTurn } from './scripts/slice.mjs'

// Tests run against what ships. HOLDFAST_DIST points them at another build, such as one with a planted bug.
const dist = process.env.HOLDFAST_DIST ?? fileURLToPath(new URL('./dist', import.meta.url))

/** Files that take minutes on any machine. They start longest first, so that none runs alone at the end. */
const LONG = [
  /\/conformance\/(postgres|redis|sqlite)/,
  /\/(conformance|chaos)\/|\/scenario\.test\.ts$/,
  /\/(demo-kill|explore|heap|power|simulation)\.test\.ts$/,
]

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
/** The slowest other test files, in two groups of similar cost. A slice runs one group. */
const HALVES = [
  [
    'package/install',
    'redis/presence',
    'runtime/heap',
    'lua/damage',
    'cli/demo',
    'dashboard/live-page',
    'dashboard/incident-page',
    'postgres/cases',
    'transactional/sqlite',
  ],
  [
    'cli/stop',
    'bundle/bundle',
    'redis/faults/fault-process',
    'redis/cluster/cluster-load',
    'lua/refusal',
    'lua/value',
    'postgres/plans/plan',
    'dashboard/page',
    'redis/faults/fault-server',
    'transactional/postgres',
  ],
].map((names) => names.map((name) => `test/${name}.test.ts`))
const notInTurn = <T>(parts: T[]): T[] => parts.filter((_, index) => !hasTurn(index, parts.length))
const waiting = [...IN_TURN.flatMap(notInTurn), ...[ROUNDS, HALVES].flatMap(notInTurn).flat()]

const rankOf = ({ moduleId }: TestSpecification): number => {
  const rank = LONG.findIndex((pattern) => pattern.test(moduleId))
  return rank === -1 ? LONG.length : rank
}

class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).sort((one, other) => rankOf(one) - rankOf(other))
  }
}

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
    // Many tests wait for leases, servers and processes. On 2 cores, four workers keep both busy and six are slower.
    maxWorkers: 4,
    testTimeout: 30_000,
    hookTimeout: 30_000,
    sequence: { sequencer: LongFirst },
  },
})
