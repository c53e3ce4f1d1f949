/** Jobs that wait for others, as an application uses them. Assertions 91–94. */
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
import { codeOf, nextEvent } from '../support/event.ts'
import { over } from '../support/faulty-backend.ts'
import type { SuiteContext } from './harness.ts'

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

/** Runs what can run; gives what started, in order. Pages called `bad` fail for good. */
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
  if (!capabilities.continuations) {
    it('91 a store where no job can wait for another refuses it by name', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(fetchPage, 'a')
      expect(await codeOf(hf.enqueue(fetchPage, 'b', { after: id }))).toBe('UNSUPPORTED')
      expect((await hf.stats()).total).toBe(1)
    })
    return
  }

  describe('graph', () => {
    it('91 a job starts when the one that it waits for has ended well, and reads its output', async () => {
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

    it('93 a parent that ended before the call: the child is queued at once', async () => {
      const hf = await harness().connect()
      const page = await hf.enqueue(fetchPage, 'a')
      await run(hf)
      const child = await hf.enqueue(publish, 'b', { after: [page.id, page] })
      expect(child.state).toBe('queued')
      await run(hf)
      expect(await child.result()).toMatchObject([{ output: '<a>' }])
    })

    it('93 a parent that ends while its child is on its way to the store is found without any worker', async () => {
      const raw = await harness().raw()
      const end = (ids: readonly string[]) => raw.call('job.cancel', { ids, force: false, keepMs: null })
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
      expect((await errorOf(child.result({ timeout: '10s' }))).code).toBe('JOB_CANCELLED')
    })

    it('93 an unknown id is refused by name before anything is stored, with a word on jobs that are not kept', async () => {
      const hf = await harness().connect({ keepCompleted: 0 })
      const gone = await hf.enqueue(fetchPage, 'a')
      await run(hf)
      const error = await errorOf(hf.enqueue(publish, 'b', { after: gone.id }))
      expect(error).toMatchObject({ code: 'JOB_NOT_FOUND', details: { jobId: gone.id } })
      expect(error.message).toContain(gone.id)
      expect(error.message).toContain('keepCompleted: 0')
      expect((await hf.stats()).total).toBe(0)
    })

    it('94 a parent that fails cancels its children, all the way down, and says so', async () => {
      const hf = await harness().connect()
      const worker = await harness().worker(hf, { handlers: [handle(inspect, () => null)] })
      const cancelled = nextEvent(worker, 'cancelled')
      const page = await hf.enqueue(fetchPage, 'bad', { retry: retry.none() })
      const child = await hf.enqueue(publish, 'b', { after: page.id })
      const grandchild = await hf.enqueue(publish, 'c', { after: child.id })
      expect(await run(hf)).toEqual(['bad'])
      const error = await errorOf(child.result())
      expect(error).toMatchObject({ code: 'JOB_CANCELLED', details: { failure: { code: 'PARENT_FAILED' } } })
      expect(error.message).toContain(`${page.id}, which it waits for, is in the dead letters`)
      expect((await errorOf(grandchild.result())).message).toContain(`${child.id}, which it waits for, was cancelled`)
      expect(await cancelled).toMatchObject({ jobId: child.id, state: 'cancelled', type: 'publish' })
      expect(await hf.explain(child.id)).toMatchObject({
        summary: expect.stringContaining(`cancelled before it ran; PARENT_FAILED: ${page.id}`),
        suggestedAction: expect.stringContaining('--children'),
      })
      const late = await hf.enqueue(publish, 'd', { after: page.id })
      expect((await errorOf(late.result())).code).toBe('JOB_CANCELLED')
    })

    it('94 by the policy run a child starts whatever has become of its parents, and reads how they failed', async () => {
      const hf = await harness().connect()
      const page = await hf.enqueue(fetchPage, 'bad', { retry: retry.none() })
      const child = await hf.enqueue(publish, 'b', { after: page, onParentFailure: 'run' })
      expect(await run(hf)).toEqual(['bad', 'b'])
      expect(await child.result()).toMatchObject([
        { state: 'dlq', output: undefined, failure: { message: 'no such page' } },
      ])
    })

    it('94 by the policy wait a child waits for a replay, and reads the output of that', async () => {
      const hf = await harness().connect()
      const page = await hf.enqueue(fetchPage, 'bad', { retry: retry.none() })
      const child = await hf.enqueue(publish, 'b', { after: page, onParentFailure: 'wait' })
      expect(await run(hf)).toEqual(['bad'])
      expect(await hf.get(child.id)).toMatchObject({ state: 'waiting' })
      await hf.replay(page.id, { input: 'good' })
      expect(await run(hf)).toEqual(['good', 'b'])
      expect(await child.result()).toMatchObject([{ id: page.id, state: 'dlq', output: '<good>' }])
    })

    it('94 a cancelled job cancels its children at once, without a worker', async () => {
      const hf = await harness().connect()
      const page = await hf.enqueue(fetchPage, 'a')
      const child = await hf.enqueue(publish, 'b', { after: page })
      await hf.cancel(page.id)
      expect((await errorOf(child.result())).code).toBe('JOB_CANCELLED')
    })

    it('91 a graph is stored in one call, and each job starts after those that it names', async () => {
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

    it('91 C144 circles, names that nobody has and names that two have are refused before anything is stored', async () => {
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
      // As it is written without `await`.
      const after = Promise.resolve(page) as unknown as JobHandle
      expect((await errorOf(hf.enqueue(publish, 'b', { after }))).message).toContain('a promise (missing await?)')
      expect((await hf.stats()).total).toBe(0)
    })

    it('91 a job whose key is taken is waited for under the id that it has', async () => {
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

    it('91 a queue that refuses a part of a graph has nothing of it', async () => {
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
      it('93 a job that a transaction has stored waits for its parent, and finds one that ended before the commit', async () => {
        const hf = await harness().connect()
        const page = await hf.enqueue(fetchPage, 'a')
        const children: JobHandle[] = []
        await harness().store.transact?.(async (transaction) => {
          children.push(await hf.enqueueTx(transaction, publish, 'b', { after: page }))
        })
        const [child] = children
        expect(await hf.get(child?.id ?? '')).toMatchObject({ state: 'waiting', parents: [{ id: page.id }] })
        expect(await run(hf)).toContain('a')
        // Nothing was noted under the parent where nobody said that the transaction had ended: then the child asks.
        await harness().advance(2_000)
        await hf.maintain()
        await run(hf)
        expect(await child?.result()).toMatchObject([{ output: '<a>' }])
      })
    }

    it('94 a replay with children makes all of the family anew, and each waits for the new ones', async () => {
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
      it(`94 a replay ${children ? 'with' : 'without'} children that fails is replayed with them, and each runs once`, async () => {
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

    it('91 explain names what a job waits for, and how many wait for one', async () => {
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

    it('92 C144 a chain of 300 and a job with 300 children end in their order', async () => {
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

    it('91 a handler in a thread reads its parents, and enqueues jobs that wait', async () => {
      const hf = await harness().connect()
      const module = new URL('../support/handlers/parents.mjs', import.meta.url)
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
