/** Tests the plan and the report of `npm run bench -- --all`. No measured figure is checked here. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Redis } from 'ioredis'
import { expect, onTestFinished, test } from 'vitest'
import { BOUNDS } from '../bench/all/bounds.mjs'
import { figure, isBelowTarget } from '../bench/all/figure.mjs'
import { filesOf, KEY_ROWS, RESULT } from '../bench/all/page.mjs'
import { argumentsOf, PLAN } from '../bench/all/plan.mjs'
import { readOptions, STORES } from '../bench/options.mjs'
import { SCENARIO_FILES } from '../bench/scenarios.mjs'
import { Server } from '../bench/server.mjs'
import { RedisServer } from './support/servers/redis-server.ts'

const root = fileURLToPath(new URL('..', import.meta.url))
const read = (...path: string[]): string => readFileSync(join(...path), 'utf8')

test('every scenario has a row in the plan and a line on the page', () => {
  const inFiles = [...SCENARIO_FILES]
    .filter(([, url]) => read(fileURLToPath(url)).includes('export const defaults'))
    .map(([name]) => name)
  const scenarios = new Set([...inFiles, ...Object.values(STORES).flat()])
  expect(new Set(PLAN.map(({ scenario }) => scenario))).toEqual(scenarios)
  const described = read(root, 'docs/performance.md').split('\n## Scenarios\n')[1]
  expect([...scenarios].filter((name) => !described?.includes(`\`${name}\``))).toEqual([])
})

test('every row has a unique name and is a valid benchmark command', () => {
  const names = PLAN.map(({ id }) => id)
  expect([...new Set([...names, ...Object.keys(BOUNDS), ...Object.keys(KEY_ROWS)])]).toEqual(names)
  for (const row of PLAN) {
    for (const size of ['full', 'quick', 'tiny']) {
      const command = ['--store', row.store, '--scenario', row.scenario, ...argumentsOf(row, size)]
      expect(() => readOptions(command), row.id).not.toThrow()
    }
  }
})

test('a target is missed if any of its figures is out of range or absent', () => {
  const report = { ratio: 5, ours: { median: 100, extra: { share: 0.5 } } }
  const met = { ratio: 5, rate: 100, least: { share: 0.5 } }
  const changes = [{}, { ratio: 5.001 }, { rate: 101 }, { least: { share: 0.6 } }, { least: { other: 1 } }]
  const missed = changes.map((change) => isBelowTarget({ target: { ...met, ...change } }, report))
  expect(missed).toEqual([false, true, true, true, true])
  expect([100, 101].map((under) => isBelowTarget({ target: { under } }, report))).toEqual([true, false])
  expect([0.644, 4.816, 999.7, 107_900, 1_234_000].map(figure)).toEqual(['0.64', '4.82', '1 k', '108 k', '1.23 M'])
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

test('failed rows are reported, do not affect other rows, and can be rerun', { timeout: 120_000 }, () => {
  const out = mkdtempSync(join(tmpdir(), 'holdfast-bench-'))
  onTestFinished(() => rmSync(out, { recursive: true }))
  const bench = (...args: string[]) => {
    const command = [join(root, 'bench/run.mjs'), '--all', '--tiny', '--json', '--out', out, ...args]
    const { status, stdout } = spawnSync(process.execPath, command, { encoding: 'utf8' })
    return { status, ...JSON.parse(stdout) }
  }
  const both = ['--rows', 'memory/(latency|steps)']
  const first = bench('--rows', 'memory/latency')
  const failed = ['memory/latency', 'memory/steps']
  expect(bench(...both, '--limit', '0.001')).toMatchObject({ status: 1, failed, rows: first.rows })
  expect(read(out, 'docs/performance.md')).toContain('| memory/steps | not measured: timed out after 0.001 s |')

  expect(bench(...both, '--missing')).toMatchObject({ status: 0, failed: [], rows: first.rows })
  expect(read(out, 'docs/performance.md')).toMatch(/\| memory\/steps \| \*\*[\d. k]+\*\* steps\/s/)
  expect(read(out, 'docs/performance-latency.svg')).toMatch(/<polyline points="[\d., ]+"/)
  for (const folder of [out, root].filter((each) => existsSync(join(each, RESULT)))) {
    for (const [path, text] of Object.entries(filesOf(JSON.parse(read(folder, RESULT)).rows, folder))) {
      expect(read(folder, path), `${path} is what npm run bench -- --all --page writes`).toBe(text)
    }
  }
})
