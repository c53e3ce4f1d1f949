/** Tests that every way to create or change a job keeps the order of its sequence. */
import { setImmediate } from 'node:timers/promises'
import { defineJob, HoldfastError, type HookInput, handle, handleBatch, PermanentError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { HOUR } from '../../../support/deduplication.ts'
import { over } from '../../../support/faulty-backend.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'
import {
  enqueueAll,
  entry,
  invalid,
  runEntries,
  sequence,
  validatedAfter,
} from '../../../support/suites/sequences/jobs.ts'
import { captureWarnings } from '../../../support/warnings.ts'

export function sequenceClientSuite(context: SuiteContext): void {
  describe('enqueueing into a sequence', () => enqueueTests(context))
  describe('a sequence with other features', () => featureTests(context))
}

function enqueueTests({ harness, capabilities }: SuiteContext): void {
  it('keeps the order of unawaited calls behind a slow schema, which delays no other key', async () => {
    const hf = await harness().connect()
    const slow = validatedAfter(setImmediate().then(() => hf.enqueue(entry, 'b1')))
    const calls = await Promise.allSettled([
      hf.enqueue(slow, 'a1'),
      hf.enqueue(validatedAfter(Promise.resolve()), 'a!'),
      enqueueAll(hf, 'a2', 'a3'),
      hf.enqueue(entry, 'a4'),
    ])
    expect(calls.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled', 'fulfilled'])
    expect(await runEntries(hf)).toEqual(['b1', 'a1', 'a2', 'a3', 'a4'])
  })

  it('warns if a resent job may have been deduplicated by a job that has finished since', async () => {
    const other = await harness().connect()
    const options = { unique: { key: 'once' } }
    await other.enqueue(entry, 'a1', options)
    const { logger, withCode } = captureWarnings()
    const ran: string[] = []
    const hf = await harness().connect({
      logger,
      wrap: (backend) =>
        over(backend, {
          call: async (type, request) => {
            const reply = await backend.call(type, request)
            if (type !== 'job.enqueue' || ran.length > 0) return reply
            ran.push(...(await runEntries(other)))
            throw new HoldfastError('STORE_UNAVAILABLE', 'the reply was lost')
          },
        }),
    })
    const [duplicate] = await hf.enqueueMany([
      { job: entry, input: 'a2', options },
      { job: entry, input: 'a3' },
    ])
    expect([...ran, ...(await runEntries(other))]).toEqual(['a1', 'a3'])
    expect(withCode('SEQUENCE_ENQUEUE_RESENT')).toMatchObject([{ jobId: duplicate?.id }])
  })

  it('keeps the order in a graph whose first entry depends on a later job of the sequence', async () => {
    const hf = await harness().connect()
    await hf.enqueueMany([
      { job: entry, input: 'child', options: { sequence: null, after: ['second'] } },
      { job: entry, input: 'a1' },
      { job: entry, input: 'a2', as: 'second', options: { idempotencyKey: 'once' } },
    ])
    expect(await runEntries(hf)).toEqual(['a1', 'a2', 'child'])
  })

  if (capabilities.transactionalEnqueue)
    it('keeps the order of unawaited calls in a transaction', async () => {
      const hf = await harness().connect()
      // The transactions of SQLite are synchronous, and reject an asynchronous schema.
      await harness().store.transact?.((tx) => {
        const first = capabilities.distributedWorkers ? validatedAfter(setImmediate()) : entry
        return Promise.all([hf.enqueueTx(tx, first, 'a1'), hf.enqueueTx(tx, entry, 'a2', { priority: 9 })])
      })
      expect(await runEntries(hf)).toEqual(['a1', 'a2'])
    })

  it('rejects topic, debounce, after and a hook with a sequence by name', async () => {
    const hf = await harness().connect({ topics: { orders: { partitions: 1 } } })
    const after = await enqueueAll(hf, 'a1')
    for (const options of [{ topic: 'orders', key: 'k' }, { debounce: { key: 'k', wait: 1 } }, { after }])
      await expect(hf.enqueue(entry, 'a2', options)).rejects.toMatchObject(
        invalid('sequence', `combined with ${Object.keys(options)[0]}`),
      )
    const onDead = defineJob<HookInput>('hook', { sequence: ({ type }) => type })
    expect(() => defineJob('source', { onDead })).toThrow('cannot use sequence')
    expect(await runEntries(hf)).toEqual(['a1'])
  })

  it('gives a job the key of its definition, unless the enqueue turned it off', async () => {
    const hf = await harness().connect()
    const jobs = [
      await hf.enqueue(entry, 'a1'),
      await hf.enqueue(entry, 'a2', { sequence: null }),
      await hf.enqueue('entry', 'a3'),
    ]
    await runEntries(hf)
    expect(await Promise.all(jobs.map(async ({ id }) => (await hf.get(id))?.sequence))).toEqual(['a', undefined, 'a'])
  })

  it.each(['update', 'replay'] as const)('warns that %s keeps the key for a new input', async (method) => {
    const { logger, withCode } = captureWarnings()
    const hf = await harness().connect({ logger })
    const { id } = await hf.enqueue(entry, 'a1')
    if (method === 'replay') await hf.cancel(id)
    await hf[method](id, { input: 'b1' })
    expect(withCode('SEQUENCE_KEY_KEPT')).toMatchObject([{ job_id: id }])
  })

  it('purges jobs by the state that they had before their head was deleted', async () => {
    const hf = await harness().connect()
    await enqueueAll(hf, 'a1', 'a2', 'a3')
    await harness().advance(HOUR)
    expect(await hf.purge(entry.queue, { state: 'queued' })).toBe(1)
    expect(await runEntries(hf)).toEqual(['a2', 'a3'])
    await hf.enqueue(entry, 'b1', { delay: 2 * HOUR })
    await enqueueAll(hf, 'b2', 'b3')
    await harness().advance(HOUR)
    expect(await hf.purge(entry.queue, { state: ['scheduled', 'waiting'] })).toBe(3)
  })

  it('appends the ticks and manual runs of a schedule', async () => {
    const hf = await harness().connect()
    await hf.enqueue(entry, 'a1', { delay: 1.5 * HOUR })
    await hf.schedule('hourly', entry, 'a2', { every: HOUR, overlap: 'allow' })
    await harness().advance(HOUR)
    await hf.maintain()
    expect([(await hf.runSchedule('hourly')).state, await runEntries(hf)]).toEqual(['waiting', []])
    await harness().advance(HOUR / 2)
    expect(await runEntries(hf)).toEqual(['a1', 'a2', 'a2'])
  })
}

function featureTests({ harness }: SuiteContext): void {
  it('applies priority between heads, and keeps the position of an updated job', async () => {
    const hf = await harness().connect()
    const [, id = ''] = await enqueueAll(hf, 'a1', 'a2', 'a3')
    await hf.enqueue(entry, 'b1', { priority: 1 })
    await hf.update(id, { job: entry, input: 'a2 edited', priority: 9, delay: 0 })
    await expect(hf.update(id, { job: entry, input: 'b2' })).rejects.toMatchObject(invalid('input', 'another sequence'))
    expect(await runEntries(hf)).toEqual(['b1', 'a1', 'a2 edited', 'a3'])
  })

  it('continues after a dead letter, runs its hook, and appends its replay', async () => {
    const hf = await harness().connect()
    const onDead = defineJob<HookInput<string>>('hook')
    const hooked = defineJob<string>('entry', { sequence, onDead })
    const { id } = await hf.enqueue(hooked, 'a1')
    await hf.enqueue(entry, 'child', { sequence: null, after: [id] })
    await hf.enqueue(entry, 'a2', { delay: HOUR })
    const failed: string[] = []
    const decline = handle(hooked, () => Promise.reject(new PermanentError('declined')))
    await hf.runUntilEmpty({ handlers: [decline, handle(onDead, ({ input }) => failed.push(input))] })
    expect([failed, (await hf.replay(id, { children: true })).state]).toEqual([['a1'], 'waiting'])
    await harness().advance(HOUR)
    expect(await runEntries(hf)).toEqual(['a2', 'a1', 'child'])
  })

  it('never puts two jobs of a sequence in one batch', async () => {
    const hf = await harness().connect()
    await enqueueAll(hf, 'a1', 'a2', 'b1', 'b2')
    const batches: string[][] = []
    const handler = handleBatch(entry, (jobs) => void batches.push(jobs.map(({ input }) => input).sort()), { size: 4 })
    await hf.runUntilEmpty({ handlers: [handler], concurrency: 1 })
    expect(batches[0]).toEqual(['a1', 'b1'])
    expect(batches.slice(1).flat().sort()).toEqual(['a2', 'b2'])
  })

  it('applies the limits and pauses of a fair queue to each released job', async () => {
    const hf = await harness().connect()
    await hf.setPolicy('default', { fair: true, maxPerKey: 1, maxInFlight: 2 })
    await hf.pause('default', { key: 'paused' })
    for (const [name, concurrencyKey] of Object.entries({ a1: 'open', a2: 'paused', a3: 'open', b1: 'open' }))
      await hf.enqueue(entry, name, { concurrencyKey })
    expect(await runEntries(hf)).toEqual(['a1', 'b1'])
    await hf.resume('default', { key: 'paused' })
    expect(await runEntries(hf)).toEqual(['a2', 'a3'])
  })
}
