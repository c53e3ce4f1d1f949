/** Tests retention in a namespace that several services share, and in one that has only short runs. */
import { defineJob, type Holdfast, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventually } from '../../support/event.ts'
import { decline } from '../../support/hooks.ts'
import { announce, claimOne, heartbeatOf, put } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const HOUR = 3_600_000
const keeping = (count: number) => ({ retention: { completed: { count }, dead: { count } } })
const workerOf = (type: string, queue = 'default') => ({
  handlers: [handle(defineJob(type, { queue }), (fails) => (fails ? decline() : null))],
})
const countOf = async (hf: Holdfast, type: string): Promise<number> => (await hf.list({ type })).jobs.length

/** Completes four jobs, and dead-letters four. */
async function finish(hf: Holdfast, type: string, queue = 'default'): Promise<void> {
  await hf.enqueueMany(Array.from({ length: 8 }, (_, n) => ({ job: type, input: n < 4, options: { queue } })))
  await hf.runUntilEmpty(workerOf(type, queue))
}

export function sharedRetentionSuite({ harness }: SuiteContext): void {
  describe('a retention count', () => {
    it.each(['billing', 'default'])('spares a service whose workers are down, in the queue %s', async (queue) => {
      const billing = await harness().connect({ keepCompleted: 'forever' })
      const [mail, producer] = [await harness().connect(keeping(1)), await harness().connect(keeping(0))]
      await finish(billing, 'charge', queue)
      await harness().advance(HOUR)
      await finish(mail, 'mail')
      for (const hf of [mail, producer]) await hf.maintain()
      expect([await countOf(mail, 'charge'), await countOf(mail, 'mail')]).toEqual([8, 2])
    })

    it("is the highest among the queue's workers, for any client that maintains", async () => {
      const admin = await harness().connect()
      await finish(await harness().connect(), 'mail')
      const workers = []
      for (const options of [{}, keeping(3), keeping(1)])
        workers.push(await harness().worker(await harness().connect(options), workerOf('mail')))
      const counts: number[] = []
      for (const worker of workers) {
        await eventually(async () => (await admin.workers()).length === 3 - counts.length, 'the heartbeats')
        await admin.maintain()
        counts.push(await countOf(admin, 'mail'))
        await worker.stop()
      }
      expect(counts).toEqual([8, 6, 2])
    })

    it('waits until a silent worker without a count is forgotten', async () => {
      const mail = await harness().connect(keeping(1))
      await announce(await harness().raw(), [heartbeatOf('silent', { queues: ['default'] })])
      await finish(mail, 'mail')
      await harness().advance(20_000)
      expect(await mail.maintain()).toMatchObject({ pruned: 0 })
      await harness().advance(HOUR)
      expect(await mail.maintain()).toMatchObject({ pruned: 6 })
    })

    it('of a client without workers deletes nothing, even in a queue that it names', async () => {
      await finish(await harness().connect(), 'mail')
      const admin = await harness().connect({ retention: { queues: { default: keeping(1).retention } } })
      expect(await admin.maintain()).toMatchObject({ pruned: 0 })
    })
  })

  it("does not apply a short age to another service's jobs after a deadline, a crash or a failed parent", async () => {
    const [mail, raw] = [await harness().connect({ keepDead: 0, keepCancelled: 0 }), await harness().raw()]
    const queue = 'billing'
    await put(raw, { queue, maxAttempts: 1 })
    await claimOne(raw, { queues: [queue] })
    await mail.enqueue('charge', 1, { queue, deadline: harness().now() + HOUR / 2 })
    await mail.enqueue('charge', 2, { queue, after: await mail.enqueue('mail', true) })
    await mail.runUntilEmpty(workerOf('mail'))
    for (const ms of [HOUR, HOUR]) {
      await harness().advance(ms)
      await mail.maintain()
    }
    expect((await mail.stats(queue)).counts).toMatchObject({ dlq: 2, cancelled: 1 })
  })

  it.each([
    [{ keepCompleted: '1h', keepDead: '1h' }, 0],
    [keeping(1), 2],
  ] as const)('applies %j in a store that has only short runs', async (options, retained) => {
    await finish(await harness().connect(options), 'mail')
    await harness().advance(2 * HOUR)
    const hf = await harness().connect(options)
    // An overloaded machine may need more than the time limit of one run.
    await eventually(async () => {
      await hf.runUntilEmpty(workerOf('mail'))
      return (await countOf(hf, 'mail')) === retained
    }, 'the deletion')
  })
}
