/** The work that `crash-scene.mjs` interrupted in an earlier release reads the same, and finishes exactly once. */
import * as holdfast from 'holdfast'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import {
  BULK,
  BULK_COMPLETED,
  CLIENT_OPTIONS,
  crashHandlers,
  openDatabase,
  readJobs,
} from '../../../released/crash-app.mjs'
import { silent } from '../../../support/silent.ts'
import { sceneSuite } from './fixture.ts'
import { byQueue } from './move.ts'
import type { ReleasedStore } from './store.ts'

export const describeCrash = sceneSuite<{ job: holdfast.JobDetail }[]>('crash', (fixture, saved) => {
  let store: ReleasedStore
  let hf: holdfast.Holdfast

  beforeAll(async () => {
    store = fixture.source()
    hf = await holdfast.connect(store.url, { ...CLIENT_OPTIONS, logger: silent })
  })
  afterAll(() => hf?.close())

  /** Runs the jobs of a queue, and returns their side effects. */
  async function work(queue: string, options: object = {}): Promise<unknown[]> {
    const effects: unknown[] = []
    const handlers = crashHandlers(holdfast, effects, () => {}, store.url.startsWith('redis'))
    await hf.runUntilEmpty({ handlers, queues: [queue], ...options })
    return effects
  }

  test('jobs and steps read the same as in that release', async () => {
    expect(await readJobs(hf)).toMatchObject(saved)
  })

  test('maintenance recovers every running job', async () => {
    expect(await hf.maintain()).toMatchObject({ reaped: saved.filter(({ job }) => job.state === 'running').length })
  })

  if (fixture.route.length > 0)
    test('the recovered store reads the same after the move', async () => {
      const readSorted = async () => byQueue<{ job: holdfast.JobDetail }>(await readJobs(hf), ({ job }) => job)
      const before = await readSorted()
      await hf.close()
      store = await fixture.move(CLIENT_OPTIONS.namespace)
      hf = await holdfast.connect(store.url, { ...CLIENT_OPTIONS, logger: silent })
      expect(await readSorted()).toStrictEqual(before)
    })

  test('only the unfinished jobs of a large claim run again', async () => {
    const unfinished = Array.from({ length: BULK }, (_, index) => index).slice(BULK_COMPLETED)
    expect((await work('bulk')).toSorted()).toEqual(unfinished.toSorted())
  })

  test('the jobs of a batch handler run again', async () => {
    expect((await work('batches')).toSorted()).toEqual(['a', 'b', 'c'])
  })

  test('a topic that was being repartitioned keeps its order', async () => {
    expect(await work('ledger')).toEqual(['first', 'second', 'third'])
  })

  test('a job keeps its committed steps and the winner of its race', async () => {
    const database = await openDatabase(store.url)
    onTestFinished(async () => void (await database?.close()))
    expect(await work('steps', { transaction: database?.transaction })).toEqual([])
    const { jobs } = await hf.list({ queue: 'steps' })
    expect(await Promise.all(jobs.map(({ id }) => hf.result(id, { timeout: 0 })))).toEqual([['booked', 'approved']])
  })

  test('jobs from steps, transactions and SQL run once', async () => {
    const expected = {
      redis: ['from a step'],
      sqlite: ['from a step', 'from a transaction'],
      postgres: ['from SQL', 'from a step', 'from a transaction'],
    }
    expect((await work('idle')).toSorted()).toEqual(expected[fixture.name])
  })

  test('postponed jobs run, and a job without a handler waits for one', async () => {
    expect((await work('postponed')).toSorted()).toEqual(['rate limited', 'snoozed', 'updated'])
    const handlers = [holdfast.handle(holdfast.defineJob('unhandled'), () => null)]
    expect(await hf.runUntilEmpty({ handlers, queues: ['postponed'] })).toBe(1)
  })

  if (fixture.name === 'postgres')
    test('a unique key that was locked when its job finished is free', async () => {
      await hf.enqueue('quick', 'next owner', { queue: 'unique', unique: 'locked' })
      expect(await work('unique')).toEqual(['next owner'])
    })

  test('a new consumer continues after the last acknowledged event', async () => {
    const values: unknown[] = []
    for await (const { value } of hf.stream('orders').each('billing')) if (values.push(value) === 3) break
    expect(values).toEqual([2, 3, 4])
  })

  test('every job has completed, and the store is consistent', async () => {
    const { jobs } = await hf.list({ limit: 100 })
    expect(new Set(jobs.map(({ state }) => state))).toEqual(new Set(['completed']))
    expect(await store.miscounts([CLIENT_OPTIONS.namespace])).toEqual([])
  })
})
