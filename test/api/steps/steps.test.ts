/**
 * Tests step behaviour that does not depend on the store: concurrent steps in each isolation mode, limits and long
 * waits.
 */

import { connect, defineJob, handle, inThread, type JobContext, type Middleware, retry } from 'holdfast'
import { pino } from 'pino'
import { expect, onTestFinished, test } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Request } from '#dist/src/backends/protocol/index.js'
import { delay } from '#dist/src/core/clock.js'
import { stepKey } from '#dist/src/rules/steps/key.js'
import { codeOf } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'
import { settledAt, type VirtualClient, virtualClient } from '../../support/virtual-client.ts'

// Guarantees: M3.

const task = defineJob<unknown>('task', { retry: retry.immediate(10) })
const MODULE = new URL('../../support/handlers/steps/parallel-steps.mjs', import.meta.url)
const DAY = 86_400_000

test.each(['inline', 'thread', 'process'] as const)('runs steps concurrently: %s', async (isolation) => {
  const hf = await connect('memory:', { logger: silent })
  onTestFinished(() => hf.close())
  const handler =
    isolation === 'inline' ? handle(task, (await import(MODULE.href)).default) : inThread(task, MODULE, { isolation })
  await hf.worker({ handlers: [handler], concurrency: 1, killGrace: 0, poll: 20 })
  const jobs = await Promise.all(['race', 'beside', 'late', 'fanOut'].map((scene) => hf.enqueue(task, scene)))
  expect(await Promise.all(jobs.map((job) => job.result()))).toEqual(['b', 1, 'in time', [false, true, false]])
  expect((await hf.attempts(jobs[1]?.id ?? ''))[0]?.failure).toMatchObject({ message: 'at once', step: 'fails' })
})

test.each(['inline', 'thread', 'process'] as const)(
  'reports misuse of the step API without retrying: %s',
  async (isolation) => {
    const lines: { code?: string; steps: string[] }[] = []
    const hf = await connect('memory:', {
      logger: pino({ level: 'warn' }, { write: (line) => lines.push(JSON.parse(line)) }),
    })
    onTestFinished(() => hf.close())
    const module = new URL('step-mistakes.mjs', MODULE)
    const inline = handle(task, (await import(module.href)).default)
    await hf.worker({
      handlers: [isolation === 'inline' ? inline : inThread(task, module, { isolation })],
      concurrency: 1,
    })
    for (const [mistake, dlqCode, said] of [
      ['timeout', 'INVALID_ARGUMENT', "ctx.waitFor('a'): timeout"],
      ['options', 'INVALID_ARGUMENT', "ctx.waitFor('a'): timeout"],
      ['name', 'INVALID_DURATION', "ctx.sleep('1s'): until: expected a name and then a duration"],
      ['span', 'INVALID_DURATION', 'to 10 years'],
      ['retry', 'INVALID_ARGUMENT', "ctx.step('a'): retry"],
      ['run', 'INVALID_ARGUMENT', "ctx.step('a'): run"],
      ['store', 'UNSUPPORTED', "ctx.transaction('a'): "],
      ['rows', 'BAD_OUTPUT', '`.rows`'],
      ['large', 'BAD_OUTPUT', 'store it elsewhere'],
    ] as const) {
      const job = await hf.enqueue(task, mistake)
      await codeOf(job.result())
      expect(await hf.get(job.id), mistake).toMatchObject({
        dlqCode,
        attempts: 1,
        lastFailure: { message: expect.stringContaining(said) },
      })
    }
    await (await hf.enqueue(task, 'unawaited')).result()
    const warned = lines.filter(({ code }) => code?.startsWith('STEPS_'))
    expect(warned.map(({ code, steps }) => [code, ...steps.sort()])).toEqual([['STEPS_NOT_AWAITED', 'nap']])
  },
)

test('the key of a step is the same in every release', () => {
  expect(stepKey('default/1', 'charge')).toBe('w1K0943oUuAa2YRkvY9G23r51iqeuxDzqIx07tm1foE')
})

/** Runs one job until it finishes or is suspended. */
async function played({ client, world }: VirtualClient, run: (ctx: JobContext) => unknown, known?: string) {
  const play = async () => {
    const id = known ?? (await client.enqueue(task, 1)).id
    const runs = await client.runUntilEmpty({ handlers: [handle(task, (_, ctx) => run(ctx))] })
    return { id, runs, job: await client.get(id), steps: await client.steps(id) }
  }
  const playing = play()
  await settledAt(world, playing, 700_000)
  return playing
}

