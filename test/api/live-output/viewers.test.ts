/** Tests how viewers share reads, survive outages and stop. The tests run in virtual time. */
import { HoldfastError, handle } from 'holdfast'
import { expect, test } from 'vitest'
import type { Request } from '#dist/src/backends/protocol/index.js'
import { delay } from '#dist/src/core/clock.js'
import { codeOf, rejection } from '../../support/event.ts'
import { beforeCalls, collectValues, emits, range } from '../../support/live-output.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

// Guarantees: O13.

/** Enqueues a job that emits one value every 50 ms once `startWorker` is called. */
async function setUp(values: readonly unknown[] = []) {
  const store = { isDown: false, listeners: 0, reads: [] as Request<'job.liveOutput'>[] }
  const onCall = (type: string, request: unknown): void => {
    if (type !== 'job.liveOutput') return
    if (store.isDown) throw new HoldfastError('STORE_UNAVAILABLE', 'down', { details: { outcome: 'notDone' } })
    store.reads.push(request as Request<'job.liveOutput'>)
  }
  const { client, world, process } = virtualClient((backend) => ({
    call: beforeCalls(onCall)(backend).call,
    onJobsFinished: (name, listener) => {
      const unsubscribe = backend.onJobsFinished(name, listener)
      store.listeners += 1
      return () => {
        store.listeners -= 1
        unsubscribe()
      }
    },
  }))
  const settle = async <T>(work: Promise<T>): Promise<T> => {
    await settledAt(world, work)
    return work
  }
  const handler = handle(emits, async (_, { emit }) => {
    for (const value of values) await emit(value).then(() => delay(50, process))
  })
  const { id } = await settle(client.enqueue(emits, null))
  const startWorker = () => settle(client.worker({ handlers: [handler] }))
  return { client, id, store, settle, startWorker, pass: (ms: number) => settle(delay(ms, process)) }
}

test('1,000 viewers of a running job make the same reads as one viewer', async () => {
  const readsFor = async (viewers: number) => {
    const { client, id, store, settle, startWorker } = await setUp(range(20))
    const outputs = Promise.all(range(viewers).map(() => collectValues(client.watch(id))))
    await startWorker()
    expect(await settle(outputs)).toEqual(range(viewers).map(() => range(20)))
    return store.reads.map(({ queries }) => queries.map(({ after }) => after))
  }
  const reads = await readsFor(1)
  expect(reads.length).toBeGreaterThanOrEqual(20)
  expect(await readsFor(1_000)).toEqual(reads)
})

test('viewers that resume at different cursors share their reads', async () => {
  const { client, id, store, settle, startWorker } = await setUp(range(100))
  await startWorker()
  await settle(client.result(id))
  store.reads.length = 0
  const positions = range(100).toReversed()
  const outputs = Promise.all(positions.map((after) => collectValues(client.watch(id, { after: String(after) }))))
  expect(await settle(outputs)).toEqual(positions.map((after) => range(100).slice(after)))
  expect(store.reads).toMatchObject([{ queries: [{ after: 0 }, { after: 99 }] }])
})

test('a slow viewer delays no other viewer, and reads again what has left the cache', async () => {
  const values = range(12).map((index) => String(index).padEnd(500_000))
  const { client, id, store, settle, startWorker } = await setUp(values)
  const slow = client.watch(id)
  const reading = Promise.all([slow.next(), collectValues(client.watch(id))])
  await startWorker()
  expect((await settle(reading))[1]).toEqual(values)
  store.reads.length = 0
  expect(await settle(collectValues(slow))).toEqual(values.slice(1))
  expect(store.reads[0]?.queries).toEqual([{ id, after: 1 }])
})

test('a viewer that is behind fails if the job is deleted', async () => {
  const { client, id, settle, startWorker } = await setUp(range(6).map(() => 'x'.repeat(500_000)))
  await startWorker()
  await settle(client.result(id))
  const watch = client.watch(id)
  await settle(watch.next())
  await settle(client.remove(id))
  expect(await settle(codeOf(collectValues(watch)))).toBe('JOB_NOT_FOUND')
})

test('idle jobs share one poll per second, whenever their viewers joined', async () => {
  const { client, store, settle, pass } = await setUp()
  for (const _ of range(20)) {
    void (await settle(client.enqueue(emits, null))).watch().next()
    await pass(37)
  }
  await pass(10_000)
  store.reads.length = 0
  await pass(10_000)
  expect(store.reads.length).toBeLessThanOrEqual(11)
  expect(store.reads.at(-1)?.queries).toHaveLength(20)
})

test('a viewer waits through an outage', async () => {
  const { client, id, store, settle, startWorker, pass } = await setUp(range(5))
  store.isDown = true
  const output = collectValues(client.watch(id))
  await startWorker()
  await pass(60_000)
  store.isDown = false
  expect(await settle(output)).toEqual(range(5))
})

test('viewers that return or abort while they wait leave no listener and no poll', async () => {
  const { client, id, store, pass } = await setUp()
  const [controller, reason] = [new AbortController(), new Error('the user left')]
  const [returning, aborting] = [client.watch(id), client.watch(id, { signal: controller.signal })]
  const answers = Promise.all([returning.next(), rejection(aborting.next())])
  await pass(500)
  expect(store.listeners).toBe(2)
  await returning.return()
  controller.abort(reason)
  expect(await answers).toEqual([{ done: true, value: undefined }, reason])
  expect(await rejection(client.watch(id, { signal: controller.signal }).next())).toBe(reason)
  store.reads.length = 0
  await pass(5_000)
  expect([store.listeners, store.reads, returning.state]).toEqual([0, [], null])
})

test('closing the client fails its viewers with CLOSED', async () => {
  const { client, id, settle, pass } = await setUp()
  const code = codeOf(client.watch(id).next())
  await pass(500)
  await settle(client.close())
  expect([await code, await codeOf(client.watch(id).next())]).toEqual(['CLOSED', 'CLOSED'])
})

test('an idle event stream sends keep-alive comments, and stops reading when it is cancelled', async () => {
  const { client, id, store, settle } = await setUp()
  const { body } = await settle(client.watchResponse(id, { headers: new Headers() }))
  const reader = (body as ReadableStream<Uint8Array>).getReader()
  for (const _ of range(3)) expect(new TextDecoder().decode((await settle(reader.read())).value)).toBe(':\n\n')
  await reader.cancel()
  expect(store.listeners).toBe(0)
})
