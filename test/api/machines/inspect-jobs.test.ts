/** Tests the cost, the errors and the message format of `inspectJobs` in virtual time. */
import { createInspector } from '@statelyai/inspect'
import { HoldfastError } from 'holdfast'
import { inspectJobs } from 'holdfast/xstate'
import { pino } from 'pino'
import { expect, test, vi } from 'vitest'
import { transitionsOf } from '#dist/src/admin/jobs/job-path.js'
import type { Backend } from '#dist/src/backends/backend.js'
import { openClient } from '#dist/src/client/client.js'
import type { JobInspection } from '#dist/src/core/machine-shape.js'
import { toStatelyMessage } from '#dist/src/integrations/xstate/jobs/stately-message.js'
import { eventually } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import {
  claim,
  claimOne,
  complete,
  dead,
  definition,
  history,
  put,
  release,
  retryIn,
  sendAck,
  stored,
  ulid,
} from '../../support/protocol.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

async function setUp() {
  const calls: string[] = []
  const warnings: object[] = []
  const faults = new Set<string>()
  const delays = new Map<string, number>()
  const virtual = virtualClient(() => ({}))
  const { store, process } = virtual
  const backend = over(store, {
    call: async (type, request) => {
      calls.push(type)
      const delayMs = delays.get(type)
      if (delayMs !== undefined) await new Promise<void>((resolve) => process.set(resolve, delayMs))
      return faults.has(type)
        ? Promise.reject(new HoldfastError('STORE_UNAVAILABLE', 'down'))
        : store.call(type, request)
    },
  })
  const client = await openClient({
    backend,
    clock: process,
    timers: process,
    random: new SeededRandom(1),
    options: { logger: pino({ level: 'warn' }, { write: (line: string) => warnings.push(JSON.parse(line)) }) },
  })
  const events: JobInspection[] = []
  const observer = {
    next: (event: JobInspection) => void events.push(event),
    error: vi.fn(),
    notice: vi.fn(),
    complete: vi.fn(),
  }
  const path = () => events.flatMap((each) => (each.type === '@xstate.snapshot' ? [each.event.type] : []))
  const pass = (ms: number) =>
    settledAt(virtual.world, new Promise<void>((resolve) => virtual.process.set(resolve, ms)))
  return { ...virtual, client, warnings, calls, delays, faults, events, observer, path, pass }
}

test('follows at most 200 jobs, says why it drops the others, and stops reading when it is unsubscribed', async () => {
  const { client, store, calls, events, observer, path, pass } = await setUp()
  const { unsubscribe } = inspectJobs(client, { queue: 'default' }, observer)
  await pass(500)
  for (let round = 0; round < 6; round += 1) {
    for (let count = 0; count < 50; count += 1) {
      await put(store)
      await sendAck(store, retryIn(await claimOne(store), 3_600_000))
    }
    await pass(1_000)
  }
  expect(['retry', 'xstate.stop'].map((type) => path().filter((each) => each === type).length)).toEqual([300, 100])
  expect(observer.notice.mock.calls).toEqual([[expect.stringContaining('at most 200 unfinished jobs')]])
  expect(events.at(-1)).toMatchObject({ event: { type: 'xstate.stop', reason: observer.notice.mock.calls[0]?.[0] } })
  unsubscribe()
  calls.length = 0
  await pass(5_000)
  expect(calls).toEqual([])
})

test('says once that it shows a sample, in the log unless the observer takes notices', async () => {
  const { client, store, observer, pass, warnings } = await setUp()
  inspectJobs(client, { queue: 'default' }, observer)
  inspectJobs(client, { queue: 'default' }, observer.next)
  await pass(500)
  for (let round = 0; round < 3; round += 1) {
    for (let count = 0; count < 60; count += 1) {
      await put(store)
      await sendAck(store, dead(await claimOne(store)))
    }
    await pass(1_000)
  }
  expect(observer.notice.mock.calls).toEqual([[expect.stringContaining('a sample')]])
  expect(warnings).toMatchObject([{ code: 'INSPECTION_INCOMPLETE' }])
  expect(observer.error).not.toHaveBeenCalled()
})

test('reads no more of a long backlog than of a short one, and only reads', async () => {
  const { client, store, calls, observer, pass } = await setUp()
  inspectJobs(client, { queue: 'default' }, observer)
  await pass(500)
  for (const count of [200, 5_000]) {
    await store.call('job.enqueue', { jobs: Array.from({ length: count }, () => definition()) })
    await pass(1_000)
    calls.length = 0
    await pass(1_000)
    expect(calls).toEqual(['schedule.list', ...Array(5).fill('job.list')])
  }
})

test('polls less often when slow reads have used up the read budget', async () => {
  const { client, calls, observer, pass, delays } = await setUp()
  delays.set('job.list', 50)
  inspectJobs(client, { queue: 'default', poll: 10 }, observer)
  await pass(100_000)
  calls.length = 0
  await pass(100_000)
  // A poll reads the front of the queue, and then four lists at once. The budget is 5 % of the time.
  const busyMs = 2 * 50 * calls.filter((type) => type === 'schedule.list').length
  expect(busyMs).toBeGreaterThan(4_000)
  expect(busyMs).toBeLessThanOrEqual(5_100)
})

