/** The events, limits, chats and archived jobs of `event-scene.mjs` read the same, and the work continues. */
import * as holdfast from 'holdfast'
import * as agents from 'holdfast/ai'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { changeArchive } from '#dist/src/client/archive-admin.js'
import { CLIENT_OPTIONS, eventApp, readEvents, scheduleList } from '../../../released/event-app.mjs'
import { silent } from '../../../support/silent.ts'
import { sceneSuite } from './fixture.ts'
import type { ReleasedStore } from './store.ts'

type Name =
  | `${'first' | 'second'} call`
  | 'subscriber'
  | 'other subscriber'
  | 'dead shipment'
  | `finished ${'first' | 'last'}`
  | `${'completed' | 'failed'} record`

interface Saved {
  readonly ids: Record<Name, string>
  readonly eventId: string
  readonly stepKey: string
  readonly read: { readonly jobs: object }
}

export const describeEvents = sceneSuite<Saved>('events', (fixture, { ids, eventId, stepKey, read }) => {
  const effects: string[] = []
  const app = eventApp({ ...holdfast, ...agents }, effects, false)
  let store: ReleasedStore
  let hf: holdfast.Holdfast

  beforeAll(async () => {
    store = await fixture.move(CLIENT_OPTIONS.namespace)
    hf = await holdfast.connect(store.url, { ...CLIENT_OPTIONS, logger: silent })
  })
  beforeEach(() => {
    effects.length = 0
  })
  afterAll(() => hf?.close())

  const work = (queue: string) => hf.runUntilEmpty({ handlers: app.handlers, queues: [queue], concurrency: 1 })
  const resultOf = (id: string) => hf.result(id, { timeout: 0 })
  const messagesOf = async (chat: string) => (await app.history(hf, chat).read()).messages

  test('jobs, chats, schedules and limits read the same as in that release', async () => {
    expect(await readEvents(hf, app, ids)).toMatchObject(read)
  })

  if (fixture.name === 'redis' && fixture.route.length === 0)
    test('archived jobs read the same after they were moved out of the archive', async () => {
      expect(await changeArchive(hf)).toMatchObject({ state: 'on' })
      expect(await changeArchive(hf, 'off')).toMatchObject({ moved: 2, bytes: 0 })
      expect(await readEvents(hf, app, ids)).toMatchObject(read)
    })

  test('finished jobs keep their idempotency keys, and can be replayed', async () => {
    const again = await hf.enqueue('record', 'again', { queue: 'records', idempotencyKey: 'completed' })
    expect(again).toMatchObject({ id: ids['completed record'], deduplicated: true })
    const replay = await hf.replay(ids['failed record'], { resume: false })
    await work('records')
    expect(await hf.get(replay.id)).toMatchObject({ state: 'dlq', input: 'failed'.padEnd(300, '.') })
  })

  test('jobs that wait for a limit resume after their stored steps, and count against it', async () => {
    await work('calls')
    expect(effects.toSorted()).toEqual(['call first', 'call second'])
    expect(await hf.get(ids['second call'])).toMatchObject({ state: 'completed', attempts: 1 })
    await expect(hf.take(app.api, { cost: 2, timeout: 0 })).rejects.toMatchObject({ code: 'LIMIT_TIMEOUT' })
  })

  test('a key of a limit stays paused after maintenance, until it is resumed', async () => {
    const take = () => hf.take(app.api, { key: 'paused', timeout: 0 })
    await hf.maintain()
    await expect(take()).rejects.toMatchObject({ code: 'LIMIT_TIMEOUT' })
    await hf.resumeLimit(app.api, { key: 'paused' })
    await take()
  })

  test('a retained event keeps its value, and an expired event is gone', async () => {
    expect(await hf.sendEvent(app.paid, 'sent', 'again')).toEqual({ id: eventId, deduplicated: true })
    const order = await hf.enqueue('order', 'sent', { queue: 'orders' })
    const visit = await hf.enqueue('visit', 'expired', { queue: 'orders' })
    await work('orders')
    expect([await resultOf(order.id), await resultOf(visit.id)]).toEqual([{ at: new Date(0) }, false])
  })

  test('a new event resumes every subscriber', async () => {
    await hf.sendEvent(app.paid, 'unsent', 42)
    await work('orders')
    expect([await resultOf(ids.subscriber), await resultOf(ids['other subscriber'])]).toEqual([42, 42])
  })

  test('a bulk replay keeps the keys of its steps, and receives the signal of its dead letter', async () => {
    await work('shipments')
    expect(effects).toEqual([stepKey])
    const { jobs } = await hf.list({ queue: 'shipments', state: 'completed' })
    expect(jobs).toMatchObject([{ replayOf: ids['dead shipment'] }])
    expect(await Promise.all(jobs.map(({ id }) => resultOf(id)))).toEqual(['Main Street'])
    await hf.maintain()
    expect(await hf.stats('shipments')).toMatchObject({ counts: { dlq: 1 }, replayed: 1 })
  })

  test("a pending change of a chat's history applies once", async () => {
    await work('chats')
    expect(await messagesOf('edited')).toMatchObject([{ id: 'imported edited' }, { id: 'kept' }, { id: 'pending' }])
    expect((await hf.list({ queue: 'chats', state: 'queued' })).jobs).toEqual([])
  })

  test('a chat runs its tool once the server approves the stored request', async () => {
    const [{ jobId, id }] = (await app.history(hf, 'approval').read()).approvals
    expect(await agents.answerApproval(hf, jobId, { id, approved: true })).toBe('delivered')
    await work('chats')
    expect(effects).toEqual(['refund 7', 'answer refund'])
    expect(JSON.stringify((await messagesOf('approval')).at(-1))).toContain('Result: refund 7')
  })

  test('a new list of schedules replaces the stored list', async () => {
    await hf.syncSchedules('app:', scheduleList('kept', 'new'))
    expect((await hf.schedules()).map(({ id }) => id)).toEqual(['app:kept', 'app:new'])
  })

  test('a retention count retains the job that finished last, and the store is consistent', async () => {
    const retention = { queues: { ranked: { completed: { count: 1 } } } }
    const limited = await holdfast.connect(store.url, { ...CLIENT_OPTIONS, retention, logger: silent })
    onTestFinished(() => limited.close())
    // A count applies only to the queues that its client serves.
    await limited.runUntilEmpty({ handlers: app.handlers, queues: ['ranked'] })
    await limited.maintain()
    expect((await hf.list({ queue: 'ranked' })).jobs).toMatchObject([{ id: ids['finished last'] }])
    expect(await store.miscounts([CLIENT_OPTIONS.namespace])).toEqual([])
  })
})
