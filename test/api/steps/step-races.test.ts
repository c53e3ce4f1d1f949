/** Checks that a wait which has lost a race consumes no signal and does not wake its job. */
import { connect, defineJob, handle, inThread, type JobContext, retry } from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { expect, expectTypeOf, onTestFinished, test } from 'vitest'
import { delay } from '#dist/src/core/clock.js'
import { eventually } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<unknown>('task', { retry: retry.immediate(3) })
const MODULE = new URL('../../support/handlers/steps/races.mjs', import.meta.url)
const { default: dunning, FORMS } = (await import(MODULE.href)) as {
  default: (form: unknown, ctx: JobContext) => unknown
  FORMS: string[]
}
const HOUR = 3_600_000

test.each(['inline', 'thread', 'process'] as const)(
  'a losing wait consumes no signal and causes no wake-up: %s',
  async (isolation) => {
    const hf = await connect('memory:', { logger: silent })
    onTestFinished(() => hf.close())
    const early = await Promise.all(FORMS.map((form) => hf.enqueue(task, form)))
    for (const { id } of early) for (const name of ['disputed', 'disputed', 'paid']) await hf.signal(id, name, name)
    const handler = isolation === 'inline' ? handle(task, dunning) : inThread(task, MODULE, { isolation })
    await hf.worker({ handlers: [handler], concurrency: 1, poll: 20 })
    for (const job of early) expect(await job.result()).toEqual(['disputed', 'disputed', 'paid'])

    for (const form of FORMS) {
      const { id, result } = await hf.enqueue(task, form).then((job) => ({ id: job.id, result: () => job.result() }))
      const suspendedIn = async (round: number): Promise<void> => {
        const hasStarted = async () => (await hf.steps(id)).some(({ name }) => name === `pause:${round}`)
        await eventually(
          async () => (await hasStarted()) && (await hf.get(id))?.state === 'scheduled',
          `round ${round}`,
        )
        const waits = (await hf.explain(id))?.steps?.waits.map(({ name }) => name)
        expect(waits?.sort(), form).toEqual([`disputed:${round}`, `paid:${round}`, `pause:${round}`])
      }
      await suspendedIn(1)
      await hf.signal(id, 'disputed', 'disputed')
      await suspendedIn(2)
      await hf.retryNow(id)
      await suspendedIn(3)
      await hf.signal(id, 'paid', 'paid')
      expect(await result(), form).toEqual(['disputed', 'no answer', 'paid'])
    }
  },
)

test.each(FORMS)('a rehearsal gives each signal to a live wait: %s', async (form) => {
  const signals = [
    ['disputed', 'disputed'],
    ['paid', 'paid'],
  ] as const
  const { output } = await rehearse(handle(task, dunning), form, { signals, crash: 'everywhere' })
  expect(output).toEqual(['disputed', 'paid'])
})

/** One job in virtual time. `run` works until the job is suspended or finished. */
async function scene(handler: (ctx: JobContext, pause: (ms: number) => Promise<void>) => unknown) {
  const { client, world, process } = virtualClient(() => ({}))
  const settled = async <T>(work: Promise<T>): Promise<T> => {
    await settledAt(world, work)
    return work
  }
  const { id } = await settled(client.enqueue(task, 1))
  const handlers = [handle(task, (_, ctx) => handler(ctx, (ms) => delay(ms, process)))]
  return {
    client,
    run: () => settled(client.runUntilEmpty({ handlers })),
    skip: (ms: number) => process.jumpWallClock(ms),
    signal: (name: string) => settled(client.signal(id, name, name)),
    result: () => settled(client.result(id)),
    steps: () => settled(client.steps(id)),
    attempts: () => settled(client.attempts(id)),
    waits: async () => (await settled(client.explain(id)))?.steps?.waits.map(({ name }) => name),
  }
}

test('a losing wait does not wake its job, and can be awaited again', async () => {
  const job = await scene(async (ctx) => {
    const answer = ctx.waitFor('answer', { timeout: '30d' })
    await Promise.race([answer, ctx.sleep('short', 10), ctx.sleep('unused', '1h')])
    await ctx.sleep('long', '2h')
    return await answer
  })
  await job.run()
  expect(await job.waits()).toEqual(['long'])
  expect((await job.steps()).filter(({ outcome }) => outcome === 'lost')).toHaveLength(2)
  job.skip(1.5 * HOUR)
  expect(await job.run()).toBe(0)
  job.skip(HOUR)
  await job.run()
  expect(await job.waits()).toEqual(['answer'])
  expect(await job.signal('answer')).toBe('delivered')
  await job.run()
  expect(await job.result()).toBe('answer')
})

