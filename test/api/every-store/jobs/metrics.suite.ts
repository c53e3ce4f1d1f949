/** Checks that deduplication, snoozes, blocked keys and timed pauses appear in the metrics on every backend. */
import { defineJob, handle, RateLimited, retry, Snooze } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventually } from '../../../support/event.ts'
import { valueIn } from '../../../support/observe/exposition.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const sync = defineJob<string>('sync', { queue: 'api', concurrencyKey: (tenant) => tenant })

export function metricsSuite({ harness }: SuiteContext): void {
  /** A client caches store metrics for 5 s, so each reading uses a new client. */
  async function scrape(): Promise<string> {
    const hf = await harness().connect()
    return eventually(async () => {
      const text = await hf.metrics()
      return text.includes('holdfast_workers{') && text
    }, 'the store metrics are available')
  }

  describe('metrics', () => {
    it('measure the total duration of a job once, across its attempts', async () => {
      const hf = await harness().connect()
      await hf.metrics()
      await hf.enqueue(sync, 'a', { retry: retry.fixed(2, '1h') })
      const handlers = [handle(sync, (_, ctx) => (ctx.attempt === 1 ? Promise.reject(new Error('again')) : null))]
      await hf.runUntilEmpty({ handlers })
      await harness().advance(3_600_000)
      await hf.runUntilEmpty({ handlers })
      const text = await hf.metrics()
      const upTo = (le: string) => valueIn(text, 'holdfast_job_duration_seconds_bucket', { queue: 'api', le })
      expect(['1800', '7200', '+Inf'].map(upTo)).toEqual([0, 1, 1])
    })

    it('report the expected wait of the queues that have one', async () => {
      const hf = await harness().connect()
      await hf.setPolicy('api', { expectedWait: '6h' })
      await hf.enqueue(sync, 'a')
      await hf.enqueue('task', null)
      expect(valueIn(await scrape(), 'holdfast_queue_expected_wait_seconds')).toBe(21_600)
    })

    it('count unique and debounced duplicates as deduplicated', async () => {
      const hf = await harness().connect()
      await hf.metrics()
      for (const options of [{ unique: 'secret-1' }, { debounce: { key: 'secret-2', wait: 60_000 } }])
        for (let times = 0; times < 3; times += 1) await hf.enqueue(sync, 'a', options)
      const text = await hf.metrics()
      const countOf = (outcome: string) => valueIn(text, 'holdfast_jobs_enqueued_total', { type: 'sync', outcome })
      expect([countOf('created'), countOf('deduplicated')]).toEqual([2, 4])
      expect(text).not.toContain('secret')
    })

    it.each([false, true])('count the jobs of blocked keys as ready, but omit their wait (fair: %s)', async (fair) => {
      const hf = await harness().connect()
      await hf.setPolicy('api', { fair, ratePerKey: { limit: 1, per: '1h' } })
      await hf.pause('api', { key: 'secret-1' })
      await hf.enqueueMany(['secret-1', 'secret-2', 'secret-2', 'secret-2'].map((input) => ({ job: sync, input })))
      await hf.runUntilEmpty({ handlers: [handle(sync, () => null)] })
      const { createdAt = 0 } = (await hf.list({ queue: 'api' })).jobs[0] ?? {}
      await eventually(async () => Date.now() > createdAt + 5, 'the jobs have a measurable age')
      const text = await scrape()
      expect(valueIn(text, 'holdfast_queue_jobs', { queue: 'api', state: 'queued' })).toBe(3)
      expect(valueIn(text, 'holdfast_queue_oldest_ready_seconds', { queue: 'api' })).toBe(0)
      expect(valueIn(text, 'holdfast_queue_paused', { queue: 'api' })).toBe(0)
      expect(text).not.toContain('secret')
    })

    it.each([false, true])('separate the jobs of blocked keys from ordinary backlog (fair: %s)', async (fair) => {
      const hf = await harness().connect()
      await hf.metrics()
      await hf.setPolicy('api', { fair, ratePerKey: { limit: 1, per: '1h' } })
      await hf.pause('api', { key: 'secret-1' })
      await hf.enqueueMany(['secret-1', 'secret-2', 'secret-2', 'secret-2'].map((input) => ({ job: sync, input })))
      await hf.runUntilEmpty({ handlers: [handle(sync, () => null)] })
      await hf.enqueue(sync, 'secret-3')
      await hf.enqueue(sync, 'secret-1', { queue: 'plain' })
      const text = await scrape()
      expect(valueIn(text, 'holdfast_queue_jobs', { queue: 'api', state: 'queued' })).toBe(4)
      expect(valueIn(text, 'holdfast_queue_key_blocked_jobs', { queue: 'api' })).toBe(3)
      expect(valueIn(text, 'holdfast_queue_key_blocked_jobs', { queue: 'plain' })).toBe(0)
      const counters = await hf.metrics()
      expect(valueIn(counters, 'holdfast_claims_throttled_total', { queue: 'api', limit: 'key' })).toBeGreaterThan(0)
      expect(text + counters).not.toContain('secret')
    })

    it('count snoozes and the pauses of RateLimited, but not manual pauses', async () => {
      const hf = await harness().connect()
      await hf.metrics()
      await hf.pause('api', { key: 'secret-manual', for: '1h' })
      await hf.pause('reports', { for: '1h' })
      const errors = [
        new Snooze('1h'),
        new Snooze('1h'),
        new RateLimited('1h'),
        new RateLimited('1h', { scope: 'queue' }),
      ]
      for (const [index, error] of errors.entries()) {
        await hf.enqueue(sync, `secret-${index}`)
        await hf.runUntilEmpty({ handlers: [handle(sync, () => Promise.reject(error))] })
      }
      const text = await hf.metrics()
      const pauses = (queue: string, scope: string) =>
        valueIn(text, 'holdfast_rate_limit_pauses_total', { queue, scope })
      expect(valueIn(text, 'holdfast_snoozes_total', { queue: 'api', type: 'sync' })).toBe(2)
      expect([pauses('api', 'key'), pauses('api', 'queue'), pauses('reports', 'queue')]).toEqual([1, 1, null])
      expect(text).not.toContain('secret')
      // The key of the first RateLimited is blocked although the queue has no limits.
      expect(valueIn(await scrape(), 'holdfast_queue_key_blocked_jobs', { queue: 'api' })).toBe(1)
    })

    it('report a timed pause until it ends, without a worker', async () => {
      const hf = await harness().connect()
      await hf.enqueue(sync, 'a')
      const paused = async () => valueIn(await scrape(), 'holdfast_queue_paused', { queue: 'api' })
      await hf.pause('api', { for: '1h' })
      expect(await paused()).toBe(1)
      await hf.resume('api')
      await hf.pause('api', { for: 1 })
      await eventually(async () => !(await hf.policy('api')).paused, 'the pause has ended')
      expect(await paused()).toBe(0)
    })
  })
}
