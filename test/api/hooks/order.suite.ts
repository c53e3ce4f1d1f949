/** Tests that a hook starts only after the attached sub-jobs of its job have stopped. */
import { defineJob, type Holdfast, handle, type JobContext, type WorkerOptions } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf, eventually, gate } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import { charge, decline, NO_RETENTION, refund, restock } from '../../support/hooks.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { captureWarnings } from '../../support/warnings.ts'

// Guarantees: H4.

const agency = defineJob<number>('agency', { queue: 'parts' })
const hotel = defineJob<null>('hotel', { queue: 'parts' })

const stateOf = async (hf: Holdfast, id: string) => (await hf.get(id))?.state
const hookStateOf = async (hf: Holdfast, id: string) => (await hf.explain(id))?.hookJob?.state

/** A `charge` job calls two levels of `agency` jobs, and those a `hotel` job whose booking ignores the abort signal. */
function trip({ detached = false, isAbandoned = false } = {}) {
  const [booking, mayFinish] = [gate<JobContext>(), gate()]
  const events: string[] = []
  const options: WorkerOptions = {
    killGrace: '1m',
    concurrency: 6,
    handlers: [
      handle(charge, async (_, ctx) => {
        await Promise.all([
          ctx.invoke('agency', agency, 2, { detached }),
          ctx.waitFor('fail', { timeout: '1h' }).then(decline),
        ])
      }),
      handle(agency, async (levels, ctx) => {
        if (levels > 1) await ctx.invoke('agency', agency, levels - 1)
        else await Promise.race([ctx.invoke('hotel', hotel, null), ctx.waitFor('give up', { timeout: '1h' })])
      }),
      handle(hotel, async (_, ctx) => {
        booking.open(ctx)
        await mayFinish.passed
        events.push('booked')
      }),
      ...[refund, restock].map((hook) => handle(hook, () => void events.push(hook.type))),
    ],
  }
  const start = async (hf: Holdfast) => {
    const { id } = await hf.enqueue(charge, null)
    const ctx = await booking.passed
    const inner = (await hf.get(ctx.jobId))?.invokedBy ?? ''
    const outer = (await hf.get(inner))?.invokedBy ?? ''
    if (isAbandoned) {
      await hf.signal(inner, 'give up')
      await eventually(async (see) => see(await stateOf(hf, outer)) === 'completed', 'the agencies have completed')
    }
    return { id, ctx }
  }
  return { options, start, events, mayFinish }
}

