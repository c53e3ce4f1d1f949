/** Tests a server that finished jobs have taken far beyond maxmemory. New workflows wait, and started ones finish. */
import { createHash } from 'node:crypto'
import { defineJob, type Holdfast, handle, type JobContext, retry } from 'holdfast'
import { afterEach, expect, it } from 'vitest'
import { runInProcess } from '../../../support/cli.ts'
import { eventually } from '../../../support/event.ts'
import { miscounts, RedisStage } from '../../../support/redis/stage.ts'
import { silent } from '../../../support/silent.ts'

const stage = new RedisStage()
afterEach(() => stage.clear())

const flow = defineJob<string>('flow', { retry: retry.none() })
const part = defineJob<string>('part')
/** The archive cannot make room by compressing this. */
const LARGE = createHash('shake256', { outputLength: 75_000 }).digest('base64')

const FLOWS: Record<string, (ctx: JobContext) => unknown> = {
  small: (ctx) => ctx.invoke('call', part, ''),
  large: (ctx) => ctx.invoke('call', part, LARGE.repeat(3)),
  started: async (ctx) => {
    await ctx.invoke('first', part, '')
    await ctx.waitFor('continue', { timeout: '1h' })
    return ctx.invoke('second', flow, 'nested')
  },
  nested: (ctx) => ctx.invoke('call', flow, 'small'),
  detached: (ctx) => void ctx.invoke('call', part, '', { detached: true }),
  enqueue: (ctx) => ctx.step('step', async () => void (await ctx.enqueue(part, ''))),
}
const handlers = [handle(flow, (name, ctx) => FLOWS[name]?.(ctx)), handle(part, () => 1)]
const work = (hf: Holdfast) => hf.runUntilEmpty({ handlers, concurrency: 1 })

/** The queue `old` has 3 MB of history that may not be deleted early. */
async function serverWithHistory(input = LARGE) {
  const server = await stage.server({ policy: 'noeviction', appendOnly: false })
  const open = () =>
    stage.client(server.url, { logger: silent, keepCompleted: '7d', topics: { orders: { partitions: 1 } } })
  const hf = await open()
  for (let count = 0; count < 30; count += 1) await hf.enqueue(part, input, { queue: 'old' })
  await hf.runUntilEmpty({ handlers, queues: ['old'] })
  const used = async () => Number(/used_memory:(\d+)/.exec(String(await server.command('INFO', 'memory')))?.[1])
  /** Adds the data of another application, and sets the limit so that the server has used this share of it. */
  const fillTo = async (share: number): Promise<number> => {
    await server.command('SETRANGE', 'foreign', 10_000_000, 'x')
    const limit = Math.round((await used()) / share)
    await server.command('CONFIG', 'SET', 'maxmemory', limit)
    return limit
  }
  return { server, hf, open, used, fillTo }
}

it('stops a backlog of workflows at the ceiling, although every worker is new', async () => {
  const { hf, open, used, fillTo } = await serverWithHistory()
  const jobs = await hf.enqueueMany(
    Array.from({ length: 16 }, () => ({ job: flow, input: 'large', options: { delay: '1h' as const } })),
  )
  const limit = await fillTo(1.25)
  for (const { id } of jobs) {
    const worker = await open()
    await worker.retryNow(id)
    await work(worker)
    await worker.close()
  }
  expect(await jobs[0]?.result()).toBe(1)
  expect((await used()) / limit).toBeLessThan(1.5)
})

it('stores nothing for a waiting workflow, says what to purge, and continues after the purge', async () => {
  const { server, hf, open, fillTo } = await serverWithHistory()
  const jobs = [await hf.enqueue(flow, 'small'), await hf.enqueue(flow, 'small')] as const
  // The other application's data keeps the server above the ceiling after the purge.
  await fillTo(2.5)
  await (await open()).worker({ handlers, concurrency: 1 })
  const advice = 'holdfast purge old --state completed'
  await eventually(
    async (see) => see((await hf.health()).warnings.map(({ text }) => text)).some((text) => text.includes(advice)),
    'the finding',
  )
  await eventually(async (see) => {
    const explanation = see(await hf.explain(jobs[1].id))
    return explanation?.state === 'scheduled' && explanation.summary.includes(advice)
  }, 'the explanation of the postponed job')
  // The worker tries a postponed job again and again, and the history lists an attempt while it runs.
  await hf.pause('default')
  await eventually(async (see) => see(await hf.get(jobs[1].id))?.state !== 'running', 'the end of the last try')
  expect((await hf.stats('default')).total).toBe(2)
  expect(await hf.steps(jobs[1].id)).toEqual([])
  expect(await hf.attempts(jobs[1].id)).toEqual([])
  await hf.resume('default')
  await hf.purge('old', { state: 'completed' })
  expect(await Promise.all(jobs.map((job) => job.result()))).toEqual([1, 1])
  expect(await miscounts(server, stage.namespace)).toEqual([])
})

