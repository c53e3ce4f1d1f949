/** Tests the validation of the `workflow` option, and the timing of a workflow in virtual time. */
import {
  type ContractOptions,
  defineEntity,
  defineJob,
  handle,
  handleBatch,
  inThread,
  type JobContext,
  RateLimited,
  retry,
  Snooze,
} from 'holdfast'
import { defineMachine } from 'holdfast/xstate'
import { describe, expect, it } from 'vitest'
import { createMachine } from 'xstate'
import { rejection } from '../../support/event.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const DAY = 86_400_000
const WEEK = { timeout: '7d' } as const
const choose = () => retry.none()
const flow = defineJob('flow', { workflow: true })
const invalid = (field: string, text: string) => ({
  code: 'INVALID_ARGUMENT',
  details: { field },
  message: expect.stringContaining(text),
})

describe('the workflow option', () => {
  it.each([['yes'], [null], [[]], [retry.none()]])('rejects %j', async (workflow) => {
    const error = await rejection(() => defineJob('flow', { workflow: workflow as never }))
    expect(error).toMatchObject(invalid('workflow', 'expected true or { stepRetry }'))
  })

  it('rejects a function as stepRetry', async () => {
    const error = await rejection(() => defineJob('flow', { workflow: { stepRetry: choose as never } }))
    expect(error).toMatchObject(invalid('workflow.stepRetry', 'expected a policy'))
  })

  it('is off if it is false', () => {
    expect(defineJob('flow', { workflow: false, retry: choose })).not.toHaveProperty('workflowSettings')
  })

  it("ignores the application's own property on a copy of a definition", async () => {
    const { world, client } = virtualClient(() => ({}))
    const copy = { ...defineJob('plain'), workflow: 'onboarding' }
    let runs = 0
    const handler = handle(copy, async (_, ctx) => {
      runs += 1
      await ctx.sleep('in its slot', '900ms')
    })
    await settledAt(world, client.worker({ handlers: [handler] }))
    await settledAt(
      world,
      client.enqueue(copy, null).then((job) => job.result()),
    )
    expect(runs).toBe(1)
    expect(() => handleBatch(copy, () => {}, { size: 2 })).not.toThrow()
  })

  it.each([
    ['a job', () => defineJob('flow', { workflow: true, retry: choose })],
    ['an entity', () => defineEntity('cart', { initial: () => 0, workflow: true, retry: choose })],
  ])('rejects the policy function of %s', async (_, define) => {
    expect(await rejection(define)).toMatchObject(invalid('retry', 'workflow: { stepRetry }'))
  })

  it.each([
    ['retry', { retry: choose }],
    ['queues.default.retry', { queues: { default: { retry: choose } } }],
    ['queues.mail.retry', { queues: ['default', { name: 'mail', retry: choose }] }],
  ])("rejects a function in the worker's %s", async (field, options) => {
    const { client } = virtualClient(() => ({}))
    const error = await rejection(() => client.worker({ handlers: [handle(flow, () => null)], ...options }))
    expect(error).toMatchObject(invalid(field, "the workflow 'flow'"))
  })

  it.each<[string, ContractOptions, object]>([
    ['stepRetry', { workflow: { stepRetry: retry.none() } }, {}],
    ['the definition', { workflow: true, retry: retry.none() }, {}],
    ['the queue', { workflow: true }, { queues: { default: { retry: retry.none() } } }],
  ])("accepts a worker's policy function if %s has a policy", async (_, definition, options) => {
    const { client, world } = virtualClient(() => ({}))
    const handlers = [handle(defineJob('flow', definition), () => null)]
    const drained = client.runUntilEmpty({ handlers, retry: choose, ...options })
    await settledAt(world, drained)
    await expect(drained).resolves.toBeDefined()
  })

  it.each([
    ['inline', () => handleBatch(flow, () => undefined, { size: 2 })],
    ['in a thread', () => inThread(flow, import.meta.filename, { batch: { size: 2 } })],
  ])('is rejected by a batch handler %s', async (_, create) => {
    expect(await rejection(create)).toMatchObject(invalid('batch', 'a batch handler has no steps'))
  })

  it('is rejected by a machine', async () => {
    // @ts-expect-error A machine has no steps.
    const error = await rejection(() => defineMachine('door', createMachine({}), { workflow: true }))
    expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', message: expect.stringContaining('workflow') })
  })
})