test('a slow step next to a failed one finishes once, and no further step starts', async () => {
  const virtual = virtualClient(() => ({}))
  const calls: string[] = []
  const { job } = await played(virtual, (ctx) => {
    const step = (name: string, ms: number) =>
      ctx.step(name, async () => {
        calls.push(`${name} ${ctx.attempt}`)
        await delay(ms, virtual.process)
        if (name === 'fails' && ctx.attempt === 1) throw new Error('503')
      })
    return Promise.all([step('fails', 20), step('slow', 60_000), step('first', 100).then(() => step('second', 1))])
  })
  expect(calls).toEqual(['fails 1', 'slow 1', 'first 1', 'fails 2', 'second 2'])
  expect(job).toMatchObject({ state: 'completed', attempts: 2 })
})

test('a step that never finishes delays the failure of its handler by 10 minutes', async () => {
  const virtual = virtualClient(() => ({}))
  const { id } = await played(virtual, (ctx) => {
    if (ctx.attempt > 1) return null
    const hangs = ctx.step('hangs', () => new Promise(() => undefined))
    return Promise.all([hangs, ctx.step('fails', () => Promise.reject(new Error('503')))])
  })
  const attempts = virtual.client.attempts(id)
  await settledAt(virtual.world, attempts)
  expect((await attempts)[0]).toMatchObject({ durationMs: 600_000, failure: { message: '503' } })
})

test('a step that is called after the return is reported, and does not reject', async () => {
  const virtual = virtualClient(() => ({}))
  const events: string[] = []
  await played(virtual, (ctx) => {
    const late = delay(100, virtual.process).then(() => ctx.step('late', () => events.push('ran')))
    late.catch(() => events.push('rejected'))
  })
  await settledAt(virtual.world, delay(200, virtual.process))
  expect([events, virtual.warnings]).toMatchObject([[], [{ code: 'STEPS_NOT_AWAITED', steps: ['late'] }]])
})

test('a failure in Promise.all is retried although a branch goes on while middleware handles it', async () => {
  const { client, world, process } = virtualClient(() => ({}))
  const handler = handle(task, (_, ctx) => {
    const branch = ctx.step('first', () => delay(10, process)).then(() => ctx.step('second', () => null))
    return Promise.all([ctx.step('flaky', () => ctx.attempt > 1 || Promise.reject(new Error('503'))), branch])
  })
  const middleware: Middleware[] = [{ run: (_, next) => next().finally(() => delay(100, process)) }]
  const result = client.enqueue(task, 1).then((job) => job.result())
  await settledAt(world, Promise.all([result, client.worker({ handlers: [handler], middleware })]))
  expect(await result).toEqual([true, null])
})

test('a sleep of 400 days ends no sooner', async () => {
  const virtual = virtualClient(() => ({}))
  const nap = (ctx: JobContext) => ctx.sleep('nap', '400d')
  const { id } = await played(virtual, nap)
  virtual.process.jumpWallClock(400 * DAY - 5_000)
  expect(await played(virtual, nap, id)).toMatchObject({ runs: 0 })
  virtual.process.jumpWallClock(5_000)
  expect(await played(virtual, nap, id)).toMatchObject({ runs: 1, job: { state: 'completed' } })
})

test('receipts are written while a step runs, and not for a step that finishes quickly', async () => {
  const heads: string[] = []
  const virtual = virtualClient((store) => ({
    call: ((type, request) => {
      const { updates = [] } = request as Partial<Request<'job.update'>>
      for (const { head } of updates.flatMap(({ steps = [] }) => steps)) heads.push(JSON.parse(head).name)
      return store.call(type, request)
    }) as Backend['call'],
  }))
  await played(virtual, async (ctx) => {
    const enqueue = () => ctx.enqueue('child', 1, { queue: 'children' })
    await ctx.step('quick', enqueue)
    await ctx.step('slow', () => enqueue().then(() => delay(200, virtual.process)))
  })
  expect(heads).toEqual(['quick', '', 'slow'])
})

test('a short sleep that keeps its slot records its duration', async () => {
  const { steps } = await played(
    virtualClient(() => ({})),
    async ({ sleep }) => {
      for (const ms of [200, 900]) await sleep(`nap:${ms}`, ms)
    },
  )
  expect(steps.map(({ durationMs }) => durationMs)).toEqual([200, 900])
})

test('does not store a result that a step returns after its timeout', async () => {
  const virtual = virtualClient(() => ({}))
  const { steps } = await played(virtual, async ({ step }) => {
    const code = await step('slow', () => delay(200, virtual.process), { timeout: 100 }).catch((error) => error.code)
    await step('next', () => delay(500, virtual.process).then(() => code))
  })
  expect(steps).toMatchObject([
    { name: 'slow', outcome: 'failed' },
    { name: 'next', value: 'TIMEOUT' },
  ])
})

