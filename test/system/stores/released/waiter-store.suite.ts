/** The waiting list and the replayed dead letters of `waiter-scene.mjs` read the same, and the work continues. */
import * as holdfast from 'holdfast'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { ACCOUNT, CLIENT_OPTIONS, readWaiters, waiterApp } from '../../../released/waiter-app.mjs'
import { silent } from '../../../support/silent.ts'
import { sceneSuite } from './fixture.ts'
import type { ReleasedStore } from './store.ts'

interface Saved {
  readonly ids: Record<'open', string>
  readonly read: object
}

export const describeWaiters = sceneSuite<Saved>('waiters', (fixture, { ids, read }) => {
  const effects: string[] = []
  const appWith = (quota: number) => waiterApp(holdfast, effects, { quota, isDown: false })
  let store: ReleasedStore
  let hf: holdfast.Holdfast

  beforeAll(async () => {
    store = await fixture.move(CLIENT_OPTIONS.namespace)
    hf = await holdfast.connect(store.url, { ...CLIENT_OPTIONS, logger: silent })
  })
  afterAll(() => hf?.close())

  /** Runs the jobs of a queue, and returns their side effects. */
  async function work(queue: string, { handlers } = appWith(1)): Promise<string[]> {
    await hf.runUntilEmpty({ handlers, queues: [queue], concurrency: 1 })
    return effects.splice(0)
  }

  test('waiters and replayed dead letters read the same as in that release', async () => {
    expect(read).toMatchObject({ waiting: 3, dead: 5, replayed: 4 })
    expect(await readWaiters(hf, appWith(1), ids)).toMatchObject(read)
  })

  test('a limit that is resumed and raised wakes its waiters by priority, and then by arrival', async () => {
    for (const [index, name] of ['urgent', 'first', 'second'].entries()) {
      const app = appWith(index + 1)
      await hf.resumeLimit(app.api, ACCOUNT)
      expect(await work('calls', app)).toEqual([name])
    }
    expect(await hf.limitUsage(appWith(3).api, ACCOUNT)).toMatchObject({ waiting: 0, windows: [{ used: 3 }] })
  })

  test('a bulk replay skips the replayed dead letters, and the store is consistent', async () => {
    expect((await hf.list({ queue: 'repairs', replayed: false })).jobs).toMatchObject([{ id: ids.open }])
    expect(await hf.replayMany({ queue: 'repairs' })).toMatchObject({ done: 1, skipped: 4 })
    expect((await work('repairs')).toSorted()).toEqual(['open', 'replayed', 'restarted'])
    expect(await hf.stats('repairs')).toMatchObject({ counts: { dlq: 5 }, replayed: 5 })
    expect(await store.miscounts([CLIENT_OPTIONS.namespace])).toEqual([])
  })
})