type Pause = (ms: number) => Promise<void>

/** Runs one job until it has finished. `pause` stands for I/O. */
async function runJob(options: ContractOptions, run: (ctx: JobContext, pause: Pause) => unknown) {
  const { client, world, process } = virtualClient(() => ({}))
  const pause: Pause = (ms) => new Promise((resolve) => void process.set(resolve, ms))
  const job = defineJob('flow', { workflow: true, retry: retry.none(), ...options })
  const runs: { startedAt: number; suspendedAt?: number }[] = []
  const handler = handle(job, (_, ctx) => {
    const current: (typeof runs)[number] = { startedAt: world.time }
    runs.push(current)
    ctx.signal.addEventListener('abort', () => {
      current.suspendedAt = world.time
    })
    return run(ctx, pause)
  })
  const finished = (async () => {
    const { id } = await client.enqueue(job, null)
    await client.runUntilEmpty({ handlers: [handler], waitForDue: '1h' })
    return { job: await client.get(id), steps: await client.steps(id) }
  })()
  await settledAt(world, finished, 30 * DAY)
  const longestRunMs = runs.reduce((ms, { startedAt, suspendedAt = 0 }) => Math.max(ms, suspendedAt - startedAt), 0)
  return { ...(await finished), runs: runs.length, longestRunMs }
}

/** A step that throws `times` errors, and then returns the number of its try. */
function polling(times: number, error: () => Error): (ctx: JobContext) => Promise<number> {
  let calls = 0
  return (ctx) =>
    ctx.step('poll', ({ attempt }) => {
      if (++calls <= times) throw error()
      return attempt
    })
}

describe('a step in a function that has lost a race', () => {
  async function loseRace(then: (work: Promise<number> | undefined, pause: Pause) => unknown) {
    const step = polling(1, () => new Error('unavailable'))
    return runJob({ retry: retry.fixed(3, '1m') }, async (ctx, pause) => {
      let work: Promise<number> | undefined
      const ship = (): Promise<number> => {
        work = (async () => await step(ctx))()
        return work
      }
      await ctx.race([ship, () => ctx.sleep('late', '1s')])
      return then(work, pause)
    })
  }

  it('is retried if the handler awaits that function again', async () => {
    expect((await loseRace((work) => work)).job).toMatchObject({ state: 'completed', output: 2 })
  })

  it('is not retried because of other slow code', async () => {
    const { job, steps } = await loseRace((_, pause) => pause(5_000))
    expect([job?.state, steps.find(({ name }) => name === 'poll')?.outcome]).toEqual(['completed', 'lost'])
  })
})

describe('20,000 snoozes in a row', () => {
  const TIMES = 20_000
  const ONE_CHECKPOINT = { job: { state: 'completed' }, steps: [{ name: 'poll', number: 1, value: 1 }] }

  // Guarantees: M16.
  it('use no checkpoint if each frees the slot', { timeout: 120_000 }, async () => {
    const poll = polling(TIMES, () => new Snooze(200))
    expect(await runJob({}, poll)).toMatchObject({ ...ONE_CHECKPOINT, runs: TIMES + 1 })
  })

  it.each([
    ['Snooze', () => new Snooze(2)],
    ['RateLimited', () => new RateLimited(2)],
  ])(
    "with a short %s use no checkpoint, and neither the slot nor the job's timeout",
    { timeout: 120_000 },
    async (_, error) => {
      const outcome = await runJob({ timeout: '1s' }, polling(TIMES, error))
      expect(outcome).toMatchObject(ONE_CHECKPOINT)
      expect(outcome.longestRunMs).toBeLessThanOrEqual(100)
    },
  )

  it('stay in memory beside a running step', { timeout: 120_000 }, async () => {
    const poll = polling(TIMES, () => new Snooze(2))
    const outcome = await runJob({}, (ctx, pause) => Promise.all([poll(ctx), ctx.step('slow', () => pause(60_000))]))
    expect(outcome).toMatchObject({ runs: 1, steps: [{ name: 'poll', number: 1 }, { name: 'slow' }] })
  })
})

