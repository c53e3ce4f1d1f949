/** Tests the step names in live output, and the withdrawal of the values of unfinished steps. */
import { type Holdfast, handle, inThread, type OutputEntry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventually } from '../../support/event.ts'
import { collect, collectValues, emits } from '../../support/live-output.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const MODULE = new URL('../../support/handlers/withdraws.mjs', import.meta.url)
const toText = ({ step, value, withdrawn }: OutputEntry) => (withdrawn ? `-${withdrawn}` : `${step ?? ''}:${value}`)

export function withdrawalSuite({ harness }: SuiteContext): void {
  const inline = async () => handle(emits, (await import(MODULE.href)).default)

  /** The worker can renew an expired lease before it is recovered, so one jump of the clock is not enough. */
  async function expireLease(hf: Holdfast, id: string): Promise<void> {
    const before = await hf.get(id)
    await eventually(async () => {
      await harness().advance(3_600_000)
      await hf.maintain()
      const job = await hf.get(id)
      return job?.state !== 'running' || job.leaseEpoch !== before?.leaseEpoch
    }, 'the recovery of the lease')
  }

  describe('live output: withdrawals', () => {
    it.each(['inline', 'thread'])(
      'withdraws a failed try and its late values, which other viewers still receive (%s)',
      async (where) => {
        const hf = await harness().connect()
        await harness().worker(hf, { handlers: [where === 'inline' ? await inline() : inThread(emits, MODULE)] })
        const { id } = await hf.enqueue(emits, 'retries')
        const entries = await collect(hf.watch(id, { withdrawals: true }))
        expect(entries.map(toText)).toEqual([
          ':outside',
          'flaky:try 1',
          '-flaky',
          'flaky:try 2',
          '~late/flaky:too late',
          '-~late/flaky',
          'caught:lost',
          '-caught',
        ])
        for (const [index, { cursor: after }] of entries.entries())
          expect((await hf.liveOutput(id, { after, withdrawals: true })).entries).toEqual(entries.slice(index + 1))
        expect(await collectValues(hf.watch(id))).toEqual(['outside', 'try 1', 'try 2', 'too late', 'lost'])

        const request = { headers: new Headers({ 'last-event-id': '2' }) }
        expect(await (await hf.watchResponse(id, request, { withdrawals: true })).text()).toContain(
          'event: withdraw\nid: 3\ndata: {"withdrawn":["flaky"]}\n\nevent: step\ndata: {"step":"flaky"}\n\nid: 4\n',
        )
        expect(await (await hf.watchResponse(id, request)).text()).not.toMatch(/withdraw|step/)
      },
    )

    it('withdraws the values of a crashed step if the next run emits nothing', async () => {
      const hf = await harness().connect()
      await harness().worker(hf, { handlers: [await inline()], concurrency: 4, lease: '10m', reap: '1d' })
      const { id } = await hf.enqueue(emits, 'silent')
      await eventually(async () => (await hf.liveOutput(id)).entries.length === 1, 'the value')
      await expireLease(hf, id)
      expect((await collect(hf.watch(id, { withdrawals: true }))).map(toText)).toEqual(['draft:half', '-draft'])
    })

    it('withdraws only the unfinished one of two parallel steps, after each lost lease', async () => {
      const hf = await harness().connect()
      const handlers = [await inline()]
      await harness().worker(hf, { handlers, concurrency: 4, lease: '10m', reap: '1d' })
      const { id } = await hf.enqueue(emits, 'parallel')
      for (const count of [4, 6]) {
        const isStuck = async () =>
          (await hf.liveOutput(id)).entries.length === count && (await hf.steps(id)).length === 1
        await eventually(isStuck, 'the values of the run')
        await expireLease(hf, id)
      }
      const output = (await collect(hf.watch(id, { withdrawals: true }))).map(toText)
      expect(output.slice(0, 4).sort()).toEqual(['a:a1', 'a:a2', 'b:b1', 'b:b2'])
      expect(output.slice(4)).toEqual(['-b', 'b:b1', 'b:b2', '-b', 'b:b1', 'b:b2'])
    })
  })
}
