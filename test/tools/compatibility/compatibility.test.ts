/** Checks that `npm run test:compatibility` selects the right tests, and that each of its checks can fail. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, onTestFinished, test } from 'vitest'
import { restoreMovedModules, restoreRenamedExports } from './checkout.mjs'
import { selectTests } from './selection.mjs'
import { surfaceOf, vanishedNames } from './surface.mjs'
import { TestFiles } from './test-files.mjs'
import { checkReasons, gatedResults, judge } from './verdict.mjs'

type Files = Readonly<Record<string, string>>

const ENTRY = {
  types: './dist/src/index.d.ts',
  default: './dist/src/index.js',
  require: { default: './dist/cjs/index.cjs' },
}
const manifest = (exports: object): string =>
  JSON.stringify({ type: 'module', exports, bin: { holdfast: './dist/src/cli/main.js' } })

function folderWith(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-compatibility-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}

describe('the comparison of names', () => {
  const RELEASE: Files = {
    'package.json': manifest({ '.': ENTRY, './worker': './dist/src/worker.js' }),
    'dist/src/index.js': "export const ERROR_CODES = { LOST: {} }, JOB_STATES = ['queued'], connect = 1",
    'dist/src/index.d.ts': "export { Client, type Options } from './client.js'",
    'dist/src/client.d.ts': `interface Base { queue?: string }
      export type Options = Readonly<Base> & { delay: number }
      export declare class Client { close(): void; private secret }`,
    'dist/src/cli/dispatch.js': `export const dispatch = (_, { stdout }) =>
      stdout.write(JSON.stringify({ commands: [{ name: 'work' }], flags: ['--queue'] }))`,
    'dist/src/dashboard/server/server.js': "export const createRoutes = () => ({ 'GET jobs/:id': null })",
    'dist/src/observe/metrics/metric-list.js':
      "export const METRICS = { jobs_total: { type: 'counter', labels: ['queue'] } }",
  }

  async function vanishedAfter(from: string, to: string): Promise<string[]> {
    const changed = Object.entries(RELEASE).map(([path, text]) => [path, text.replaceAll(from, to)])
    expect(Object.fromEntries(changed)).not.toEqual(RELEASE)
    return vanishedNames(await surfaceOf(folderWith(RELEASE)), await surfaceOf(folderWith(Object.fromEntries(changed))))
  }

  test.each([
    ['./worker', 'entry point holdfast/worker'],
    ['connect', 'value of holdfast: connect'],
    ['Options', 'declaration of holdfast: Options'],
    ['close', 'declaration of holdfast: Client.close'],
    ['delay', 'declaration of holdfast: Options.delay'],
    ['queue', 'declaration of holdfast: Options.queue'],
    ['LOST', 'error code LOST'],
    ['work', 'command work'],
    ['--queue', 'command work --queue'],
    ['GET jobs', 'route GET jobs/*'],
    ['jobs_total', 'counter jobs_total'],
    ['queue', 'counter jobs_total{queue}'],
  ])('reports a renamed %s as "%s"', async (name, line) => {
    expect(await vanishedAfter(name, `${name}2`)).toContain(line)
  })

  test.each([
    ['a new member', 'close(): void', 'close(): void; open(): void'],
    ['a renamed private member', 'secret', 'hidden'],
    ['a renamed internal type', 'Base', 'Common'],
    ['a renamed route parameter', ':id', ':job'],
  ])('accepts %s', async (_, from, to) => {
    expect(await vanishedAfter(from, to)).toEqual([])
  })

  test('finds each kind of name in the real build', async () => {
    expect(await surfaceOf(fileURLToPath(new URL('../../..', import.meta.url)))).toEqual(
      expect.arrayContaining([
        'value of holdfast/testing: rehearse',
        'declaration of holdfast: Holdfast.enqueue',
        'declaration of holdfast: WorkerOptions.concurrency',
        'command work --concurrency',
        'route POST jobs/*/*/replay',
        'counter holdfast_attempts_total{outcome}',
      ]),
    )
  })
})