describe('a step that snoozes beside other work', () => {
  it('stores at most 500 delays beside a wait for a signal', { timeout: 120_000 }, async () => {
    const poll = polling(600, () => new Snooze(200))
    const { steps } = await runJob({}, (ctx) => Promise.race([poll(ctx), ctx.waitFor('stop', WEEK)]))
    expect(steps.find(({ name }) => name === 'poll')).toMatchObject({ number: 502, value: 1 })
  })

  it('stores one delay beside a sleep', async () => {
    const poll = polling(50, () => new Snooze(200))
    const { steps } = await runJob({}, (ctx) => Promise.race([poll(ctx), ctx.sleep('give up', '7d')]))
    expect(steps.find(({ name }) => name === 'poll')).toMatchObject({ number: 3, value: 1 })
  })

  it('does not hide a stuck step from progressTimeout', async () => {
    const poll = polling(1_000, () => new Snooze(50))
    const { job } = await runJob({ progressTimeout: '5s' }, (ctx, pause) =>
      Promise.all([poll(ctx), ctx.step('stuck', () => pause(52_000))]),
    )
    expect(job).toMatchObject({ state: 'dlq', lastFailure: { message: expect.stringContaining('progressTimeout') } })
  })
})

describe('the suspension of a workflow', () => {
  // Guarantees: M17.
  it('follows 100 ms after the last result', async () => {
    const { longestRunMs } = await runJob({}, (ctx) =>
      Promise.all([ctx.sleep('long', '1m'), ctx.step('short', () => null)]),
    )
    expect(longestRunMs).toBe(100)
  })

  it('does not interrupt a sleep of 100 ms', async () => {
    expect(await runJob({}, (ctx) => ctx.sleep('pause', 100))).toMatchObject({ runs: 1 })
  })
})

describe('a job without the option', () => {
  const plain = { workflow: false }

  it.each<[string, (ctx: JobContext, pause: Pause) => unknown]>([
    ['a sleep of one second', (ctx) => ctx.sleep('pause', '1s')],
    ['a sleep beside a finished step', (ctx) => Promise.all([ctx.step('a', () => null), ctx.sleep('pace', '4s')])],
    [
      'a backoff of two minutes',
      (ctx) =>
        ctx.step('a', ({ attempt }) => attempt > 1 || Promise.reject(new Error('down')), {
          retry: retry.fixed(2, '2m'),
        }),
    ],
    [
      'I/O after a race that Holdfast cannot see',
      (ctx, pause) =>
        Promise.race([(async () => await ctx.waitFor('stop', WEEK))(), ctx.step('a', () => null)]).then(() =>
          pause(1_000),
        ),
    ],
  ])('keeps its slot during %s', async (_, run) => {
    expect(await runJob(plain, run)).toMatchObject({ runs: 1, job: { state: 'completed' } })
  })

  it("gets a step's Snooze as an error", async () => {
    const step = (ctx: JobContext) =>
      ctx.step('a', () => Promise.reject(new Snooze('1h')), { retry: retry.fixed(2, '1s') })
    const caught: unknown[] = []
    await runJob(plain, (ctx) => step(ctx).catch((error: unknown) => caught.push(error)))
    expect(caught).toEqual([expect.any(Snooze)])
  })
})
