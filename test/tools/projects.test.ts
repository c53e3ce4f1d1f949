/** Checks that no test set leaves out a file, and that no store leaves out a conformance test. */
import { execFile } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { normalizePath } from 'vite'
import { beforeAll, describe, expect, it } from 'vitest'
import { FAILED_SEEDS } from '../failed-seeds.ts'
import { CI_SETS, isIn, projectsOf, runsSuites, SETS, STORES, type StoreName, storesOf } from '../projects.ts'
import { FIXED_STORES } from '../system/chaos/fixed-stores.ts'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const VITEST = join(ROOT, 'node_modules/vitest/vitest.mjs')
const files = readdirSync(join(ROOT, 'test'), { recursive: true, encoding: 'utf8' }).map((path) =>
  normalizePath(`test/${path}`),
)

const NEEDS_TRANSACTIONS = /transaction|enqueueTx|after a rollback/
const NEEDS_STORED_DATA = /restart|database size/
const NEEDS_PROCESSES =
  /process|killed|SIGSTOP|loop is blocked|lost before its ack|\/(crash|lease-keeper|poison)\.suite/

interface Listed {
  readonly file: string
  readonly projectName: string
  readonly name: string
}

async function list(args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<readonly Listed[]> {
  const { stdout } = await promisify(execFile)(process.execPath, [VITEST, 'list', ...args, '--json'], {
    cwd: ROOT,
    env: { ...process.env, HOLDFAST_TEST_SET: 'all', ...env },
    maxBuffer: 2 ** 28,
  })
  return (JSON.parse(stdout) as Listed[]).map((each) => ({ ...each, file: normalizePath(relative(ROOT, each.file)) }))
}

it('the test sets together run each file once, and each conformance file once on every store', () => {
  const listed = SETS.flatMap((set) => projectsOf(set)).flatMap(({ name, include }) =>
    include.map((file) => ({ name, file })),
  )
  const expected = files
    .filter((file) => file.endsWith('.test.ts') && !file.includes('/node_modules/'))
    .flatMap((file) => (runsSuites(file) ? STORES.map((store) => `${store} ${file}`) : file))
  const regular = listed.filter(({ name }) => !name.startsWith('seed-'))
  expect(regular.map(({ name, file }) => (runsSuites(file) ? `${name} ${file}` : file)).sort()).toEqual(expected.sort())
  const replays = listed.filter(({ name }) => name.startsWith('seed-'))
  expect(replays.map(({ file }) => file).sort()).toEqual(FAILED_SEEDS.map(({ file }) => file).sort())
})

it.each([
  ['contract/jobs', STORES],
  ['api/every-store/jobs', STORES],
  ['contract/steps', ['memory', 'sqlite', 'postgres', 'redis']],
  ['api/steps', ['memory', 'redis']],
  ['api/machines', ['memory', 'postgres']],
])('CI runs the suites of %s on %j', (folder, stores) => {
  const projects = CI_SETS.flatMap((set) => projectsOf(set)).filter(({ name }) => !name.startsWith('seed-'))
  const running = projects.filter(({ include }) => include.includes(`test/${folder}/suites.test.ts`))
  expect(running.map(({ name }) => name).sort()).toEqual(stores.toSorted())
})

describe('chaos files', () => {
  const pathOf = (name: string): string => `test/system/chaos/${name}`
  const names = Object.keys(FIXED_STORES)
  const STORE_NAME = /\b(memory|sqlite|postgres|redis|cluster)\b/

  /** For each file, the stores that the titles of its tests name. */
  async function storesByFile(HOLDFAST_CHAOS_STORES?: string): Promise<Record<string, string[]>> {
    const args = ['--maxWorkers=1', '--no-isolate', '--project=isolated', ...names.map(pathOf)]
    const tests = await list(args, { HOLDFAST_CHAOS_STORES })
    const storesIn = (name: string) =>
      tests.flatMap((test) => (test.file === pathOf(name) && test.name.match(STORE_NAME)?.[0]) || [])
    return Object.fromEntries(names.map((name) => [name, [...new Set(storesIn(name))].sort()]))
  }

  it('each runs on its fixed store in CI', async () => {
    expect(await storesByFile('fixed')).toEqual(Object.fromEntries(names.map((name) => [name, [FIXED_STORES[name]]])))
  })

  it('each runs on every store by default', async () => {
    const shared = ['postgres', 'redis', 'sqlite']
    expect(await storesByFile()).toEqual({
      ...Object.fromEntries(names.map((name) => [name, shared])),
      'entities.test.ts': ['cluster', ...shared],
      'recovery.test.ts': ['cluster', 'memory', ...shared],
      'sub-jobs.test.ts': ['cluster', ...shared],
    })
  })

  it('only `npm run test:stores` asks for the fixed stores', () => {
    const lines = readFileSync(join(ROOT, 'scripts/test.mjs'), 'utf8').split('\n')
    expect(lines.filter((line) => line.includes("'fixed'"))).toEqual([expect.stringMatching(/^ {2}'--stores': /)])
  })
})

describe('conformance suites', () => {
  /** For each store, its tests as `folder/name.suite > title`. */
  const testsOn = new Map<string, readonly string[]>()
  const suiteOf = (test: string): string => test.split(' > ')[0] ?? ''

  beforeAll(async () => {
    const tests = await list(['--maxWorkers=1', ...STORES.map((store) => `--project=${store}`)])
    for (const store of STORES) {
      const own = tests.filter(({ projectName }) => projectName === store)
      testsOn.set(
        store,
        own.map(({ file, name }) => `${dirname(file)}/${name}`),
      )
    }
  })

  const suites = files.filter((file) => isIn(file, ['api', 'contract']) && file.endsWith('.suite.ts'))
  /** SQLite has every capability, so it runs every test that needs one. */
  const missingOn = (store: StoreName): readonly string[] => {
    const own = new Set(testsOn.get(store))
    return (testsOn.get('sqlite') ?? []).filter((test) => !own.has(test))
  }

  it('every suite file registers tests', () => {
    const registered = new Set(testsOn.get('sqlite')?.map((test) => `${suiteOf(test)}.ts`))
    expect([...registered].sort()).toEqual(suites.toSorted())
  })

  it('CI runs every test on at least one store', () => {
    const runsInCi = (test: string) => storesOf(test).some((store) => testsOn.get(store)?.includes(test))
    expect([...new Set([...testsOn.values()].flat())].filter((test) => !runsInCi(test))).toEqual([])
  })

  it('postgres runs the same tests as SQLite', () => {
    expect(testsOn.get('postgres')?.toSorted()).toEqual(testsOn.get('sqlite')?.toSorted())
  })

  it.each(['redis', 'redis-cluster'] as const)('%s omits only the tests of transactions', (store) => {
    expect(missingOn(store).filter((test) => !NEEDS_TRANSACTIONS.test(test))).toEqual([])
  })

  it('memory omits only the tests of transactions, stored data and other processes', () => {
    const reasons = [NEEDS_TRANSACTIONS, NEEDS_STORED_DATA, NEEDS_PROCESSES]
    expect(missingOn('memory').filter((test) => !reasons.some((reason) => reason.test(test)))).toEqual([])
  })

  // The lists above cannot show a branch inside a test.
  it('no suite names a store', () => {
    const storeName = /['"`](memory|sqlite|postgres|redis)['"`]|Memory(Backend|Store)|Sqlite/
    expect(suites.filter((file) => storeName.test(readFileSync(join(ROOT, file), 'utf8')))).toEqual([])
  })
})
