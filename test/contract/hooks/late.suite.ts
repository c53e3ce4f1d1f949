/** Tests that the hooks of a worker's definition apply to jobs that were enqueued without them, however they fail. */
import { defineJob, type Holdfast, type HookInput, handle, handleBatch, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { eventually } from '../../support/event.ts'
import { charge, decline, NO_RETENTION, refund, restock, runHooks } from '../../support/hooks.ts'
import { claimOne } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { captureWarnings } from '../../support/warnings.ts'

// Guarantees: H5.

const MINUTE = 60_000
const oldCharge = defineJob('charge')
const declining = [handle(charge, decline)]

export function lateHookSuite({ harness }: SuiteContext): void {
  /** Starts a worker with the hooks in another client. The queue is paused, so the worker never sees a job. */
  async function deployElsewhere(hf: Holdfast, queue = 'default'): Promise<void> {
    await hf.pause(queue)
    await harness().worker(await harness().connect(), { handlers: declining, queues: [queue], poll: '1m' })
    await eventually(async () => (await hf.workers()).length > 0, 'the first heartbeat')
  }

  describe('failure hooks: jobs that were enqueued without them', () => {
    it('runs onDead once for a job that was enqueued by name, and retains nothing', async () => {
      const hf = await harness().connect(NO_RETENTION)
      const [failed] = [await hf.enqueue('charge', 1, { metadata: { tenant: 'acme' } }), await hf.enqueue('charge', 2)]
      expect(await runHooks(hf, [handle(charge, (input) => input === 1 && decline())])).toMatchObject([
        {
          hook: 'refund',
          id: failed.id,
          input: 1,
          metadata: { tenant: 'acme' },
          failure: { message: 'card declined' },
        },
      ])
      await harness().advance(MINUTE)
      expect(await runHooks(hf)).toEqual([])
      expect((await hf.list()).jobs).toEqual([])
    })

    it('runs onDead for the jobs of a batch', async () => {
      const hf = await harness().connect()
      for (const input of [1, 2]) await hf.enqueue('charge', input, { retry: retry.none() })
      expect(await runHooks(hf, [handleBatch(charge, decline, { size: 2 })])).toMatchObject([
        { input: 1 },
        { input: 2 },
      ])
    })

    it('runs a hook that was deployed during a sleep, even if the new schema rejects the input', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(oldCharge, 'text')
      await runHooks(hf, [handle(oldCharge, (_, ctx) => ctx.step('book', () => 1).then(() => ctx.sleep('nap', '1m')))])
      await harness().advance(2 * MINUTE)
      const strict = [handle(defineJob('charge', { input: z.number(), onDead: refund }), () => {})]
      expect(await runHooks(hf, strict)).toMatchObject([{ id, input: 'text', failure: { code: 'BAD_PAYLOAD' } }])
      expect((await hf.explain(id))?.hookJob).toMatchObject({ hook: 'onDead', type: 'refund', state: 'completed' })
      await expect(hf.replay(id, { resume: true })).rejects.toMatchObject({
        details: { field: 'afterHook', jobId: id },
      })
      const replay = await hf.replay(id, { resume: true, afterHook: 'resume', reuseKeys: false })
      expect(await runHooks(hf, strict)).toMatchObject([{ id: replay.id }])
    })

    it('keeps a stored hook, and adds only the missing one', async () => {
      const hf = await harness().connect()
      const stored = defineJob('charge', { onDead: restock })
      const [dead, cancelled] = [await hf.enqueue(stored, 'fail'), await hf.enqueue(stored, 'sleep')]
      const both = defineJob('charge', { onDead: refund, onCancelled: refund })
      const handler = handle(both, (input, ctx) => (input === 'fail' ? decline() : ctx.sleep('nap', '1h')))
      expect(await runHooks(hf, [handler])).toMatchObject([{ hook: 'restock', id: dead.id }])
      // No worker is running now, so the hook must have been stored with the job.
      await hf.cancel(cancelled.id)
      expect(await runHooks(hf)).toMatchObject([{ hook: 'refund', id: cancelled.id }])
    })

    it('runs the hooks of a late hook', async () => {
      const hf = await harness().connect()
      const undo = defineJob<HookInput>('undo', { onDead: refund })
      const { id } = await hf.enqueue('charge', 1)
      const handlers = [handle(defineJob('charge', { onDead: undo }), decline), handle(undo, decline)]
      expect(await runHooks(hf, handlers)).toMatchObject([{ type: 'undo', input: { id } }])
    })

    it('runs onCancelled if a client without the definition cancels a job that no worker has claimed', async () => {
      const hf = await harness().connect(NO_RETENTION)
      const caller = defineJob('caller')
      const root = await hf.enqueue(caller, null)
      const sleeping = await hf.enqueue(oldCharge, 'sleeping')
      const invoking = handle(caller, (_, ctx) => ctx.invoke('pay', 'charge', 'sub-job'))
      await hf.runUntilEmpty({ handlers: [invoking, handle(oldCharge, (_, ctx) => ctx.sleep('nap', '1h'))] })
      await deployElsewhere(hf)
      const queued = await hf.enqueue('charge', 'queued')
      await hf.enqueue('charge', 'child', { after: queued })
      for (const { id } of [root, sleeping, queued]) await hf.cancel(id)
      const runs = await runHooks(hf)
      expect(runs.map(({ hook, input }) => `${hook} ${input}`).sort()).toEqual(
        ['child', 'queued', 'sleeping', 'sub-job'].map((input) => `restock ${input}`),
      )
    })

    it('runs onDead if a client without the definition finds an expired lease or a missed deadline', async () => {
      const hf = await harness().connect()
      const crashed = await hf.enqueue('charge', 1, { maxAttempts: 1 })
      await claimOne(await harness().raw())
      const late = await hf.enqueue('charge', 2, { delay: '1h', deadline: harness().now() + MINUTE })
      await deployElsewhere(hf)
      await harness().advance(2 * MINUTE)
      const runs = await eventually(async () => {
        await hf.maintain()
        return (await hf.stats('hooks')).total === 2 && (await runHooks(hf))
      }, 'both hook jobs')
      expect(runs).toMatchObject([
        { hook: 'refund', id: crashed.id, failure: { code: 'LEASE_EXPIRED' } },
        { hook: 'refund', id: late.id, failure: { code: 'DEADLINE_EXCEEDED' } },
      ])
    })

    it('runs onDead after a missed deadline only when the running sub-job has stopped', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(oldCharge, 1, { deadline: harness().now() + MINUTE })
      const invoking = handle(oldCharge, (_, ctx) => ctx.invoke('book', 'book', null, { queue: 'parts' }))
      await hf.runUntilEmpty({ handlers: [invoking] })
      const raw = await harness().raw()
      const subJob = await claimOne(raw, { queues: ['parts'], leaseMs: 60 * MINUTE })
      await deployElsewhere(hf)
      await harness().advance(2 * MINUTE)
      await eventually(async (see) => {
        await hf.maintain()
        return see((await hf.explain(id))?.hookJob?.state) === 'pending'
      }, 'the pending hook')
      expect(await runHooks(hf)).toEqual([])
      await hf.cancel(subJob.id, { force: true })
      await eventually(async () => (await hf.stats('hooks')).total === 1, 'the hook job')
      expect(await runHooks(hf)).toMatchObject([{ id, failure: { code: 'DEADLINE_EXCEEDED' } }])
    })

    it('runs onDead if a claim finds a missed deadline', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue('charge', 1, { deadline: harness().now() + MINUTE })
      await harness().advance(2 * MINUTE)
      const inputs: unknown[] = []
      await hf.runUntilEmpty({ handlers: [...declining, handle(refund, (input) => void inputs.push(input))] })
      expect(inputs).toMatchObject([{ id, failure: { code: 'DEADLINE_EXCEEDED' } }])
    })

    it('runs onDead when an operator fails the head of a partition', async () => {
      const hf = await harness().connect({ ...NO_RETENTION, topics: { orders: { partitions: 1 } } })
      await deployElsewhere(hf, 'orders')
      const { id } = await hf.enqueue('charge', 1, { topic: 'orders', key: 'a' })
      await hf.failHead('orders', 0)
      expect(await runHooks(hf)).toMatchObject([{ hook: 'refund', id, failure: { code: 'HEAD_FAILED' } }])
    })

    it('uses the hooks of the handler for the queue of the job', async () => {
      const hf = await harness().connect()
      const handlers = [handle(defineJob('charge', { queue: 'plain' }), decline), ...declining]
      const jobs = [
        await hf.enqueue('charge', 1, { queue: 'plain', delay: '1h' }),
        await hf.enqueue('charge', 2, { delay: '1h' }),
      ]
      await harness().worker(await harness().connect(), { handlers, poll: '1m' })
      await eventually(async () => (await hf.workers()).length > 0, 'the first heartbeat')
      for (const { id } of jobs) await hf.cancel(id)
      expect(await runHooks(hf)).toMatchObject([{ hook: 'restock', input: 2 }])
    })

    it('warns about a job that failed before any worker had the hook, and does not run the hook', async () => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ logger })
      const [missed, hooked] = [await hf.enqueue('charge', 1), await hf.enqueue('charge', 2)]
      await hf.cancel(missed.id)
      expect(await runHooks(hf, declining)).toMatchObject([{ id: hooked.id }])
      expect(withCode('HOOKS_MISSING')).toMatchObject([{ job_ids: [missed.id] }])
      await deployElsewhere(hf)
      expect(await hf.cancel(missed.id)).toBe('already_terminal')
      expect(await runHooks(hf)).toEqual([])
    })

    it('warns about a job that its deadline has deleted before it got the hook', async () => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ ...NO_RETENTION, logger })
      const { id } = await hf.enqueue('charge', 1, { deadline: harness().now() + MINUTE })
      await harness().advance(2 * MINUTE)
      await hf.runUntilEmpty({ handlers: declining })
      expect(withCode('HOOKS_MISSING')).toMatchObject([{ job_ids: [id] }])
    })
  })
}
