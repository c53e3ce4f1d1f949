/** Checks that `npm run test:compatibility` selects the right tests, and that each of its checks can fail. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, onTestFinished, test } from 'vitest'
import { restoreMovedModules } from './checkout.mjs'
import { selectTests } from './selection.mjs'
import { surfaceOf, vanishedNames } from './surface.mjs'
import { judge } from './verdict.mjs'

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
    'dist/src/observe/metric-list.js': "export const METRICS = { jobs_total: { type: 'counter', labels: ['queue'] } }",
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

test('selects the tests that reach the public API, also through a helper or a child process', () => {
  const folder = folderWith({
    'package.json': manifest({ '.': ENTRY }),
    'test/a/direct.test.ts': "import { connect } from 'holdfast'\nimport { gone } from '#dist/src/moved.js'",
    'test/a/helper.test.ts': "import { open } from '../support/open.ts'",
    'test/a/child.test.ts': "new Child('worker.mjs')",
    'test/a/internal.test.ts': "import type { Job } from 'holdfast'\nimport { Heap } from '#dist/src/heap.js'",
    'test/chaos/slow.test.ts': "import { connect } from 'holdfast'",
    'test/docs/page.test.ts': "import { connect } from 'holdfast'",
    'test/support/open.ts': "import { openClient } from '#dist/src/client/client.js'",
    'test/support/children/worker.mjs': "await importBuilt('index')",
  })
  expect(selectTests(folder).map(({ file, isDefault }) => [file, isDefault])).toEqual([
    ['test/a/child.test.ts', true],
    ['test/a/direct.test.ts', true],
    ['test/a/helper.test.ts', true],
    ['test/chaos/slow.test.ts', false],
  ])
})

test.each([
  ["connect('memory:orders')", 'isolated'],
  ['new MemoryBackend(name, options)', 'isolated'],
  ["connect('memory:')", 'general'],
  ["new MemoryBackend('', options)", 'general'],
])('a test whose helper calls %s is in the project %s', (code, project) => {
  const folder = folderWith({
    'package.json': manifest({ '.': ENTRY }),
    'test/a/store.test.ts': "import './store.ts'",
    'test/a/store.ts': `import { connect } from 'holdfast'\n${code}`,
  })
  expect(selectTests(folder)).toMatchObject([{ project }])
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