/** Returns the arguments of the purge command in the finding about waiting workflows. */
const advisedPurge = (hf: Holdfast): Promise<readonly string[]> =>
  eventually(async (see) => {
    const texts = see((await hf.health()).warnings.map(({ text }) => text))
    return /new workflows wait.*\(holdfast (purge [^)]+)\)/.exec(texts.join('\n'))?.[1]?.split(' ')
  }, 'the finding')

it('gives a purge command that works as printed, and spares the sub-job of a started workflow', async () => {
  const { server, hf, open, fillTo } = await serverWithHistory()
  const oldPart = defineJob<string>('part', { queue: 'old' })
  const caller = defineJob<null>('caller', { queue: 'callers', retry: retry.none() })
  const callers = [handle(caller, (_input, ctx) => ctx.invoke('call', oldPart, ''))]
  const started = await hf.enqueue(caller, null)
  await hf.runUntilEmpty({ handlers: callers })
  await hf.runUntilEmpty({ handlers, queues: ['old'] })
  const waiting = await hf.enqueue(flow, 'small')
  await fillTo(2.5)
  await (await open()).worker({ handlers, concurrency: 1 })
  const run = await runInProcess(await advisedPurge(hf), { HOLDFAST_URL: server.url, HOLDFAST_LOG: 'silent' })
  expect(run).toMatchObject({ code: 0, stdout: '30 removed\n' })
  await hf.runUntilEmpty({ handlers: callers })
  expect([await started.result(), await waiting.result()]).toEqual([1, 1])
})

it('advises a purge of completed jobs before that of larger dead letters', async () => {
  const { server, hf, open, fillTo } = await serverWithHistory()
  const doomed = defineJob<string>('doomed', { queue: 'failed', retry: retry.none() })
  for (let count = 0; count < 20; count += 1) await hf.enqueue(doomed, LARGE.repeat(2))
  await hf.runUntilEmpty({ handlers: [handle(doomed, () => Promise.reject(new Error('no')))] })
  const waiting = await hf.enqueue(flow, 'small')
  await fillTo(2.5)
  await (await open()).worker({ handlers, concurrency: 1 })
  const first = await advisedPurge(hf)
  expect(first.slice(0, 4)).toEqual(['purge', 'old', '--state', 'completed'])
  await runInProcess(first, { HOLDFAST_URL: server.url, HOLDFAST_LOG: 'silent' })
  await eventually(async (see) => {
    await hf.retryNow(waiting.id).catch(() => {})
    return see(await hf.explain(waiting.id))?.summary.includes('holdfast purge failed --state dlq')
  }, 'the advice about dead letters')
})

it('finishes a started workflow with its nested sub-jobs, and the jobs that it could wait behind', async () => {
  const { hf, open, fillTo } = await serverWithHistory()
  const started = await hf.enqueue(flow, 'started')
  await work(hf)
  const waiting = await hf.enqueue(flow, 'small')
  const others = await Promise.all([
    hf.enqueue(flow, 'small', { sequence: 'key' }),
    hf.enqueue(flow, 'small', { topic: 'orders', key: 'key' }),
    hf.enqueue(flow, 'detached'),
    hf.enqueue(flow, 'enqueue'),
  ])
  await fillTo(2.5)
  await hf.signal(started.id, 'continue')
  await (await open()).worker({ handlers, queues: ['default', 'orders'], concurrency: 1 })
  expect(await Promise.all([started, ...others].map((job) => job.result()))).toEqual([1, 1, 1, undefined, undefined])
  expect((await hf.get(waiting.id))?.state).not.toBe('completed')
})

it('compresses a small history beyond the reserve', async () => {
  const { hf, used, fillTo } = await serverWithHistory('x'.repeat(100_000))
  await fillTo(1.3)
  const before = await used()
  // The first round finds that the server is full.
  await hf.maintain()
  await hf.maintain()
  expect(await used()).toBeLessThan(before - 1_000_000)
})