/** Completes the next jobs. */
async function finish(store: Backend, limit: number): Promise<void> {
  const acks = (await claim(store, { limit })).map((job) => complete(job))
  await store.call('job.ackAndClaim', { acks, claims: [], resend: false })
}

test.each([
  ['one batch that has partly run', 2_000, 0, 5],
  ['a short queue whose completed jobs exceed the sample', 0, 600, 6],
])('reads few pages of %s', async (_title, backlog, burst, pages) => {
  const { client, store, calls, observer, pass } = await setUp()
  const add = (length: number) => store.call('job.enqueue', { jobs: Array.from({ length }, () => definition()) })
  await add(600 + backlog)
  await finish(store, 600)
  inspectJobs(client, { queue: 'default' }, observer)
  await pass(500)
  await add(burst + 5)
  await finish(store, burst + 5)
  calls.length = 0
  await pass(1_000)
  expect(calls.filter((type) => type === 'job.list')).toHaveLength(pages)
})

test('does not slow down for the latency of a distant store', async () => {
  const { client, calls, observer, pass, delays } = await setUp()
  const latencyMs = 30
  delays
    .set('store.health', latencyMs)
    .set('schedule.list', latencyMs)
    .set('job.list', 3 * latencyMs)
  inspectJobs(client, { queue: 'default' }, observer)
  await pass(60_000)
  calls.length = 0
  await pass(50 * (1_000 + 6 * latencyMs))
  expect(calls.filter((type) => type === 'schedule.list')).toHaveLength(50)
})

test('reports an outage once, and then the transitions that it missed', async () => {
  const { client, store, faults, observer, path, pass } = await setUp()
  inspectJobs(client, { id: (await put(store)).id }, observer)
  await pass(500)
  faults.add('job.history')
  await sendAck(store, dead(await claimOne(store)))
  await pass(100_000)
  faults.clear()
  await pass(60_000)
  expect(path()).toEqual(['queue', 'claim', 'die'])
  expect(observer.error).toHaveBeenCalledOnce()
  expect(observer.complete).toHaveBeenCalledOnce()
})

test('reports a missing job and an inspector that throws, but not a closed client', async () => {
  const { client, store, world, observer, pass } = await setUp()
  await put(store)
  inspectJobs(client, { id: `default/${ulid()}` }, observer)
  await pass(5_000)
  inspectJobs(client, { queue: 'default' }, { ...observer, next: () => JSON.parse('') })
  inspectJobs(client, { queue: 'default' }, observer)
  await pass(5_000)
  await settledAt(world, client.close())
  await pass(5_000)
  expect(observer.error.mock.calls).toMatchObject([[{ code: 'JOB_NOT_FOUND' }], [{ name: 'SyntaxError' }]])
})

test('rejects invalid arguments', async () => {
  const { client, observer } = await setUp()
  for (const [options, message] of [
    [{}, /either id or queue/],
    [{ id: 'a', queue: 'a' }, /either id or queue/],
    [{ id: 'emails' }, /expected a job id/],
    [{ queue: 'a', poll: '1h' }, /10 to 10000 ms/],
    [{ queue: 'a', limit: 1 }, /unknown option/],
  ] as const)
    expect(() => inspectJobs(client, options, observer)).toThrow(message)
  expect(() => inspectJobs(client, { queue: 'a' }, {})).toThrow(/inspector\.inspect/)
})

test('the command sends the same messages as @statelyai/inspect', async () => {
  const { client, store, events, observer, pass } = await setUp()
  const { id } = await put(store)
  await sendAck(store, dead(await claimOne(store)))
  inspectJobs(client, { id }, observer)
  const expected: object[] = []
  inspectJobs(client, { id }, createInspector({ send: (message) => expected.push(message) }).inspect)
  await pass(500)
  await eventually(() => expected.length === 7, 'the messages')
  const parse = (message: object): unknown =>
    JSON.parse(JSON.stringify(message), (key, value) => {
      if (key === 'definition') return JSON.parse(value)
      return key === 'createdAt' ? typeof value : value
    })
  expect(events.map(toStatelyMessage).map(parse)).toEqual(expected.map(parse))
})

test('the diagram counts snoozes that the history omits as snoozes', async () => {
  const { store, pass } = await setUp()
  const { id } = await put(store)
  for (let count = 0; count < 70; count += 1) {
    await pass(1_000)
    await sendAck(store, { ...release(await claimOne(store)), kind: 'release', started: true, delayMs: 500 })
  }
  const drawn = transitionsOf(await stored(store, id), await history(store, id))
  expect(drawn.map(({ to, times }) => `${to} ${times}`)).toEqual([
    'queued 1',
    'running 70',
    'scheduled 70',
    'queued 69',
  ])
})