describe('the selection', () => {
  const STORES = ['memory', 'redis', 'postgres', 'sqlite']
  const RELEASE: Files = {
    'test/api/a.test.ts': `import { Clock } from '#dist/src/core/clock.js'
      import { open } from '../support/open.ts'
      expect(open(Clock, new URL('../../docs/guide.md', import.meta.url))).toBe('a b')`,
    'test/support/open.ts': "export const open = () => new Child('worker.mjs', 1)",
    'test/support/children/worker.mjs': "work(2, 'package/examples/shop')",
    'docs/guide.md': 'example 3',
    'examples/shop/main.ts': 'example(5)',
    'test/support/shared-process.ts': 'setUp(6)',
  }
  const SUITES: Files = {
    'test/api/jobs/suites.test.ts': 'describeFeature()',
    'test/api/jobs/a.suite.ts': 'test(1)',
    'test/api/jobs/b.suite.ts': 'test(2)',
  }
  const replaced = (files: Files, from: string, to: string): Files =>
    JSON.parse(JSON.stringify(files).replaceAll(from, to))

  function checkout(files: Files, stores: readonly string[], hasSlow = true) {
    const include = Object.keys(files).filter(
      (file) => file.endsWith('.test.ts') && (hasSlow || !file.includes('/slow/')),
    )
    const projects = include.some((file) => file.endsWith('/suites.test.ts'))
      ? stores.map((name) => ({ name, include, env: { HOLDFAST_TEST_STORE: name } }))
      : [{ name: 'general', include, env: {} }]
    return { files: new TestFiles(folderWith({ 'package.json': manifest({ '.': ENTRY }), ...files })), projects }
  }

  const select = (release: Files, current: Files, storesInCi = ['memory', 'redis']) =>
    selectTests(checkout(release, STORES), {
      ...checkout(current, storesInCi, false),
      storesOf: () => ['memory', 'redis'],
    })
  const changedIn = (tests: ReturnType<typeof select>) =>
    tests.filter(({ run }) => run === 'changed').map(({ file, store }) => `${basename(file)} ${store}`)

  test('includes the API, contract and system tests of the release, even if they were deleted', () => {
    const folders = ['api', 'contract', 'system/chaos', 'system/slow', 'system/deploys', 'unit', 'tools']
    const release = Object.fromEntries(folders.map((folder) => [`test/${folder}/a.test.ts`, 'test()']))
    expect(select(release, {}).map(({ file, run }) => [dirname(file), run])).toEqual([
      ['test/api', 'changed'],
      ['test/contract', 'changed'],
      ['test/system/chaos', 'changed'],
      ['test/system/slow', 'all-stores'],
    ])
  })

  test('counts a file as unchanged if only its path, its import paths and its comments differ', () => {
    const { 'test/api/a.test.ts': _, ...helpers } = RELEASE
    const moved = `// Moved.
      import { open } from '../../support/open.ts'
      import { Clock } from '../../support/port.ts'
      expect(
        open(Clock, new URL('../../../docs/guide.md', import.meta.url)),
      ).toBe('a b')`
    expect(select(RELEASE, { ...helpers, 'test/api/jobs/b.test.ts': moved })).toMatchObject([{ run: 'unchanged' }])
  })

  test.each([
    ['an assertion', 'a b', 'ab'],
    ['a helper', '1', '4'],
    ['a child process', '2', '4'],
    ['a page that it reads', '3', '4'],
    ['an example that it unpacks', '5', '4'],
    ['the setup file', '6', '4'],
    ['an imported name', '{ open }', '{ reopen as open }'],
    ['the helper that it imports', '../support/open.ts', '../support/other.ts'],
  ])('counts a file as changed after a change to %s', (_, from, to) => {
    expect(select(RELEASE, replaced(RELEASE, from, to))).toMatchObject([{ run: 'changed' }])
  })

  test.each([
    ['its suite', '1', 'changed'],
    ['a shared helper', '2', 'all-stores'],
  ])('compares a slow system test after a change to %s', (_, from, run) => {
    const release = {
      'test/system/chaos/a.test.ts': "import './a.suite.ts'",
      'test/system/chaos/a.suite.ts': "import '../../support/wait.ts'\ntest(1)",
      'test/support/wait.ts': 'wait(2)',
    }
    expect(select(release, replaced(release, from, '3'))).toMatchObject([{ run }])
  })

  test.each([
    ['1', 'all-stores'],
    ['2', 'changed'],
  ])('compares a chaos file that now has a fixed store, and the assertion %s', (assertion, run) => {
    const file = 'test/system/chaos/a.test.ts'
    const current = `import { storesToRun } from './fixed-stores.ts'\ntest.each(storesToRun(STORES))(${assertion})`
    expect(select({ [file]: 'test.each(Object.entries(STORES))(1)' }, { [file]: current })).toMatchObject([{ run }])
  })

  test.each([
    ['without an edit', 'test(1)', 'all-stores'],
    ['with an edit', 'test(2)', 'changed'],
  ])('compares a file that has moved to a slow folder %s', (_, code, run) => {
    const release = { 'test/system/package/a.test.ts': 'test(1)' }
    expect(select(release, { 'test/system/slow/a.test.ts': code })).toMatchObject([{ run }])
  })

  test('runs only the changed suite of a folder, and also on PostgreSQL', () => {
    const tests = select(SUITES, replaced(SUITES, '2', '3'))
    expect(changedIn(tests)).toEqual(['b.suite.ts memory', 'b.suite.ts redis', 'b.suite.ts postgres'])
  })

  test('runs an unchanged suite on a store that CI has dropped', () => {
    expect(changedIn(select(SUITES, SUITES, ['memory']))).toEqual(['a.suite.ts redis', 'b.suite.ts redis'])
  })
})

