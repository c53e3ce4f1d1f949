/** Tests the explanations of jobs in a sequence, including the messages and timers of entities. */
import { defineEntity, handle, handleEntity } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { HOUR } from '../../../support/deduplication.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'
import { enqueueAll, entry } from '../../../support/suites/sequences/jobs.ts'

const cartOf = (version: number) =>
  defineEntity<number, { add: null; expire: null }>('cart', { initial: () => 0, version, migrate: Number })
const handlers = [
  handleEntity(cartOf(1), { add: (_, ctx) => ctx.setTimer('abandon', HOUR, 'expire', null), expire: () => null }),
]

export function sequenceExplainSuite({ harness }: SuiteContext): void {
  describe('explain', () => {
    it('names the head of the sequence, its state and the number of jobs ahead', async () => {
      const hf = await harness().connect()
      const [head, cancelled = '', , last = ''] = await enqueueAll(hf, 'a1', 'a2', 'a3', 'a4')
      await hf.cancel(cancelled)
      await hf.runUntilEmpty({ handlers: [handle(entry, (_, ctx) => ctx.waitFor('go', { timeout: HOUR }))] })
      expect(await hf.explain(last)).toMatchObject({
        nextAction: { kind: 'wait_for_sequence', sequence: 'a' },
        blockers: [{ kind: 'behind_in_sequence', jobId: head, state: 'scheduled', ahead: 2 }],
        summary: `waiting in the sequence 'a' behind 2 jobs; the head ${head} is waiting for the signal 'go'`,
      })
    })

    it('names the entity, the message and the timer', async () => {
      const hf = await harness().connect()
      const newestSummary = async () => (await hf.explain((await hf.list()).jobs[0]?.id ?? ''))?.summary
      await hf.entity(cartOf(1), 'k').send('add', null)
      expect(await newestSummary()).toContain("it is the message 'add' to the entity cart 'k'")
      await hf.runUntilEmpty({ handlers })
      expect(await newestSummary()).toContain("it is the timer 'abandon', which sends the message 'expire'")
      await harness().advance(2 * HOUR)
      await hf.runUntilEmpty({ handlers })
      expect(await newestSummary()).toContain("cart 'k', sent by the timer 'abandon'")
    })

    it('says why a message was postponed', async () => {
      const hf = await harness().connect()
      const { id } = await hf.entity(cartOf(2), 'k').send('add', null)
      await hf.runUntilEmpty({ handlers })
      const { blockers, summary, entity } = (await hf.explain(id)) ?? {}
      expect([blockers?.[0]?.kind, entity?.message]).toEqual(['entity_mismatch', 'add'])
      expect(summary).toMatch(/postponed.*version 2/)
    })
  })
}
