/** Checks that a worker with many queues claims mostly from those with work, and starves none. Runs in virtual time. */
import { defineJob, handle } from 'holdfast'
import { expect, test } from 'vitest'
import type { Backend, HintListener } from '#dist/src/backends/backend.js'
import type { Claim } from '#dist/src/backends/protocol/index.js'
import { over, withoutHints } from '../../support/faulty-backend.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<null>('task')
const QUEUES = Array.from({ length: 1_000 }, (_, index) => `l${index}`)
const JOB_MS = 5
/** The interval between two scans of all these queues. */
const PAUSE_MS = 100

function scene(seenAs = (store: Backend) => store) {
  const named: number[] = []
  const claims: Claim[] = []
  const { world, process, client } = virtualClient((store) => ({
    subscribe: (...subscription) => seenAs(store).subscribe(...subscription),
    call: (type, request) => {
      if ('claims' in request) named.push(...request.claims.map(({ queues }) => queues.length))
      if ('claims' in request) claims.push(...request.claims)
      return store.call(type, request)
    },
  }))
  const ran: string[] = []
  const handler = handle(task, (_, { queue }) => {
    ran.push(queue)
    return new Promise<void>((resolve) => process.set(resolve, JOB_MS))
  })
  const options = { handlers: [handler], queues: QUEUES, concurrency: 1, prefetch: 0 }
  const done = (work: Promise<unknown>) => settledAt(world, work)
  const pass = (ms: number) => done(new Promise<void>((resolve) => process.set(resolve, ms)))
  const put = (queue: string, length = 1, more = {}) =>
    done(client.enqueueMany(Array.from({ length }, () => ({ job: task, input: null, options: { queue, ...more } }))))
  const start = () => done(client.worker(options)).then(() => pass(10))
  return { client, options, claims, named, ran, done, pass, put, start }
}

test('a hint causes claims on its queue, then one claim on all queues, then only polls', async () => {
  let hint: HintListener = () => {}
  const { named, ran, pass, put, start } = scene((store) =>
    over(store, {
      subscribe: (queues, listener) => {
        hint = listener
        return store.subscribe(queues, () => {})
      },
    }),
  )
  await start()
  named.length = 0
  await put('l700')
  hint('l700')
  await pass(600)
  expect(ran).toEqual(['l700'])
  expect(named).toEqual([1, 1, QUEUES.length])
})

test('busy queues are served in rotation, and few claims list the idle queues', async () => {
  const { named, ran, pass, put, start } = scene()
  const busy = ['l500', 'l501', 'l999']
  for (const queue of busy) await put(queue, 30)
  await start()
  await pass(90 * JOB_MS)
  expect(ran).toEqual(Array.from({ length: 30 }, () => busy).flat())
  expect(named.filter((queues) => queues > busy.length).length).toBeLessThan(25)
})

test('without hints, an idle worker finds a job by polling and a busy worker finds it sooner', async () => {
  const { ran, pass, put, start } = scene(withoutHints)
  await start()
  await put('l3', 1_000)
  await pass(2_500)
  expect(ran).toContain('l3')
  await put('l900')
  await pass(PAUSE_MS + 4 * JOB_MS)
  expect(ran).toContain('l900')
})

test('next to a busy queue, a delayed job starts on time and a rate-limited queue keeps its rate', async () => {
  const { client, ran, done, pass, put, start } = scene(withoutHints)
  await done(client.setPolicy('l2', { rate: { limit: 1, per: 20 } }))
  await put('l1', 1, { delay: 40 })
  await put('l2', 100)
  await put('l3', 200)
  await start()
  await pass(50)
  expect(ran).toContain('l1')
  await pass(540)
  expect(ran.filter((queue) => queue === 'l2').length).toBeGreaterThanOrEqual(20)
})

test('prefetches from other queues, but never from a queue with a limit', async () => {
  const { client, claims, done, pass, put } = scene()
  await done(client.setPolicy('l0', { maxInFlight: 50 }))
  await put('l1', 600)
  let count = 0
  const handler = handle(task, async () => {
    count += 1
    if (count % 100 === 0) await client.enqueue(task, null, { queue: 'l0' })
  })
  await done(client.worker({ handlers: [handler], queues: QUEUES, concurrency: 2 }))
  await pass(PAUSE_MS / 2)
  expect(count).toBe(606)
  const ahead = claims.filter(({ limit }) => limit > 2)
  expect(ahead.some(({ queues }) => queues.length === QUEUES.length - 1)).toBe(true)
  expect(ahead.filter(({ queues }) => queues.includes('l0'))).toEqual([])
})

test('runUntilEmpty also drains a queue that was filled after it was scanned', async () => {
  const { client, options, ran, done, pass, put } = scene(withoutHints)
  await put('l900', 5)
  const drained = client.runUntilEmpty(options)
  await pass(2 * JOB_MS)
  await put('l1')
  await done(drained)
  expect(ran).toContain('l1')
})
