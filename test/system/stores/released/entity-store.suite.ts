/** The sequences, entities and machines that `entity-scene.mjs` left unfinished read the same, and finish exactly once. */
import * as holdfast from 'holdfast'
import * as machines from 'holdfast/xstate'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { ACCOUNT_OPTIONS, CLIENT_OPTIONS, entityApp, readEntities } from '../../../released/entity-app.mjs'
import { silent } from '../../../support/silent.ts'
import { sceneSuite } from './fixture.ts'
import { byQueue } from './move.ts'
import type { ReleasedStore } from './store.ts'

interface Saved {
  readonly suspended: string
  readonly read: { readonly jobs: holdfast.JobDetail[] }
}

export const describeEntities = sceneSuite<Saved>('entities', (fixture, { suspended, read }) => {
  const effects: string[] = []
  const app = entityApp(holdfast, machines, effects, () => {})
  let store: ReleasedStore
  let hf: holdfast.Holdfast

  beforeAll(async () => {
    store = fixture.source()
    hf = await holdfast.connect(store.url, { ...CLIENT_OPTIONS, logger: silent })
  })
  beforeEach(() => {
    effects.length = 0
  })
  afterAll(() => hf?.close())

  const work = (queue: string) => hf.runUntilEmpty({ handlers: app.handlers, queues: [queue], concurrency: 4 })
  const account = (key: string) => hf.entity(app.account, key)
  const order = (key: string) => machines.durableActor(hf, app.order, key)
  const effectsOf = (sequence: string) => effects.filter((effect) => effect.startsWith(sequence))
  const scheduledIn = async (queue: string) => (await hf.list({ queue, state: 'scheduled' })).jobs

  test('jobs, states and snapshots read the same as in that release', async () => {
    const now = await readEntities(hf, machines, app)
    // On PostgreSQL, this job was committed after the release had read the store.
    const jobs = now.jobs.filter(
      ({ input }: holdfast.JobDetail) => fixture.name !== 'postgres' || input !== 'committed 1',
    )
    expect({ ...now, jobs }).toMatchObject(read)
  })

  test('a newer definition migrates a state from its stored version', async () => {
    const migrate = (state: unknown, fromVersion: number) => ({ state, fromVersion })
    const newer = holdfast.defineEntity<unknown>('account', { ...ACCOUNT_OPTIONS, version: 3, migrate })
    expect(await hf.entity(newer, 'payer').state()).toEqual({
      state: { openedAt: new Date(0), balance: 100n, entries: [100] },
      fromVersion: 2,
    })
  })

  test('maintenance recovers the interrupted job, message and promise', async () => {
    expect(await hf.maintain()).toMatchObject({ reaped: 3 })
  })

  if (fixture.route.length > 0)
    test('the recovered store reads the same after the move', async () => {
      const readSorted = async () => {
        const now = await readEntities(hf, machines, app)
        return { ...now, jobs: byQueue<holdfast.JobDetail>(now.jobs, (job) => job) }
      }
      const before = await readSorted()
      await hf.close()
      store = await fixture.move(CLIENT_OPTIONS.namespace)
      hf = await holdfast.connect(store.url, { ...CLIENT_OPTIONS, logger: silent })
      expect(await readSorted()).toStrictEqual(before)
    })

  test('each sequence continues in order, and a new job joins at its end', async () => {
    const sequences = ['running', 'retrying', 'suspended']
    for (const sequence of sequences)
      await hf.enqueue('transfer', `${sequence} 4`, { queue: 'transfers', sequence, priority: 4 })
    await work('transfers')
    expect(effectsOf('committed')).toEqual(['committed 1'])
    expect(effectsOf('suspended')).toEqual([])
    await hf.signal(suspended, 'go', null)
    await work('transfers')
    for (const sequence of sequences)
      expect(effectsOf(sequence)).toEqual([1, 2, 3, 4].map((number) => `${sequence} ${number}`))
  })

  test('an interrupted message changes the state and sends once, before the next message', async () => {
    expect(await account('payer').send('deposit', 100, { idempotencyKey: 'opening' })).toMatchObject({
      deduplicated: true,
    })
    await work('accounts')
    expect(await account('payer').state()).toEqual({ openedAt: new Date(0), balance: 75n, entries: [100, -30, 5] })
    expect(await account('payee').state()).toMatchObject({ entries: [30] })
    expect(effects).toEqual([])
  })

  test('a due timer fires once, and pending timers can be replaced and cleared', async () => {
    expect(await account('saver').state()).toMatchObject({ entries: [2] })
    expect(await scheduledIn('accounts')).toHaveLength(2)
    await account('saver').send('plan', { name: 'bonus', due: new Date(0), amount: 32 })
    await account('saver').send('unplan', 'fee')
    await work('accounts')
    expect(await account('saver').state()).toMatchObject({ entries: [2, 32] })
    expect(await scheduledIn('accounts')).toEqual([])
  })

  test('a pending deletion and an idle period delete their entities', async () => {
    await work('sessions')
    expect((await hf.entities(app.session)).keys).toEqual([])
    expect((await hf.entities(app.account)).keys).toEqual(['payee', 'payer', 'saver'])
  })

  test('a due `after` fires once, and an interrupted promise runs again', async () => {
    await work('orders')
    expect(effects.toSorted()).toEqual(['charge 6', 'expire 1'])
    expect(await order('expiring').getSnapshot()).toMatchObject({ value: 'expired' })
    expect(await order('paying').getSnapshot()).toMatchObject({ value: 'done', context: { result: 'charge 6' } })
  })

  test('a child machine continues from its stored context', async () => {
    expect(await order('reviewing').getSnapshot()).toMatchObject({
      value: 'done',
      context: { result: ['ada', 'bob'] },
    })
  })

  test('an invoked job reports to its machine, unless the machine has left the state', async () => {
    await order('recalled').send({ type: 'CANCEL' })
    for (const queue of ['orders', 'shipments', 'orders']) await work(queue)
    expect(effects).toEqual(['ship 3'])
    expect(await order('shipping').getSnapshot()).toMatchObject({ value: 'done', context: { result: 'ship 3' } })
  })

  test('leaving a state cancels its pending `after`', async () => {
    expect(await scheduledIn('orders')).toHaveLength(1)
    await order('held').send({ type: 'CANCEL' })
    await work('orders')
    expect(await order('held').getSnapshot()).toMatchObject({ value: 'cancelled' })
    expect(await scheduledIn('orders')).toEqual([])
  })

  test('no job is left unfinished, and the store is consistent', async () => {
    const { jobs } = await hf.list({ limit: 200 })
    expect(new Set(jobs.map(({ state }) => state))).toEqual(new Set(['completed', 'cancelled']))
    expect(await store.miscounts([CLIENT_OPTIONS.namespace])).toEqual([])
  })
})
