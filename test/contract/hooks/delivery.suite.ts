/** Tests that a hook job is created exactly once despite crashes, concurrent resolvers and rate limits. */
import { defineJob } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { gate, within } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import { charge, NO_RETENTION, runHooks } from '../../support/hooks.ts'
import { isSharedByProcesses, type SuiteContext } from '../../support/suites/harness.ts'

const MINUTE = 60_000
const DAY = 86_400_000

export function hookDeliverySuite(context: SuiteContext): void {
  const { harness } = context

  describe('failure hooks: delivery', () => {
    // After the ack, the worker enqueues the hook job and then records that with `dependency.create`.
    if (isSharedByProcesses(context))
      it.each([
        ['job.enqueue', 'pending'],
        ['dependency.create', 'queued'],
      ])('runs onDead once if the worker is killed after the ack and before %s', async (fatalCall, state) => {
        const hf = await harness().connect(NO_RETENTION)
        const { id } = await hf.enqueue(charge, 1)
        const child = harness().spawn('hooked.mjs', fatalCall)
        await within(child.exited, 'the death of the worker')
        expect(await hf.explain(id), child.errors).toMatchObject({ state: 'dlq', hookJob: { state } })
        await harness().advance(MINUTE)
        expect(await runHooks(hf)).toMatchObject([{ id, input: 1, failure: { message: 'card declined' } }])
        expect(await runHooks(hf)).toEqual([])
      })

    // Guarantees: H2.
    it('creates no second hook job if a slow resolver enqueues after the first was deleted', async () => {
      const [reached, released] = [gate(), gate()]
      const hf = await harness().connect(NO_RETENTION)
      const slow = await harness().connect({
        ...NO_RETENTION,
        wrap: (backend) =>
          over(backend, {
            call: async (type, request) => {
              if (type === 'job.enqueue') {
                reached.open()
                await released.passed
              }
              return backend.call(type, request)
            },
          }),
      })
      const { id } = await hf.enqueue(charge, 1)
      await slow.cancel(id)
      await reached.passed
      await harness().advance(MINUTE)
      expect(await runHooks(hf)).toMatchObject([{ id }])
      expect((await hf.list()).jobs).toEqual([])
      released.open()
      expect(await runHooks(slow)).toEqual([])
    })

    it('creates each hook job once when several clients run maintenance at the same time', async () => {
      const hf = await harness().connect(NO_RETENTION)
      const clients = [hf, await harness().connect(NO_RETENTION), await harness().connect(NO_RETENTION)]
      const jobs = await hf.enqueueMany(Array.from({ length: 30 }, (_, input) => ({ job: charge, input })))
      const ids = jobs.map(({ id }) => id)
      await (await harness().raw()).call('job.cancel', { ids, force: false, retentionMs: 0 })
      await harness().advance(MINUTE)
      const runs = await Promise.all(clients.map((client) => runHooks(client)))
      expect(runs.flatMap((each) => each.map(({ id }) => id)).sort()).toEqual(ids)
    })

    // Guarantees: H2.
    it('does not run the hook again when a job with children expires much later', async () => {
      const hf = await harness().connect({ keepCompleted: 0, keepCancelled: '3d' })
      const parent = await hf.enqueue(charge, 1)
      await hf.enqueue(defineJob('child'), 2, { after: parent })
      await hf.cancel(parent.id)
      expect(await runHooks(hf)).toHaveLength(1)
      await harness().advance(4 * DAY)
      expect(await runHooks(hf)).toEqual([])
      expect(await runHooks(hf)).toEqual([])
      expect(await hf.get(parent.id)).toBeNull()
    })

    // Guarantees: H3.
    it('keeps a hook pending while its queue is at its enqueue rate limit', async () => {
      const hf = await harness().connect(NO_RETENTION)
      await hf.setPolicy('hooks', { enqueueRate: { limit: 1, per: '1h' } })
      const [first, second] = [await hf.enqueue(charge, 1), await hf.enqueue(charge, 2)]
      await hf.cancel(first.id)
      expect(await runHooks(hf)).toMatchObject([{ id: first.id }])
      await hf.cancel(second.id)
      expect(await runHooks(hf)).toEqual([])
      expect((await hf.explain(second.id))?.summary).toContain("its onCancelled hook 'restock' is not enqueued yet")
      await harness().advance(61 * MINUTE)
      expect(await runHooks(hf)).toMatchObject([{ id: second.id, input: 2 }])
    })
  })
}
