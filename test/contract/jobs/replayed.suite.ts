/** Tests that the field, the filter and the count agree on which dead letters were replayed. */
import { defineJob, type Holdfast, handle, PermanentError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { sharedReplayId } from '#dist/src/core/replay-id.js'
import { put, stored } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<unknown>('task')
const caller = defineJob<number>('caller')
const failing = handle(task, async (_input, ctx) => {
  await ctx.step('resembles a stored replay', () => ({ key: '>default/1' }))
  throw new PermanentError('down')
})
const working = handle(task, () => 1)
const calling = handle(caller, async (depth, ctx): Promise<void> => {
  await (depth === 0 ? ctx.invoke('call', task, 0) : ctx.invoke('call', caller, depth - 1))
})

async function expectCounts(hf: Holdfast, expected: { open: number; replayed: number }): Promise<void> {
  const { counts, replayed = 0 } = await hf.stats()
  expect({ open: counts.dlq - replayed, replayed }).toEqual(expected)
  const flags = async (filter: boolean) => (await hf.list({ replayed: filter })).jobs.map((job) => job.replayed)
  expect(await flags(false)).toEqual(Array(expected.open).fill(undefined))
  expect(await flags(true)).toEqual(Array(expected.replayed).fill(true))
}

export function replayedSuite({ harness }: SuiteContext): void {
  const threeDead = async () => {
    const hf = await harness().connect()
    const add = async () => (await hf.enqueue(task, 0)).id
    const ids = [await add(), await add(), await add()] as const
    await hf.runUntilEmpty({ handlers: [failing] })
    return { hf, ids }
  }

  describe('replayed dead letters', () => {
    it('counts each once, through further failures and deletions', async () => {
      const { hf, ids } = await threeDead()
      await expectCounts(hf, { open: 3, replayed: 0 })
      const moved = await hf.replay(ids[0], { queue: 'other', resume: false })
      expect((await hf.explain(ids[0]))?.replayedAs?.id).toBe(moved.id)
      await hf.remove(moved.id)
      expect((await hf.get(ids[0]))?.replayed).toBe(true)
      expect((await hf.explain(ids[0]))?.suggestedAction).toContain('already replayed')
      await hf.replay(ids[0], { resume: true, reuseKeys: false })
      await expectCounts(hf, { open: 2, replayed: 1 })
      await hf.runUntilEmpty({ handlers: [failing] })
      await expectCounts(hf, { open: 3, replayed: 1 })
      await hf.remove(ids[0])
      await expectCounts(hf, { open: 3, replayed: 0 })
      expect(await hf.replayMany({ replayed: false })).toMatchObject({ done: 3 })
      await hf.runUntilEmpty({ handlers: [working] })
      await expectCounts(hf, { open: 0, replayed: 3 })
      expect(await hf.metrics()).toMatch(/^holdfast_queue_replayed_jobs\{.*queue="default".*\} 3$/m)
      await (await harness().raw()).call('job.expire', { ids: [ids[1]], state: 'dlq' })
      // The first round drops the pin of the completed replay.
      for (const _ of [1, 2]) await hf.maintain()
      await expectCounts(hf, { open: 0, replayed: 2 })
      await hf.purge('default', { state: 'dlq' })
      await hf.enqueue(task, 0)
      await hf.runUntilEmpty({ handlers: [failing] })
      await expectCounts(hf, { open: 1, replayed: 0 })
    })

    it('hides no open one behind a capped count or a resumed cancellation', async () => {
      const { hf, ids } = await threeDead()
      const { id } = await hf.enqueue(task, 0)
      await hf.cancel(id)
      for (const each of [ids[0], ids[1], id]) await hf.replay(each, { resume: true })
      await expectCounts(hf, { open: 1, replayed: 2 })
      const { queues } = await (await harness().raw()).call('queue.stats', { queues: ['default'], atMost: 1 })
      expect(queues[0]?.replayed).toBeLessThan(queues[0]?.counts.dlq ?? 0)
      await expect(hf.list({ replayed: 'no' as never })).rejects.toMatchObject({ details: { field: 'replayed' } })
    })

    it.each([true, false])('includes nested sub-jobs (resume: %s)', async (resume) => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(caller, 1)
      await hf.runUntilEmpty({ handlers: [calling, failing] })
      await expectCounts(hf, { open: 3, replayed: 0 })
      await hf.replay(id, { resume })
      await hf.runUntilEmpty({ handlers: [calling, working] })
      await expectCounts(hf, { open: 0, replayed: 3 })
    })

    it('includes a descendant that is replayed with its graph', async () => {
      const hf = await harness().connect()
      const parent = await hf.enqueue(caller, 0)
      await hf.enqueue(task, 0, { after: [parent.id] })
      await hf.cancel(parent.id)
      await hf.replay(parent.id, { children: true })
      await hf.runUntilEmpty({ handlers: [handle(caller, () => 1), failing] })
      await expectCounts(hf, { open: 1, replayed: 0 })
      await expect(hf.replay(parent.id, { children: true })).rejects.toMatchObject({ details: { field: 'resume' } })
      await hf.replay(parent.id, { children: true, resume: false })
      await expectCounts(hf, { open: 0, replayed: 1 })
    })

    it('records the unlisted replay of an earlier release when a bulk replay skips it', async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const { id } = await hf.enqueue(caller, 1)
      await hf.runUntilEmpty({ handlers: [calling, failing] })
      await put(raw, { id: sharedReplayId(await stored(raw, id)), replayOf: id })
      await hf.replayMany({}, { dryRun: true })
      await expectCounts(hf, { open: 3, replayed: 0 })
      expect(await hf.replayMany({})).toMatchObject({ done: 0, skipped: 3 })
      await expectCounts(hf, { open: 0, replayed: 3 })
    })
  })
}
