/** Tests `unique` and `debounce` through the public API, in combination with the other features. */
import { defineJob, handle, inThread, PermanentError, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { HOUR, MINUTE } from '../../support/deduplication.ts'
import { codeOf, gate, within } from '../../support/event.ts'
import { losingReplies } from '../../support/faulty-backend.ts'
import { claimOne, complete, dead, sendAck } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

interface Doc {
  readonly id: number
  readonly version?: number
}

const sync = defineJob<Doc, number | undefined>('sync', { unique: ({ id }) => id })
const index = defineJob<Doc, number | undefined>('index', { debounce: { key: ({ id }) => id, wait: 0 } })
const task = defineJob<unknown>('task')
const handlers = [handle(sync, ({ version }) => version), handle(index, ({ version }) => version)]
const CHILDREN = new URL('../../support/handlers/deduplicated-children.mjs', import.meta.url)

export function deduplicationClientSuite({ harness, capabilities }: SuiteContext): void {
  describe('unique and debounced jobs', () => {
    it('returns the existing job and its result for a duplicate', async () => {
      const hf = await harness().connect()
      const handles = await hf.enqueueMany([
        { job: sync, input: { id: 7, version: 1 } },
        { job: 'sync', input: { version: 2 }, options: { unique: '7' } },
        { job: sync, input: { id: 7, version: 3 }, options: { unique: null } },
        { job: sync, input: { id: 7, version: 4 }, options: { unique: { key: 8n } } },
        { job: index, input: { id: 7, version: 5 } },
        { job: index, input: { id: 7, version: 6 } },
      ])
      expect(handles.map(({ deduplicated }) => deduplicated)).toEqual([false, true, false, false, false, true])
      expect(await hf.runUntilEmpty({ handlers })).toBe(4)
      expect(await Promise.all(handles.map((each) => each.result()))).toEqual([1, 1, 3, 4, 6, 6])
    })

    it('finds the jobs of a key', async () => {
      const hf = await harness().connect()
      const finished = await hf.enqueue(sync, { id: 7 })
      await hf.runUntilEmpty({ handlers })
      expect(await hf.findByKey(sync, 7)).toEqual([])
      const owner = await hf.enqueue(sync, { id: 7 })
      const elsewhere = await hf.enqueue(index, { id: 7 }, { queue: 'other' })
      await hf.enqueue(sync, { id: 8 })
      const { jobs } = await hf.list({ key: 7 })
      expect(jobs.map(({ id }) => id).sort()).toEqual([finished.id, owner.id, elsewhere.id].sort())
      expect(await hf.findByKey(sync, '7')).toMatchObject([
        { id: owner.id, deduplication: { kind: 'unique', key: '7' } },
      ])
      expect(await hf.findByKey('index', 7, { queue: 'other' })).toMatchObject([{ id: elsewhere.id }])
    })

    it('throttles without retention, and reports that the result of the duplicate was not kept', async () => {
      const hf = await harness().connect({ keepCompleted: 0 })
      const options = { unique: { key: 'k', for: '1h' } } as const
      const { id } = await hf.enqueue(sync, { id: 1 }, options)
      await hf.runUntilEmpty({ handlers })
      const duplicate = await hf.enqueue(sync, { id: 1 }, options)
      expect(duplicate).toMatchObject({ id, deduplicated: true, state: 'completed' })
      expect(await codeOf(duplicate.result())).toBe('RESULT_NOT_KEPT')
      expect(await hf.findByKey(sync, 'k')).toEqual([])
    })

    it('runs follow-ups in runUntilEmpty, one at a time', async () => {
      const hf = await harness().connect({ keepCompleted: 0 })
      const events: string[] = []
      const handler = handle(index, async ({ id, version = 0 }, ctx) => {
        events.push(`start ${version}`)
        if (version < 4) for (const step of [1, 2]) await ctx.enqueue(index, { id, version: version + step })
        events.push(`end ${version}`)
        if (version === 2) throw new PermanentError('failed')
        return version
      })
      await hf.enqueue(index, { id: 1 })
      expect(await hf.runUntilEmpty({ handlers: [handler], concurrency: 4 })).toBe(3)
      expect(events).toEqual(['start 0', 'end 0', 'start 2', 'end 2', 'start 4', 'end 4'])
      expect(await hf.findByKey(index, 1)).toEqual([])
    })

    it('starts a released follow-up and an updated job on a worker that was idle', async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      await hf.enqueue(index, { id: 1, version: 1 })
      const job = await claimOne(raw)
      const followUp = await hf.enqueue(index, { id: 1, version: 2 })
      const delayed = await hf.enqueue(sync, { id: 1, version: 3 }, { delay: '1h' })
      await harness().worker(hf, { handlers })
      await sendAck(raw, complete(job))
      await hf.update(delayed.id, { delay: 0 })
      expect([await followUp.result(), await delayed.result()]).toEqual([2, 3])
    })

    it('keeps the last input of enqueues that were not awaited, even if replies are lost', async () => {
      let calls = 0
      const wrap = (backend: Parameters<typeof losingReplies>[0]) =>
        losingReplies(backend, (type) => type === 'job.enqueue' && ++calls % 2 === 1)
      const hf = await harness().connect({ wrap })
      const handles = await Promise.all(
        Array.from({ length: 50 }, (_, version) => hf.enqueue(index, { id: 1, version })),
      )
      expect(new Set(handles.map(({ id }) => id)).size).toBe(1)
      await hf.runUntilEmpty({ handlers })
      expect(await handles[0]?.result()).toBe(49)
    })

    it('makes children depend on the job that holds the key of their parent', async () => {
      const hf = await harness().connect()
      const existing = [await hf.enqueue(sync, { id: 1, version: 1 }), await hf.enqueue(index, { id: 1, version: 2 })]
      const [, , , child, duplicate] = await hf.enqueueMany([
        { as: 'a', job: sync, input: { id: 1, version: 3 } },
        { as: 'b', job: index, input: { id: 1, version: 4 } },
        { as: 'c', job: index, input: { id: 2, version: 5 } },
        { job: task, input: null, options: { after: ['a', 'b', 'c'], unique: 'join' } },
        { job: task, input: null, options: { after: ['a', 'b', 'c'], unique: 'join' } },
      ])
      expect(duplicate).toMatchObject({ id: child?.id, deduplicated: true, state: 'waiting' })
      expect((await hf.get(child?.id ?? ''))?.parents?.slice(0, 2)).toMatchObject(existing.map(({ id }) => ({ id })))
      const join = handle(task, async (_, ctx) => (await ctx.parents()).map(({ output }) => output))
      await hf.runUntilEmpty({ handlers: [...handlers, join] })
      expect(await child?.result()).toEqual([1, 4, 5])
      expect(await hf.findByKey(task, 'join')).toEqual([])
    })

    it('lets a job wait for a follow-up, and frees the key of a child that its parent cancelled', async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const owner = await hf.enqueue(index, { id: 1 })
      const job = await claimOne(raw)
      const followUp = await hf.enqueue(index, { id: 1, version: 2 })
      const child = await hf.enqueue(sync, { id: 1, version: 3 }, { after: followUp })
      const doomed = await hf.enqueue(sync, { id: 2 }, { after: owner })
      await hf.enqueue(index, { id: 1, version: 4 })
      await sendAck(raw, dead(job))
      await harness().advance(HOUR)
      await hf.maintain()
      await hf.runUntilEmpty({ handlers })
      expect([await followUp.result(), await child.result()]).toEqual([4, 3])
      expect(await codeOf(doomed.result())).toBe('JOB_CANCELLED')
      expect(await hf.findByKey(sync, 2)).toEqual([])
    })

    it('deduplicates in a topic without changing its order', async () => {
      const hf = await harness().connect({ topics: { ledger: { partitions: 2 } } })
      const entry = defineJob<number>('entry', { topic: 'ledger', key: () => 'k', unique: (n) => n })
      const seen: number[] = []
      for (const inputs of [
        [1, 2, 1, 3, 2],
        [2, 1],
      ]) {
        await hf.enqueueMany(inputs.map((input) => ({ job: entry, input })))
        await hf.runUntilEmpty({ handlers: [handle(entry, (n) => void seen.push(n))] })
      }
      expect(seen).toEqual([1, 2, 3, 2, 1])
    })

    // Guarantees: U4.
    it('never replays over the current job of a key', async () => {
      const hf = await harness().connect()
      for (const job of [sync, index]) {
        const source = await hf.enqueue(job, { id: 1, version: 1 })
        await hf.cancel(source.id)
        const current = await hf.enqueue(job, { id: 1, version: 2 })
        for (const options of [{}, { once: true }, { children: true }])
          expect(await hf.replay(source.id, options)).toMatchObject({ id: current.id, deduplicated: true })
        expect(await hf.runUntilEmpty({ handlers })).toBe(1)
        expect(await current.result()).toBe(2)
        const replay = await hf.replay(source.id, { once: true })
        expect(await hf.findByKey(job, 1)).toMatchObject([{ id: replay.id, replayOf: source.id }])
        const later = await hf.enqueue(job, { id: 1, version: 3 })
        expect(later).toMatchObject(job === sync ? { deduplicated: true } : { deduplicated: false, state: 'waiting' })
        await hf.runUntilEmpty({ handlers })
        expect(await replay.result()).toBe(1)
      }
    })

    it.each(['another job', 'a replay'])('runs all children after a replay while %s holds the key', async (holder) => {
      const hf = await harness().connect()
      const source = await hf.enqueue(sync, { id: 1, version: 1 })
      await hf.enqueue(task, 'waiting', { after: source, onParentFailure: 'wait' })
      await hf.enqueue(task, 'cancelled', { after: source })
      await hf.cancel(source.id)
      const ran: unknown[] = []
      const run = () => hf.runUntilEmpty({ handlers: [...handlers, handle(task, (input) => void ran.push(input))] })
      const { id } = await (holder === 'a replay' ? hf.replay(source.id) : hf.enqueue(sync, { id: 1, version: 2 }))
      const replay = () => hf.replay(source.id, { children: true, once: true })
      expect(await replay()).toMatchObject({ id, deduplicated: true })
      await run()
      if (holder === 'another job') {
        expect([ran, (await hf.stats()).total]).toEqual([[], 4])
        expect(await replay()).toMatchObject({ deduplicated: false })
        await run()
        expect(await replay()).toMatchObject({ deduplicated: true })
      }
      expect(ran.toSorted()).toEqual(['cancelled', 'waiting'])
    })

    it('replays a throttled job within its period', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(task, 1, { unique: { key: 'k', for: '1h' } })
      await hf.cancel(id)
      expect(await hf.replay(id)).toMatchObject({ deduplicated: false })
      expect(await hf.findByKey(task, 'k')).toMatchObject([{ id }])
    })

    it.each(['inline', 'thread', 'process'] as const)('deduplicates ctx.enqueue (%s)', async (isolation) => {
      const hf = await harness().connect()
      const handler =
        isolation === 'inline'
          ? handle(task, (await import(CHILDREN.href)).default)
          : inThread(task, CHILDREN, { isolation })
      const parent = await hf.enqueue(task, 5)
      await hf.runUntilEmpty({ handlers: [handler], concurrency: 1 })
      expect(await parent.result()).toEqual([
        ...[false, true, false, false, true],
        expect.stringContaining("debounce.key: the key function of 'index' failed"),
        expect.stringContaining('delay: cannot be combined with debounce'),
      ])
      const [debounced] = await hf.findByKey('index', 5, { queue: 'children' })
      expect(await hf.get(debounced?.id ?? '')).toMatchObject({ state: 'scheduled', input: { id: 5, n: 2 } })
    })

    it.each([
      ['adds an enqueue before it', ['old final', 'old added final']],
      ['returns to an earlier input', ['final', 'other', 'final']],
      ['omits the enqueue after it', ['final other', 'final']],
    ])('keeps the last debounced input when a retried step %s', async (_, tries) => {
      const hf = await harness().connect()
      const editor = defineJob<null>('editor', { retry: retry.immediate(tries.length) })
      const handler = handle(editor, (_, ctx) =>
        ctx.step('edit', async () => {
          for (const input of tries[ctx.attempt - 1]?.split(' ') ?? [])
            await ctx.enqueue('save', input, { queue: 'saves', debounce: { key: 'page', wait: '1h' } })
          if (ctx.attempt < tries.length) throw new Error('interrupted')
        }),
      )
      const job = await hf.enqueue(editor, null)
      await hf.runUntilEmpty({ handlers: [handler] })
      expect(await hf.get(job.id)).toMatchObject({ state: 'completed', attempts: tries.length })
      const { jobs } = await hf.list({ queue: 'saves' })
      expect(await Promise.all(jobs.map(({ id }) => hf.get(id)))).toMatchObject([{ input: 'final' }])
    })

    it('does not enqueue again when a step is retried after its jobs have finished', async () => {
      const hf = await harness().connect({ keepCompleted: 0 })
      const parent = handle(task, (_, ctx) =>
        ctx.step('enqueue', async () => {
          await ctx.enqueue(index, { id: 1 })
          // The retry uses another key for the same input, which is a different job.
          for (const key of ctx.attempt === 1 ? ['a'] : ['b', 'a']) await ctx.enqueue(sync, { id: 1 }, { unique: key })
          if (ctx.attempt === 1) throw new Error('once')
        }),
      )
      await hf.enqueue(task, null, { retry: retry.fixed(2, '1m') })
      expect(await hf.runUntilEmpty({ handlers: [parent, ...handlers] })).toBe(3)
      await harness().advance(2 * MINUTE)
      await hf.runUntilEmpty({ handlers: [parent] })
      expect((await hf.list()).jobs).toMatchObject([{ type: 'sync', deduplication: { key: 'b' } }])
    })

    it('explains a debounced job and a follow-up', async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const { id } = await hf.enqueue(task, 1, { debounce: { key: 'doc-1', wait: '1h' } })
      expect((await hf.explain(id))?.summary).toContain('debounced with the key doc-1; becomes ready in 60 min')
      await hf.retryNow(id)
      await claimOne(raw)
      const followUp = await hf.enqueue(task, 2, { debounce: { key: 'doc-1', wait: 0 } })
      expect(await hf.explain(followUp.id)).toMatchObject({
        nextAction: { kind: 'wait_for_key', jobId: id },
        blockers: [{ kind: 'follow_up', jobId: id, key: 'doc-1', state: 'running' }],
        suggestedAction: null,
        summary: `waiting for ${id} (running), the previous job with the key doc-1`,
      })
    })

    if (capabilities.transactionalEnqueue)
      describe('in a transaction', () => {
        const transact: NonNullable<ReturnType<typeof harness>['store']['transact']> = async (work) =>
          harness().store.transact?.(work)

        it('takes keys and replaces inputs only if the transaction commits', async () => {
          const hf = await harness().connect()
          const first = await hf.enqueue(index, { id: 1, version: 1 })
          const write = (version: number, isCommitted: boolean): Promise<void> =>
            transact(async (transaction) => {
              const created = await hf.enqueueTx(transaction, sync, { id: 1, version })
              const duplicate = await hf.enqueueTx(transaction, sync, { id: 1 })
              expect([created.deduplicated, duplicate.id]).toEqual([false, created.id])
              await hf.enqueueTx(transaction, index, { id: 1, version })
              if (!isCommitted) throw new Error('rolled back')
            })
          await expect(write(2, false)).rejects.toThrow('rolled back')
          expect([await hf.findByKey(sync, 1), (await hf.get(first.id))?.input]).toEqual([[], { id: 1, version: 1 }])
          await write(3, true)
          const versions: unknown[] = []
          const record = ({ version }: Doc): undefined => void versions.push(version)
          await hf.runUntilEmpty({ handlers: [handle(sync, record), handle(index, record)] })
          expect(versions).toEqual([3, 3])
        })

        it('runs a follow-up that a transaction created', async () => {
          const hf = await harness().connect()
          const [started, committed] = [gate(), gate()]
          const slow = handle(index, async ({ version }) => {
            started.open()
            await committed.passed
            return version
          })
          await hf.enqueue(index, { id: 1, version: 1 })
          await harness().worker(hf, { handlers: [slow] })
          await within(started.passed, 'the first job starts')
          let id = ''
          await transact(async (transaction) => {
            id = (await hf.enqueueTx(transaction, index, { id: 1, version: 2 })).id
          })
          committed.open()
          expect(await hf.result(id)).toBe(2)
        })
      })
  })
}
