/** Tests batch handlers with real workers. `test/api/worker/batches.test.ts` covers their timing in virtual time. */

import type { BatchJob, EnqueueOptions, Holdfast } from 'holdfast'
import { type BatchFunction, type BatchOptions, defineJob, handleBatch, PermanentError, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Reply } from '#dist/src/backends/protocol/index.js'
import { eventually, gate } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import { changeKeys, setPolicy } from '../../support/keys.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const item = defineJob<unknown>('item', { retry: retry.immediate(3) })

/** Enqueues jobs whose inputs count up from 0, and returns their ids. */
async function enqueue(hf: Holdfast, length: number, optionsOf: (input: number) => EnqueueOptions = () => ({})) {
  const requests = Array.from({ length }, (_, input) => ({ job: item, input, options: optionsOf(input) }))
  return (await hf.enqueueMany(requests)).map(({ id }) => id)
}

/** Returns a batch handler and the batches that it has received. */
function recorder(options: BatchOptions, run: BatchFunction = () => undefined) {
  const batches: (readonly BatchJob[])[] = []
  const record: BatchFunction = (jobs, ctx) => {
    batches.push(jobs)
    return run(jobs, ctx)
  }
  return { batches, sizes: () => batches.map(({ length }) => length), handlers: [handleBatch(item, record, options)] }
}

const completed = (hf: Holdfast, count: number) =>
  eventually(async (see) => see((await hf.stats()).counts.completed) === count, `${count} completed jobs`)

/**
 * Runs `work` between the first claim that returns jobs and its reply. The reply omits `waitedMs`, so that the whole
 * `maxWait` passes after `work`, however slow the machine is.
 */
function afterFirstClaim(backend: Backend, work: () => Promise<unknown>): Backend {
  let hasClaimed = false
  const call: Backend['call'] = async (type, request) => {
    const reply = await backend.call(type, request)
    const [result] = type === 'job.ackAndClaim' ? (reply as Reply<'job.ackAndClaim'>).claimResults : []
    if (hasClaimed || result === undefined || result.jobs.length === 0) return reply
    hasClaimed = true
    await work()
    return { ...reply, claimResults: [{ ...result, jobs: result.jobs.map(({ waitedMs: _, ...job }) => job) }] }
  }
  return over(backend, { call })
}

