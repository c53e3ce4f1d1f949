/** Tests queue limits with real workers: reuse of freed capacity, recovery after crashes, and policy validation. */
import { defineJob, type Holdfast, HoldfastError, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Request } from '#dist/src/backends/protocol/index.js'
import { codeOf, eventually, gate } from '../../support/event.ts'
import { over, watchingIdleness } from '../../support/faulty-backend.ts'
import { claimOne, complete, sendAck } from '../../support/protocol.ts'
import { isSharedByProcesses, type SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<number, number>('task')

export function policyWorkerSuite(context: SuiteContext): void {
  const { harness } = context
  describe('queue limits with workers', () => {
    // Guarantees: Q1.
    it('enforces maxInFlight and maxPerKey across workers and completes all jobs', async () => {
      const clients = await Promise.all([harness().connect(), harness().connect(), harness().connect()])
      const [hf] = clients
      await hf.setPolicy('default', { maxInFlight: 3, maxPerKey: 2 })
      let running = 0
      let most = 0
      let done = 0
      const held = new Map<string, number>()
      const handler = handle(task, async (input) => {
        const key = `k${input % 3}`
        running += 1
        held.set(key, (held.get(key) ?? 0) + 1)
        most = Math.max(most, running)
        expect(held.get(key)).toBeLessThanOrEqual(2)
        await new Promise((resolve) => setImmediate(resolve))
        held.set(key, (held.get(key) ?? 0) - 1)
        running -= 1
        done += 1
        return input
      })
      const entries = Array.from({ length: 60 }, (_, n) => ({
        job: task,
        input: n,
        options: { concurrencyKey: `k${n % 3}` },
      }))
      await hf.enqueueMany(entries)
      await Promise.all(clients.map((client) => harness().worker(client, { handlers: [handler], concurrency: 4 })))
      await eventually((see) => see(done) === 60, 'all jobs')
      expect(most).toBeLessThanOrEqual(3)
      await eventually(async (see) => see((await hf.stats()).counts.completed) === 60, 'all settled')
      expect(await hf.policy('default')).toMatchObject({ inFlight: 0, parked: 0, fullKeys: [] })
    })

    it('wakes a throttled worker when another client frees capacity', async () => {
      const raw = await harness().raw()
      let isIdle = () => false
      const wrap = (backend: Backend): Backend => {
        const watched = watchingIdleness(backend)
        isIdle = watched.isIdle
        return watched.backend
      }
      const hf = await harness().connect({ wrap })
      const queues = ['a', 'b', 'c']
      const held = []
      for (const queue of queues) {
        await hf.setPolicy(queue, { maxInFlight: 1 })
        await hf.enqueueMany([1, 2].map((input) => ({ job: task, input, options: { queue } })))
        held.push(await claimOne(raw, { queues: [queue], leaseMs: 3_600_000 }))
      }
      const ran: string[] = []
      const handler = handle(task, (input, ctx) => {
        ran.push(ctx.queue)
        return input
      })
      await harness().worker(hf, { handlers: [handler], queues, poll: '1h' })
      const isHeldBack = async (queue: string) => (await hf.policy(queue)).throttles.length > 0
      await eventually(
        async () => (await Promise.all(queues.map(isHeldBack))).every(Boolean),
        'claims that were held back',
      )
      for (const [index, job] of held.entries()) {
        await eventually(isIdle, 'the worker to wait')
        expect(await sendAck(raw, complete(job))).toBe('applied')
        await eventually((see) => see(ran.length) === index + 1, `a job of ${job.queue}`)
        await eventually(async (see) => see((await hf.stats(job.queue)).counts.completed) === 2, 'its end')
      }
      expect(ran).toEqual(queues)
    })

    it('waits for the next rate limit token without busy polling', async () => {
      const hf = await harness().connect()
      await hf.setPolicy('default', { rate: { limit: 20, per: '1s', burst: 1 } })
      const jobs = await hf.enqueueMany([1, 2, 3].map((input) => ({ job: task, input })))
      const worker = await harness().worker(hf, { handlers: [handle(task, (input) => input)], poll: '1h' })
      await eventually(async (see) => see((await hf.stats()).counts.completed) === 3, 'three runs')
      // These are the store's times, because a handler may start long after its claim.
      const attempts = await Promise.all(jobs.map(({ id }) => hf.attempts(id)))
      const starts = attempts.flat().map(({ startedAt }) => startedAt)
      expect(Math.max(...starts) - Math.min(...starts)).toBeGreaterThan(50)
      await worker.stop()
      expect((await hf.policy('default')).throttles[0]?.count).toBeLessThan(40)
    })

    it('claims no more jobs from a limited queue than the worker has slots', async () => {
      const asked: number[] = []
      const wrap = (backend: Backend): Backend =>
        over(backend, {
          call: (type, request) => {
            if ('claims' in request)
              asked.push(...(request as Request<'job.ackAndClaim'>).claims.map(({ limit }) => limit))
            return backend.call(type, request)
          },
        })
      const hf = await harness().connect({ wrap })
      await hf.setPolicy('default', { maxInFlight: 100 })
      let done = 0
      const handler = handle(task, (input) => {
        done += 1
        return input
      })
      await hf.enqueueMany(Array.from({ length: 60 }, (_, input) => ({ job: task, input })))
      await harness().worker(hf, { handlers: [handler], concurrency: 3 })
      await eventually((see) => see(done) === 60, 'all jobs')
      expect(Math.max(...asked)).toBeLessThanOrEqual(3)
    })

    it('starts waiting jobs immediately when a limit is raised or removed', async () => {
      const [hf, operator] = await Promise.all([harness().connect(), harness().connect()])
      await operator.setPolicy('default', { maxInFlight: 1 })
      const open = gate()
      let running = 0
      await hf.enqueueMany([1, 2, 3].map((input) => ({ job: task, input })))
      await harness().worker(hf, {
        handlers: [
          handle(task, async (input) => {
            running += 1
            await open.passed
            return input
          }),
        ],
      })
      await eventually(() => running === 1, 'the first')
      await operator.setPolicy('default', { maxInFlight: 2 })
      await eventually(() => running === 2, 'the second')
      await operator.setPolicy('default', { maxInFlight: null })
      await eventually(() => running === 3, 'the third')
      open.open()
    })

    // Guarantees: Q3.
    it('frees the capacity of a killed worker when its lease is reaped', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      await hf.setPolicy('default', { maxInFlight: 1, maxPerKey: 1 })
      const { id } = await hf.enqueue('task', 1, { concurrencyKey: 't' })
      await hf.enqueue('task', 2, { concurrencyKey: 't' })
      if (isSharedByProcesses(context)) {
        const child = harness().spawn('claim.mjs', '60000')
        await child.line('claimed')
        await child.kill()
      } else await claimOne(raw, { leaseMs: 60_000 })
      expect((await hf.policy('default')).inFlight).toBe(1)
      await harness().advance(60_001)
      expect((await hf.maintain()).reaped).toBe(1)
      expect(await hf.policy('default')).toMatchObject({ inFlight: 0, fullKeys: [] })
      expect((await claimOne(raw)).id).toBe(id)
    })

    it('merges, returns and validates a queue policy', async () => {
      const hf = await harness().connect()
      await hf.setPolicy('mail', { maxInFlight: 5, rate: { limit: 100, per: '1m' } })
      await hf.setPolicy('mail', { maxPerKey: 2, rate: null })
      await hf.pause('mail')
      expect(await hf.policy('mail')).toMatchObject({
        queue: 'mail',
        paused: true,
        maxInFlight: 5,
        rate: null,
        maxPerKey: 2,
        enqueueRate: null,
        inFlight: 0,
        tokens: null,
        enqueueTokens: null,
        fullKeys: [],
        parked: 0,
        throttles: [],
      })
      await hf.resume('mail')
      expect(await hf.policies()).toMatchObject([{ queue: 'mail', paused: false, maxInFlight: 5, maxPerKey: 2 }])
      expect((await hf.queues()).find(({ queue }) => queue === 'mail')).toMatchObject({ paused: false })
      const wrong: readonly [unknown, string][] = [
        [{ maxInFlight: 0 }, 'maxInFlight'],
        [{ maxPerKey: 1.5 }, 'maxPerKey'],
        [{ rate: { limit: 0, per: '1s' } }, 'rate.limit'],
        [{ rate: { limit: 1, per: '31d' } }, 'rate.per'],
        [{ rate: { limit: 1, per: 'soon' } }, 'rate.per'],
        [{ rate: { limit: 1, per: '1s', burst: -1 } }, 'rate.burst'],
        [{ enqueueRate: { limit: 1, per: '1s', burst: 1 } }, 'enqueueRate.burst'],
        [{ maxInflight: 1 }, 'policy.maxInflight'],
        [null, 'policy'],
      ]
      for (const [policy, field] of wrong) {
        await expect(hf.setPolicy('mail', policy as object)).rejects.toMatchObject({ details: { field } })
      }
      expect(await codeOf(hf.enqueue('task', 1, { concurrencyKey: 'ü'.repeat(129) }))).toBe('INVALID_ARGUMENT')
      await hf.setPolicy('mail', { maxInFlight: null, maxPerKey: null })
      expect(await hf.policies()).toEqual([])
    })
  })

  describe('pause with running workers', () => {
    const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, n) => n)
    const enqueue = (hf: Holdfast, count: number) =>
      hf.enqueueMany(numbers(count).map((input) => ({ job: task, input })))
    const nothingRuns = (hf: Holdfast) =>
      eventually(async (see) => see((await hf.stats()).counts.running) === 0, 'every job is finished or released')

    /** Starts a worker that prefetches, and pauses its queue under load. Returns how many jobs started after the pause. */
    async function pauseUnderLoad(hf: Holdfast, pause: () => Promise<unknown>): Promise<number> {
      const started: number[] = []
      const attempts = new Set<number>()
      const isWarm = gate()
      const handler = handle(task, async (input, ctx) => {
        attempts.add(ctx.attempt)
        if (started.push(input) === 30) isWarm.open()
        await new Promise((resolve) => setTimeout(resolve, 1))
        return input
      })
      await enqueue(hf, 300)
      const worker = await harness().worker(hf, { handlers: [handler], concurrency: 4, prefetch: 20 })
      await isWarm.passed
      await pause()
      const before = started.length
      await nothingRuns(hf)
      const late = started.length - before
      await worker.stop()
      const finished = new Set(started.splice(0))
      await hf.resume('default')
      await hf.runUntilEmpty({ handlers: [handler], concurrency: 50, prefetch: 0 })
      expect(started).toEqual(numbers(300).filter((n) => !finished.has(n)))
      expect([...attempts]).toEqual([1])
      return late
    }

    it('starts no prefetched job in this process, and keeps the order and attempts of released jobs', async () => {
      const [hf, other] = [await harness().connect(), await harness().connect()]
      expect(await pauseUnderLoad(hf, () => other.pause('default'))).toBe(0)
    })

    it('starts at most concurrency + prefetch jobs per worker after a pause from another process', async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const pause = () => raw.call('queue.policy', { changes: [{ queue: 'default', paused: true }] })
      expect(await pauseUnderLoad(hf, pause)).toBeLessThanOrEqual(4 + 20)
    })

    it.each(['arrives late', 'is lost'])('releases the jobs of an earlier claim whose reply %s', async (fate) => {
      const [claimed, paused] = [gate(), gate()]
      let isFirst = true
      const wrap = (backend: Backend): Backend =>
        over(backend, {
          call: async (type, request) => {
            const reply = await backend.call(type, request)
            if (type !== 'job.ackAndClaim' || !isFirst) return reply
            isFirst = false
            claimed.open()
            await paused.passed
            if (fate === 'arrives late') return reply
            throw new HoldfastError('STORE_TIMEOUT', 'the reply was lost', { details: { outcome: 'unknown' } })
          },
        })
      const hf = await harness().connect({ wrap })
      await enqueue(hf, 3)
      await hf.enqueue(task, 100, { queue: 'other' })
      const started: number[] = []
      const handlers = [handle(task, (input) => started.push(input))]
      await harness().worker(hf, { handlers, queues: ['default', 'other'], concurrency: 4 })
      await claimed.passed
      await hf.pause('default')
      paused.open()
      await nothingRuns(hf)
      expect(started).toEqual([100])
      await hf.resume('default')
      await eventually(() => started.length === 4, 'the released jobs')
      expect(started).toEqual([100, 0, 1, 2])
    })
  })
}
