/** Tests handlers with what a bare test lacks: an error tracker, a semaphore, or a callback that outlives its handler. */
import { defineJob, handle, handleBatch, handleEntity, inThread, retry } from 'holdfast'
import { describe, expect, it, onTestFinished } from 'vitest'
import { expectEventually } from '../../../support/expect-eventually.ts'
import run, { counter, quota } from '../../../support/handlers/steps/production.mjs'
import type { SuiteContext } from '../../../support/suites/harness.ts'
import { captureWarnings } from '../../../support/warnings.ts'

const MODULE = new URL('../../../support/handlers/steps/production.mjs', import.meta.url)
const plain = defineJob('plain', { retry: retry.none() })
const batched = defineJob('batched', { retry: retry.none() })
const flow = defineJob('flow', { workflow: true, retry: retry.none() })

/** Vitest's own listener would fail the run. */
function removeRejectionListeners(): void {
  const listeners = process.listeners('unhandledRejection')
  process.removeAllListeners('unhandledRejection')
  onTestFinished(() => {
    for (const listener of listeners) process.on('unhandledRejection', listener)
  })
}

export function productionSuite({ harness }: SuiteContext): void {
  async function start(place: 'inline' | 'thread' | 'process') {
    const { logger, withCode } = captureWarnings()
    const hf = await harness().connect({ logger })
    const handlers = [plain, flow].map((job) =>
      place === 'inline' ? handle(job, run) : inThread(job, MODULE, { isolation: place }),
    )
    const batch = { size: 1 }
    const ofBatches =
      place === 'inline' ? handleBatch(batched, run, batch) : inThread(batched, MODULE, { isolation: place, batch })
    const counting = handleEntity(counter, { add: (_, ctx) => ++ctx.state.count })
    await harness().worker(hf, { handlers: [...handlers, ofBatches, counting], concurrency: 1 })
    /** Returns the job's output, or the code of its failure. */
    const outcomeOf = async (input: object, definition = plain): Promise<unknown> => {
      const job = await hf.enqueue(definition, input)
      return job.result().catch(async () => (await hf.get(job.id))?.lastFailure?.code)
    }
    const mails = async (): Promise<unknown[]> => {
      const { jobs } = await hf.list({ queue: 'mail' })
      return Promise.all(jobs.map(async ({ id }) => (await hf.get(id))?.input))
    }
    const dropped = (): unknown[] => withCode('LATE_CALL_DROPPED').map(({ method }) => method)
    return { hf, outcomeOf, mails, dropped }
  }

  it.each(['inline', 'thread', 'process'] as const)(
    'stores a late enqueue and publish after a success (%s)',
    async (place) => {
      const { hf, outcomeOf, mails, dropped } = await start(place)
      for (const job of [plain, flow, batched]) await outcomeOf({ name: 'returns' }, job)
      for (const name of ['returnsFromStep', 'outrunsSleep']) await outcomeOf({ name }, flow)
      expect(await outcomeOf({ name: 'runsCallbacks' })).toBe('alive')
      expect(await mails()).toEqual(Array(5).fill('late'))
      expect(await hf.stream('orders').read()).toHaveLength(5)
      expect(dropped()).toEqual([])
    },
  )

  describe.each(['inline', 'thread'] as const)('%s', (place) => {
    // Guarantees: M21.
    it('fails a job that leaves a failed step behind, although a listener hears of the rejection', async () => {
      removeRejectionListeners()
      const { outcomeOf } = await start(place)
      for (const job of [plain, flow]) expect(await outcomeOf({ name: 'leavesFailedStep' }, job)).toBe('BAD_STEP')
    })

    it('suspends a take only if it directly follows steps and takes', async () => {
      const { hf, mails } = await start(place)
      await hf.pauseLimit(quota, { for: '1d' })
      const befores = ['caught', 'chained', 'race', 'step', 'steps', 'take', 'takes']
      for (const hasPermit of [false, true])
        for (const after of befores) {
          const job = await hf.enqueue(plain, { name: 'takes', after, hasPermit })
          await expectEventually(() => hf.get(job.id)).toMatchObject({ state: 'scheduled' })
        }
      // A take that cannot suspend throws a Snooze instead of such a long wait, so its `finally` block runs.
      expect((await mails()).sort()).toEqual(befores.map((after) => `released after ${after}`))
    })

    it('does not suspend a take if a permit was awaited in the callback of a step, or beside a step', async () => {
      const { hf, mails } = await start(place)
      await hf.pauseLimit(quota, { for: '1d' })
      const places = ['beside', 'catch', 'race']
      for (const each of places) await hf.enqueue(plain, { name: 'takesWithPermit', place: each })
      await expectEventually(async () => (await mails()).sort()).toEqual(places)
    })

    it('does not repeat the enqueue and publish of an earlier run in a late callback', async () => {
      const { hf, outcomeOf, mails, dropped } = await start(place)
      const job = await hf.enqueue(flow, { name: 'repeatsLate' })
      await expectEventually(() => hf.get(job.id)).toMatchObject({ state: 'scheduled' })
      await job.signal('go')
      await job.result()
      await outcomeOf({ name: 'runsCallbacks' })
      // The second run has made three calls of each kind, and the first run two of them.
      expect(await mails()).toHaveLength(3)
      expect(await hf.stream('orders').read()).toHaveLength(3)
      expect(dropped()).toEqual([])
    })

    it('publishes, sends and asks once, however often the code runs', async () => {
      const { hf } = await start(place)
      const job = await hf.enqueue(flow, { name: 'announces' })
      await expectEventually(() => hf.get(job.id)).toMatchObject({
        state: 'scheduled',
        waitingFor: [{ names: ['go'] }],
      })
      const before = await hf.stream('orders').read()
      await job.signal('go')
      const { places, deduplicated, count } = Object(await job.result())
      expect([deduplicated, count]).toEqual([true, 1])
      expect(places).toHaveLength(4)
      expect(places).toEqual(expect.arrayContaining(before.map(({ partition, offset }) => ({ partition, offset }))))
      const events = await hf.stream('orders').read()
      expect(events.map(({ key, type, value }) => `${key} ${type} ${JSON.stringify(value)}`).sort()).toEqual([
        'a placed {"id":1}',
        'a placed {"id":2}',
        'a placed {"id":2}',
        'a shipping null',
        'a try 1',
        'a try 2',
        'b placed {"id":2}',
      ])
    })

    it('drops and logs them after a failure, and for the loser of a race', async () => {
      const { hf, outcomeOf, mails, dropped } = await start(place)
      const names = ['throws', 'catchesStep', 'winsRace', 'outrunsStep']
      for (const name of names) await outcomeOf({ name }, flow)
      expect(await outcomeOf({ name: 'runsCallbacks' })).toBe('alive')
      await expectEventually(dropped).toEqual(names.flatMap(() => ['enqueue', 'publish']))
      expect([await mails(), await hf.stream('orders').read()]).toEqual([[], []])
    })

    it('survives and logs every other late call that fails', async () => {
      const { outcomeOf, dropped } = await start(place)
      for (const name of ['callsEverything', 'runsCallbacks', 'enqueuesNonsense']) await outcomeOf({ name })
      const methods = ['progress', 'emit', 'parents', 'tempDir', 'take', 'patched', 'enqueue', 'enqueue']
      await expectEventually(dropped).toEqual(methods)
      expect(await outcomeOf({ name: 'runsCallbacks' })).toBe('alive')
    })

    it('returns the first success of Promise.any over steps', async () => {
      const { outcomeOf } = await start(place)
      expect(await outcomeOf({ name: 'firstSuccess' }, flow)).toBe('b')
    })

    it('frees the places of a shared limiter inside the steps when one of them fails', async () => {
      const { outcomeOf } = await start(place)
      expect(await outcomeOf({ name: 'sharesLimiter', failsAt: 0 }, flow)).toBe('STEP_FAILED')
      expect(await outcomeOf({ name: 'sharesLimiter' }, flow)).toEqual([0, 1, 2])
    })

    it('keeps a branch beside a failed one still until the retry', async () => {
      const { hf, mails } = await start(place)
      const job = await hf.enqueue(flow, { name: 'abandonsBranch' }, { retry: retry.immediate(2) })
      await job.result()
      expect(await mails()).toEqual(['shipped'])
    })
  })
}
