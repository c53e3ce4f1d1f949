/** Tests that promises which use up a concurrency limit do not hold back the events of machines. */
import { defineJob, type Holdfast, handle, inThread } from 'holdfast'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { describe, expect, it } from 'vitest'
import { fromPromise } from 'xstate'
import { HOUR } from '../../support/deduplication.ts'
import { ERRAND_MODULE, errand, hangingTask, logWhenIdle, startErrand, taskIn } from '../../support/errand.ts'
import { eventually, gate, within } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const keyed = defineMachine('errand', errand.machine, { concurrencyKey: () => 'tenant' })
const plain = defineJob<null>('plain', { concurrencyKey: () => 'tenant' })
const handlers = [handleMachine(keyed)]

const WORKERS = {
  'the only slot': { handlers, concurrency: 1 },
  "the handler's concurrency": { handlers: [handleMachine(keyed, {}, { concurrency: 1 })] },
  'a resource': { handlers: [handleMachine(keyed, {}, { needs: { cpu: 2 } })], resources: { cpu: 3 } },
  'the only thread': { handlers: [inThread(errand, ERRAND_MODULE)], concurrency: 1 },
}

const POLICIES = {
  maxInFlight: (hf: Holdfast) => hf.setPolicy('default', { maxInFlight: 1 }),
  maxPerKey: (hf: Holdfast) => hf.setPolicy('default', { maxPerKey: 1 }),
  'maxPerKey in a fair queue': (hf: Holdfast) => hf.setPolicy('default', { maxPerKey: 1, fair: true }),
  "its key's own limit": (hf: Holdfast) => hf.setKeyPolicy('default', 'tenant', { maxInFlight: 1 }),
}

export function eventSlotSuite({ harness }: SuiteContext): void {
  describe('the event slot', () => {
    it.each(Object.entries(WORKERS))('cancels a promise that holds %s', async (_, options) => {
      const hf = await harness().connect()
      await harness().worker(hf, options)
      const hanging = await startErrand(hf, 'hang')
      await hangingTask(hf)
      const surplus = await startErrand(hf, 'reject', 'surplus')
      await taskIn(hf, 'scheduled')
      await hanging.send({ type: 'STOP' })
      await taskIn(hf, 'cancelled')
      expect(await logWhenIdle(surplus)).toEqual(['DECLINED'])
    })

    it.each(Object.entries(POLICIES))('runs only events beyond %s, on two workers', async (_, setLimit) => {
      const hf = await harness().connect()
      await setLimit(hf)
      const options = { handlers: [...handlers, handle(plain, () => {})] }
      await Promise.all([harness().worker(hf, options), harness().worker(await harness().connect(), options)])
      const hanging = await startErrand(hf, 'hang', 'k', keyed)
      await hangingTask(hf)
      const { id } = await hf.enqueue(plain, null)
      const surplus = await startErrand(hf, 'reject', 'surplus', keyed)
      await taskIn(hf, 'scheduled')
      expect((await hf.get(id))?.state).toBe('queued')
      await hanging.send({ type: 'STOP' })
      await taskIn(hf, 'cancelled')
      expect(await logWhenIdle(surplus)).toEqual(['DECLINED'])
      await eventually(async (see) => see((await hf.get(id))?.state) === 'completed', 'the plain job')
    })

    it('fires timers, and skips a paused key', async () => {
      const hf = await harness().connect()
      const [waiting, paused] = [durableActor(hf, errand, 'waiting'), durableActor(hf, keyed, 'paused')]
      await waiting.start()
      await waiting.send({ type: 'WAIT' })
      await hf.runUntilEmpty({ handlers: [handleMachine(errand)] })
      await harness().advance(HOUR - 10_000)
      await hf.setPolicy('default', { maxInFlight: 1 })
      await hf.pause('default', { key: 'tenant' })
      await harness().worker(hf, { handlers: [handleMachine(errand)], lease: '1m' })
      await startErrand(hf, 'hang')
      const task = await hangingTask(hf)
      const { id } = await paused.start()
      await harness().advance(10_000)
      await within(
        waiting.waitFor((snapshot) => snapshot.matches('ended')),
        'the final state',
      )
      expect([(await hf.get(id))?.state, (await hf.get(task))?.state]).toEqual(['queued', 'running'])
      await hf.cancel(task)
    })

    it('starts postponed promises in order, without waiting for their delay', async () => {
      const hf = await harness().connect()
      const first = gate<void>()
      const started: string[] = []
      const work = fromPromise<void, { mode: string }>(async ({ input }) => {
        started.push(input.mode)
        await first.passed
      })
      const keys = ['a', 'b', 'c', 'd']
      for (const key of keys) await startErrand(hf, key, key)
      const run = hf.runUntilEmpty({ handlers: [handleMachine(errand, { actors: { work } })], concurrency: 1 })
      await eventually(
        async (see) => see((await hf.list({ state: 'scheduled' })).jobs.length) === 3,
        'postponed promises',
      )
      expect(started).toEqual(['a'])
      first.open()
      await run
      expect(started).toEqual(keys)
    })

    it('refuses a machine that needs a named device', async () => {
      const hf = await harness().connect()
      const options = { handlers: [handleMachine(errand, {}, { needs: { gpu: 1 } })], resources: { gpu: ['0'] } }
      await expect(harness().worker(hf, options)).rejects.toThrow("the machine 'errand' cannot need a named device")
    })
  })
}
