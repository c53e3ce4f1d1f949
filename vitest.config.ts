import { fileURLToPath } from 'node:url'
import { normalizePath } from 'vite'
import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import './scripts/certificates.mjs'
import { ALONE, projectsOf } from './test/projects.ts'
import { COLLECT_LESS, KEEP_MEMORY, OPTIMISE_LESS } from './test/support/tuning.ts'

// Tests run against what ships. HOLDFAST_DIST points them at another build, such as one with a planted bug.
const dist = normalizePath(process.env.HOLDFAST_DIST ?? fileURLToPath(new URL('./dist', import.meta.url)))

/**
 * The order in which files start, so that no slow file runs alone at the end. Vitest's own order is by file size, but
 * a small file may run a large shared suite.
 */
const START_ORDER = [
  // Chaos tests start many processes. Next to them, a file with one process would get a small share of the CPU.
  /\/chaos\//,
  /\/(applications|demo-kill|explore|damage|install|model|nest-example|refusal|scenario|simulation)\.test\.ts$/,
  /\/test\/(conformance|media|operations|s3)\/|\/(previous-release|rolling-deploy)\.test\.ts$/,
  // These tests start servers or processes. The remaining files are mostly unit tests that take a second or two.
  /\/test\/(bundle|cli|dashboard|docs|pool|postgres|redis|released|servers|sqlite|support|transactional)\//,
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

/** The settings of every test run. The configurations in test/servers and test/runtimes add their own files. */
export const base = defineConfig({
  resolve: {
    alias: [
      { find: /^holdfast$/, replacement: `${dist}/src/index.js` },
      { find: /^#dist\//, replacement: `${dist}/` },
    ],
  },
  test: {
    // Let Node load the build directly, so that it is not transformed again for each test file.
    server: { deps: { external: [/\/dist\/(src|workers)\//] } },
    pool: 'forks',
    ...(process.platform !== 'linux' && { runner: './test/support/skipping-runner.ts' }),
    execArgv: [...OPTIMISE_LESS, ...COLLECT_LESS],
    env: KEEP_MEMORY,
    // Many tests wait for leases, servers and processes. On 2 cores, four workers keep both busy and six are slower.
    maxWorkers: 4,
    // These limits only end a test that hangs. A saturated machine can make a test ten times as slow.
    testTimeout: 90_000,
    hookTimeout: 90_000,
    expect: { poll: { timeout: 10_000 } },
    sequence: { sequencer: LongFirst },
  },
})

const projects = projectsOf(process.env.HOLDFAST_TEST_SET ?? 'all').map((project) => ({
  ...base,
  test: {
    ...base.test,
    ...project,
    env: { ...base.test?.env, ...project.env },
    sequence: { ...base.test?.sequence, groupOrder: project.name === ALONE.project ? 1 : 0 },
  },
}))

export default defineConfig({ ...base, test: { ...base.test, projects } })
