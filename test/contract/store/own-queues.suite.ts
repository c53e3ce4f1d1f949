/** `maintain({ queues })` applies a script's retention to job types and queues that have no worker. */
import { defineJob, type Holdfast, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventually } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const keeping = (count?: number) => ({ retention: { cancelled: { count } } })

async function cancelFour(hf: Holdfast, queue: string): Promise<void> {
  for (const input of [1, 2, 3, 4]) await hf.cancel((await hf.enqueue('retired', input, { queue })).id)
}

export function ownQueuesSuite({ harness }: SuiteContext): void {
  describe('maintain({ queues })', () => {
    it('applies a count only in those queues, and only in that call', async () => {
      const script = await harness().connect(keeping(1))
      for (const queue of ['old', 'other']) await cancelFour(script, queue)
      expect(await script.maintain({ queues: ['old'] })).toMatchObject({ pruned: 3 })
      await cancelFour(script, 'old')
      await script.maintain()
      expect([await script.count({ queue: 'old' }), await script.count({ queue: 'other' })]).toEqual([5, 4])
    })

    it.each([
      [1, undefined, 1],
      [1, 3, 3],
      [undefined, 2, 2],
      [undefined, undefined, 4],
    ])("with the count %s and a worker's count %s, retains %s jobs of a retired type", async (own, workers, left) => {
      const script = await harness().connect(keeping(own))
      await cancelFour(script, 'default')
      await harness().worker(await harness().connect(keeping(workers)), {
        handlers: [handle(defineJob('mail'), () => {})],
      })
      await eventually(async () => (await script.workers()).length === 1, 'the heartbeat')
      await script.maintain({ queues: ['default'] })
      expect(await script.count()).toBe(left)
    })

    it('applies a short age to the jobs that it dead-letters in those queues', async () => {
      const script = await harness().connect({ keepDead: 0 })
      for (const queue of ['old', 'other'])
        await script.enqueue('retired', 1, { queue, deadline: harness().now() + 60_000 })
      await harness().advance(120_000)
      await script.maintain({ queues: ['old'] })
      expect((await script.list()).jobs).toMatchObject([{ queue: 'other', state: 'dlq' }])
    })

    it('rejects invalid queues, and ignores the argument of a scheduler', async () => {
      const { maintain } = await harness().connect()
      await expect(maintain({ queues: 'mail' as never })).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' })
      await expect(maintain({ queues: ['a b'] })).rejects.toThrow('queues[0]')
      for (const tick of [null, 'manual', { date: new Date() }])
        expect(await Promise.resolve(tick).then(maintain)).toMatchObject({ pruned: 0 })
    })
  })
}
