/** Tests how the head of a sequence yields its place, as stated in `sequence-messages.ts`. */
import { describe, expect, it } from 'vitest'
import type { Ack, ClaimedJob } from '#dist/src/backends/protocol/index.js'
import { create, MINUTE } from '../../support/deduplication.ts'
import { claimOne, retryIn, sendAck, stored } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { members, ready, runNext, sequenced } from './store-calls.ts'

const yieldAck = ({ id, token }: ClaimedJob, yieldTo: readonly string[]): Ack => ({
  kind: 'release',
  id,
  token,
  yieldTo,
  started: false,
  durationMs: 0,
  retentionMs: null,
})

export function sequenceYieldSuite({ harness }: SuiteContext): void {
  async function started(length: number) {
    const raw = await harness().raw()
    const jobs = Array.from({ length }, () => sequenced())
    await raw.call('job.enqueue', { jobs })
    const pick = (...indexes: number[]) => indexes.map((index) => jobs[index]?.id ?? '')
    return { raw, pick, head: await claimOne(raw) }
  }

  describe('a head that yields', () => {
    it('waits behind the jobs that it names, once, also across further yields', async () => {
      const { raw, pick, head } = await started(6)
      const ack = yieldAck(head, pick(4, 2, 4))
      expect(await sendAck(raw, { ...ack, token: `${head.token}0` })).toBe('leaseLost')
      expect(await members(raw)).toEqual(pick(0, 1, 2, 3, 4, 5))
      expect(await sendAck(raw, ack)).toBe('applied')
      expect(await stored(raw, head.id)).toMatchObject({ state: 'waiting', attempts: 0, lastFailure: null })
      expect(await members(raw)).toEqual(pick(4, 2, 0, 1, 3, 5))
      await sendAck(raw, yieldAck(await claimOne(raw), pick(5, 4, 0)))
      expect(await sendAck(raw, ack)).toBe('alreadyApplied')
      const sequence = await raw.call('sequence.get', { queue: 'default', key: 'k', limit: 2, id: head.id })
      expect(sequence).toEqual({ ids: pick(5, 4), length: 6, position: 2 })
      for (const id of [...pick(5, 4, 0, 2, 1, 3), await create(raw, sequenced())]) expect(await runNext(raw)).toBe(id)
    })

    it('keeps its attempts, its history and its enqueue time', async () => {
      const { raw, pick, head } = await started(2)
      await sendAck(raw, retryIn(head, MINUTE))
      await harness().advance(MINUTE)
      await sendAck(raw, yieldAck(await claimOne(raw), pick(1)))
      await runNext(raw)
      expect((await raw.call('job.history', { ids: [head.id] })).attempts).toMatchObject([[{ outcome: 'failed' }]])
      const { createdAt } = await stored(raw, head.id)
      expect(await claimOne(raw)).toMatchObject({ id: head.id, attempt: 2, crashes: 0, createdAt })
    })

    it('is only released if it names no waiting job of its sequence', async () => {
      const { raw, pick, head } = await started(3)
      await raw.call('job.cancel', { ids: pick(2), force: false, retentionMs: null })
      await create(raw, sequenced({ sequence: 'other', delayMs: MINUTE }))
      const others = [await create(raw, sequenced({ sequence: 'other' })), await create(raw, sequenced({ queue: 'b' }))]
      await sendAck(raw, yieldAck(head, [...pick(2), ...others, 'default/none']))
      expect([await members(raw), await ready(raw)]).toEqual([pick(0, 1), pick(0)])
    })

    it('is cancelled instead if that was requested', async () => {
      const { raw, pick, head } = await started(3)
      await raw.call('job.cancel', { ids: [head.id], force: false, retentionMs: null })
      expect(await sendAck(raw, yieldAck(head, pick(2)))).toBe('cancelled')
      expect(await members(raw)).toEqual(pick(1, 2))
    })

    it('can move 2,001 jobs', async () => {
      const { raw, pick, head } = await started(2_002)
      const reversed = pick(...Array.from({ length: 2_001 }, (_, index) => 2_001 - index))
      await sendAck(raw, yieldAck(head, reversed))
      const { ids } = await raw.call('sequence.get', { queue: 'default', key: 'k', limit: 3_000 })
      expect(ids).toEqual([...reversed, head.id])
    })
  })
}
