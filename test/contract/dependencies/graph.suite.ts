/** Tests job dependencies through the public API. */
import {
  defineJob,
  type Holdfast,
  type HoldfastError,
  handle,
  inThread,
  type JobHandle,
  type ParentJob,
  retry,
} from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { codeOf, nextEvent, within } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const fetchPage = defineJob<string, string>('fetch')
const resize = defineJob<number, number>('resize', { retry: retry.none() })
const publish = defineJob<string, readonly ParentJob[]>('publish')
const inspect = defineJob<string, unknown>('inspect', { queue: 'inspect' })

const errorOf = (work: Promise<unknown>): Promise<HoldfastError> =>
  work.then(
    () => {
      throw new Error('it did not reject')
    },
    (error: HoldfastError) => error,
  )

/** Runs all runnable jobs and returns their inputs in start order. The page `bad` always fails. */
async function run(hf: Holdfast): Promise<readonly string[]> {
  const started: string[] = []
  await hf.runUntilEmpty({
    handlers: [
      handle(fetchPage, (page, ctx) => {
        started.push(page)
        if (page === 'bad' && ctx.metadata === null) throw new Error('no such page')
        return `<${page}>`
      }),
      handle(resize, (width) => {
        started.push(String(width))
        return width
      }),
      handle(publish, (name, ctx) => {
        started.push(name)
        return ctx.parents()
      }),
    ],
  })
  return started
}

