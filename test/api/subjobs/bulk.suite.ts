/** `replayMany` and `cancelMany`, with orders that are charged and then fail in a sub-job. */
import { defineJob, type Holdfast, type HookInput, handle, PermanentError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventually } from '../../support/event.ts'
import { failureOf } from '../../support/failure-of.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const undo = defineJob<HookInput<number>>('undo', { queue: 'hooks' })

async function outage(hf: Holdfast, count: number, hooked?: 'order' | 'ship') {
  const define = (type: string) => defineJob<number>(type, type === hooked ? { onDead: undo } : {})
  const [order, ship] = [define('order'), define('ship')]
  const effects = { charge: 0, pack: 0, ship: 0 }
  let isDown = true
  const handlers = [
    handle(order, async (number, ctx) => {
      await ctx.step('charge', () => ++effects.charge)
      await ctx.invoke('ship', ship, number)
    }),
    handle(ship, async (_, ctx) => {
      await ctx.step('pack', () => ++effects.pack)
      if (isDown) throw new PermanentError('the carrier is down')
      effects.ship += 1
    }),
  ]
  const run = () => drain(hf, { handlers })
  await hf.enqueueMany(Array.from({ length: count }, (_, input) => ({ job: order, input })))
  await run()
  isDown = false
  return () => run().then(() => effects)
}

const drain = (hf: Holdfast, options: Parameters<Holdfast['runUntilEmpty']>[0]) =>
  eventually(async (see) => {
    await hf.runUntilEmpty(options)
    return see((await hf.list({ queue: 'default', state: ['queued', 'scheduled'] })).jobs.length) === 0
  }, 'all jobs finish')

