/** Tests the plan and the report of `npm run bench -- --all`. No measured figure is checked here. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Redis } from 'ioredis'
import { expect, onTestFinished, test } from 'vitest'
import { figure, filesOf, RESULT } from '../../bench/all/page.mjs'
import { argumentsOf, PLAN } from '../../bench/all/plan.mjs'
import { orderOf } from '../../bench/everyday/input.mjs'
import { loadScenario, readOptions, STORES } from '../../bench/options.mjs'
import { Server } from '../../bench/server.mjs'
import { RedisServer } from '../support/servers/redis-server.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const read = (...path: string[]): string => readFileSync(join(...path), 'utf8')
const stored = JSON.parse(read(root, RESULT)).rows
const runBench = (...args: string[]) =>
  spawnSync(process.execPath, [join(root, 'bench/run.mjs'), '--json', ...args], { encoding: 'utf8' })

test('every scenario loads, is offered on a store and is described', async () => {
  const inFiles = readdirSync(join(root, 'bench/scenario'))
    .filter((file) => read(root, 'bench/scenario', file).includes('export const defaults'))
    .map((file) => file.replace('.mjs', ''))
  expect(new Set(Object.values(STORES).flat())).toEqual(new Set(inFiles))
  for (const name of inFiles) {
    expect((await loadScenario(name)).run).toBeTypeOf('function')
    expect(read(root, 'bench/README.md')).toContain(`\`${name}\``)
  }
})

test('every row has a unique name and is a valid benchmark command', () => {
  expect(new Set(PLAN.map(({ id }) => id)).size).toBe(PLAN.length)
  for (const row of PLAN) {
    for (const isTiny of [false, true]) expect(() => readOptions(argumentsOf(row, isTiny)), row.id).not.toThrow()
  }
})

test('the published figures are the stored results, each from five runs of its planned command', () => {
  for (const id of Object.keys(stored)) {
    expect(stored[id].args, id).toEqual(argumentsOf(PLAN.find((row) => row.id === id)))
    expect(stored[id].report.ours.runs, id).toHaveLength(5)
  }
  for (const [path, text] of Object.entries(filesOf(stored, root))) {
    expect(read(root, path), `${path} is what npm run bench -- --all --page writes`).toBe(text)
  }
  expect([0.644, 4.816, 999.7, 107_900, 1_234_000].map(figure)).toEqual(['0.64', '4.82', '1 k', '108 k', '1.23 M'])
})

test('the README names a peer that wins a row, even if that row is not a headline', () => {
  const report = { ours: { median: 2 }, peer: { name: 'dbos', median: 1 }, machine: {}, node: 'v24' }
  const readme = (ratio: number) => filesOf({ 'postgres/signal': { report: { ...report, ratio } } }, root)['README.md']
  expect(readme(0.5)).toContain('| Latency |  |  | tuned DBOS |')
  expect(readme(2)).toContain('| Latency | tuned DBOS |  |  |')
})

test('the README calls a row a tie if each side wins a pair of runs', () => {
  const sides = { ours: { median: 2, runs: [2, 2, 1] }, peer: { name: 'dbos', median: 1, runs: [1, 1, 2] } }
  const report = { ...sides, ratio: 0.5, machine: {}, node: 'v24' }
  expect(filesOf({ 'postgres/signal': { report } }, root)['README.md']).toContain('| Latency |  | tuned DBOS |  |')
})

test.each([
  ['redis/cold-producer', 'Everyday jobs', 'Startup time'],
  ['redis/everyday/low-rate', 'Everyday jobs', 'CPU time at low rates'],
  ['redis/everyday/life', 'Everyday jobs', 'CPU time in a backlog'],
  ['redis/latency/network', 'Empty handlers', 'Latency'],
])('the row %s is listed under "%s", and the README calls it "%s"', (id, table, subject) => {
  const report = { ours: { median: 2 }, peer: { name: 'bullmq', median: 1 }, ratio: 0.5, machine: {}, node: 'v24' }
  const files = filesOf({ [id]: { report } }, root)
  expect(files['docs/performance.md']).toContain(`| ${table} | Holdfast |`)
  expect(files['README.md']).toContain(`| ${subject} |  |  | tuned BullMQ |`)
})

test.each([3_000, 30_000])('an everyday input of %i bytes is within a twentieth of that size', (bytes) => {
  expect(JSON.stringify(orderOf(bytes)).length / bytes).toBeCloseTo(1, 1)
})

test('compute jobs run in processes, paired with bare piscina', () => {
  const args = '--scenario compute --store sqlite --isolation process --peer piscina --concurrency 2 --jobs 8 --runs 1'
  const { status, stdout, stderr } = runBench(...args.split(' '), '--warmup', '2')
  expect(status, stderr).toBe(0)
  expect(JSON.parse(stdout)).toMatchObject({
    isolation: 'process',
    peer: { name: 'piscina' },
    ratio: expect.any(Number),
  })
})

test('--url rejects a Redis server with keys in any database, and restores the settings of an empty one', async () => {
  const redis = await RedisServer.start()
  const other = new Redis(redis.url, { db: 3 })
  onTestFinished(async () => {
    other.disconnect()
    await redis.stop()
  })
  const settings = await other.config('GET', 'slowlog-*')
  const server = await Server.open({ url: redis.url })
  await server.clear()
  await server.stop()
  expect(await other.config('GET', 'slowlog-*')).toEqual(settings)

  await other.set('order', '1')
  await expect(Server.open({ url: redis.url })).rejects.toThrow('db3 has keys')
})

test('a failed row is reported, keeps its previous result, and can be rerun', () => {
  const out = mkdtempSync(join(tmpdir(), 'holdfast-bench-'))
  onTestFinished(() => rmSync(out, { recursive: true }))
  const bench = (...args: string[]) => {
    const { status, stdout } = runBench('--all', '--tiny', '--rows', 'sqlite/everyday', '--out', out, ...args)
    return { status, ...JSON.parse(stdout) }
  }
  const failed = ['sqlite/everyday/backlog']
  expect(bench('--limit', '0.001')).toMatchObject({ status: 1, failed })
  expect(read(out, 'docs/performance.md')).not.toContain('| SQLite, backlog')

  const { status, rows } = bench('--missing')
  expect(status).toBe(0)
  expect(bench('--limit', '0.001')).toMatchObject({ status: 1, failed, rows })
  expect(bench('--missing')).toMatchObject({ status: 0, failed: [], rows })
  expect(read(out, 'docs/performance.md')).toMatch(/\| SQLite, backlog.* \| [\d.]+ ms CPU\/job, [\d. k]+ jobs\/s/)
})
