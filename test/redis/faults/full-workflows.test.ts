/** Tests every `ctx` call that writes on a server at maxmemory. The backlog drains, and no slot stays blocked. */
import { defineEvent, defineJob, defineLimit, type Holdfast, handle, type JobContext, retry } from 'holdfast'
import { afterEach, expect, it } from 'vitest'
import { callbacks } from '../../support/callbacks.ts'
import { notes, notesHandler } from '../../support/entities.ts'
import { eventually, gate, rejection } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'
import { miscounts, RedisStage } from '../stage.ts'

const stage = new RedisStage()
afterEach(() => stage.clear())

const flow = defineJob<string>('flow', { retry: retry.none() })
const echo = defineJob<unknown>('echo')
const echoing = handle(echo, (input) => input)
const paid = defineEvent<number>('paid')
const api = defineLimit('api', [{ limit: 100, per: '1s' }])
const LARGE = 'x'.repeat(20_000)
/** The data of another application, so that deleting history cannot make room. */
const FOREIGN_BYTES = 100_000_000
const USED_SHARE = { withReserve: 1.02, withoutReserve: 1.5 }

type Calls = Record<string, readonly [(ctx: JobContext) => unknown, expected: unknown]>

const ALWAYS: Calls = {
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
}
const POSTPONED: Calls = {
  largeInvoke: [(ctx) => ctx.invoke('call', echo, LARGE), LARGE],
  detached: [(ctx) => void ctx.invoke('call', echo, 1, { detached: true }), undefined],
}
const REJECTED: Calls = {
  enqueue: [async (ctx) => (await ctx.enqueue(echo, 1)).deduplicated, false],
  enqueueInSequence: [async (ctx) => (await ctx.enqueue(echo, 1, { sequence: 'key' })).deduplicated, false],
  publish: [async (ctx) => void (await ctx.publish('log', 'line', 1)), undefined],
  sendEvent: [async (ctx) => void (await ctx.sendEvent(paid, 'order', 7)), undefined],
}
const ALL: Calls = {
  receiveEvent: [(ctx) => ctx.waitForEvent(paid, 'order', { timeout: '1h' }), 7],
  ...{ ...ALWAYS, ...POSTPONED, ...REJECTED },
}
const handlers = [handle(flow, (name, ctx) => ALL[name]?.[0](ctx)), echoing, notesHandler]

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
  ['the small calls beyond the reserve', ALWAYS, USED_SHARE.withoutReserve],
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
  const names = Object.keys({ ...POSTPONED, ...REJECTED })
  const { server, hf, jobs, plain } = await fullServer(names, USED_SHARE.withoutReserve)
  await hf.worker({ handlers, concurrency: 1 })
  await plain.result()
  for (const job of jobs.slice(2)) expect(String(await rejection(job.result()))).toContain('maxmemory')
  expect((await hf.stats()).total).toBe(names.length + 1)
  await server.command('DEL', 'foreign')
  await drained(hf)
  expect(await Promise.all(jobs.slice(0, 2).map((job) => job.result()))).toEqual([LARGE, undefined])
  expect((await hf.stats()).total).toBe(names.length + 3)
})

it('lets a step finish before it postpones the call beside it', async () => {
  const { server, hf, jobs, plain } = await fullServer(['charge'], USED_SHARE.withoutReserve)
  const refused = gate()
  let charges = 0
  const charge = () => refused.passed.then(() => ++charges)
  const handler = handle(flow, (_, ctx) => Promise.all([ctx.step('charge', charge), ctx.invoke('call', echo, LARGE)]))
  await hf.worker({ handlers: [handler, echoing], concurrency: 1 })
  const refusals = async () => /errorstat_OOM:count=(\d+)/.exec(String(await server.command('INFO', 'errorstats')))?.[1]
  await eventually(async (see) => Number(see(await refusals())) >= 8, 'the refusals')
  refused.open()
  await plain.result()
  await server.command('DEL', 'foreign')
  await hf.retryNow(jobs[0]?.id ?? '')
  expect(await jobs[0]?.result()).toEqual([1, LARGE])
})

it('stops jobs that keep adding jobs at the end of the reserve', async () => {
  const { hf, usedShare } = await fullServer(['seed'], USED_SHARE.withReserve)
  const crawler = handle(flow, (_, ctx) => Promise.all([1, 2, 3].map(() => ctx.enqueue(flow, LARGE.repeat(5)))))
  const worker = await hf.worker({ handlers: [crawler] })
  await eventually(async (see) => see((await hf.stats()).counts).dlq >= 10, 'the refusals')
  await worker.stop()
  expect(await usedShare()).toBeLessThan(1.15)
})
