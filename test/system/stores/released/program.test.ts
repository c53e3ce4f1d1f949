/** Programs written for earlier releases still compile and run, and no public name has been removed. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import * as holdfast from 'holdfast'
import { expect, test } from 'vitest'
import { runProgram as runSecondProgram } from '../../../released/a62bca5/program.ts'
import { runProgram } from '../../../released/c943da8/program.ts'
import { publicNames } from '../../../released/names.mjs'
import { RELEASES } from '../../../released/releases.mjs'
import { runInProcess, temporaryFolder } from '../../../support/cli.ts'
import { CURRENT_DIST } from './use-release.ts'

const folder = temporaryFolder()

test('the program of c943da8 runs as it did', async () => {
  const path = join(folder, 'program.db')
  const { events, results } = await runProgram(`sqlite:${path}`, () => new Database(path))
  expect(events.toSorted()).toEqual([
    ...Array.from({ length: 3 }, () => 'completed moody'),
    'completed output-only',
    'completed price',
    'completed render',
    'dead moody',
    'failed moody',
    'failed moody',
    'retrying moody',
  ])
  expect(results).toEqual({
    migrated: 'sqlite',
    slots: [3, 2, 2, ['orders'], 0],
    order: [6, true, true],
    byId: 6,
    rendered: 'rendered tea',
    many: ['done at 1', 'done at 2', 'text'],
    refused: [true, 'JOB_DEAD', 'handler'],
    replayed: 'done at 1',
    job: ['completed', { item: 'tea', count: '2' }, { half: true }, ['succeeded']],
    listed: [[true], true],
    lines: [['warn', 'error'], 1],
    explained: 'none',
    workers: [true],
    policy: [0, { limit: 10, perMs: 1000, burst: 2 }, [['later', true]]],
    cancelled: ['cancelled', 'already_terminal'],
    store: [true, true, true, 0],
    upkeep: 0,
    transaction: [2, ['done at 1', 'done at 1']],
    names: ['render', 'program', true, 'handler', false, 'string'],
    machine: ['job', 'due', true, true],
  })
})

test('the program of a62bca5 runs as it did', async () => {
  const path = join(folder, 'second-program.db')
  expect(await runSecondProgram(`sqlite:${path}`, () => new Database(path))).toEqual({
    outputs: [['shop', 3, 'ada'], [1, 2], 1, 5],
    steps: ['step price', 'sleep cool down', 'signal approval'],
    rehearsed: ['shop', 4, 'bob'],
    lanes: [['ledger', 'shop'], [['ledger', 'shop']], ['ledger', 'shop'], ['ledger']],
    schedules: ['created', [['nightly', 'shop']], true],
    topics: [['ledger', 2]],
    stream: [['a', 'b'], 2, ['ledger', 'shop']],
    policy: ['shop', true],
    routes: [200, 200, 200, 200, false],
    metrics: [true, true],
    purged: 1,
    duration: 60_000,
  })
})

test('every folder of fixtures belongs to a listed release', () => {
  const entries = readdirSync(new URL('../../../released', import.meta.url), { withFileTypes: true })
  const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name)
  expect(folders.toSorted()).toEqual(RELEASES.map(({ commit }) => commit).toSorted())
})

test('every public name of a release still exists', async () => {
  const now = await publicNames({
    exported: holdfast,
    declarations: readFileSync(join(CURRENT_DIST, 'src/index.d.ts'), 'utf8'),
    help: async (...words) => (await runInProcess(['help', ...words, '--json'])).stdout,
  })
  for (const { commit: name } of RELEASES) {
    const saved = JSON.parse(
      readFileSync(new URL(`../../../released/${name}/names.json`, import.meta.url), 'utf8'),
    ) as typeof now
    for (const [kind, names] of Object.entries(saved))
      expect(Reflect.get(now, kind), `${kind} of ${name}`).toEqual(expect.arrayContaining(names))
  }
})

test('the program of c943da8 uses every public name of it', () => {
  const text = ['program.ts', 'shapes.ts', 'names.json'].map((file) =>
    readFileSync(new URL(`../../../released/c943da8/${file}`, import.meta.url), 'utf8'),
  )
  const { declarations } = JSON.parse(text.pop() ?? '') as { readonly declarations: readonly string[] }
  const used = new Set(text.join('').match(/\w+/g))
  expect(declarations.filter((name) => !used.has(name))).toEqual([])
})
