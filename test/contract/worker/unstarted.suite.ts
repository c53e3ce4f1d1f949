/** Tests how the jobs of a dead worker are recovered, depending on whether they may have started. */
import { defineJob, handle, handleBatch, type RetryPolicy, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { markNonce } from '#dist/src/backends/prefetch-rules.js'
import { eventually, gate } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import { claim, claimOf, history, put, stored } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

// Guarantees: F3, L17.

const LEASE_MS = 60_000

export function unstartedSuite({ harness }: SuiteContext): void {
  describe('an expired lease', () => {
    it('uses no attempt if its token shows that the job was refused as a prefetch', async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const inSlot = await put(raw, { maxAttempts: 1 })
      await claim(raw, { leaseMs: LEASE_MS })
      const optedIn = await put(raw, { maxAttempts: 1 })
      await claim(raw, { leaseMs: LEASE_MS, nonce: markNonce(claimOf().nonce, 'lastAttempts') })
      const [retryable, refused] = [await put(raw), await put(raw, { maxAttempts: 1 })]
      await claim(raw, { leaseMs: LEASE_MS, nonce: markNonce(claimOf().nonce, 'safe'), limit: 2 })
      await harness().advance(LEASE_MS + 1)
      expect((await hf.maintain()).reaped).toBe(4)
      for (const { id } of [inSlot, optedIn]) expect(await stored(raw, id)).toMatchObject({ state: 'dlq' })
      expect(await stored(raw, retryable.id)).toMatchObject({ state: 'queued', attempts: 1, crashes: 1 })
      expect(await stored(raw, refused.id)).toMatchObject({ state: 'queued', attempts: 0, crashes: 0 })
      expect(await history(raw, refused.id)).toEqual([])
    })

    it.each([0, 100])('uses no last attempt that waited for its batch, with a keepLogs of %i', async (keepLogs) => {
      const testEnded = gate()
      let isCutOff = false
      const wrap = (backend: Backend) =>
        over(backend, {
          call: async (type, request) => {
            if (isCutOff) await testEnded.passed
            return backend.call(type, request)
          },
        })
      const [hf, ofWorker] = [await harness().connect(), await harness().connect({ wrap })]
      const task = defineJob<null>('task', { retry: retry.none() })
      let hasStarted = false
      const run = () => {
        hasStarted = true
        return testEnded.passed
      }
      const enqueueAndWait = async () => {
        const job = await hf.enqueue(task, null)
        await eventually(
          async (see) => see((await hf.logs(job.id)).at(-1)?.fields.code) === 'BATCH_WAITING',
          'the wait',
        )
        return job
      }
      const handlers = [handleBatch(task, run, { size: 2, maxWait: '1h' })]
      await harness().worker(ofWorker, { handlers, concurrency: 2, lease: LEASE_MS, keepLogs })
      try {
        const started = [await enqueueAndWait(), await hf.enqueue(task, null)]
        await eventually(() => hasStarted, 'the full batch')
        const waiting = await enqueueAndWait()
        isCutOff = true
        await harness().advance(LEASE_MS + 1)
        expect((await hf.maintain()).reaped).toBe(3)
        for (const { id } of started) expect(await hf.get(id)).toMatchObject({ state: 'dlq' })
        expect(await hf.get(waiting.id)).toMatchObject({ state: 'queued', attempts: 0 })
      } finally {
        testEnded.open()
      }
    })

    it('is not followed by another run if the job inherits retry.none()', async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const queues = ['definition', 'queue', 'worker']
      const inheriting = await Promise.all(queues.map((queue) => put(raw, { queue })))
      const ownLimit = await put(raw, { queue: 'worker', maxAttempts: 2, maxAttemptsFixed: true })
      const twice = await put(raw, { queue: 'twice' })
      await claim(raw, { leaseMs: LEASE_MS, queues: [...queues, 'twice'], limit: 5 })
      await harness().advance(LEASE_MS + 1)
      expect((await hf.maintain()).reaped).toBe(5)
      const ran: string[] = []
      const handlersOf = (options: { readonly retry?: RetryPolicy } = {}) => [
        handle(defineJob('task', options), (_input, { jobId }) => void ran.push(jobId)),
      ]
      const none = { retry: retry.none() }
      await hf.runUntilEmpty({ handlers: handlersOf(none), queues: ['definition'] })
      await hf.runUntilEmpty({ handlers: handlersOf(), queues: [{ name: 'queue', ...none }] })
      await hf.runUntilEmpty({ handlers: handlersOf(), queues: ['worker'], ...none })
      await hf.runUntilEmpty({ handlers: handlersOf(), queues: ['twice'], retry: retry.immediate(2) })
      expect(ran).toEqual([ownLimit.id, twice.id])
      for (const { id } of inheriting)
        expect(await hf.get(id)).toMatchObject({ state: 'dlq', dlqCode: 'MAX_ATTEMPTS_EXCEEDED' })
    })
  })
}
