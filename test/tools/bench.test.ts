/** Tests the plan and the report of `npm run bench -- --all`. No measured figure is checked here. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Redis } from 'ioredis'
import { expect, onTestFinished, test } from 'vitest'
import { between, figure, filesOf, RESULT } from '../../bench/all/page.mjs'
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
  expect([0.644, 4.816, 999.7, 107_900, 1_234_000].map(figure)).toEqual(['0.644', '4.82', '1 k', '108 k', '1.23 M'])
})

const reportOf = (ours: number, theirs: number, fields = {}) => ({
  report: {
    ours: { median: ours },
    peer: { name: 'bullmq', median: theirs },
    machine: {},
    node: 'v24',
    ...fields,
  },
})

const NOBODY = 'no rival'
const BULLMQ = '**tuned BullMQ** (local latency)'

test.each([
  [2, 1, 'ms p50', '0.50', NOBODY, BULLMQ],
  [2, 1, 'jobs/s', '2.00', BULLMQ, NOBODY],
  [2, 1, 'calls/s', '0.50', NOBODY, BULLMQ],
  [1.004, 1.096, 'ms p50', '1.10', BULLMQ, NOBODY],
  [1, 1.09, 'ms p50', '1.09 (tie)', NOBODY, NOBODY],
  [1.09, 1, 'ms p50', '0.92 (tie)', NOBODY, NOBODY],
])('%f against %f %s has the ratio %s, and the summary agrees', (ours, theirs, unit, ratio, beaten, better) => {
  const files = filesOf({ 'redis/latency': reportOf(ours, theirs, { unit }) }, root)
  expect(files['docs/performance.md']).toContain(`${unit} | ${ratio} |`)
  expect(files['docs/performance.md']).toContain(`Holdfast beats ${beaten}.\n- On Redis, it loses to ${better}.`)
})

test('the summary qualifies a subject whose rows disagree, and keeps the stores apart', () => {
  const rows = {
    'redis/media/single': reportOf(1, 2),
    'redis/media/cluster': reportOf(1, 1),
    'postgres/latency': reportOf(2, 1),
  }
  const page = filesOf(rows, root)['docs/performance.md']
  expect(page).toContain('On Redis, Holdfast beats **tuned BullMQ** (some rows of large compute jobs).')
  expect(page).toContain(`On PostgreSQL, it beats ${NOBODY}, but loses to ${BULLMQ}.`)
})

test('a row without a peer is compared with its own baseline, which the summary does not call a rival', () => {
  const ours = { median: 2, extra: { 'paced.jobCpu': 1 } }
  const rows = { 'redis/fleet/named-limit': reportOf(2, 1, { ours, peer: undefined, unit: 'ms' }) }
  const page = filesOf(rows, root)['docs/performance.md']
  expect(page).toContain('| 2 ms | Holdfast without the take: 1 ms | 0.50 |')
  expect(page).toContain(`On Redis, it loses to ${NOBODY}.`)
})

test('each row names the commit and the machine that it was measured on', () => {
  const on = (commit: string, model: string) => reportOf(1, 2, { commit, machine: { model } })
  const rows = {
    'redis/process': on('abc', 'Xeon'),
    'redis/enqueue-one': on('def', 'Xeon'),
    'redis/latency': on('def', 'EPYC'),
  }
  const page = filesOf(rows, root)['docs/performance.md']
  expect(page).toMatch(/empty jobs.* A \|\n.*enqueue.* B \|\n.*latency.* C \|/)
  for (const source of [/Source A.*abc.*Xeon/, /Source B.*def.*Xeon/, /Source C.*def.*EPYC/])
    expect(page).toMatch(source)
})

test.each([
  ['redis/media/cluster', 'Compute jobs', 'large compute jobs'],
  ['redis/cold-producer', 'Everyday jobs', 'startup time'],
  ['redis/everyday/low-rate', 'Everyday jobs', 'CPU time at low rates'],
  ['redis/everyday/life', 'Everyday jobs', "a new worker's CPU time for a backlog"],
  ['redis/everyday/retain-6000', 'Everyday jobs', "a warm worker's CPU time with a short history"],
  ['redis/latency/network', 'Empty handlers', 'latency across a network'],
])('the row %s is listed under "%s", and the summary calls it "%s"', (id, table, subject) => {
  const files = filesOf({ [id]: reportOf(2, 1) }, root)
  expect(files['docs/performance.md']).toContain(`| ${table} | Holdfast |`)
  expect(files['docs/performance.md']).toContain(`loses to **tuned BullMQ** (${subject})`)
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

test('compute jobs run with a blob store', () => {
  const args = '--scenario compute --store sqlite --blobs --payload 300000 --jobs 2 --warmup 1 --runs 1'
  const { status, stdout, stderr } = runBench(...args.split(' '))
  expect(status, stderr).toBe(0)
  expect(JSON.parse(stdout)).toMatchObject({ blobs: true, ours: { median: expect.any(Number) } })
})

test('the table of feature costs has a row for each interface', () => {
  const options = '--store sqlite --sizes 5 --rows Cancel --runs 2 --cold'
  const args = [join(root, 'bench/features/run.mjs'), ...options.split(' ')]
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  expect(status, stderr).toBe(0)
  for (const through of ['library', 'CLI', 'HTTP'])
    expect(stdout).toMatch(new RegExp(`Cancel . ${through} . \\d+\\.\\d `))
  expect(stdout).toContain('the median of 2 runs')
})

test('publishing the feature costs replaces their table, and no other part of the page', () => {
  const file = join(root, 'docs/performance.md')
  const page = between(file, ['NEW TABLE'], 'node bench/features/run.mjs --page')
  expect(page).toBe(read(file).replace(/^\| Cost in plain jobs .*?^Measured on .*?$/ms, 'NEW TABLE'))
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
