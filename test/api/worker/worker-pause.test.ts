/** The races of `worker.pause()` with claims, handlers and a shutdown, in virtual time. */
import { defineJob, type Handler, handle, handleBatch, type Middleware, type WorkerOptions } from 'holdfast'
import { expect, it } from 'vitest'
import { delay } from '#dist/src/core/clock.js'
import { losingReplies } from '../../support/faulty-backend.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<number>('task')

/** Returns a paused worker with three waiting jobs. */
async function stage(options: WorkerOptions, changes: Parameters<typeof virtualClient>[0] = () => ({})) {
  const { client, world, process } = virtualClient(changes)
  const settle = <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
  const worker = await settle(client.worker({ concurrency: 1, paused: true, ...options }))
  await settle(client.enqueueMany([1, 2, 3].map((input) => ({ job: task, input }))))
  const countsAfter = async (ms: number) => (await settle(delay(ms, process).then(() => client.stats()))).counts
  return { client, worker, settle, countsAfter }
}

const callers: Record<string, (pause: () => Promise<void>) => Handler> = {
  handler: (pause) => handle(task, async () => void (await pause())),
  step: (pause) => handle(task, (_, ctx) => ctx.step('pause', pause)),
  batch: (pause) => handleBatch(task, async () => void (await pause()), { size: 1 }),
}

it.each(Object.entries(callers))('does not deadlock if a %s awaits it', async (_name, handlerOf) => {
  for (const middleware of [[], [{ run: (_: unknown, next: () => unknown) => next() }]]) {
    const { worker, countsAfter } = await stage({ handlers: [handlerOf(() => worker.pause())], middleware })
    await worker.resume()
    expect(await countsAfter(1_000)).toMatchObject({ completed: 1, queued: 2 })
  }
})

const hooks: Record<string, (pause: () => Promise<void>) => Middleware> = {
  'before next()': (pause) => ({
    async run(_, next) {
      await pause()
      await next()
    },
  }),
  'after next()': (pause) => ({
    async run(_, next) {
      await next()
      await pause()
    },
  }),
  'in a promise chain': (pause) => ({ run: (_, next) => next().then(pause) }),
  'in finally()': (pause) => ({ run: (_, next) => next().finally(pause) }),
}

it.each(Object.entries(hooks))('does not deadlock if middleware awaits it %s', async (_name, hookOf) => {
  const other: Middleware = { run: (_, next) => next() }
  for (const handler of [handle(task, () => 1), handleBatch(task, () => {}, { size: 1 })]) {
    const middleware: Middleware[] = [other, hookOf(() => worker.pause()), other]
    const { worker, countsAfter } = await stage({ handlers: [handler], middleware })
    await worker.resume()
    expect(await countsAfter(1_000)).toMatchObject({ completed: 1, queued: 2 })
  }
})

it('does not list a stopped worker again', async () => {
  const { client, worker, settle, countsAfter } = await stage({ handlers: [handle(task, () => 1)], paused: false })
  await settle(worker.stop())
  await settle(worker.pause())
  await countsAfter(1_000)
  expect(await settle(client.workers())).toEqual([])
})

it('releases an open batch, and stays healthy', async () => {
  const { client, worker, settle, countsAfter } = await stage({
    handlers: [handleBatch(task, () => {}, { size: 9, maxWait: '1h' })],
  })
  await worker.resume()
  expect(await countsAfter(100)).toMatchObject({ running: 3 })
  await settle(worker.pause())
  expect(await countsAfter(100_000)).toMatchObject({ queued: 3 })
  expect((await settle(client.health())).problems).toEqual([])
})

it('releases the job of a claim whose reply is lost for longer than the call deadline', async () => {
  let isDown = true
  const { worker, countsAfter } = await stage({ handlers: [handle(task, () => 1)], lease: '1h' }, (store) =>
    losingReplies(store, (type) => isDown && type === 'job.ackAndClaim'),
  )
  await worker.resume()
  expect(await countsAfter(100)).toMatchObject({ running: 1 })
  void worker.pause()
  await countsAfter(25_000)
  isDown = false
  expect(await countsAfter(15_000)).toMatchObject({ queued: 3 })
})

it('waits for a running job until resume() or stop()', async () => {
  const { worker, settle, countsAfter } = await stage({ handlers: [handle(task, () => new Promise(() => {}))] })
  await worker.resume()
  await countsAfter(100)
  const ended: string[] = []
  void worker.pause().then(() => ended.push('first'))
  await countsAfter(1_000)
  expect(ended).toEqual([])
  void worker.resume()
  const second = worker.pause().then(() => ended.push('second'))
  await countsAfter(1_000)
  expect(ended).toEqual(['first'])
  await settle(Promise.all([second, worker.stop({ deadline: 0 }), worker.pause()]))
  await expect(worker.resume()).rejects.toMatchObject({ code: 'CLOSED' })
  expect(await countsAfter(0)).toMatchObject({ queued: 3 })
})

it('does not deadlock handlers that share one pause({ wait: false })', async () => {
  let shared: Promise<void> | undefined
  const handler = handle(task, async (_, ctx) => {
    await ctx.sleep('both start', 10)
    shared ??= worker.pause({ wait: false })
    await shared
  })
  const { worker, countsAfter } = await stage({ handlers: [handler], concurrency: 2 })
  await worker.resume()
  expect(await countsAfter(1_000)).toMatchObject({ completed: 2, queued: 1 })
})

it('ignores the arguments of an event', async () => {
  const { worker, settle } = await stage({ handlers: [handle(task, () => 1)], paused: false })
  const listener: (event: unknown) => Promise<void> = worker.pause.bind(worker)
  for (const event of ['SIGUSR2', null, { code: 'EPIPE' }, { wait: 5_000 }]) await settle(listener(event))
  expect(worker.isPaused).toBe(true)
})

it('ignores resume() while the worker stops', async () => {
  let finish = (): void => {}
  const work = new Promise<void>((resolve) => {
    finish = resolve
  })
  const { worker, settle, countsAfter } = await stage({ handlers: [handle(task, () => work)] })
  await worker.resume()
  await countsAfter(100)
  const resumedAfterPause = worker.pause().then(() => worker.resume())
  await countsAfter(100)
  await settle(Promise.all([worker.stop(), worker.resume().then(finish), resumedAfterPause]))
  expect(await countsAfter(1_000)).toMatchObject({ completed: 1, queued: 2 })
})

it('ignores resume() while hf.close() waits for another worker, and rejects it afterwards', async () => {
  const handlers = [handle(task, () => new Promise(() => {}))]
  const { client, worker, settle, countsAfter } = await stage({ handlers })
  await settle(client.worker({ handlers }))
  await countsAfter(100)
  const closed = client.close()
  await countsAfter(5_000)
  await worker.resume()
  await settle(closed)
  await expect(worker.resume()).rejects.toMatchObject({ code: 'CLOSED' })
})