test('a child process finds a renamed export in a moved folder', () => {
  const cwd = folderWith({
    'package.json': manifest({}),
    'dist/src/rules/steps/key.js': 'export const keyOf = 1',
    'test/support/port.ts': "export { keyOf as stepKey, type Key as StepKey } from '#dist/src/rules/steps/key.js'",
  })
  restoreRenamedExports(cwd)
  restoreMovedModules(cwd, { 'steps/': ['rules/steps/'] })
  const program = "import('./dist/src/steps/key.js').then(({ stepKey }) => console.log(String(stepKey)))"
  expect(execFileSync(process.execPath, ['-e', program], { cwd, encoding: 'utf8' })).toBe('1\n')
})

test.each([
  [{ corrects: 'returned 5' }, 0],
  [{ internal: 'Heap' }, 0],
  [{ internal: 'Clock' }, 0],
  [{ internal: 'connect' }, 1],
  [{ internal: 'Timer' }, 1],
  [{ internal: 'Entry', file: 'tsconfig.test.json', title: 'test/api/a.test.ts(2,1)' }, 0],
  [{}, 1],
])('an exception with the reason %j has %i problems', (reason, count) => {
  const file = 'test/api/a.test.ts'
  const code = `import { connect } from '#dist/src/index.js'
    import { Heap, type Entry } from '#dist/src/heap.js'
    import { Clock } from '../support/port.ts'
    connect(Heap, Clock)`
  const files = new TestFiles(folderWith({ 'package.json': manifest({ '.': ENTRY }), [file]: code }))
  expect(checkReasons([{ file, title: 'adds', ...reason }], files)).toHaveLength(count)
})

test('the results are divided by suite', () => {
  const resultOf = (file: string, titles: string[]) => ({
    ...{ file, project: 'p', name: 'n', errors: ['cannot close'] },
    tests: titles.map((title) => ({ name: `n: ${title}` })),
  })
  const files = [resultOf('a.test.ts', ['x']), resultOf('suites.test.ts', ['b.suite > x', 'c.suite > y'])]
  const suites = ['b.suite.ts', 'c.suite.ts'].map((file) => ({
    file,
    entry: 'suites.test.ts',
    project: 'p',
    store: 'p',
  }))
  const planned = [{ file: 'a.test.ts', entry: 'a.test.ts', project: 'p' }, ...suites]
  expect(gatedResults(files, planned)).toMatchObject([
    { file: 'a.test.ts', tests: [{ name: 'n: x' }], errors: ['cannot close'] },
    { file: 'b.suite.ts', tests: [{ name: 'n: b.suite > x' }], errors: ['cannot close'] },
    { file: 'c.suite.ts', tests: [{ name: 'n: c.suite > y' }], errors: [] },
  ])
})

test('a child process finds a moved module at its old path', () => {
  const cwd = folderWith({
    'package.json': manifest({}),
    'dist/src/core/time/clock.js': 'export const now = 1',
    'dist/src/timers.js': 'export const delay = 2',
  })
  restoreMovedModules(cwd, { 'core/clock': ['core/time/clock', 'timers'] })
  const program = "import('./dist/src/core/clock.js').then(({ now, delay }) => console.log(String([now, delay])))"
  expect(execFileSync(process.execPath, ['-e', program], { cwd, encoding: 'utf8' })).toBe('1,2\n')
  expect(() => restoreMovedModules(cwd, { 'core/clock': ['missing'] })).toThrow('not in the build')
})

describe('the verdict', () => {
  const file = 'a.test.ts'
  const exception = { file, title: 'adds', corrects: 'returned 5' }
  const selected = ['redis', 'sqlite'].map((project) => ({ file, project }))

  function verdictOf(state: string, exceptions: readonly (typeof exception)[], errors: readonly string[] = []) {
    const files = [{ file, project: 'redis', name: 'a', tests: [{ name: 'a: adds', state }], errors }]
    return judge({ files, selected, exceptions, hasTitleFilter: false })
  }
  const onSqlite = { ...exception, stores: ['sqlite'] }

  test.each([
    ['a passed test', 'passed', []],
    ['a failed test with an exception', 'failed', [exception]],
    ['an exception for a store that did not run', 'passed', [onSqlite]],
  ])('accepts %s', (_, state, exceptions) => {
    expect(verdictOf(state, exceptions).failures).toEqual([])
  })

  test.each([
    ['a failed test', 'failed', [], 'failed'],
    ['a skipped test', 'skipped', [], 'skipped'],
    ['a skipped test with an exception', 'skipped', [exception], 'skipped'],
    ['a failure on another store than that of the exception', 'failed', [onSqlite], 'failed'],
    ['an exception whose test passes', 'passed', [exception], 'remove its exception'],
    ['an exception with an unknown title', 'passed', [{ ...exception, title: 'other' }], 'matches no test'],
    ['an exception with an unknown file', 'passed', [{ ...exception, file: 'b.test.ts' }], 'matches no test'],
  ])('rejects %s', (_, state, exceptions, message) => {
    expect(verdictOf(state, exceptions).failures).toEqual([expect.stringContaining(message)])
  })

  test('rejects a file that cannot load', () => {
    expect(verdictOf('passed', [], ['cannot load']).failures).toEqual(['cannot load'])
  })
})
