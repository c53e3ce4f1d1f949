/** Tests every `ctx` call that writes on a server at maxmemory. The backlog drains, and no slot stays blocked. */
import { defineEvent, defineJob, defineLimit, type Holdfast, handle, type JobContext, retry } from 'holdfast'
import { afterEach, expect, it } from 'vitest'
import { callbacks } from '../../../support/callbacks.ts'
import { notes, notesHandler } from '../../../support/entities.ts'
import { eventually, gate, rejection } from '../../../support/event.ts'
import { miscounts, RedisStage } from '../../../support/redis/stage.ts'
import { silent } from '../../../support/silent.ts'

const stage = new RedisStage()
afterEach(() => stage.clear())

const flow = defineJob<string>('flow', { retry: retry.none() })
const echo = defineJob<unknown>('echo')
const echoing = handle(echo, (input) => input)
const measure = defineJob<string>('measure')
const measuring = handle(measure, (input) => input.length)
const paid = defineEvent<number>('paid')
const api = defineLimit('api', [{ limit: 100, per: '1s' }])
const LARGE = 'x'.repeat(100_000)
/** More than one call may add beyond the reserve. */
const HUGE = Array.from({ length: 25 }, () => LARGE)
/** The data of another application, so that deleting history cannot make room. */
const FOREIGN_BYTES = 200_000_000
const USED_SHARE = { withReserve: 1.02, withoutReserve: 1.5 }

type Calls = Record<string, readonly [(ctx: JobContext) => unknown, expected: unknown]>

const CALLS: Calls = {
  receiveEvent: [(ctx) => ctx.waitForEvent(paid, 'order', { timeout: '1h' }), 7],
  step: [(ctx) => ctx.step('step', () => 1), 1],
  sleep: [(ctx) => ctx.sleep('sleep', 1_100), undefined],
  progress: [(ctx) => ctx.progress(1), undefined],
  emit: [(ctx) => ctx.emit(1), undefined],
  log: [(ctx) => ctx.log.info('line'), undefined],
  patched: [(ctx) => ctx.patched('patch'), true],
  take: [async (ctx) => void (await ctx.take(api)), undefined],
  waitFor: [(ctx) => ctx.waitFor('signal', { timeout: 1_100 }), undefined],
  waitForEvent: [(ctx) => ctx.waitForEvent(paid, 'never', { timeout: 1_100 }), undefined],
  callback: [async (ctx) => (await ctx.callback('callback', { timeout: 1_100 })).result(), undefined],
  invoke: [(ctx) => ctx.invoke('call', echo, 1), 1],
  nestedInvoke: [(ctx) => ctx.invoke('call', flow, 'invoke'), 1],
  invokeMany: [(ctx) => ctx.invokeMany('call', echo, [1, 2, 3], { concurrency: 2 }), [1, 2, 3]],
  race: [(ctx) => ctx.race([() => ctx.invoke('call', echo, 1), () => ctx.sleep('sleep', '1h')]), 1],
  twoInvokes: [(ctx) => Promise.all([ctx.invoke('a', echo, 1), ctx.invoke('b', echo, 2)]), [1, 2]],
  ask: [(ctx) => ctx.ask('ask', notes, ctx.jobId, 'add', 1), 1],
  largeInvoke: [(ctx) => ctx.invoke('call', echo, LARGE), LARGE],
  detached: [(ctx) => void ctx.invoke('call', echo, 1, { detached: true }), undefined],
  enqueue: [async (ctx) => (await ctx.enqueue(echo, 1)).deduplicated, false],
  publish: [async (ctx) => void (await ctx.publish('log', 'line', 1)), undefined],
  sendEvent: [async (ctx) => void (await ctx.sendEvent(paid, 'order', 7)), undefined],
}
const ALL: Calls = {
  ...CALLS,
  hugeInvoke: [async (ctx) => (await ctx.invokeMany('call', measure, HUGE)).length, HUGE.length],
  enqueueInSequence: [async (ctx) => (await ctx.enqueue(echo, 1, { sequence: 'key' })).deduplicated, false],
}
const handlers = [handle(flow, (name, ctx) => ALL[name]?.[0](ctx)), echoing, measuring, notesHandler]

/** Enqueues the flows and then one plain job, and fills the server. With this call deadline, a retry blocks its slot. */
async function fullServer(names: readonly string[], usedShare: number) {
  const server = await stage.server({ policy: 'noeviction', appendOnly: false })
  const hf = await stage.client(server.url, { logger: silent, callbacks, callDeadline: '1h' })
  const jobs = await hf.enqueueMany(names.map((input) => ({ job: flow, input })))
  const plain = await hf.enqueue(echo, 'plain')
  await server.command('SETRANGE', 'foreign', FOREIGN_BYTES, 'x')
  const used = async () => Number(/used_memory:(\d+)/.exec(String(await server.command('INFO', 'memory')))?.[1])
  const limit = Math.round((await used()) / usedShare)
  await server.command('CONFIG', 'SET', 'maxmemory', limit)
  return { server, hf, jobs, plain, usedShare: async () => (await used()) / limit }
}

