/** Runs small Vitest projects the way that the test commands do. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { rerunStartupFailures, runVitest } from '../../scripts/test-vitest.mjs'

const pathOf = (file: string): string => fileURLToPath(new URL(file, import.meta.url))
const HEADER = `import { existsSync, writeFileSync } from 'node:fs'
  import { StartupError } from ${JSON.stringify(pathOf('../support/startup-error.ts'))}
  import { UnavailableError } from ${JSON.stringify(pathOf('../support/platform.ts'))}
  const need = () => { throw new UnavailableError('needs Redis') }
  const isFirstRun = !existsSync(import.meta.filename + '.ran')
  writeFileSync(import.meta.filename + '.ran', '')
  const start = () => { if (isFirstRun) throw new StartupError('Redis', 'no port') }
  const check = () => expect(isFirstRun).toBe(false)
`

async function run(sources: Readonly<Record<string, string>>, config: object = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'holdfast-command-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const settings = { test: { name: 'general', globals: true, ...config } }
  writeFileSync(join(cwd, 'vitest.config.mjs'), `export default ${JSON.stringify(settings)}`)
  for (const [name, source] of Object.entries(sources)) writeFileSync(join(cwd, `${name}.test.mjs`), HEADER + source)
  const { files, errors } = await rerunStartupFailures(await runVitest([], { cwd }), { cwd })
  expect(errors).toEqual([])
  return Object.fromEntries(files.map((result) => [result.file.split('.')[0], result]))
}

test('reruns a file only if all its failures are startup errors', async () => {
  const [passed, failed] = [{ state: 'passed' }, { state: 'failed' }]
  expect(
    await run({
      hook: `beforeAll(start); afterAll(check); test('a', () => {})`,
      broken: `test('a', () => { throw new StartupError('Redis', 'no port') })`,
      flaky: `test('a', check)`,
      mixed: `test('a', start); test('b', check)`,
    }),
  ).toMatchObject({
    hook: { wasRerun: true, tests: [passed], errors: [] },
    broken: { wasRerun: true, tests: [failed] },
    flaky: { tests: [failed] },
    mixed: { tests: [failed, failed] },
  })
})

test('the runner for macOS and Windows names what it skips, and hides no other failure', async () => {
  const skipped = (title: string) => ({ state: 'skipped', skip: { reason: 'needs Redis', title } })
  const sources = {
    whole: `beforeAll(need); afterAll(check); test('a', () => {})`,
    part: `test('a', need); describe('b', () => { beforeAll(need); test('c', () => {}) }); test('d', () => {})`,
    failing: `afterEach(need); test('a', check)`,
  }
  expect(await run(sources, { runner: pathOf('../support/skipping-runner.ts') })).toMatchObject({
    whole: { tests: [skipped('all tests')], errors: [] },
    part: { tests: [skipped('a'), skipped('b'), { state: 'passed' }], errors: [] },
    failing: { tests: [{ state: 'failed', cause: expect.stringMatching(/\w/) }] },
  })
})