test('a wait that is not awaited yet does not suspend the job', async () => {
  const virtual = virtualClient(() => ({}))
  let isThrough = false
  const { job } = await played(virtual, async (ctx) => {
    const answer = ctx.waitFor('answer', { timeout: '1d' })
    await delay(30_000, virtual.process)
    isThrough = !ctx.signal.aborted
    return answer
  })
  expect([isThrough, job?.state]).toEqual([true, 'scheduled'])
})

test('a wait with timeout 0 receives a signal that arrived during the run', async () => {
  const virtual = virtualClient(() => ({}))
  const { steps } = await played(virtual, async (ctx) => {
    await ctx.waitFor('before', { signal: 'stop', timeout: 0 })
    await ctx.step('work', () => virtual.client.signal(ctx.jobId, 'stop').then(() => delay(10, virtual.process)))
    await ctx.waitFor('behind', { signal: 'stop', timeout: 0 })
  })
  expect(steps.map(({ outcome }) => outcome)).toEqual(['timed_out', 'done', 'done'])
})

test('a slow poll for signals loses no checkpoint that is written meanwhile', async () => {
  const virtual: VirtualClient = virtualClient((store) => ({
    call: (async (type, request) => {
      const way = () => delay(type === 'job.steps' ? 300 : 0, virtual.process)
      await way()
      return (await Promise.all([store.call(type, request), way()]))[0]
    }) as Backend['call'],
  }))
  const { steps } = await played(virtual, async (ctx) => {
    void ctx.waitFor('stop', { timeout: '1d' })
    for (let n = 0; n < 40; n += 1) await ctx.step(`item:${n}`, () => delay(100, virtual.process))
  })
  expect(steps).toHaveLength(41)
})

test('warns near the checkpoint limit, and rejects checkpoint 10,001 before its step runs', async () => {
  const virtual = virtualClient(() => ({}))
  let calls = 0
  const { job, steps } = await played(virtual, async (ctx) => {
    await Promise.all(Array.from({ length: 10_000 }, (_, n) => ctx.step(`item:${n}`, () => n)))
    await ctx.step('one more', () => {
      calls += 1
    })
  })
  expect([steps.length, calls]).toEqual([10_000, 0])
  expect(job).toMatchObject({ dlqCode: 'BAD_STEP', attempts: 1, lastFailure: { step: 'one more' } })
  expect(virtual.warnings.filter(({ code }) => code === 'STEPS_NEAR_LIMIT')).toHaveLength(1)
})

test('rejects oversized checkpoints, an oversized signal and signal 1,001 with specific errors', async () => {
  const virtual = virtualClient(() => ({}), { payloadBytesMax: 2_000 })
  const refusals: unknown[] = []
  const { steps } = await played(virtual, async (ctx) => {
    for (let n = 0; n < 17; n += 1)
      await ctx.step(`item:${n}`, () => 'x'.repeat(1_990)).catch(({ details }) => refusals.push(details))
    const send = (value: unknown) => virtual.client.signal(ctx.jobId, 'go', value)
    refusals.push(await codeOf(send('x'.repeat(3_000))))
    for (let n = 0; n < 1_000; n += 1) await send(n)
    refusals.push(await codeOf(send(1)))
  })
  expect(refusals).toEqual([{ reason: 'too_large', step: 'item:16' }, 'PAYLOAD_TOO_LARGE', 'SIGNALS_FULL'])
  expect(steps).toHaveLength(16)
})

test('a sleep until a date does not end early when the store is slow', async () => {
  const inMs = 500
  const virtual: VirtualClient = virtualClient((store) => ({
    call: (async (type, request) => {
      if (type === 'job.steps' && virtual.world.time < inMs / 2) await delay(inMs / 2, virtual.process)
      return store.call(type, request)
    }) as Backend['call'],
  }))
  const until = virtual.process.now() + inMs
  let wokeAt = 0
  await played(virtual, async (ctx) => {
    await ctx.sleep('until then', new Date(until))
    wokeAt = virtual.process.now()
  })
  expect(wokeAt).toBeGreaterThanOrEqual(until)
})

test.each(['inline', 'thread'] as const)(
  'a timeout of the remaining steps does not hide the error: %s',
  async (isolation) => {
    const hf = await connect('memory:', { logger: silent })
    onTestFinished(() => hf.close())
    const handler = isolation === 'inline' ? handle(task, (await import(MODULE.href)).default) : inThread(task, MODULE)
    await hf.worker({ handlers: [handler], concurrency: 1, killGrace: 0 })
    const job = await hf.enqueue(task, 'declined', { timeout: '1s' })
    await expect(job.result()).rejects.toMatchObject({ details: { dlqCode: 'PERMANENT_ERROR' } })
    expect(await hf.attempts(job.id)).toMatchObject([{ failure: { message: 'card declined', step: 'charge' } }])
  },
)