export function bulkSuite({ harness }: SuiteContext): void {
  describe('replayMany', () => {
    it('resumes each caller once, even after its replay was deleted', async () => {
      const hf = await harness().connect({ keepCompleted: 0 })
      const run = await outage(hf, 2)
      expect(await hf.replayMany({}, { dryRun: true, resume: false })).toMatchObject({ done: 2, repeatedSteps: 4 })
      expect(await hf.replayMany({}, { dryRun: true })).toMatchObject({ done: 2, repeatedSteps: 0 })
      expect(await hf.replayMany({ type: 'ship' })).toMatchObject({ done: 0, skipped: 2 })
      expect(await hf.replayMany({})).toEqual({ total: 4, done: 2, skipped: 2, failed: 0, errors: [] })
      expect(await run()).toEqual({ charge: 2, pack: 2, ship: 2 })
      expect(await hf.replayMany({})).toMatchObject({ done: 0, skipped: 4 })
    })

    it('skips the sub-jobs of a caller that starts again, and a job that was replayed alone', async () => {
      const hf = await harness().connect()
      const run = await outage(hf, 2)
      await hf.replay((await hf.list({ type: 'order' })).jobs[0]?.id ?? '', { resume: true })
      expect(await hf.replayMany({}, { resume: false })).toMatchObject({ done: 1, skipped: 3 })
      expect(await run()).toEqual({ charge: 3, pack: 3, ship: 2 })
    })

    it.each([
      ['order', { charge: 2, pack: 2, ship: 1 }],
      ['ship', { charge: 1, pack: 2, ship: 1 }],
    ] as const)('needs a decision after a hook of %s, and restarts only after that hook', async (hooked, expected) => {
      const hf = await harness().connect()
      const run = await outage(hf, 1, hooked)
      const rejected = (text: string) => ({ done: 0, failed: 1, errors: [{ message: expect.stringContaining(text) }] })
      expect(await hf.replayMany({})).toMatchObject(rejected('may have undone'))
      expect(await hf.replayMany({}, { afterHook: 'restart' })).toMatchObject(rejected('after the hook has completed'))
      await eventually(
        async () => (await hf.runUntilEmpty({ handlers: [handle(undo, () => {})] })) === 1,
        'the hook runs',
      )
      expect(await hf.replayMany({}, { afterHook: 'restart' })).toMatchObject({ done: 1, failed: 0 })
      expect(await run()).toEqual(expected)
    })

    it.each(['job', 'sub-job'])('keeps the key and the enqueues of the step that failed in a %s', async (place) => {
      const hf = await harness().connect({ keepCompleted: 0 })
      const [order, pay, mail] = [defineJob('order'), defineJob('pay'), defineJob('mail')]
      const keys: string[] = []
      let mails = 0
      const handlers = [
        handle(order, (_, ctx) => ctx.invoke('pay', pay, null)),
        handle(mail, () => ++mails),
        handle(pay, (_, ctx) =>
          ctx.step('charge', async ({ key }) => {
            keys.push(key)
            await ctx.enqueue(mail, null)
            throw new PermanentError('timed out')
          }),
        ),
      ]
      const { id } = await hf.enqueue(place === 'job' ? pay : order, null)
      await drain(hf, { handlers })
      for (const options of [{}, { children: true }, { reuseKeys: false }, {}, { resume: false }]) {
        expect(await hf.replayMany({}, options)).toMatchObject({ done: 1, failed: 0 })
        await drain(hf, { handlers })
      }
      for (const options of [{ reuseKeys: false }, {}]) {
        await hf.replay(id, { resume: true, ...options })
        await drain(hf, { handlers })
      }
      expect(keys.map((key) => keys.indexOf(key))).toEqual([0, 0, 0, 3, 3, 5, 6, 0])
      expect(mails).toBe(new Set(keys).size)
      expect(await failureOf(hf.replay(id, { reuseKeys: true }))).toMatchObject({ code: 'INVALID_ARGUMENT' })
    })

    it('does not reuse the key of a first step that a hook may have undone', async () => {
      const hf = await harness().connect()
      const order = defineJob<number>('order', { onDead: undo })
      const keys = new Set<string>()
      const charge = ({ key }: { key: string }): void => {
        if (keys.add(key).size === 1) throw new PermanentError('timed out')
      }
      const handlers = [handle(order, (_, ctx) => ctx.step('charge', charge)), handle(undo, () => {})]
      await hf.enqueue(order, 0)
      await drain(hf, { handlers })
      expect(await hf.replayMany({})).toMatchObject({ done: 0, failed: 1 })
      await eventually(async () => {
        await drain(hf, { handlers })
        return (await hf.replayMany({}, { afterHook: 'restart' })).done === 1
      }, 'the order restarts')
      await drain(hf, { handlers })
      expect(keys.size).toBe(2)
    })

    it('does not ship again after a sub-job was replayed alone', async () => {
      const hf = await harness().connect()
      const run = await outage(hf, 2)
      await hf.replay((await hf.list({ type: 'ship' })).jobs[0]?.id ?? '', { resume: true })
      const errors = [{ message: expect.stringContaining('replayed on its own') }]
      expect(await hf.replayMany({})).toMatchObject({ done: 1, errors })
      expect(await run()).toEqual({ charge: 2, pack: 2, ship: 2 })
    })

    it('keeps the signals of dead and cancelled sub-jobs until their caller resumes them', async () => {
      const hf = await harness().connect()
      const [order, part] = [defineJob('order'), defineJob<number>('part')]
      let isDown = true
      const handlers = [
        handle(order, (_, ctx) => ctx.invokeMany('parts', part, [0, 1])),
        handle(part, (index, ctx) => {
          if (isDown && index === 1) throw new PermanentError('down')
          return ctx.waitFor('paid', { timeout: '1h' })
        }),
      ]
      const { id } = await hf.enqueue(order, null)
      await drain(hf, { handlers, concurrency: 1 })
      isDown = false
      const replay = await hf.replay(id, { resume: true })
      const ids = (await hf.subJobs(id))[0]?.ids ?? []
      for (const subJob of ids) expect(await hf.signal(subJob, 'paid', subJob)).toBe('stored')
      await drain(hf, { handlers })
      expect(await replay.result({ timeout: 0 })).toEqual(ids)
    })
  })

  describe('cancelMany', () => {
    it('cancels the matching jobs, and not the hook jobs of an earlier call', async () => {
      const hf = await harness().connect()
      const job = defineJob<number>('order', { onCancelled: undo })
      for (const tenant of [1, 1, 2]) await hf.enqueue(job, 0, { metadata: { tenant } })
      const filter = { metadata: { tenant: 1 } }
      expect(await hf.cancelMany(filter, { dryRun: true })).toMatchObject({ done: 2 })
      const stop = new AbortController()
      await expect(hf.cancelMany(filter, { signal: stop.signal, onProgress: () => stop.abort() })).rejects.toThrow(
        'abort',
      )
      const progress: number[] = []
      await hf.cancelMany(filter, { onProgress: ({ done }) => progress.push(done) })
      expect([progress[0], progress.at(-1)]).toEqual([0, 2])
      await eventually(async (see) => see((await hf.stats('hooks')).counts.queued) === 2, 'the hooks are enqueued')
      expect(await hf.cancelMany(filter)).toMatchObject({ total: 0 })
      expect((await hf.stats('default')).counts).toMatchObject({ cancelled: 2, queued: 1 })
    })

    it('rejects a filter that could match more jobs than intended', async () => {
      const hf = await harness().connect()
      for (const filter of [undefined, null, [], 'mail', { type: undefined }, { limit: 1 }, { state: 'completed' }])
        expect(await failureOf(hf.cancelMany(filter as never))).toMatchObject({ code: 'INVALID_ARGUMENT' })
    })
  })
}
