/** Signals reach a job that is dead-lettered and then continued by a replay. */
import { defineJob, type Holdfast, handle, PermanentError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const order = defineJob<number>('order')

/** Runs the ready jobs. Each waits for as many 'paid' signals as its input says, and can fail after some of them. */
const run = (hf: Holdfast, failAfter: number | null = null) =>
  hf.runUntilEmpty({
    queues: ['default', 'other'],
    handlers: [
      handle(order, async (count, ctx) => {
        await ctx.step('start', () => 1)
        const payments: unknown[] = []
        while (payments.length < count) {
          if (payments.length === failAfter) throw new PermanentError('bug')
          payments.push(await ctx.waitFor(`paid:${payments.length}`, { signal: 'paid', timeout: '1h' }))
        }
        return payments
      }),
    ],
  })

export function resumeSignalSuite({ harness }: SuiteContext): void {
  describe('signals of a replayed job', () => {
    it('gives the replay the unconsumed signals in order, and not the consumed ones', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(order, 3)
      const payments = ['first', { at: new Date(5) }, 'third']
      for (const payment of payments) await hf.signal(id, 'paid', payment)
      await run(hf, 1)
      const replay = await hf.replay(id, { resume: true })
      await run(hf)
      expect(await replay.result()).toEqual(payments)
      expect((await hf.steps(id)).map(({ name }) => name)).toEqual(['start', 'paid:0'])
    })

    it('stores and delivers signals whose names contain NUL', async () => {
      const hf = await harness().connect()
      const names = ['a\0b', 'a\\u0000b', '\0']
      let isBroken = true
      const handlers = [
        handle(order, async (_count, ctx) => {
          if (isBroken) throw new PermanentError('bug')
          const values: unknown[] = []
          for (const name of names) values.push(await ctx.waitFor(name, { timeout: '1h' }))
          return values
        }),
      ]
      const { id } = await hf.enqueue(order, 0)
      await hf.signal(id, 'a\\u0000b', 'queued')
      await hf.runUntilEmpty({ handlers })
      await hf.signal(id, 'a\0b', 'dead')
      isBroken = false
      const replay = await hf.replay(id)
      await hf.runUntilEmpty({ handlers })
      expect(await hf.signal(id, '\0', 'suspended')).toBe('delivered')
      await hf.runUntilEmpty({ handlers })
      expect(await replay.result()).toEqual(['dead', 'queued', 'suspended'])
    })

    it('does not take the signal of a sub-job for an escaped name', async () => {
      const hf = await harness().connect()
      const child = defineJob('child')
      const handlers = [
        handle(order, (_count, ctx) => ctx.invoke('child', child, null, { queue: 'escaped' })),
        handle(child, () => 'done'),
      ]
      const job = await hf.enqueue(order, 0)
      for (const queue of ['default', 'escaped', 'default']) await hf.runUntilEmpty({ queues: [queue], handlers })
      expect(await job.result()).toBe('done')
    })

    it.each([{ resume: false }, { resume: true }, { fromStep: 'start', queue: 'other' }, { resume: true, once: true }])(
      'keeps a signal for a replay with %o, and forwards a later one',
      async (options) => {
        const hf = await harness().connect()
        const { id } = await hf.enqueue(order, 2)
        await run(hf, 0)
        for (const value of [new Date(5), 'repeated'])
          expect(await hf.signal(id, 'paid', value, { key: 'a' })).toBe('stored')
        const replay = await hf.replay(id, options)
        await run(hf)
        expect(await hf.signal(id, 'paid', 900)).toBe('delivered')
        await run(hf)
        expect(await replay.result()).toEqual([new Date(5), 900])
        expect(await hf.signal(id, 'paid', 'too late')).toBe('already_terminal')
      },
    )

    it('forwards across several replays, and drops a key that an earlier job has seen', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(order, 3)
      await hf.signal(id, 'paid', 'a', { key: 'a' })
      await run(hf, 1)
      const second = await hf.replay(id, { resume: true })
      await hf.signal(id, 'paid', 'b', { key: 'b' })
      await run(hf, 1)
      const third = await hf.replay(second.id, { resume: true })
      for (const key of ['a', 'b', 'c']) expect(await hf.signal(id, 'paid', key, { key })).toBe('stored')
      await run(hf)
      expect(await third.result()).toEqual(['a', 'b', 'c'])
    })

    it('continues a job that was cancelled before it stored a step', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(order, 1)
      await hf.cancel(id)
      const replay = await hf.replay(id, { resume: true })
      expect(await hf.signal(id, 'paid', 1)).toBe('stored')
      await run(hf)
      expect(await replay.result()).toEqual([1])
    })

    it('gives no signal to the plain replay of a cancelled job', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(order, 1)
      await hf.signal(id, 'paid', 'old')
      await hf.cancel(id)
      const replay = await hf.replay(id)
      expect(await hf.signal(id, 'paid', 'to the original')).toBe('already_terminal')
      await hf.signal(replay.id, 'paid', 'new')
      await run(hf)
      expect(await replay.result()).toEqual(['new'])
    })

    it('delivers each signal once while the replay is being created', async () => {
      const hf = await harness().connect()
      const payments = Array.from({ length: 12 }, (_, index) => index)
      const { id } = await hf.enqueue(order, payments.length)
      await run(hf, 0)
      const replaying = hf.replay(id, { resume: true })
      for (const payment of payments) await hf.signal(id, 'paid', payment)
      const replay = await replaying
      await run(hf)
      expect(await replay.result()).toEqual(expect.arrayContaining(payments))
    })

    it('finds the latest replay by the idempotency key of the first job', async () => {
      const hf = await harness().connect()
      const latest = async () => (await hf.getByIdempotencyKey('default', 'o1', { followReplays: true }))?.id
      const { id } = await hf.enqueue(order, 1, { idempotencyKey: 'o1' })
      await run(hf, 0)
      expect(await latest()).toBe(id)
      const second = await hf.replay(id, { queue: 'other', resume: true, reuseKeys: false })
      await run(hf, 0)
      const third = await hf.replay(second.id, { resume: true })
      expect(await latest()).toBe(third.id)
      expect((await hf.getByIdempotencyKey('default', 'o1'))?.id).toBe(id)
    })

    it('gives the descendants of a resumed job their signals too', async () => {
      const hf = await harness().connect()
      const parent = await hf.enqueue(order, 1)
      const child = await hf.enqueue(order, 2, { after: parent })
      await hf.signal(child.id, 'paid', 'early')
      await run(hf, 0)
      await hf.replay(parent.id, { resume: true, children: true })
      await hf.signal(parent.id, 'paid', 'parent')
      expect(await hf.signal(child.id, 'paid', 'late')).toBe('stored')
      await run(hf)
      const replay = (await hf.list({})).jobs.find(({ replayOf }) => replayOf === child.id)
      expect(await hf.result(replay?.id ?? '')).toEqual(['early', 'late'])
    })

    it('rejects a signal to the original id after the original job is removed', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(order, 1)
      await run(hf, 0)
      await hf.replay(id, { resume: true, reuseKeys: false })
      await hf.remove(id)
      expect(await codeOf(hf.signal(id, 'paid'))).toBe('JOB_NOT_FOUND')
    })
  })
}
