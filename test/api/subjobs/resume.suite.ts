/** Tests that a replay with `resume` continues the unfinished sub-jobs of its source, at every depth. */
import { defineJob, type Holdfast, handle, type JobContext, PermanentError, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf, eventually, gate } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import { keyed } from '../../support/suites/codec/workload.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { caller, calling, double, subJobIds, UNLUCKY } from '../../support/suites/subjobs/jobs.ts'
import { recordWarnings } from '../../support/warnings.ts'

// Guarantees: V7.

const order = defineJob<number>('order')

/** Each level charges once and then calls the next. The level `failsAt` fails after its charge. */
function shop(receipt: (level: number) => unknown = (level) => ({ level })) {
  const state = { failsAt: 0 as number | null, charged: [] as number[] }
  const run = async (level: number, ctx: JobContext): Promise<unknown> => {
    const paid = await ctx.step('charge', () => state.charged.push(level) && receipt(level))
    if (level === state.failsAt) throw new PermanentError('out of stock')
    return level === 0 ? [paid] : [paid, ...((await ctx.invoke('next', order, level - 1)) as unknown[])]
  }
  return { state, options: { handlers: [handle(order, run)] } }
}

const purgeAll = (hf: Holdfast) => hf.purge('default', { state: ['completed', 'cancelled', 'dlq'] })