export function batchSuite({ harness }: SuiteContext): void {
  describe('batch handlers', () => {
    // Guarantees: B2.
    it('starts a full batch without waiting for maxWait', async () => {
      const hf = await harness().connect()
      await enqueue(hf, 250)
      const { sizes, handlers } = recorder({ size: 250, maxWait: '1h' })
      await harness().worker(hf, { handlers })
      await completed(hf, 250)
      expect(sizes()).toEqual([250])
    })

    // Guarantees: B2.
    it("starts a partial batch when its oldest job has waited for maxWait on the store's clock", async () => {
      const hf = await harness().connect()
      await enqueue(hf, 2)
      const { sizes, handlers } = recorder({ size: 10, maxWait: '10m' })
      const worker = await harness().worker(hf, { handlers })
      await eventually(async (see) => see((await hf.stats()).counts.running) === 2, 'two leased jobs')
      await worker.stop()
      expect(sizes()).toEqual([])
      await enqueue(hf, 1)
      await harness().advance(600_000)
      await harness().worker(hf, { handlers })
      await completed(hf, 3)
      expect(sizes()).toEqual([3])
    })

    it.each(['rate', 'ratePerKey'])('collects an overdue backlog that %s releases job by job', async (limit) => {
      const hf = await harness().connect()
      await hf.setPolicy('default', { [limit]: { limit: 50, per: '1s', burst: 1 } })
      await enqueue(hf, 3, () => ({ concurrencyKey: 'a' }))
      await harness().advance(600_000)
      const { sizes, handlers } = recorder({ size: 10, maxWait: '10m' })
      await harness().worker(hf, { handlers, concurrency: 1 })
      await completed(hf, 3)
      expect(sizes()).toEqual([3])
    })

    // Guarantees: B1.
    it('stores a result or a failure for each job, and retries only the job that failed', async () => {
      const hf = await harness().connect()
      const ids = await enqueue(hf, 4)
      const { sizes, handlers } = recorder({ size: 4 }, (jobs) => {
        for (const job of jobs) {
          if (job.input === 1) job.fail(new PermanentError('invalid'))
          else if (job.input === 2 && job.attempt === 1) job.fail(new Error('unavailable'))
          else job.complete(`output ${job.input}`)
        }
      })
      await hf.runUntilEmpty({ handlers })
      expect(await Promise.all(ids.map((id) => hf.get(id)))).toMatchObject([
        { state: 'completed', attempts: 1, output: 'output 0' },
        { state: 'dlq', attempts: 1 },
        { state: 'completed', attempts: 2, output: 'output 2' },
        { state: 'completed', attempts: 1, output: 'output 3' },
      ])
      expect(sizes()).toEqual([4, 1])
    })

    // Guarantees: B3.
    it.each([Error, PermanentError])('dead-letters only the poison job when a batch throws %o', async (Thrown) => {
      const hf = await harness().connect()
      const ids = await enqueue(hf, 16)
      const { handlers } = recorder({ size: 16 }, (jobs) => {
        if (jobs.some(({ input }) => input === 5)) throw new Thrown('poison')
      })
      await hf.runUntilEmpty({ handlers })
      expect((await hf.stats()).counts).toMatchObject({ completed: 15, dlq: 1 })
      expect(await hf.get(ids[5] as string)).toMatchObject({ state: 'dlq' })
    })

    // Guarantees: B4.
    it.each([false, true])('gives each batch one key with byKey (fair: %s)', async (fair) => {
      const hf = await harness().connect()
      await hf.setPolicy('default', { fair })
      await enqueue(hf, 15, (input) => ({ concurrencyKey: ['a', 'b'][input % 3] ?? null }))
      const { batches, handlers } = recorder({ size: 5, maxWait: '1h', byKey: true })
      await harness().worker(hf, { handlers })
      await completed(hf, 15)
      const keys = batches.map((jobs) => jobs.map(({ concurrencyKey }) => concurrencyKey ?? '-').join(''))
      expect(keys.sort()).toEqual(['-----', 'aaaaa', 'bbbbb'])
    })

    // Guarantees: B8.
    it('wakes an idle worker for the batches that a small worker cannot start', async () => {
      const hf = await harness().connect()
      await enqueue(hf, 12, (input) => ({ concurrencyKey: `k${input}` }))
      const finish = gate()
      const options = { size: 50, byKey: true, maxWait: 500 }
      const small = recorder(options, () => finish.passed)
      await harness().worker(hf, { handlers: small.handlers, concurrency: 1, poll: '1h' })
      await eventually(async () => small.batches.length === 1, 'the first batch')
      await harness().worker(hf, { handlers: recorder(options).handlers, concurrency: 20, poll: '1h' })
      await completed(hf, 11).finally(finish.open)
    })

    // Guarantees: B7.
    it.each([
      ['queue', []],
      ['key', ['b']],
    ])('releases the waiting jobs of a %s that another process has paused', async (scope, startedKeys) => {
      const raw = await harness().raw()
      const setPaused = (paused: boolean) =>
        scope === 'key' ? changeKeys(raw, { key: 'a', paused }) : setPolicy(raw, { paused })
      const isPaused = gate()
      const pause = () => setPaused(true).then(() => isPaused.open())
      const hf = await harness().connect({ wrap: (backend) => afterFirstClaim(backend, pause) })
      await enqueue(hf, 2, (input) => ({ concurrencyKey: input === 0 ? 'a' : 'b' }))
      const { batches, handlers } = recorder({ size: 10, maxWait: 150 })
      await harness().worker(hf, { handlers })
      await isPaused.passed
      await eventually(async (see) => see((await hf.stats()).counts.running) === 0, 'no leased job')
      expect(batches.flat().map(({ concurrencyKey }) => concurrencyKey)).toEqual(startedKeys)
      await setPaused(false)
      await completed(hf, 2)
      expect(batches.flat().map(({ attempt }) => attempt)).toEqual([1, 1])
    })

    // Guarantees: B5.
    it("counts each job of a batch against the queue's maxInFlight", async () => {
      const hf = await harness().connect()
      await hf.setPolicy('default', { maxInFlight: 5 })
      await enqueue(hf, 15)
      const running: number[] = []
      const { sizes, handlers } = recorder({ size: 100 }, async () => {
        running.push((await hf.stats()).counts.running)
      })
      await harness().worker(hf, { handlers })
      await completed(hf, 15)
      expect([sizes()[0], Math.max(...running)]).toEqual([5, 5])
    })
  })
}
