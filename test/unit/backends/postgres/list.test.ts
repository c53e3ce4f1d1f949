/** Tests listings with selective filters. A page ends at its time limit and reports how many jobs it scanned. */
import { Client } from 'pg'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import type { ListQuery } from '#dist/src/backends/protocol/index.js'
import { openBackend } from '../../../support/postgres/support.ts'
import { claim, definition } from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'

const COUNT = 6_000
const RARE = [1, 2_000, 5_998]

let server: PostgresServer
let backend: PostgresBackend
let ids: readonly string[]
beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
  backend = await openBackend(server.url, 'list')
  const jobs = Array.from({ length: COUNT }, (_, index) =>
    definition({ queue: `lane${index % 2}`, type: RARE.includes(index) ? 'rare' : 'task' }),
  )
  ids = jobs.map(({ id }) => id)
  for (let from = 0; from < COUNT; from += 1_000)
    await backend.call('job.enqueue', { jobs: jobs.slice(from, from + 1_000) })
  // Cancel the older half, which moves it to the archive.
  for (let from = 0; from < COUNT / 2; from += 1_000)
    await backend.call('job.cancel', { ids: ids.slice(from, from + 1_000), force: false, retentionMs: null })
})
afterAll(async () => {
  await backend.close()
  await server.stop()
})

async function found(query: Partial<ListQuery>): Promise<{ readonly ids: readonly string[]; readonly looked: number }> {
  const all: string[] = []
  let looked = 0
  let cursor: string | null = null
  do {
    const asked: ListQuery = { queue: null, states: null, type: null, limit: 2, timeLimitMs: 0, ...query, cursor }
    const page = await backend.call('job.list', asked)
    all.push(...page.jobs.map(({ id }) => id))
    looked += page.scannedCount ?? page.jobs.length
    cursor = page.cursor
  } while (cursor !== null)
  return { ids: all, looked }
}

const rare = (...indexes: readonly number[]) => indexes.map((index) => ids[index])

test('scans each candidate job once', async () => {
  expect(await found({ type: 'rare' })).toEqual({ ids: rare(5_998, 2_000, 1), looked: COUNT })
  expect(await found({ type: 'rare', states: ['cancelled'] })).toEqual({ ids: rare(2_000, 1), looked: COUNT / 2 })
  expect(await found({ type: 'rare', states: ['completed'] })).toEqual({ ids: [], looked: COUNT / 2 })
  expect(await found({ type: 'rare', queue: 'lane1', states: ['cancelled'] })).toEqual({
    ids: rare(1),
    looked: COUNT / 4,
  })
})

test('finds running jobs without scanning queued jobs', async () => {
  const running = (await claim(backend, { queues: ['lane0'], limit: 3 })).map(({ id }) => id)
  expect(await found({ states: ['running'] })).toEqual({ ids: running.toReversed(), looked: 3 })
})

test('scans nothing for an empty queue or state', async () => {
  expect(await found({ queue: 'none' })).toEqual({ ids: [], looked: 0 })
  expect(await found({ states: ['waiting'] })).toEqual({ ids: [], looked: 0 })
})

test('counts are the same per queue and in one pass', async () => {
  const counts = async (atMost: number) =>
    (await backend.call('queue.stats', { queues: null, atMost })).queues.map(
      ({ counts }) => counts.queued + counts.running,
    )
  for (const atMost of [COUNT, 100_000]) expect(await counts(atMost)).toEqual([COUNT / 4, COUNT / 4])
})

test("disables JIT for a count on a connection without Holdfast's settings", async () => {
  const pooled = await openBackend(server.urlOf({ parameters: { pooler: 'transaction' } }), 'list')
  const sent = vi.spyOn(Client.prototype, 'query')
  const { queues } = await pooled.call('queue.stats', { queues: ['lane1'] })
  expect(queues[0]?.counts.queued).toBe(COUNT / 4)
  expect(JSON.stringify(sent.mock.calls)).toMatch(/BEGIN.*SET LOCAL jit = off.*one_pass.*COMMIT/)
  sent.mockRestore()
  await pooled.close()
})
