import { fileURLToPath } from 'node:url'
import { defaultExclude, defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import './scripts/certificates.mjs'
import { hasTurn } from './scripts/slice.mjs'

// Tests run against what ships. HOLDFAST_DIST points them at another build, such as one with a planted bug.
const dist = process.env.HOLDFAST_DIST ?? fileURLToPath(new URL('./dist', import.meta.url))

/** Those that take minutes whatever the machine, longest first, so that none of them is left to run alone at the end. */
const LONG = [
  /\/conformance\/(postgres|redis|sqlite)/,
  /\/(conformance|chaos)\/|\/scenario\.test\.ts$/,
  /\/(demo-kill|explore|heap|power|simulation)\.test\.ts$/,
]

/** The same faults at random on each store. A slice has each kind on one of them, and tries the tools of the tests for one. */
const IN_TURN = [
  ['sqlite', 'postgres', 'redis'].map((store) => `test/chaos/processes-${store}.test.ts`),
  ['postgres', 'redis'].map((store) => `test/chaos/outage-${store}.test.ts`),
  ['postgres', 'redis', 'sqlite'].map((store) => `test/${store}/scenario.test.ts`),
  ['postgres', 'redis'].map((store) => `test/support/**/${store}-*.test.ts`),
]
/**
 * Long runs of many processes under random faults, in rounds of about the same cost, of which a slice has one. Five, since stores take turns by
 * two, three and four: so each run meets each store.
 */
const ROUNDS = [
  ['chaos/soak', 'chaos/feed'],
  ['chaos/outage-*', 'chaos/schedules'],
  ['chaos/ordered', 'cli/demo-kill'],
  ['chaos/services', 'chaos/streams'],
  ['chaos/graph', 'chaos/steps'],
].map((names) => names.map((name) => `test/${name}.test.ts`))
const notInTurn = <T>(parts: T[]): T[] => parts.filter((_, index) => !hasTurn(index, parts.length))
const waiting = [...IN_TURN.flatMap(notInTurn), ...notInTurn(ROUNDS).flat()]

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
    // As Node loads it: what was built needs no second transformation in each of 200 files.
    server: { deps: { external: [/\/dist\/(src|workers)\//] } },
    pool: 'forks',
    // On 2 cores: many tests wait for leases, servers and processes; four keep both busy, and six make the run longer.
    maxWorkers: 4,
    testTimeout: 30_000,
    hookTimeout: 30_000,
    sequence: { sequencer: LongFirst },
  },
})