test('one wait that races against each step of a loop ends the loop, and adds no record per round', async () => {
  const job = await scene(async (ctx, pause) => {
    const stop = ctx.waitFor('stop', { timeout: '1d' })
    for (let round = 0; round < 100; round += 1) {
      const work = async (): Promise<void> => {
        if (round === 50) await job.client.signal(ctx.jobId, 'stop', 'stop').then(() => pause(1))
      }
      if ((await Promise.race([ctx.step(`item:${round}`, work), stop])) === 'stop') return round
      if (round === 50) await ctx.waitFor('look', { timeout: 0 })
    }
    return 'never stopped'
  })
  await job.run()
  expect(await job.result()).toBe(51)
  expect((await job.steps()).at(-1)?.number).toBeLessThan(60)
})

test.each([
  [0.5, 'paid'],
  [1.5, 'too late'],
])('the earlier of a signal and a sleep wins when both are done: signal after %d h', async (hours, winner) => {
  const job = await scene((ctx) =>
    Promise.race([ctx.sleep('pause', '1h').then(() => 'too late'), ctx.waitFor('paid', { timeout: '1d' })]),
  )
  await job.run()
  job.skip(hours * HOUR)
  await job.signal('paid')
  job.skip(HOUR)
  await job.run()
  expect(await job.result()).toBe(winner)
})

test('waits that share a callback, or are also awaited elsewhere, do not lose', async () => {
  const job = await scene(async (ctx) => {
    const wait = (name: string) => ctx.waitFor(name, { timeout: '1d' })
    const same = (value: unknown): unknown => value
    const [first, second] = [wait('a'), wait('b')]
    const all = Promise.all([first, second, wait('c').then(same), wait('d').then(same)])
    return [await Promise.race([first, second]), await all]
  })
  for (const name of 'acdb') await job.signal(name)
  await job.run()
  expect(await job.result()).toEqual(['a', ['a', 'b', 'c', 'd']])
})

test('Promise.any keeps its waits after a member has failed', async () => {
  const job = await scene((ctx) =>
    Promise.any([ctx.step('fails', () => Promise.reject(new Error('no'))), ctx.waitFor('go', { timeout: 500 })]),
  )
  await job.run()
  expect((await job.steps()).map(({ outcome }) => outcome)).toEqual(['timed_out'])
})

test('a step that has lost a race delays the failure of its handler only by killGrace', async () => {
  const job = await scene(async (ctx) => {
    if (ctx.attempt > 1) return
    await Promise.race([ctx.step('hangs', () => new Promise(() => undefined)), ctx.sleep('limit', 500)])
    throw new Error('too slow')
  })
  await job.run()
  expect((await job.attempts())[0]).toMatchObject({ durationMs: 2_500, failure: { message: 'too slow' } })
})

test('ctx.race returns the union of its branches, and rejects anything but functions', async () => {
  const job = await scene(async (ctx) => {
    const winner = await ctx.race([() => ctx.waitFor<number>('count', { timeout: '1d' }), async () => 'now' as const])
    expectTypeOf(winner).toEqualTypeOf<number | undefined | 'now'>()
    const errors = [[], [Promise.resolve()], null].map((bad) => ctx.race(bad as never).catch(({ code }) => code))
    return [winner, ...(await Promise.all(errors))]
  })
  await job.run()
  expect(await job.result()).toEqual(['now', 'INVALID_ARGUMENT', 'INVALID_ARGUMENT', 'INVALID_ARGUMENT'])
})

test('a ctx.race that has lost an outer race takes a signal only when it is awaited again', async () => {
  const job = await scene(async (ctx) => {
    const inner = ctx.race([async () => await ctx.waitFor('inner', { signal: 'paid', timeout: '1d' })])
    await Promise.race([inner, ctx.sleep('pause', 500)])
    return [await ctx.waitFor('next', { signal: 'paid', timeout: '1d' }), await inner]
  })
  await job.run()
  await job.signal('paid')
  await job.run()
  expect((await job.steps()).find(({ name }) => name === 'next')?.outcome).toBe('done')
  await job.signal('paid')
  await job.run()
  expect(await job.result()).toEqual(['paid', 'paid'])
})

test.each([
  ['is not retried after it has lost a race', false, [1]],
  ['continues with its next try if it is awaited after a lost race', true, [1, 2]],
])('a step with a backoff in memory %s', async (_, isAwaitedAgain, expected) => {
  const { world, client, process } = virtualClient(() => ({}))
  const tries: number[] = []
  const charge = ({ attempt }: { attempt: number }) =>
    tries.push(attempt) === 1 ? Promise.reject(new Error('down')) : 1
  const handler = handle(task, async (_, ctx) => {
    const card = ctx.step('card', charge, { retry: retry.fixed(2, 300) })
    await Promise.race([card, ctx.sleep('patience', 100)])
    await ctx.step('invoice', () => delay(1_000, process))
    if (isAwaitedAgain) await card
  })
  const result = client.worker({ handlers: [handler] }).then(async () => (await client.enqueue(task, null)).result())
  await settledAt(world, result)
  await result
  expect(tries).toEqual(expected)
})
