/** The worker's definition supplies the timeout, the keys, the hooks and the codec, whoever has enqueued the job. */
import { once } from 'node:events'
import { setImmediate as nextTick } from 'node:timers/promises'
import { type Duration, defineJob, type HookInput, handle, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { plainValues } from '#dist/src/client/codec/plain-value-guard.js'
import { heartbeatOf } from '../../../support/protocol.ts'
import { keyed } from '../../../support/suites/codec/workload.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'
import { captureWarnings } from '../../../support/warnings.ts'

// Guarantees: J11.

const range = (length: number): number[] => Array.from({ length }, (_, index) => index)

export function timeoutSuite({ harness }: SuiteContext): void {
  const version = (timeout?: Duration) => defineJob('export', { timeout, retry: retry.none() })
  const hang = (_: unknown, { signal }: { signal: AbortSignal }) =>
    once(signal, 'abort').then(() => signal.throwIfAborted())
  const work = (_: unknown, { signal }: { signal: AbortSignal }) =>
    once(AbortSignal.timeout(5), 'abort').then(() => signal.throwIfAborted())

  describe('timeout', () => {
    it.each([
      ['1h', 3_600_000],
      [undefined, null],
    ] as const)('a deploy with the timeout %s rescues the backlog and the dead letters', async (timeout, timeoutMs) => {
      const hf = await harness().connect()
      const dead = await hf.enqueue(version(1), null)
      await hf.runUntilEmpty({ handlers: [handle(version(1), hang)] })
      const metadata = { note: '"}\\', nested: { metadata: {} } }
      const backlog = await hf.enqueue(version(1), null, { metadata })
      const own = await hf.enqueue(version(1), 'hang', { timeout: 1 })
      expect(await hf.get(backlog.id)).toMatchObject({ timeoutMs: 1 })
      await hf.redrive({ type: 'export' })
      await hf.runUntilEmpty({
        handlers: [handle(version(timeout), (input, ctx) => (input === 'hang' ? hang : work)(input, ctx))],
      })
      await hf.result(dead.id)
      expect(await hf.get(backlog.id)).toMatchObject({ state: 'completed', timeoutMs, metadata })
      expect((await hf.explain(backlog.id)).timeoutMs ?? null).toBe(timeoutMs)
      expect(await hf.get(own.id)).toMatchObject({ state: 'dlq', timeoutMs: 1 })
    })

    it('a lower timeout reaches stored jobs, jobs by name and hook jobs', async () => {
      const hf = await harness().connect()
      const jobs = [await hf.enqueue(version('1h'), null), await hf.enqueue('export', null)]
      const source = await hf.enqueue(defineJob('source', { onCancelled: version('1h') }), null)
      await hf.cancel(source.id)
      await hf.runUntilEmpty({ handlers: [handle(version(1), hang)] })
      const { jobs: all } = await hf.list({ type: 'export' })
      expect(all).toMatchObject(range(3).map(() => ({ state: 'dlq', timeoutMs: 1, metadata: null })))
      const replays = await Promise.all(jobs.map(({ id }) => hf.replay(id)))
      expect(await Promise.all(replays.map(({ id }) => hf.get(id)))).toMatchObject([
        { timeoutMs: 3_600_000 },
        { timeoutMs: null },
      ])
    })
  })
}

export function typeRecordsSuite({ harness }: SuiteContext): void {
  const refund = defineJob<HookInput<string>>('refund')
  const order = defineJob<string>('orders/new', { onCancelled: refund, onDead: refund })

  describe('while the workers are down', () => {
    it('jobs that were enqueued by name get their hooks', async () => {
      const refunds: string[] = []
      const handlers = [handle(order, () => {}), handle(refund, ({ input }) => void refunds.push(input))]
      await (await harness().connect()).runUntilEmpty({ handlers })
      await harness().advance(86_400_000)
      const hf = await harness().connect()
      const { id } = await hf.enqueue(order.type, 'cancelled')
      await expect(hf.remove(id)).rejects.toMatchObject({ code: 'INVALID_STATE' })
      await hf.cancel(id)
      await hf.enqueue(order.type, 'late', { delay: '2h', deadline: new Date(harness().now() + 3_600_000) })
      await harness().advance(3_600_001)
      await hf.maintain()
      await hf.runUntilEmpty({ handlers })
      expect(refunds.toSorted()).toEqual(['cancelled', 'late'])
    })

    it.each(['a worker without it', '30 days'])(
      'a plain value is refused until the codec ends with %s',
      async (end) => {
        const handlers = [handle(order, () => {})]
        await (await harness().connect(keyed(1))).runUntilEmpty({ handlers })
        const hf = await harness().connect()
        await expect(plainValues(hf).checkNewJob(order)).rejects.toThrow('has a codec')
        await plainValues(hf).checkNewJob({ queue: 'other', type: order.type })
        if (end === '30 days') await harness().advance(30 * 86_400_000 + 1)
        else await hf.runUntilEmpty({ handlers: [handle(defineJob(order.type), () => {})] })
        await plainValues(hf).checkNewJob(order)
      },
    )
  })
}

export function missingKeysSuite({ harness }: SuiteContext): void {
  const transfer = defineJob<number>('transfer', { sequence: (number) => number % 3 })
  const sync = defineJob<string>('sync', { concurrencyKey: (tenant) => tenant })

  describe('a job that was enqueued by name', () => {
    it('runs in the order of its sequence on several workers', async () => {
      const hf = await harness().connect()
      const ledgers = range(3).map((): number[] => [])
      const handler = handle(transfer, async (number) => {
        const entries = ledgers[number % 3] ?? []
        await nextTick()
        ledgers[number % 3] = [...entries, number]
      })
      const jobs = await hf.enqueueMany(range(60).map((input) => ({ job: 'transfer', input })))
      await Promise.all(range(3).map(() => harness().worker(hf, { handlers: [handler], concurrency: 8 })))
      await Promise.all(jobs.map((job) => job.result()))
      expect(ledgers).toEqual(range(3).map((account) => range(20).map((index) => 3 * index + account)))
    })

    it('waits while its key is paused, unless the enqueue has turned the key off', async () => {
      const hf = await harness().connect()
      await hf.pause('default', { key: 'unpaid' })
      const paused = await hf.enqueue('sync', 'unpaid', { metadata: { concurrencyKey: 'other' } })
      await hf.enqueue('sync', 'paid')
      await hf.enqueue('sync', 'unpaid', { concurrencyKey: null })
      const run = () => hf.runUntilEmpty({ handlers: [handle(sync, () => {})] })
      expect(await run()).toBe(2)
      expect(await hf.get(paused.id)).toMatchObject({ state: 'queued', concurrencyKey: 'unpaid', attempts: 0 })
      await hf.resume('default', { key: 'unpaid' })
      expect(await run()).toBe(1)
    })

    it('counts once against maxJobs', async () => {
      const hf = await harness().connect()
      await hf.enqueueMany(range(5).map((input) => ({ job: 'transfer', input })))
      expect(await hf.runUntilEmpty({ handlers: [handle(transfer, () => {})], maxJobs: 4 })).toBe(4)
      expect(await hf.count({ state: 'completed' })).toBe(4)
    })

    it.each([
      ['rate', 'sync', {}],
      ['ratePerKey', 'sync', {}],
      ['rate', 'transfer', {}],
      ['ratePerKey', 'transfer', { concurrencyKey: 'a' }],
    ])('counts once against %s (%s)', async (limit, job, options) => {
      const hf = await harness().connect()
      await hf.setPolicy('default', { [limit]: { limit: 10, per: '1d' } })
      await hf.enqueueMany(range(15).map((number) => ({ job, input: job === 'sync' ? 'a' : number, options })))
      const handlers = [handle(sync, () => {}), handle(transfer, () => {})]
      expect(await hf.runUntilEmpty({ handlers, concurrency: 4 })).toBe(10)
      expect(await hf.count({ state: 'completed' })).toBe(10)
    })

    it.each([
      ['in a topic', { topic: 'ledger', key: 'a' }],
      ['with debounce', { debounce: { key: 'a', wait: 0 } }],
    ])('stays outside the sequence %s, with a warning, but gets its concurrency key', async (_, options) => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ logger, topics: { ledger: { partitions: 1 } } })
      const both = defineJob('both', { sequence: () => 'a', concurrencyKey: () => 'tenant' })
      const { id } = await hf.enqueue('both', null, options)
      expect(await hf.runUntilEmpty({ handlers: [handle(both, () => {})], queues: ['default', 'ledger'] })).toBe(1)
      const job = await hf.get(id)
      expect([job?.state, job?.sequence, job?.concurrencyKey]).toEqual(['completed', undefined, 'tenant'])
      expect(withCode('SEQUENCE_KEY_MISSING')).toMatchObject([{ job_id: id }])
    })

    it.each([
      ['2.0.0', 1],
      ['2.1.0', 0],
    ])('beside a worker of %s, causes %i warning per key', async (version, count) => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ logger })
      harness().freeze()
      const workers = [{ ...heartbeatOf('peer'), version, queues: ['default'], types: ['sync', 'transfer'] }]
      await (await harness().raw()).call('worker.heartbeat', { workers, stoppedWorkerIds: [], forgetAfterMs: 300_000 })
      await hf.enqueue('sync', 'a')
      await hf.enqueue('transfer', 1)
      await hf.runUntilEmpty({ handlers: [handle(sync, () => {}), handle(transfer, () => {})] })
      for (const code of ['SEQUENCE_KEY_MISSING', 'CONCURRENCY_KEY_MISSING']) expect(withCode(code)).toHaveLength(count)
    })
  })
}
