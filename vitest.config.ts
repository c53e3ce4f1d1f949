import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { normalizePath } from 'vite'
import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import manifest from './package.json' with { type: 'json' }
import './scripts/certificates.mjs'
import { ALONE, projectsOf, STORES } from './test/projects.ts'
import { COLLECT_LESS, KEEP_MEMORY, OPTIMISE_LESS } from './test/support/tuning.mjs'
import { TEST_TIMEOUT_MS } from './test/support/wait.ts'

// Tests run against what ships. HOLDFAST_DIST points them at another build, such as one with a planted bug.
const dist = normalizePath(process.env.HOLDFAST_DIST ?? fileURLToPath(new URL('./dist', import.meta.url)))
const entryPoints = Object.entries(manifest.exports).flatMap(([subpath, entry]) =>
  typeof entry === 'string'
    ? []
    : { find: new RegExp(`^holdfast${subpath.slice(1)}$`), replacement: entry.default.replace('./dist', dist) },
)

/**
 * Slow files start first, so that none runs alone at the end. Vitest's own order is by file size, but a small file may
 * run a large shared suite.
 */
const SLOW_FILES =
  /\/chaos\/|\/(applications|demo-kill|explore|damage|install|model|nest-example|previous-release|refusal|scenario|simulation)\.test\.ts$/

/** Vitest reuses a process only if the next file is in the same project, so the files of a project stay together. */
class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const projectRank = ({ project }: TestSpecification): number => Number(project.name === 'general')
    const fileRank = ({ moduleId }: TestSpecification): number => Number(!SLOW_FILES.test(moduleId))
    return (await super.sort(files)).sort(
      (one, other) =>
        projectRank(one) - projectRank(other) ||
        one.project.name.localeCompare(other.project.name) ||
        fileRank(one) - fileRank(other),
    )
  }
}

/** The settings of every test run. The configurations in test/system/{servers,runtimes} add their own files. */
export const base = defineConfig({
  resolve: {
    alias: [...entryPoints, { find: /^#dist\//, replacement: `${dist}/` }],
  },
  test: {
    // Let Node load the build directly, so that it is not transformed again for each test file.
    server: { deps: { external: [/\/dist\/(src|workers)\//] } },
    pool: 'forks',
    ...(process.platform !== 'linux' && { runner: './test/support/skipping-runner.ts' }),
    execArgv: [...OPTIMISE_LESS, ...COLLECT_LESS],
    env: KEEP_MEMORY,
    maxWorkers: availableParallelism(),
    // The waits of test/support/wait.ts fail earlier. These limits end a test that hangs outside of a wait.
    testTimeout: TEST_TIMEOUT_MS,
    hookTimeout: TEST_TIMEOUT_MS,
    sequence: { sequencer: SlowFirst },
  },
})

/** Loading the build and compiling its hot code costs more than most files do, so files share processes by default. */
function isolationOf(project: string): object {
  // Unlike a short-lived process, a shared one gains from the optimising compiler.
  const shared = { isolate: false, execArgv: COLLECT_LESS }
  return project === 'general' || STORES.some((store) => store === project) ? shared : { isolate: true }
}

const setupFilesOf = (project: string): string[] => [
  ...(project === 'general' ? ['./test/support/shared-process.ts'] : []),
  ...(process.env.HOLDFAST_TEST_SET === 'sentry' ? ['./test/support/sentry.mjs'] : []),
]

// Without a limit of their own, the projects follow --maxWorkers.
const { maxWorkers: _, ...settings } = base.test ?? {}
const projects = projectsOf(process.env.HOLDFAST_TEST_SET).map((project) => ({
  ...base,
  test: {
    ...settings,
    ...project,
    ...isolationOf(project.name),
    setupFiles: setupFilesOf(project.name),
    env: { ...settings.env, ...project.env },
    sequence: { ...settings.sequence, groupOrder: project.name === ALONE.project ? 1 : 0 },
  },
}))

export default defineConfig({ ...base, test: { ...base.test, projects } })
