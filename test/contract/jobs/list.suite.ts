/** Tests list filters, including those that the client applies, and exact cursor pagination. */
import { defineJob, type Holdfast, handle, type JobRecord, type ListOptions } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Reply } from '#dist/src/backends/protocol/index.js'
import { codeOf } from '../../support/event.ts'
import { claim, claimOne, release, retryIn, sendAck } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<unknown>('task')

/** Reads all pages, and calls `between` after each. */
async function pagesOf(hf: Holdfast, options: ListOptions, between?: () => Promise<unknown>): Promise<JobRecord[][]> {
  const pages: JobRecord[][] = []
  let cursor: string | null = null
  do {
    const page = await hf.list({ ...options, cursor })
    pages.push([...page.jobs])
    cursor = page.cursor
    await between?.()
  } while (cursor !== null)
  return pages
}

const many = (hf: Holdfast, count: number, n: (index: number) => number) =>
  hf.enqueueMany(
    Array.from({ length: count }, (_, index) => ({ job: task, input: null, options: { metadata: { n: n(index) } } })),
  )

export function listSuite({ harness }: SuiteContext): void {
  describe('list', () => {
    it('filters by key, worker, metadata and time', async () => {
      const hf = await harness().connect()
      const old = await hf.enqueue(task, null, { concurrencyKey: 'ü', metadata: { tenant: 42, plan: 'pro', x: [1] } })
      await hf.runUntilEmpty({ handlers: [handle(task, () => 1)], id: 'w-1' })
      await harness().advance(60_000)
      const between = harness().now() - 20_000
      const young = await hf.enqueue(task, null, { idempotencyKey: 'ü', metadata: { tenant: '43' } })
      const plain = await hf.enqueue(task, null)
      const idsOf = async (options: ListOptions) => (await hf.list(options)).jobs.map(({ id }) => id)
      expect(await idsOf({ key: 'ü' })).toEqual([young.id, old.id])
      expect(await idsOf({ key: 'ü', state: 'completed' })).toEqual([old.id])
      expect(await idsOf({ worker: 'w-1' })).toEqual([old.id])
      expect(await idsOf({ metadata: { tenant: '42', plan: 'pro' } })).toEqual([old.id])
      expect(await idsOf({ metadata: { tenant: 43 } })).toEqual([young.id])
      expect(await idsOf({ metadata: { tenant: 42, plan: 'free' } })).toEqual([])
      expect(await idsOf({ since: between })).toEqual([plain.id, young.id])
      expect(await idsOf({ until: new Date(between) })).toEqual([old.id])
      expect(await hf.list({ since: between, key: 'none' })).toEqual({ jobs: [], cursor: null, looked: 3 })
    })

    // On SQL, more than 5,000 candidates take another path.
    it.each([3, 5_100])('finds the jobs that have started behind a backlog of %i', async (backlog) => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const started = await many(hf, 4, () => 0)
      const [released, delayed, failed] = [await claimOne(raw), await claimOne(raw), await claimOne(raw)]
      await claimOne(raw, { leaseMs: 3_600_000 })
      await sendAck(raw, release(released))
      await sendAck(raw, { ...release(delayed), kind: 'release', started: true, delayMs: 3_600_000 })
      await sendAck(raw, retryIn(failed, 3_600_000))
      await many(hf, backlog, () => 1)
      for (const options of [{ priority: 5 }, { delay: '1h' }]) await hf.enqueue('unstarted', {}, options)
      await hf.retryNow((await hf.enqueue('unstarted', {}, { delay: '1h' })).id)
      const states = ['running', 'queued', 'retry_wait', 'scheduled'] as const
      const query = { queue: null, type: null, states, limit: 1_000, timeLimitMs: 0, startedHint: true } as const
      const ids: string[] = []
      let cursor: string | null = null
      do {
        const page: Reply<'job.list'> = await raw.call('job.list', { ...query, cursor })
        ids.push(...page.jobs.map(({ id }) => id))
        cursor = page.cursor
      } while (cursor !== null)
      expect(ids.slice(-4)).toEqual(started.map(({ id }) => id).reverse())
      // Only a store with a server is checked for lost callers.
      expect(ids).toHaveLength(raw.serverChanges === undefined ? 7 + backlog : 4)
    })

    it('returns each matching job once across pages while new jobs arrive', async () => {
      const hf = await harness().connect()
      const jobs = await many(hf, 260, (index) => (index % 13 === 0 || (index > 100 && index < 110) ? 1 : 0))
      const wanted = jobs.filter((_, index) => index % 13 === 0 || (index > 100 && index < 110)).map(({ id }) => id)
      const pages = await pagesOf(hf, { metadata: { n: 1 }, limit: 4 }, () => many(hf, 7, () => 1))
      expect(pages.slice(0, -1).every(({ length }) => length === 4)).toBe(true)
      const found = pages.flat().map(({ id }) => id)
      expect(new Set(found).size).toBe(found.length)
      expect(found.sort()).toEqual(wanted.sort())
    })

    it('returns a cursor when a page runs out of time before it finds a match', async () => {
      const hf = await harness().connect()
      const [rare] = await many(hf, 700, (index) => (index === 0 ? 1 : 0))
      const first = await hf.list({ metadata: { n: 1 }, within: 0 })
      expect(first).toMatchObject({ jobs: [], cursor: expect.any(String) })
      expect(first.looked).toBeGreaterThan(0)
      const pages = await pagesOf(hf, { metadata: { n: 1 }, within: 0 })
      expect(pages.length).toBeGreaterThan(1)
      expect(pages.flat().map(({ id }) => id)).toEqual([rare?.id])
      expect((await hf.list({ metadata: { n: 1 } })).jobs.map(({ id }) => id)).toEqual([rare?.id])
    })

    it.each([3, 30])('lists oldest first with every filter, across %i queues', async (queueCount) => {
      const hf = await harness().connect()
      const nameOf = (index: number): string => `a-queue-with-a-name-that-fills-the-cursor-${index % queueCount}`
      const ids: string[] = []
      for (let index = 0; index < 36; index += 1) {
        const kind = [{}, { delay: '1h' }, { priority: 1 }, {}][index % 4]
        const options = { queue: nameOf(index), metadata: { n: index % 2 }, ...kind } as const
        ids.push((await hf.enqueue(index % 5 === 0 ? 'rare' : 'task', null, options)).id)
        // Redis orders the jobs of different queues by their creation time.
        await harness().advance(5)
      }
      await hf.runUntilEmpty({ handlers: [handle(task, () => 1)], queues: [nameOf(0), nameOf(4)] })
      for (const id of ids.filter((_, index) => index % 7 === 1)) await hf.cancel(id)
      await claim(await harness().raw(), { queues: [nameOf(2)], limit: 3 })
      const all = (await pagesOf(hf, { order: 'oldest', limit: 7 })).flat()
      expect(all.map(({ id }) => id)).toEqual(ids)
      const filters: readonly ListOptions[] = [
        ...[{ queue: nameOf(0) }, { type: 'rare' }, { type: 'rare', within: 0 }, { metadata: { n: 1 } }],
        ...(['queued', 'scheduled', 'running', 'completed', 'cancelled'] as const).map((state) => ({ state })),
        { since: all[9]?.createdAt ?? 0, until: all[20]?.createdAt ?? 0 },
      ]
      for (const filter of filters) {
        const newest = (await pagesOf(hf, filter)).flat().map(({ id }) => id)
        const oldest = (await pagesOf(hf, { ...filter, order: 'oldest', limit: 4 })).flat().map(({ id }) => id)
        expect(oldest.length, JSON.stringify(filter)).toBeGreaterThan(0)
        expect(oldest, JSON.stringify(filter)).toEqual(newest.reverse())
      }
    })

    it('rejects a cursor from a list in the other order', async () => {
      const hf = await harness().connect()
      await many(hf, 2, () => 0)
      for (const [order, other] of [
        ['newest', 'oldest'],
        ['oldest', 'newest'],
      ] as const) {
        const { cursor } = await hf.list({ order, limit: 1 })
        await expect(hf.list({ order: other, cursor })).rejects.toMatchObject({ details: { field: 'cursor' } })
      }
    })

    it('rejects invalid filters', async () => {
      const hf = await harness().connect()
      const wrong: readonly (readonly [object, string])[] = [
        [{ metadata: { a: {} } }, 'INVALID_ARGUMENT'],
        [{ metadata: 'a=1' }, 'INVALID_ARGUMENT'],
        [{ order: 'asc' }, 'INVALID_ARGUMENT'],
        [{ key: '' }, 'INVALID_ARGUMENT'],
        [{ since: 'yesterday' }, 'INVALID_INSTANT'],
        [{ since: 2e12, until: 1e12 }, 'INVALID_ARGUMENT'],
        [{ within: 'soon' }, 'INVALID_DURATION'],
      ]
      for (const [options, code] of wrong) expect([options, await codeOf(hf.list(options))]).toEqual([options, code])
    })
  })
}
