/** Tests in virtual time which takes wait in memory, and how a long wait ends. */
import { defineEntity, defineJob, handle, handleEntity, type JobContext, retry, Snooze } from 'holdfast'
import { expect, test } from 'vitest'
import { limitScene, type Sync, sync, tenantLimit } from './limit-scene.ts'

const WINDOW = 400_000
const quota = tenantLimit(1, '400s')

async function pausedScene(pause: string) {
  const scene = limitScene()
  await scene.wait(scene.hf.pauseLimit(quota, { for: pause }))
  return scene
}

test.each<[string, 'running' | 'scheduled', (io: () => Promise<void>) => Sync]>([
  ['a lock that was free', 'running', () => (_, ctx) => Promise.resolve().then(() => ctx.take(quota))],
  [
    'I/O and then a step',
    'running',
    (io) => (_, ctx) => io().then(() => ctx.step('a', () => io()).then(() => ctx.take(quota))),
  ],
  [
    'a step and then I/O',
    'running',
    (io) => (_, ctx) => ctx.step('a', () => io()).then(() => io().then(() => ctx.take(quota))),
  ],
  ['I/O in its step', 'running', (io) => (_, ctx) => ctx.step('a', () => io().then(() => ctx.take(quota)))],
  ['a step', 'scheduled', (io) => (_, ctx) => ctx.step('a', () => io()).then(() => ctx.take(quota))],
  ['I/O before its step', 'scheduled', (io) => (_, ctx) => io().then(() => ctx.step('a', () => ctx.take(quota)))],
])('a job whose take follows %s is %s', async (_, state, handlerWith) => {
  const { io, start, enqueue, pass, counts } = await pausedScene('1m')
  await enqueue(1)
  await start(handlerWith(io))
  await pass(2_000)
  expect(await counts()).toMatchObject({ [state]: 1 })
})

test('the awaits of middleware, and the load of an entity, do not count', async () => {
  const { hf, io, wait, pass, counts } = await pausedScene('1m')
  const account = defineEntity('account', { initial: () => ({ calls: 0 }) })
  const handlers = [
    handle(sync, (_, ctx) => ctx.take(quota)),
    handleEntity(account, { open: () => null, call: (_, ctx) => ctx.take(quota).then(() => null) }),
  ]
  await wait(hf.worker({ handlers, middleware: [{ run: (_, next) => io().then(next) }] }))
  await wait(hf.enqueue(sync, 'acme'))
  for (const type of ['open', 'call']) await wait(hf.entity(account, 'acme').send(type, null))
  await pass(2_000)
  expect(await counts()).toMatchObject({ scheduled: 2, running: 0 })
})

test('snoozed jobs keep their order, and each runs again once, when its unit is due', async () => {
  const { hf, io, wait, start, enqueue, pass } = limitScene()
  const [reads, calls, seen]: [string[], string[], unknown[]] = [[], [], []]
  await enqueue(4, String)
  const run: Sync = async (key, ctx) => {
    await io().then(() => reads.push(key))
    await ctx.take(quota)
    calls.push(key)
  }
  await start(run, { concurrency: 1, middleware: [{ run: (_, next) => next().catch((error) => seen.push(error)) }] })
  await pass(WINDOW / 8)
  await wait(hf.enqueue(sync, 'late'))
  await pass(WINDOW)
  expect([calls.join(), reads.join()]).toEqual(['0,1', '0,1,2,3,late,1'])
  await pass(3 * WINDOW)
  expect([calls.join(), reads.length]).toEqual(['0,1,2,3,late', 9])
  expect(seen).toEqual(Array(4).fill(expect.any(Snooze)))
})

test("a workflow's catch does not see the Snooze of a step, and a parallel step finishes once", async () => {
  const { hf, io, wait, pass } = await pausedScene('400s')
  const [flow, log] = [defineJob('flow', { workflow: true }), [] as string[]]
  const run = (_: unknown, ctx: JobContext) =>
    Promise.all([
      ctx.step('call', () => io().then(async () => void (await ctx.take(quota)))).catch(() => log.push('caught')),
      ctx.step('slow', () => io(5_000).then(() => log.push('slow'))),
    ])
  const { id } = await wait(hf.enqueue(flow, null))
  await wait(hf.worker({ handlers: [handle(flow, run)] }))
  await pass(6_000)
  expect(await wait(hf.explain(id))).toMatchObject({ state: 'scheduled', limit: { name: 'tenant' } })
  await pass(WINDOW)
  expect([(await wait(hf.get(id)))?.state, log]).toEqual(['completed', ['slow']])
})

test.each<[string, (ctx: JobContext) => Promise<unknown>]>([
  [
    'retries its take without end',
    async (ctx) => {
      while ((await ctx.take(quota).catch(() => null)) === null);
    },
  ],
  ['goes on to await an earlier sleep', (ctx) => Promise.allSettled([ctx.sleep('nap', '1m'), ctx.take(quota)])],
])('frees the slot of a snoozed handler that %s', async (_, run) => {
  const { io, start, enqueue, pass, counts } = await pausedScene('400s')
  await enqueue(1)
  await start((_key, ctx) => io().then(() => run(ctx)))
  await pass(20_000)
  expect(await counts()).toMatchObject({ scheduled: 1 })
  await pass(WINDOW)
  expect(await counts()).toMatchObject({ completed: 1 })
})

test('the wait after a read does not use up the timeout of its step', async () => {
  const { io, start, enqueue, pass, counts } = await pausedScene('1m')
  await enqueue(1)
  const options = { timeout: '5s', retry: retry.none() }
  await start((_, ctx) => ctx.step('call', () => io().then(async () => void (await ctx.take(quota))), options))
  await pass(62_000)
  expect(await counts()).toMatchObject({ completed: 1 })
})

test('explain and the findings advise an earlier take', async () => {
  const { hf, io, wait, start, enqueue, pass } = await pausedScene('4m')
  await wait(hf.setPolicy('default', { expectedWait: '10s' }))
  const jobs = await enqueue(3)
  await start((_, ctx) => io().then(() => ctx.take(tenantLimit(10, '1h'))), { concurrency: 2 })
  await pass(60_000)
  const suggestedAction = expect.stringContaining('Call ctx.take before any other await')
  const text = expect.stringContaining('2 handlers wait in memory for a named limit')
  const explained = await wait(Promise.all(jobs.map(({ id }) => hf.explain(id))))
  expect(explained).toMatchObject([{ suggestedAction }, { suggestedAction }, { suggestedAction, summary: text }])
  expect(await wait(hf.findings())).toContainEqual(
    expect.objectContaining({ kind: 'wait_exceeded', text, advice: suggestedAction }),
  )
})
