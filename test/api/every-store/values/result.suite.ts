/** `result()` from any process: its values, its errors, and the load that many waiters put on the store. */
import { defineJob, handle, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { codeOf, eventually, gate, nextEvent, rejection, within } from '../../../support/event.ts'
import { over } from '../../../support/faulty-backend.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

// Guarantees: O1, O2, O3.

const task = defineJob<unknown, unknown>('task', { retry: retry.none() })
const UNKNOWN = 'default/01JDY5ABCDEFGHJKMNPQRSTVWX'

export function resultSuite({ harness }: SuiteContext): void {
  describe('results', () => {
    it('are delivered to any number of waiters, including a client that has only the id', async () => {
      const hf = await harness().connect()
      const other = await harness().connect()
      const job = await hf.enqueue(task, 20)
      const waiting = [job.result(), hf.result(job.id), ...Array.from({ length: 5 }, () => other.result(job.id))]
      await harness().worker(hf, { handlers: [handle(task, (n) => ({ twice: Number(n) * 2 }))] })
      expect(await within(Promise.all(waiting), 'all who wait')).toEqual(Array(7).fill({ twice: 40 }))
      expect(await other.result(job.id)).toEqual({ twice: 40 })
    })

    it('reject for a dead job, a cancelled job, a timeout and an unknown id, with details', async () => {
      const hf = await harness().connect()
      const other = await harness().connect()
      const dead = await hf.enqueue(task, 'x')
      const late = await hf.enqueue(task, 'x', { delay: '1h' })
      const cancelled = await hf.enqueue(task, 'x', { delay: '1h' })
      const cancellation = rejection(other.result(cancelled.id))
      await hf.cancel(cancelled.id)
      const fails = handle(task, () => {
        throw Object.assign(new TypeError('no such user'), { code: 'E_USER' })
      })
      const worker = await harness().worker(hf, { handlers: [fails] })
      expect(await within(rejection(other.result(dead.id)), 'the job ends')).toMatchObject({
        code: 'JOB_DEAD',
        details: { jobId: dead.id, failure: { code: 'E_USER', name: 'TypeError', message: 'no such user' } },
      })
      expect(await within(cancellation, 'the cancellation is seen')).toMatchObject({ code: 'JOB_CANCELLED' })
      expect(await rejection(other.result(late.id, { timeout: 30 }))).toMatchObject({
        code: 'RESULT_TIMEOUT',
        retryable: true,
        details: { jobId: late.id, state: 'scheduled' },
      })
      const failed = nextEvent(worker, 'retrying')
      const retried = await hf.enqueue(task, 'x', { retry: retry.fixed(3, '1h') })
      await within(failed, 'its first attempt fails')
      const early = await rejection(other.result(retried.id, { timeout: 30 }))
      expect(early).toMatchObject({
        code: 'RESULT_TIMEOUT',
        details: { state: 'retry_wait', failure: { code: 'E_USER' } },
      })
      expect(early.message).toMatch(/its last failure was E_USER: no such user$/)
      expect(await rejection(other.result(UNKNOWN))).toMatchObject({
        code: 'JOB_NOT_FOUND',
        message: `no job has the id "${UNKNOWN}" in the namespace ${hf.namespace}`,
      })
      expect(await codeOf(other.result('nonsense'))).toBe('JOB_NOT_FOUND')
      expect(await codeOf(other.result(late.id, { timeout: 'soon' } as never))).toBe('INVALID_DURATION')
    })

    it('are retained according to keepResult: for a duration, not at all, or as long as the job', async () => {
      const hf = await harness().connect({ keepCompleted: '1d' })
      const worker = await harness().worker(hf, { handlers: [handle(task, (input) => input)] })
      const [none, short, long, nothing] = await hf.enqueueMany([
        { job: task, input: 'a', options: { keepResult: 0 } },
        { job: task, input: 'b', options: { keepResult: '1m' } },
        { job: task, input: 'c' },
        { job: task, input: undefined },
      ])
      if (!none || !short || !long || !nothing) throw new Error('four jobs')
      expect(await codeOf(within(none.result(), 'the job ends'))).toBe('RESULT_NOT_KEPT')
      expect(await short.result()).toBe('b')
      expect(await long.result()).toBe('c')
      expect(await nothing.result()).toBeUndefined()
      expect(await hf.get(nothing.id)).toMatchObject({ state: 'completed', hasOutput: true, output: undefined })
      expect(await hf.get(none.id)).toMatchObject({ state: 'completed', hasOutput: false })
      await worker.stop()
      await harness().advance(120_000)
      await hf.maintain()
      expect(await codeOf(short.result())).toBe('RESULT_NOT_KEPT')
      expect(await hf.get(short.id)).toMatchObject({ state: 'completed', hasOutput: false })
      expect(await long.result()).toBe('c')
    })

    it('need a bounded number of store calls for 1,000 waiters', async () => {
      const counts = { states: 0, jobs: 0, ids: 0 }
      const counted = (backend: Backend): Backend =>
        over(backend, {
          call: (type, request) => {
            if (type === 'job.states') counts.states += 1
            if (type === 'job.get') counts.jobs += 1
            if (type === 'job.get' && 'ids' in request) counts.ids += request.ids.length
            return backend.call(type, request)
          },
        })
      const hf = await harness().connect()
      const other = await harness().connect({ wrap: counted })
      const jobs = await hf.enqueueMany(Array.from({ length: 1_000 }, (_, n) => ({ job: task, input: n })))
      const startedAt = performance.now()
      const results = Promise.all(jobs.map((job) => other.result(job.id)))
      const mayRun = gate()
      await eventually(() => counts.states >= 3, 'looks at what does not end')
      expect(counts.jobs).toBe(0)
      await harness().worker(hf, {
        concurrency: 50,
        prefetch: 200,
        handlers: [handle(task, (n) => mayRun.passed.then(() => n))],
      })
      mayRun.open()
      expect(await within(results, 'all results')).toEqual(jobs.map((_, n) => n))
      const elapsedMs = performance.now() - startedAt
      // Each job is read once, and at most one poll starts every 20 ms, however many callers wait.
      expect(counts.ids).toBe(1_000)
      expect(counts.states).toBeLessThanOrEqual(1 + elapsedMs / 20)
    })

    it('receive a store notification when a job finishes in another client', async () => {
      const hints = { count: 0, queues: [] as string[] }
      const countingHints = (backend: Backend): Backend =>
        over(backend, {
          onJobsFinished: (queue, listener) => {
            hints.queues.push(queue)
            return backend.onJobsFinished(queue, () => {
              hints.count += 1
              listener()
            })
          },
        })
      const hf = await harness().connect()
      const other = await harness().connect({ wrap: countingHints })
      await harness().worker(hf, { handlers: [handle(task, (n) => n)] })
      const never = rejection(other.result((await hf.enqueue(task, 'x', { delay: '1h' })).id, { timeout: '30s' }))
      // The first jobs can finish before the subscription is active.
      await eventually(async () => {
        await (await hf.enqueue(task, 1)).result()
        return hints.count > 0
      }, 'a hint')
      expect(new Set(hints.queues)).toEqual(new Set(['default']))
      await other.close()
      expect(await never).toMatchObject({ code: 'CLOSED' })
    })
  })
}