const drained = (hf: Holdfast) =>
  eventually(async (see) => {
    const { counts, total } = await hf.stats()
    return see(counts).completed + counts.dlq === total
  }, 'the backlog drains')

it.each([
  ['every call within the reserve', ALL, USED_SHARE.withReserve],
  ['the small calls beyond the reserve', CALLS, USED_SHARE.withoutReserve],
])('completes %s, and still refuses producers', async (_, calls, usedShare) => {
  // A second job finds the records that the first has created, such as the wait list of an event.
  const names = Object.keys(calls).flatMap((name) => [name, name])
  const { server, hf, jobs } = await fullServer(names, usedShare)
  await hf.worker({ handlers, concurrency: 2 })
  await drained(hf)
  expect(await Promise.all(jobs.map((job) => job.result()))).toEqual(names.map((name) => calls[name]?.[1]))
  expect(await rejection(hf.enqueue(echo, 1))).toMatchObject({ code: 'STORE_FULL' })
  expect(await miscounts(server, stage.namespace)).toEqual([])
})

it('frees the slot of a refused job, and continues its sub-jobs when there is room', async () => {
  const { server, hf, jobs, plain } = await fullServer(['hugeInvoke', 'enqueueInSequence'], USED_SHARE.withoutReserve)
  await hf.worker({ handlers, concurrency: 1 })
  await plain.result()
  expect(String(await rejection(jobs[1].result()))).toContain('maxmemory')
  expect((await hf.stats()).total).toBe(3)
  await eventually(async () => (await hf.explain(jobs[0].id))?.summary.includes('full store'), 'the explanation')
  await server.command('DEL', 'foreign')
  expect(await jobs[0].result()).toBe(HUGE.length)
  expect((await hf.stats()).total).toBe(3 + HUGE.length)
})

it('drains a backlog of jobs that each enqueue their successor, without a failed attempt', async () => {
  const { hf } = await fullServer(Array(60).fill(LARGE), USED_SHARE.withoutReserve)
  await hf.worker({ handlers: [handle(flow, (input, ctx) => ctx.enqueue(measure, input)), measuring, echoing] })
  await drained(hf)
  expect((await hf.stats()).counts).toMatchObject({ completed: 121, dlq: 0 })
})

it('expands a backlog of callers a few at a time', async () => {
  const { hf, plain } = await fullServer(Array(3).fill('fan-out'), USED_SHARE.withoutReserve)
  const caller = handle(flow, (_, ctx) => ctx.invokeMany('call', measure, [LARGE, LARGE], { queue: 'other' }))
  await hf.worker({ handlers: [caller, echoing], concurrency: 1 })
  await plain.result()
  expect((await hf.stats('other')).total).toBe(4)
  await hf.worker({ handlers: [measuring], queues: ['other'] })
  await drained(hf)
  expect((await hf.stats()).counts).toMatchObject({ completed: 10, dlq: 0 })
})

it('delivers a signal from outside', async () => {
  const { hf, jobs } = await fullServer(['approval'], USED_SHARE.withoutReserve)
  await hf.worker({ handlers: [handle(flow, (_, ctx) => ctx.waitFor('approved', { timeout: '1h' }))] })
  await hf.signal(jobs[0].id, 'approved', 'yes')
  expect(await jobs[0].result()).toBe('yes')
})

it('lets a step finish before it postpones the call beside it', async () => {
  const { server, hf, jobs, plain } = await fullServer(['charge'], USED_SHARE.withoutReserve)
  const refused = gate()
  let charges = 0
  const charge = () => refused.passed.then(() => ++charges)
  const handler = handle(flow, (_, ctx) => Promise.all([ctx.step('charge', charge), ALL.hugeInvoke[0](ctx)]))
  await hf.worker({ handlers: [handler, echoing, measuring], concurrency: 1 })
  const refusals = async () => /errorstat_OOM:count=(\d+)/.exec(String(await server.command('INFO', 'errorstats')))?.[1]
  await eventually(async (see) => Number(see(await refusals())) >= 30, 'the refusals')
  refused.open()
  await plain.result()
  await server.command('DEL', 'foreign')
  await hf.retryNow(jobs[0]?.id ?? '')
  expect(await jobs[0]?.result()).toEqual([1, HUGE.length])
})

it('stops jobs that keep adding jobs at the end of the reserve', async () => {
  const { hf, usedShare } = await fullServer(['seed'], USED_SHARE.withReserve)
  const crawler = handle(flow, (_, ctx) => Promise.all([1, 2, 3].map(() => ctx.enqueue(flow, LARGE))))
  await hf.worker({ handlers: [crawler, echoing] })
  await drained(hf)
  expect(await usedShare()).toBeLessThan(1.15)
})