export function subJobResumeSuite({ harness }: SuiteContext): void {
  describe('a replay with resume', () => {
    it.each(['plain', 'encrypted'])('repeats no step at any depth, even without its sources (%s)', async (kind) => {
      const hf = await harness().connect(kind === 'plain' ? {} : keyed(1))
      const receipt = (level: number) => (level % 2 === 0 ? `"${level}"` : new Date(level))
      const { state, options } = shop(receipt)
      let job = await hf.enqueue(order, 3)
      // The first two replays fail before they reach all the sub-jobs that they have progress for.
      for (const failsAt of [3, 2, null]) {
        await hf.runUntilEmpty(options)
        state.failsAt = failsAt
        job = await hf.replay(job.id, { resume: true })
        await purgeAll(hf)
      }
      await hf.runUntilEmpty(options)
      expect(await job.result()).toEqual([3, 2, 1, 0].map(receipt))
      expect(state.charged).toEqual([3, 2, 1, 0])
    })

    it('gives each sub-job the steps of its own input, and the signals that are sent to its old id', async () => {
      const hf = await harness().connect({ keepCancelled: 0 })
      const asked: string[] = []
      let isBroken = true
      const handlers = [
        handle(caller, (_, ctx) => ctx.invokeMany('all', order, [0, 1, 2, 3])),
        handle(order, async (input, ctx) => {
          if (input === 0) return 'at once'
          const question = await ctx.step('ask', () => asked.push(ctx.jobId) && `question ${input}`)
          if (input !== 2 && !isBroken) return question
          const answer = await ctx.waitFor('answer', { timeout: '1h' })
          if (answer === 'no') throw new PermanentError('refused')
          return `${question}: ${answer}`
        }),
      ]
      const source = await hf.enqueue(caller, null)
      await hf.runUntilEmpty({ handlers })
      const [, , waiting = '', failing = ''] = await subJobIds(hf, source.id)
      await hf.signal(failing, 'answer', 'no')
      await hf.runUntilEmpty({ handlers })
      await hf.maintain()
      await hf.maintain()
      isBroken = false
      const replay = await hf.replay(source.id, { resume: true })
      await hf.runUntilEmpty({ handlers })
      await hf.signal(waiting, 'answer', 'yes')
      await hf.runUntilEmpty({ handlers })
      expect((await hf.get(replay.id))?.output).toEqual(['at once', 'question 1', 'question 2: yes', 'question 3'])
      expect(asked).toHaveLength(3)
    })

    it('waits for a sub-job that is still running', async () => {
      const [isRunning, mayFinish] = [gate(), gate()]
      const hf = await harness().connect()
      let runs = 0
      const onDouble = () => {
        runs += 1
        isRunning.open()
        return mayFinish.passed
      }
      await harness().worker(hf, {
        ...calling((ctx) => ctx.invoke('one', double, 2, { detached: true }), onDouble),
        concurrency: 3,
      })
      const { id } = await hf.enqueue(caller, null)
      await isRunning.passed
      await hf.cancel(id, { force: true })
      let reads = 0
      const admin = await harness().connect({
        wrap: (backend) =>
          over(backend, {
            call: (type, request) => {
              if (type === 'job.enqueue' || (type === 'job.states' && ++reads === 2)) mayFinish.open()
              return backend.call(type, request)
            },
          }),
      })
      const replay = await admin.replay(id, { resume: true })
      expect([await replay.result(), runs]).toEqual([4, 1])
    })

    it('asks about a sub-job whose hook may have undone its steps, and warns about one that was deleted', async () => {
      const { warnings, logger } = recordWarnings()
      const hf = await harness().connect({ logger })
      const hooked = defineJob<number>('order', { onDead: defineJob('refund', { queue: 'hooks' }) })
      const options = {
        handlers: [...shop().options.handlers, handle(caller, (_, ctx) => ctx.invoke('one', hooked, 0))],
      }
      const { id } = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(options)
      warnings.length = 0
      await expect(hf.replay(id, { resume: true })).rejects.toMatchObject({ details: { field: 'afterHook' } })
      await hf.replay(id, { resume: true, afterHook: 'resume' })
      await (await harness().raw()).call('job.remove', { ids: await subJobIds(hf, id) })
      await hf.replay(id, { resume: true })
      expect(warnings.map(({ code }) => code)).toEqual(['SUB_JOB_DELETED'])
    })

    it.each([
      { isQuoted: true, replay: {}, expected: [] },
      { isQuoted: false, replay: { afterHook: 'resume' as const }, expected: [] },
      { isQuoted: false, replay: { afterHook: 'retry' as const }, expected: [['charge']] },
      { isQuoted: true, replay: { input: 2 }, expected: [['quote', 'charge']] },
    ])('reports $expected as stale (quoted: $isQuoted, options: $replay)', async ({ isQuoted, replay, expected }) => {
      const { warnings, logger } = recordWarnings()
      const hf = await harness().connect({ logger })
      const quote = () => (isQuoted ? 80 : Promise.reject(new Error('no quote')))
      const { id } = await hf.enqueue(caller, 1)
      await hf.runUntilEmpty(
        calling(async (ctx) => {
          const price = await ctx.step('quote', quote, { retry: retry.none() }).catch(() => 100)
          await ctx.step('charge', () => price)
          throw new PermanentError('out of stock')
        }),
      )
      await hf.replay(id, { resume: true, ...replay })
      expect(warnings.filter(({ code }) => code === 'RESUMED_STALE_RESULTS').map(({ steps }) => steps)).toEqual(
        expected,
      )
    })

    it('warns if a resumed sub-job gets another input than its source', async () => {
      const { warnings, logger } = recordWarnings()
      const hf = await harness().connect({ logger })
      const passing = (input: number) =>
        calling(
          (ctx) => ctx.invoke('one', double, input),
          (each, ctx) => ctx.step('load', () => each),
        )
      const { id } = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(passing(UNLUCKY))
      await hf.replay(id, { resume: true })
      await hf.runUntilEmpty(passing(7))
      await eventually(() => warnings.some(({ code }) => code === 'SUB_JOB_INPUTS_CHANGED'), 'the warning')
    })

    it('rejects more progress than it can copy, and stores nothing', async () => {
      const [hf, small] = [await harness().connect(), await harness().connect({ payloadBytesMax: 1_024 })]
      const { id } = await hf.enqueue(order, 1)
      await hf.runUntilEmpty(shop(() => 'x'.repeat(20_000)).options)
      expect(await codeOf(small.replay(id, { resume: true }))).toBe('PAYLOAD_TOO_LARGE')
      expect((await hf.list()).jobs).toHaveLength(2)
    })
  })

  describe('a call that runs again', () => {
    it.each([
      { option: 'settle', queue: 'default' },
      { option: 'detached', queue: 'unserved' },
    ])('warns if a deployment has changed $option', async ({ option, queue }) => {
      const { warnings, logger } = recordWarnings()
      const hf = await harness().connect({ logger })
      const { id } = await hf.enqueue(caller, null)
      for (const isSet of [false, false, true]) {
        await hf.runUntilEmpty(
          calling(async (ctx) => {
            await ctx.invoke('one', double, 1, { queue, [option]: isSet })
            for (const name of ['first', 'second', 'third']) await ctx.sleep(name, '1h')
          }),
        )
        expect(warnings.filter(({ code }) => code === 'SUB_JOB_OPTIONS_CHANGED')).toMatchObject(
          isSet ? [{ option }] : [],
        )
        await hf.retryNow(id)
      }
    })

    it.each([
      { later: [1, 2, 3], expected: [] },
      { later: [1, 1, 3], expected: ['SUB_JOB_INPUTS_CHANGED'] },
      { later: [4, 5, 6], expected: ['SUB_JOB_INPUTS_CHANGED'] },
    ])('logs $expected if the inputs 1, 2, 3 have become $later', async ({ later, expected }) => {
      const { warnings, logger } = recordWarnings()
      const hf = await harness().connect({ logger })
      let inputs = [1, 2, 3]
      const options = calling((ctx) => ctx.invokeMany('all', double, inputs, { queue: 'later' }))
      const job = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(options)
      inputs = later
      await hf.runUntilEmpty({ ...options, queues: ['default', 'later'] })
      const logged = () => warnings.map(({ code }) => code).filter((code) => code.startsWith('SUB_JOB'))
      await eventually((see) => see(logged().length) >= expected.length, 'the warning')
      expect([await job.result(), logged()]).toEqual([[2, 4, 6], expected])
    })

    it.each([
      { count: 1, isFinished: false },
      { count: 1, isFinished: true },
      { count: 22, isFinished: false },
    ])('warns of a change in the last of $count inputs (call finished: $isFinished)', async ({ count, isFinished }) => {
      const { warnings, logger } = recordWarnings()
      const hf = await harness().connect({ logger })
      const inputs = Array.from({ length: count }, () => 1)
      const where = { queue: isFinished ? 'default' : 'unserved' }
      const options = calling(async (ctx) => {
        await (count === 1
          ? ctx.invoke('one', double, inputs[0] ?? 0, where)
          : ctx.invokeMany('all', double, inputs, where))
        for (const name of ['first', 'second']) await ctx.sleep(name, '1h')
      })
      const { id } = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(options)
      for (const changes of [0, 1]) {
        inputs[count - 1] = 1 + changes
        await hf.retryNow(id)
        await hf.runUntilEmpty(options)
        expect(warnings.filter(({ code }) => code === 'SUB_JOB_INPUTS_CHANGED')).toHaveLength(changes)
      }
    })
  })
}