export function graphSuite({ capabilities, harness }: SuiteContext): void {
  describe('graph', () => {
    it('starts a child after its parent completes, and passes it the output', async () => {
      const hf = await harness().connect()
      const page = await hf.enqueue(fetchPage, 'a')
      const child = await hf.enqueue(publish, 'b', { after: page, metadata: { own: 1 } })
      expect([page.state, child.state]).toEqual(['queued', 'waiting'])
      expect(await hf.get(child.id)).toMatchObject({
        metadata: { own: 1 },
        parents: [{ id: page.id, state: 'queued' }],
      })
      expect(await run(hf)).toEqual(['a', 'b'])
      const parent = { id: page.id, type: 'fetch', state: 'completed', output: '<a>', failure: null }
      expect(await child.result()).toEqual([parent])
      const children = { count: 1, first: [{ id: child.id, state: 'completed' }] }
      expect(await hf.get(page.id)).toMatchObject({ children })
    })

    // Guarantees: G1.
    it('queues a child immediately if its parent has already completed', async () => {
      const hf = await harness().connect()
      const page = await hf.enqueue(fetchPage, 'a')
      await run(hf)
      const child = await hf.enqueue(publish, 'b', { after: [page.id, page] })
      expect(child.state).toBe('queued')
      await run(hf)
      expect(await child.result()).toMatchObject([{ output: '<a>' }])
    })

    it("detects a parent that finishes during the child's enqueue, without a worker", async () => {
      const raw = await harness().raw()
      const end = (ids: readonly string[]) => raw.call('job.cancel', { ids, force: false, retentionMs: null })
      const slow = (backend: Backend): Backend =>
        over(backend, {
          call: async (type, request) => {
            const { jobs = [] } = request as { readonly jobs?: readonly JobDefinition[] }
            if (type === 'job.enqueue') await end(jobs.flatMap(({ after }) => after?.parents ?? []))
            return backend.call(type, request)
          },
        })
      const hf = await harness().connect({ wrap: slow })
      const page = await hf.enqueue(fetchPage, 'a')
      const child = await hf.enqueue(publish, 'b', { after: page })
      expect((await errorOf(within(child.result(), 'the result'))).code).toBe('JOB_CANCELLED')
    })

    it('rejects an unknown parent id before storing anything, and mentions retention', async () => {
      const hf = await harness().connect({ keepCompleted: 0 })
      const gone = await hf.enqueue(fetchPage, 'a')
      await run(hf)
      const error = await errorOf(hf.enqueue(publish, 'b', { after: gone.id }))
      expect(error).toMatchObject({ code: 'JOB_NOT_FOUND', details: { jobId: gone.id } })
      expect(error.message).toContain(gone.id)
      expect(error.message).toContain('keepCompleted: 0')
      expect((await hf.stats()).total).toBe(0)
    })

    // Guarantees: G2.
    it('cancels all descendants of a failed parent and reports the reason', async () => {
      const hf = await harness().connect()
      const worker = await harness().worker(hf, { handlers: [handle(inspect, () => null)] })
      const cancelled = nextEvent(worker, 'cancelled')
      const page = await hf.enqueue(fetchPage, 'bad', { retry: retry.none() })
      const child = await hf.enqueue(publish, 'b', { after: page.id })
      const grandchild = await hf.enqueue(publish, 'c', { after: child.id })
      expect(await run(hf)).toEqual(['bad'])
      const error = await errorOf(child.result())
      expect(error).toMatchObject({ code: 'JOB_CANCELLED', details: { failure: { code: 'PARENT_FAILED' } } })
      expect(error.message).toContain(`parent job ${page.id} was dead-lettered`)
      expect((await errorOf(grandchild.result())).message).toContain(`parent job ${child.id} was cancelled`)
      expect(await cancelled).toMatchObject({ jobId: child.id, state: 'cancelled', type: 'publish' })
      expect(await hf.explain(child.id)).toMatchObject({
        summary: expect.stringContaining(`cancelled before it ran; PARENT_FAILED: parent job ${page.id}`),
        suggestedAction: expect.stringContaining('--children'),
      })
      const late = await hf.enqueue(publish, 'd', { after: page.id })
      expect((await errorOf(late.result())).code).toBe('JOB_CANCELLED')
    })

    it("runs the child of a failed parent with onParentFailure 'run', and passes it the failure", async () => {
      const hf = await harness().connect()
      const page = await hf.enqueue(fetchPage, 'bad', { retry: retry.none() })
      const child = await hf.enqueue(publish, 'b', { after: page, onParentFailure: 'run' })
      expect(await run(hf)).toEqual(['bad', 'b'])
      expect(await child.result()).toMatchObject([
        { state: 'dlq', output: undefined, failure: { message: 'no such page' } },
      ])
    })

    it("waits for a replay of a failed parent with onParentFailure 'wait', and passes on its output", async () => {
      const hf = await harness().connect()
      const page = await hf.enqueue(fetchPage, 'bad', { retry: retry.none() })
      const child = await hf.enqueue(publish, 'b', { after: page, onParentFailure: 'wait' })
      expect(await run(hf)).toEqual(['bad'])
      expect(await hf.get(child.id)).toMatchObject({ state: 'waiting' })
      await hf.replay(page.id, { input: 'good' })
      expect(await run(hf)).toEqual(['good', 'b'])
      expect(await child.result()).toMatchObject([{ id: page.id, state: 'dlq', output: '<good>' }])
    })

    it('cancels the children of a cancelled job immediately, without a worker', async () => {
      const hf = await harness().connect()
      const page = await hf.enqueue(fetchPage, 'a')
      const child = await hf.enqueue(publish, 'b', { after: page })
      await hf.cancel(page.id)
      expect((await errorOf(child.result())).code).toBe('JOB_CANCELLED')
    })

    it('enqueues a graph in one call and starts each job after its parents', async () => {
      const hf = await harness().connect()
      const [first] = [await hf.enqueue(fetchPage, 'first')]
      const jobs = await hf.enqueueMany([
        { job: publish, input: 'end', options: { after: ['small', 'large'] } },
        { job: resize, input: 100, as: 'small', options: { after: 'page' } },
        { job: resize, input: 900, as: 'large', options: { after: ['page', first.id] } },
        { job: fetchPage, input: 'a', as: 'page' },
      ])
      expect(jobs.map(({ state }) => state)).toEqual(['waiting', 'waiting', 'waiting', 'queued'])
      const started = await run(hf)
      expect(started.toSorted()).toEqual(['100', '900', 'a', 'end', 'first'])
      expect(started.at(-1)).toBe('end')
      expect(started.indexOf('a')).toBeLessThan(started.indexOf('100'))
      expect(await jobs[0]?.result()).toMatchObject([{ output: 100 }, { output: 900 }])
    })

    // Guarantees: G5.
    it('rejects a graph with a cycle, an unknown name or a duplicate name before storing anything', async () => {
      const hf = await harness().connect()
      const entry = (as: string, after: string) => ({ job: fetchPage, input: as, as, options: { after } })
      const circle = [{ job: fetchPage, input: 'x' }, entry('a', 'c'), entry('b', 'a'), entry('c', 'b')]
      const error = await errorOf(hf.enqueueMany(circle))
      expect([error.code, error.message]).toEqual(['INVALID_ARGUMENT', expect.stringContaining('a → c → b → a')])
      for (const wrong of [[entry('a', 'a')], [entry('a', 'z')], [entry('a', 'b'), entry('b', 'x/y')]])
        expect(await codeOf(hf.enqueueMany(wrong))).toBe('INVALID_ARGUMENT')
      const page = { job: fetchPage, input: 'x', as: 'a' }
      expect(await codeOf(hf.enqueueMany([page, page]))).toBe('INVALID_ARGUMENT')
      expect(await codeOf(hf.enqueue(publish, 'b', { after: 'a' }))).toBe('INVALID_ARGUMENT')
      expect(await codeOf(hf.enqueue(publish, 'b', { onParentFailure: 'run' }))).toBe('INVALID_ARGUMENT')
      // Simulates a missing `await`.
      const after = Promise.resolve(page) as unknown as JobHandle
      expect((await errorOf(hf.enqueue(publish, 'b', { after }))).message).toContain('a promise (missing await?)')
      expect((await hf.stats()).total).toBe(0)
    })

    it('makes a child depend on the existing job when its parent is deduplicated', async () => {
      const hf = await harness().connect()
      const known = await hf.enqueue(fetchPage, 'a', { idempotencyKey: 'page' })
      const requests = [
        { job: fetchPage, input: 'again', as: 'page', options: { idempotencyKey: 'page' } },
        { job: publish, input: 'b', options: { after: 'page' } },
      ]
      const [page, child] = await hf.enqueueMany(requests)
      expect(page).toMatchObject({ id: known.id, deduplicated: true })
      expect(await run(hf)).toEqual(['a', 'b'])
      expect(await child?.result()).toMatchObject([{ id: known.id, output: '<a>' }])
    })

    it('stores no part of a graph that exceeds the enqueue rate limit', async () => {
      const hf = await harness().connect()
      await hf.setPolicy('default', { enqueueRate: { limit: 2, per: '1h' } })
      const chain = ['a', 'b', 'c'].map((as, index) => ({
        ...{ job: fetchPage, input: as, as },
        options: index === 0 ? {} : { after: 'abc'[index - 1] ?? '' },
      }))
      const error = await errorOf(hf.enqueueMany(chain))
      expect(error).toMatchObject({ code: 'ENQUEUE_RATE_EXCEEDED', details: { stored: [null, null, null] } })
      expect((await hf.stats()).total).toBe(0)
    })

    if (capabilities.transactionalEnqueue) {
      it('makes a job enqueued in a transaction wait for its parent, and releases it by polling', async () => {
        const hf = await harness().connect()
        const page = await hf.enqueue(fetchPage, 'a')
        const children: JobHandle[] = []
        await harness().store.transact?.(async (transaction) => {
          children.push(await hf.enqueueTx(transaction, publish, 'b', { after: page }))
        })
        const [child] = children
        expect(await hf.get(child?.id ?? '')).toMatchObject({ state: 'waiting', parents: [{ id: page.id }] })
        expect(await run(hf)).toContain('a')
        // The client was not notified of the commit, so the child is not registered with its parent and must poll it.
        await harness().advance(2_000)
        await hf.maintain()
        await run(hf)
        expect(await child?.result()).toMatchObject([{ output: '<a>' }])
      })
    }

    it('replays a job with its descendants, which then depend on the new jobs', async () => {
      const hf = await harness().connect()
      const other = await hf.enqueue(fetchPage, 'other')
      const page = await hf.enqueue(fetchPage, 'bad', { retry: retry.none() })
      const child = await hf.enqueue(publish, 'b', { after: [page, other] })
      await hf.enqueue(publish, 'c', { after: child })
      expect((await run(hf)).toSorted()).toEqual(['bad', 'other'])
      const again = await hf.replay(page.id, { input: 'good', children: true })
      expect(again.state).toBe('queued')
      expect(await run(hf)).toEqual(['good', 'b', 'c'])
      const { jobs } = await hf.list({ state: 'completed', type: 'publish' })
      const first = jobs.find(({ replayOf }) => replayOf === child.id)
      expect(await hf.result(first?.id ?? '')).toMatchObject([{ output: '<good>' }, { output: '<other>' }])
    })

    for (const children of [false, true])
      it(`runs each descendant once when a failed replay ${children ? 'with' : 'without'} children is replayed with them`, async () => {
        const hf = await harness().connect()
        const page = await hf.enqueue(fetchPage, 'bad', { retry: retry.none() })
        await hf.enqueue(publish, 'b', { after: page })
        expect(await run(hf)).toEqual(['bad'])
        const again = await hf.replay(page.id, { children })
        expect(await run(hf)).toEqual(['bad'])
        const good = await hf.replay(again.id, { input: 'good', children: true })
        expect(await run(hf)).toEqual(['good', 'b'])
        expect((await hf.get(good.id))?.children).toMatchObject({ count: 1, first: [{ state: 'completed' }] })
        expect((await hf.list({ type: 'publish' })).jobs).toHaveLength(children ? 3 : 2)
      })

    it('explains which parents a job waits for, and how many children wait for a job', async () => {
      const hf = await harness().connect()
      const page = await hf.enqueue(fetchPage, 'a')
      const child = await hf.enqueue(publish, 'b', { after: page })
      const explanation = await hf.explain(child.id)
      expect(explanation?.blockers).toMatchObject([
        { kind: 'waiting_for_parent', parents: [{ id: page.id, state: 'queued' }] },
      ])
      expect(explanation?.summary).toBe(`waiting for ${page.id} (queued)`)
      expect(await hf.explain(page.id)).toMatchObject({
        children: 1,
        summary: expect.stringContaining('; 1 job is waiting for it'),
      })
    })

    it('runs a chain of 300 jobs and a fan-out of 300 children in order', async () => {
      const hf = await harness().connect()
      const chain = Array.from({ length: 300 }, (_, index) => ({
        ...{ job: fetchPage, input: String(index), as: `j${index}` },
        options: index === 0 ? {} : { after: `j${index - 1}` },
      }))
      const wide = Array.from({ length: 300 }, () => ({ job: fetchPage, input: 'leaf', options: { after: 'j299' } }))
      await hf.enqueueMany([...wide, ...chain])
      const expected = [...chain.map(({ input }) => input), ...wide.map(({ input }) => input)]
      expect(await run(hf)).toEqual(expected)
    })

    it('lets a handler in a thread read its parents and enqueue dependent jobs', async () => {
      const hf = await harness().connect()
      const module = new URL('../../support/handlers/parents.mjs', import.meta.url)
      const page = await hf.enqueue(fetchPage, 'a')
      const child = await hf.enqueue(inspect, 'look', { after: page })
      await run(hf)
      await hf.runUntilEmpty({ handlers: [inThread(inspect, module), handle(publish, (_, ctx) => ctx.parents())] })
      const seen = (await child.result()) as { readonly parents: unknown; readonly next: string }
      expect(seen.parents).toMatchObject([{ id: page.id, output: '<a>' }])
      expect(await hf.result(seen.next)).toMatchObject([{ id: child.id, output: seen }])
    })
  })
}