export function hookOrderSuite({ harness }: SuiteContext): void {
  describe('failure hooks: order', () => {
    it.each([
      { hook: 'restock', isAbandoned: false },
      { hook: 'refund', isAbandoned: false },
      { hook: 'refund', isAbandoned: true },
    ])('starts $hook after a nested sub-job has stopped (callers completed: $isAbandoned)', async (scene) => {
      const [hf, admin] = [await harness().connect(NO_RETENTION), await harness().connect(NO_RETENTION)]
      const { options, start, events, mayFinish } = trip(scene)
      await harness().worker(hf, options)
      const { id, ctx } = await start(hf)
      await (scene.hook === 'restock' ? admin.cancel(id) : admin.signal(id, 'fail'))
      await eventually(
        async () => ctx.signal.aborted && (await hookStateOf(hf, id)) !== undefined,
        'the job has failed',
      )
      // Neither retention nor a purge may break the chain of callers through which the hook finds the booking.
      for (const queue of ['default', 'parts']) await admin.purge(queue, { state: ['completed', 'cancelled', 'dlq'] })
      await admin.maintain()
      await admin.maintain()
      expect([await hookStateOf(admin, id), await codeOf(admin.remove(id))]).toEqual(['pending', 'INVALID_STATE'])
      mayFinish.open()
      await eventually(() => events.length === 2, 'the hook has run')
      expect(events).toEqual(['booked', scene.hook])
    })

    it('does not wait for a detached sub-job, or pass force on to it', async () => {
      const hf = await harness().connect()
      const { options, start, events, mayFinish } = trip({ detached: true })
      await harness().worker(hf, options)
      const { id, ctx } = await start(hf)
      await hf.cancel(id, { force: true })
      await eventually(() => events.length === 1, 'the hook has run')
      expect([events, await stateOf(hf, ctx.jobId)]).toEqual([['restock'], 'running'])
      mayFinish.open()
    })

    it.each([false, true])('passes force on to nested sub-jobs (already cancelled: %s)', async (isCancelled) => {
      const [hf, admin] = [await harness().connect(), await harness().connect()]
      const { options, start, events, mayFinish } = trip()
      await harness().worker(hf, options)
      const { id, ctx } = await start(hf)
      if (isCancelled) {
        await admin.cancel(id)
        await eventually(() => ctx.signal.aborted, 'the sub-job is asked to stop')
      }
      await admin.cancel(id, { force: true })
      expect(await stateOf(admin, ctx.jobId)).toBe('cancelled')
      await eventually(() => events.length === 1 && ctx.signal.aborted, 'the hook has run')
      mayFinish.open()
    })

    it('waits for a sub-job whose enqueue is still in flight when its caller is cancelled', async () => {
      const [isEnqueuing, mayEnqueue] = [gate(), gate()]
      const admin = await harness().connect()
      const { id } = await admin.enqueue(charge, null)
      const hf = await harness().connect({
        wrap: (backend) =>
          over(backend, {
            call: async (type, request) => {
              if (type === 'job.enqueue') isEnqueuing.open()
              if (type === 'job.enqueue') await mayEnqueue.passed
              return backend.call(type, request)
            },
          }),
      })
      await harness().worker(hf, { handlers: [handle(charge, (_, ctx) => ctx.invoke('hotel', hotel, null))] })
      await isEnqueuing.passed
      await admin.cancel(id, { force: true })
      await admin.maintain()
      const early = await hookStateOf(admin, id)
      mayEnqueue.open()
      await eventually(async (see) => see(await hookStateOf(admin, id)) === 'queued', 'the hook job is enqueued')
      expect([early, (await admin.list({ queue: 'parts' })).jobs[0]?.state]).toEqual(['pending', 'cancelled'])
    })

    it.each(['caller', 'sub-job'])('warns of an overlap if the %s is cancelled by force', async (target) => {
      const { logger, withCode } = captureWarnings()
      const [hf, admin] = [await harness().connect(), await harness().connect({ logger })]
      const { options, start, mayFinish } = trip()
      await harness().worker(hf, options)
      const { id, ctx } = await start(hf)
      await eventually(async () => (await hf.stats()).counts.running === 1, 'the callers are suspended')
      await admin.cancel(target === 'caller' ? id : ctx.jobId, { force: true })
      mayFinish.open()
      expect(withCode('HOOK_MAY_OVERLAP')).toMatchObject([{ job_id: ctx.jobId }])
    })

    it.each<[string, (ctx: JobContext, book: () => Promise<unknown>) => Promise<unknown>]>([
      ['after killGrace', (_, book) => book()],
      ['longer than its timeout', (ctx, book) => ctx.step('book', book, { timeout: 1 })],
      ['when its attempt ended', (ctx, book) => Promise.race([ctx.step('book', book), ctx.step('fast', () => 1)])],
    ])('warns of an overlap with code that runs %s, only for a job with hooks', async (cause, run) => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ logger })
      const mayFinish = gate()
      const ids: string[] = []
      for (const job of [defineJob<unknown>('plain'), charge]) {
        ids.push((await hf.enqueue(job, null, { maxAttempts: 1 })).id)
        const handler = handle(job, async (_, ctx) => {
          if (cause === 'after killGrace') await hf.cancel(ctx.jobId)
          await run(ctx, () => mayFinish.passed).then(decline)
        })
        await hf.runUntilEmpty({ handlers: [handler], queues: ['default'], killGrace: 10 })
      }
      mayFinish.open()
      expect(withCode('HOOK_MAY_OVERLAP')).toMatchObject([{ job_id: ids[1], msg: expect.stringContaining(cause) }])
    })
  })
}
