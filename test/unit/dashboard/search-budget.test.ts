/** Tests the read budget of job searches in virtual time, on a store whose reads have a known cost. */
import type { Holdfast } from 'holdfast'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { Jobs } from '#dist/src/admin/job-api.js'
import { searchInputs } from '#dist/src/cli/command/job-inputs.js'
import type { CommandContext } from '#dist/src/cli/command.js'
import { openClient } from '#dist/src/client/client.js'
import { delay } from '#dist/src/core/clock.js'
import { parseInputSearch } from '#dist/src/observe/inputs/input-text.js'
import { over } from '../../support/faulty-backend.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const JOBS = 4_000
const HOUR = 3_600_000
/** The allowance of a budget, and the cost of the last step, which no pause follows. */
const UNPACED_MS = 250 + 250

/** Only the oldest job has the input `ada`. */
async function openStore({ readMs = 15, latencyMs = 0, jobs = JOBS } = {}) {
  const load = { busyMs: 0, latencyMs }
  const { world, process, store } = virtualClient(() => ({}))
  const backend = over(store, {
    async call(type, request) {
      const costMs = type === 'job.list' || type === 'job.get' ? readMs : 0
      load.busyMs += costMs
      await delay(costMs + load.latencyMs, process)
      return store.call(type, request)
    },
  })
  const now = vi.spyOn(performance, 'now').mockImplementation(() => world.time)
  onTestFinished(() => now.mockRestore())
  const measure = async <T>(work: Promise<T>) => {
    const startedAt = world.time
    const elapsedMs = (await settledAt(world, work, HOUR)) - startedAt
    return { result: await work, elapsedMs }
  }
  const platform = { clock: process, timers: process, random: new SeededRandom(1) }
  const { result: client } = await measure(openClient({ ...platform, backend, options: { logger: silent } }))
  const inputs = ['ada', ...Array(jobs - 1).fill('bob')]
  await measure(client.enqueueMany(inputs.map((input) => ({ job: 'send', input }))))
  return { client, load, measure }
}

const get = async (hf: Holdfast, query: string): Promise<Jobs> =>
  (
    await hf.dashboard({ authorize: () => 'act' })(new Request(`http://localhost/api/jobs?${query}`))
  ).json() as Promise<Jobs>

/** Follows the cursor to the end, as a browser tab does. */
async function search(hf: Holdfast, query = 'input=ada'): Promise<readonly Jobs[]> {
  const pages: Jobs[] = []
  do pages.push(await get(hf, `${query}&cursor=${pages.at(-1)?.cursor ?? ''}`))
  while (pages.at(-1)?.cursor)
  return pages
}

const countOf = (pages: readonly Jobs[]): number => pages.flatMap(({ jobs }) => jobs).length

test.each([1, 5])('%i tabs that search inputs use 5 percent of the store, and find the job', async (tabs) => {
  const { client, load, measure } = await openStore()
  const { result, elapsedMs } = await measure(Promise.all(Array.from({ length: tabs }, () => search(client))))
  expect(result.map(countOf)).toEqual(Array(tabs).fill(1))
  expect(load.busyMs).toBeGreaterThan(2 * UNPACED_MS)
  expect(load.busyMs - UNPACED_MS).toBeLessThanOrEqual(elapsedMs / 20)
  expect(load.busyMs).toBeGreaterThan(elapsedMs / 20)
})

test('a request that gets no turn returns a cursor after a few seconds', async () => {
  const { client, measure } = await openStore({ readMs: 1_000 })
  const { cursor } = (await measure(get(client, 'input=ada'))).result
  const next = await measure(get(client, `input=ada&cursor=${cursor}`))
  expect(next.result).toMatchObject({ jobs: [], cursor, looked: 0, filter: { input: 'ada' } })
  expect(next.elapsedMs).toBe(5_000)
  expect((await measure(get(client, 'input=ada'))).result).toMatchObject({ looked: 1, cursor: expect.any(String) })
})

test('a search by another filter uses 5 percent of the store', async () => {
  const { client, load, measure } = await openStore({ readMs: 100 })
  const { result, elapsedMs } = await measure(search(client, 'text=nothing'))
  expect(result.reduce((sum, { looked }) => sum + looked, 0)).toBe(JOBS)
  // The first page is not paced.
  expect(load.busyMs - UNPACED_MS - 200).toBeLessThanOrEqual(elapsedMs / 20)
})

test("the command line's search uses 5 percent of the store, and finishes", async () => {
  const { client, load, measure } = await openStore()
  const context = { bar: { update() {}, clear() {} }, warn() {} } as unknown as CommandContext
  const find = parseInputSearch('ada', 'input')
  const list = (store: Holdfast, options: object) => store.list(options)
  const { result, elapsedMs } = await measure(searchInputs(context, client, { find, options: {}, list }))
  expect(result).toMatchObject({ jobs: [{ preview: '"ada"' }], cursor: null, looked: JOBS })
  expect(load.busyMs - UNPACED_MS).toBeLessThanOrEqual(elapsedMs / 20)
})

test('the latency of a distant store causes no pause', async () => {
  const { client, measure } = await openStore({ readMs: 0, latencyMs: 10 })
  const { result, elapsedMs } = await measure(search(client))
  expect(countOf(result)).toBe(1)
  // A page of 500 jobs takes 11 calls, and the budget measures the latency with two more.
  expect(elapsedMs).toBeLessThanOrEqual(((JOBS / 500) * 11 + 2) * 10)
})

test.each([
  ['before the first search', 0],
  ['between two searches', 1],
])('a slow moment of the network %s leaves later searches paced', async (_when, searchesBefore) => {
  const { client, load, measure } = await openStore()
  if (searchesBefore > 0) await measure(search(client))
  load.latencyMs = 300
  await measure(get(client, 'input=ada'))
  load.latencyMs = 0
  await measure(search(client))
  load.busyMs = 0
  const { elapsedMs } = await measure(search(client))
  expect(load.busyMs - UNPACED_MS).toBeLessThanOrEqual(elapsedMs / 20)
})

test('a step searches all inputs of a slow read', async () => {
  const { client, measure } = await openStore({ readMs: 0, latencyMs: 300, jobs: 600 })
  expect((await measure(get(client, 'input=ada'))).result.looked).toBe(50)
})
