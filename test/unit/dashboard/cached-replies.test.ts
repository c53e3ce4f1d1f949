/** Tests in virtual time that the dashboard's replies are true, although most of them come from caches. */
import { defineJob, handle, PermanentError } from 'holdfast'
import { expect, test } from 'vitest'
import type { QueueDetail, QueueKeys, Queues, Workers } from '#dist/src/admin/api.js'
import type { Jobs } from '#dist/src/admin/job-api.js'
import { timeToDrain } from '../../../src/dashboard/ui/queue-state.ts'
import * as protocol from '../../support/protocol.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const send = defineJob('send', { queue: 'mail' })

function scene() {
  const state = { isDown: false }
  const {
    world,
    process,
    store,
    client: hf,
  } = virtualClient((store) => ({
    call: (type, request) => (state.isDown ? Promise.reject(new Error('unavailable')) : store.call(type, request)),
  }))
  const finish = <T>(work: Promise<T>) => settledAt(world, work, 3_600_000).then(() => work)
  const handler = hf.dashboard({ authorize: () => 'act' })
  const request = async (path: string) => (await handler(new Request(`http://localhost/api/${path}`))).json()
  const sleep = (ms: number) => new Promise<void>((resolve) => process.set(resolve, ms))
  return {
    hf,
    store,
    state,
    finish,
    sleep,
    // The first request loads the server's code, which takes real time.
    loaded: request('session'),
    get: <Reply>(path: string) => finish(request(path) as Promise<Reply>),
    wait: (ms: number) => finish(sleep(ms)),
    enqueue: (count: number) => finish(hf.enqueueMany(Array(count).fill({ job: send, input: null }))),
  }
}

test('every age includes the age of the cache', async () => {
  const { hf, store, state, loaded, finish, get, wait } = scene()
  await loaded
  await finish(hf.enqueue(send, null, { concurrencyKey: 'acme' }))
  await finish(protocol.announce(store, [protocol.heartbeatOf('worker-a', { queues: ['mail'] })]))
  const readAges = async () => [
    (await get<Workers>('workers')).workers[0]?.lastBeatMs,
    (await get<Queues>('queues')).queues[0]?.oldestReadyMs,
  ]
  await readAges()
  await get('queues/mail/keys')
  await wait(1_500)
  expect(await readAges()).toEqual([1_500, 1_500])
  expect((await get<QueueKeys>('queues/mail/keys')).keys[0]?.oldestReadyMs).toBe(1_500)
  expect((await get<QueueDetail>('queues/mail')).workers[0]?.lastBeatMs).toBe(1_500)
  state.isDown = true
  await wait(65_000)
  for (const ageMs of await readAges()) expect(ageMs).toBeGreaterThan(65_000)
})

test('a shared page of jobs says when it was read', async () => {
  const { loaded, enqueue, get, wait } = scene()
  await loaded
  await enqueue(2)
  const first = await get<Jobs>('jobs?state=queued&watched')
  await wait(1_000)
  await enqueue(5)
  expect(await get<Jobs>('jobs?state=queued&watched')).toMatchObject({ jobs: first.jobs, readAt: first.nowMs })
})

test('a backlog above the rest of a daily quota has no short time to drain, and is blamed on the limit', async () => {
  const { hf, loaded, finish, sleep, enqueue, get, wait } = scene()
  await loaded
  await finish(hf.setPolicy('mail', { rate: { limit: 200, per: '1d' } }))
  await enqueue(250)
  const worker = await finish(hf.worker({ handlers: [handle(send, () => sleep(1_000))], concurrency: 1 }))
  const watch = async (rounds: number, arriving: number): Promise<QueueDetail> => {
    for (let round = 0; round < rounds; round += 1) {
      await enqueue(arriving)
      await get('queues/mail')
      await wait(10_000)
    }
    return get<QueueDetail>('queues/mail')
  }
  const { queue } = await watch(12, 0)
  expect(queue.doneInMs).toBeNull()
  expect(timeToDrain(queue)).toMatch(/^rate limit, \d+ starts left$/)
  const growing = (await watch(36, 10)).verdicts.find(({ kind }) => kind === 'growing')
  expect(growing?.text).toContain('the queue is at its rate limit of 200 per')
  expect(growing?.advice).not.toContain('slower')
  await finish(worker.stop())
})

test('a wait for a signal keeps its own timeout beside a shorter sleep', async () => {
  const { hf, finish, wait } = scene()
  const { id } = await finish(hf.enqueue(send, null))
  const waitForBoth = handle(send, (_, ctx) =>
    Promise.all([ctx.waitFor('approved', { timeout: '3d' }), ctx.sleep('nap', '1h')]),
  )
  const worker = await finish(hf.worker({ handlers: [waitForBoth] }))
  await wait(5_000)
  const { summary = '', steps } = (await finish(hf.explain(id))) ?? {}
  const until = new Date(steps?.waits.find(({ signal }) => signal === 'approved')?.until ?? 0).toISOString()
  expect(summary).toContain(`until ${until.slice(0, 19)}Z at the latest; the sleep 'nap' ends first`)
  await finish(worker.stop())
})

test('the overview reports no failures once the dead letters have been redriven and have completed', async () => {
  const { hf, loaded, finish, enqueue, get, wait } = scene()
  await loaded
  await enqueue(12)
  const fail = handle(send, () => Promise.reject(new PermanentError('the provider is down')))
  const broken = await finish(hf.worker({ handlers: [fail] }))
  await wait(15_000)
  await finish(broken.stop())
  const kinds = async () => (await get<Queues>('queues')).verdicts.map(({ kind }) => kind)
  expect(await kinds()).toContain('failing')
  await finish(hf.redrive({ queue: 'mail' }))
  const repaired = await finish(hf.worker({ handlers: [handle(send, () => {})] }))
  await wait(20_000)
  expect(await kinds()).not.toContain('failing')
  await finish(repaired.stop())
})
