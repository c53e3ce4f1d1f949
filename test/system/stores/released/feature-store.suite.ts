/** The unfinished work that `feature-scene.mjs` stored through an earlier release reads the same and finishes. */
import * as holdfast from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { CLIENT_OPTIONS, featureHandlers, KEYRING, LONG, readFeatures } from '../../../released/feature-app.mjs'
import { failureOf } from '../../../support/failure-of.ts'
import { silent } from '../../../support/silent.ts'
import { sceneSuite } from './fixture.ts'
import { byQueue } from './move.ts'
import type { ReleasedStore } from './store.ts'

type Name =
  | 'unique'
  | 'throttled'
  | 'debounced'
  | 'debounce started'
  | 'follow-up'
  | 'to cancel'
  | 'caller'
  | 'caller to cancel'
  | 'live'
  | `encrypted ${'completed' | 'suspended' | 'queued'}`

interface Read {
  readonly policies: readonly holdfast.QueuePolicy[]
}

export const describeFeatures = sceneSuite<{ ids: Record<Name, string>; read: Read }>(
  'features',
  (fixture, { ids, read }) => {
    let effects: string[]
    let store: ReleasedStore
    let hf: holdfast.Holdfast

    beforeAll(async () => {
      store = await fixture.move(CLIENT_OPTIONS.namespace)
      hf = await holdfast.connect(store.url, { ...CLIENT_OPTIONS, codec: encryption(KEYRING), logger: silent })
    })
    beforeEach(() => {
      effects = []
    })
    afterAll(() => hf?.close())

    const work = (queue = 'default') =>
      hf.runUntilEmpty({ handlers: featureHandlers(holdfast, effects), queues: [queue], concurrency: 1 })
    const resultOf = (id: string) => hf.result(id, { timeout: 0 })
    const subJobsOf = async (id: string) => (await hf.subJobs(id)).flatMap((call) => call.ids)
    const emittedBy = async (id: string) =>
      (await hf.liveOutput(id)).entries.map(({ attempt, value }) => [attempt, value])

    test('jobs, policies and keys read the same as in that release', async () => {
      const comparable = (all: Read): Read =>
        fixture.route.length === 0 ? all : { ...all, policies: byQueue(all.policies, (policy) => policy) }
      expect(comparable(await readFeatures(hf, ids))).toMatchObject(comparable(read))
    })

    test('unique and debounced jobs hold their keys until they finish', async () => {
      const again = [
        await hf.enqueue('task', 'duplicate', { unique: 'account' }),
        await hf.enqueue('task', 'duplicate', { unique: { key: 'period', for: LONG } }),
        await hf.enqueue('reindex', 'latest', { debounce: { key: 'busy', wait: 0 } }),
      ]
      expect(again.map(({ id }) => id)).toEqual([ids.unique, ids.throttled, ids['follow-up']])
      expect(await hf.findByKey('reindex', 'idle')).toMatchObject([{ id: ids.debounced }])
      await work()
      expect(effects.splice(0).toSorted()).toEqual(['reindex final', 'task unique'])
      await hf.signal(ids['debounce started'], 'go', null)
      await work()
      expect(effects).toEqual(['reindex started', 'reindex latest'])
      expect(await hf.findByKey('task', 'account')).toEqual([])
    })

    test('a fair queue applies the weights, rate limits and pauses of its keys', async () => {
      await work('tenants')
      const order = effects.splice(0)
      expect(order.filter((effect) => effect === 'task limited')).toHaveLength(1)
      const others = order.filter((effect) => effect !== 'task limited')
      const round = ['task large', 'task large', 'task small']
      const rounds = [others.slice(0, 3), others.slice(3, 6), others.slice(6)]
      expect(rounds.map((each) => each.toSorted())).toEqual([round, round, ['task large', 'task large']])
      await hf.resume('tenants', { key: 'paused' })
      await hf.setKeyPolicy('tenants', 'limited', null)
      await work('tenants')
      expect(effects.toSorted()).toEqual(['task limited', 'task paused'])
    })

    test('each failure hook runs once, including a hook that was pending', async () => {
      await hf.setPolicy('hooks', { enqueueRate: null })
      await hf.cancel(ids['to cancel'])
      await hf.maintain()
      await work('hooks')
      expect(effects.toSorted()).toEqual([
        'undo cancelled: CANCELLED',
        'undo enqueued: PERMANENT_ERROR',
        'undo failed: PERMANENT_ERROR',
        'undo pending: PERMANENT_ERROR',
      ])
    })

    test('a caller resumes with the outputs of its sub-jobs, and a cancelled caller cancels its sub-jobs', async () => {
      await hf.cancel(ids['caller to cancel'])
      const [, slow = ''] = await subJobsOf(ids.caller)
      await hf.signal(slow, 'go', null)
      await work()
      expect(await resultOf(ids.caller)).toEqual(['first', 'slow', 'last'])
      expect(effects).toEqual(['segment slow', 'segment last'])
      const abandoned = await Promise.all((await subJobsOf(ids['caller to cancel'])).map((id) => hf.get(id)))
      expect(abandoned).toMatchObject([{ state: 'cancelled' }, { state: 'cancelled' }])
    })

    test('live output continues after its stored values without repeating them', async () => {
      await hf.signal(ids.live, 'go', 'the end')
      await hf.signal(ids.live, 'note', 'a note')
      await work()
      expect(await resultOf(ids.live)).toEqual(['plain', 'a note'])
      expect(await emittedBy(ids.live)).toEqual(['plain', { at: new Date(0) }, 'the end'].map((value) => [1, value]))
    })

    test('encrypted jobs finish with their key, and are unreadable without it', async () => {
      const keyless = await holdfast.connect(store.url, { ...CLIENT_OPTIONS, logger: silent })
      const failure = await failureOf(keyless.result(ids['encrypted completed'])).finally(() => keyless.close())
      expect(failure).toMatchObject({ code: 'VALUE_UNREADABLE' })
      const suspended = ids['encrypted suspended']
      await hf.signal(suspended, 'go', 'the end')
      await work('secrets')
      const outputs = await Promise.all([ids['encrypted completed'], ids['encrypted queued'], suspended].map(resultOf))
      expect(outputs).toEqual(['secret output', 'secret input', ['secret draft', 'secret note']])
      expect(effects).toEqual(['task secret input'])
      expect(await emittedBy(suspended)).toEqual(
        ['secret draft', { at: new Date(0) }, 'the end'].map((value) => [1, value]),
      )
    })

    test('no job is left unfinished, and the store is consistent', async () => {
      const { jobs } = await hf.list({ limit: 100 })
      expect(new Set(jobs.map(({ state }) => state))).toEqual(new Set(['completed', 'dlq', 'cancelled']))
      expect(await store.miscounts()).toEqual([])
      expect(await store.refusals()).toEqual([])
    })
  },
)
