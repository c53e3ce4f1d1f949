// Runs the programs of a release's manual, its examples and its type tests against the current build.
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { rerunStartupFailures, runVitest } from '../../../scripts/test-vitest.mjs'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))

/** The tests that compile or run a page or an example as printed, by their paths in the release. */
const PROGRAM_TESTS = [
  'test/api/docs/bullmq-limiter.test.ts',
  'test/api/docs/failure-hooks.test.ts',
  'test/api/docs/snippets.test.ts',
  'test/api/docs/temporal-and-inngest.test.ts',
  'test/api/large/chat-guide.test.ts',
  'test/api/limits/open-tasks.test.ts',
  'test/system/docs',
  'test/system/faults/outbox.test.ts',
  'test/system/slow/ai-pipeline.test.ts',
  'test/system/slow/media/media-library.test.ts',
  'test/system/slow/nest-example.test.ts',
]
/** Helpers use internals, which no release promises, so they come from the same checkout as the build. */
const FROM_CURRENT = [
  'package.json',
  'scripts',
  'vitest.config.ts',
  'test/failed-seeds.ts',
  'test/projects.ts',
  'test/support',
  'test/system/stores/transactional',
]
const FROM_RELEASE = [
  ...['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'docs', 'examples', 'tsconfig.json', 'tsconfig.test.json'],
  ...['test/api/types', 'test/api/limits/limit-scene.ts', 'test/support/docs', ...PROGRAM_TESTS],
  ...['test/system/slow/media/library-server.ts', 'test/system/slow/media/samples.ts'],
]

/** Fills an empty folder with the programs of the release and the current build. */
export function assemble(commit, folder) {
  for (const path of FROM_CURRENT) cpSync(join(ROOT, path), join(folder, path), { recursive: true })
  // Node resolves links, so some imports would leave the folder if the build were linked.
  cpSync(join(ROOT, 'dist'), join(folder, 'dist'), { recursive: true })
  for (const path of ['node_modules', 'test/optional/node_modules'].filter((each) => existsSync(join(ROOT, each)))) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    symlinkSync(join(ROOT, path), join(folder, path))
  }
  const input = execFileSync('git', ['archive', commit, ...FROM_RELEASE], { cwd: ROOT, maxBuffer: 2 ** 28 })
  execFileSync('tar', ['-xf', '-'], { cwd: folder, input })
}

/** Edits the assembled programs as their users would, and returns one message for each edit that does not apply. */
export function applyUpgrades(folder, upgrades, steps) {
  return upgrades.flatMap(({ step, files, from, to }) =>
    files.flatMap((file) => {
      const text = readFileSync(join(folder, file), 'utf8')
      if (!steps.includes(step)) return `upgrading.md has no step #${step} for: ${file}`
      if (!text.includes(from)) return `listed in breaks.mjs, but not found in ${file}: ${from}`
      writeFileSync(join(folder, file), text.replaceAll(from, to))
      return []
    }),
  )
}

/** Returns one difference for each compiler error in the type tests and the examples. */
export function compileTypeTests(folder) {
  const config = { extends: './tsconfig.test.json', include: ['test/api/types', 'examples'] }
  writeFileSync(join(folder, 'tsconfig.gate.json'), JSON.stringify(config))
  const args = [join(ROOT, 'node_modules/typescript/bin/tsc'), '-p', 'tsconfig.gate.json', '--pretty', 'false']
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' })
  const errors = [...stdout.matchAll(/^(\S+): error (.*)/gm)]
  if (status !== 0 && errors.length === 0) throw new Error(`The compiler failed: ${stdout}${stderr}`)
  return errors.map(([, place, cause]) => ({ name: `does not compile: ${place}`, cause }))
}

/** Returns the results of the tests. An error, such as a file that does not load, cannot be an intended break. */
export async function runPrograms(folder) {
  // These variables would select another build, or only some of the files.
  const options = { cwd: folder, stdio: 'inherit', env: { HOLDFAST_DIST: undefined, HOLDFAST_TEST_SET: undefined } }
  const { files, errors } = await rerunStartupFailures(await runVitest(PROGRAM_TESTS, options), options)
  const missing = PROGRAM_TESTS.filter((path) => !files.some(({ file }) => file.startsWith(path)))
  return {
    tests: files.flatMap(({ tests }) => tests),
    errors: [...errors, ...files.flatMap((file) => file.errors), ...missing.map((path) => `did not run: ${path}`)],
  }
}
