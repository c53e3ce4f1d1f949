/** Tests the store's rules for entity records and completion effects, as stated in `entity-messages.ts`. */
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Ack, CompletionEffects, LeaseRef } from '#dist/src/backends/protocol/index.js'
import type { Payload } from '#dist/src/core/job.js'
import { HOUR, MINUTE } from '../../support/deduplication.ts'
import { maintain, perHour, setPolicy } from '../../support/keys.ts'
import { claim, claimOne, complete, definition, put, requeue, sendAck, stored } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const CART = { queue: 'default', name: 'cart' }
const writing = (state: Payload | null, key = 'k', name = 'cart') => ({
  name,
  key,
  content: state === null ? null : { header: '{"a":"|\\n"}', state },
})
const completing = (job: LeaseRef, effects: Partial<CompletionEffects>, retentionMs: number | null = 0) =>
  ({ ...complete(job), retentionMs, effects: { entity: null, jobs: [], ...effects } }) as Ack
const read = async (raw: Backend, query = {}) =>
  (await raw.call('entity.get', { queries: [{ ...CART, key: 'k', ...query }] })).entities[0]

async function startMessage(raw: Backend) {
  await put(raw, { sequence: 'cart/k' })
  return claimOne(raw)
}

export function entityStoreSuite({ harness }: SuiteContext): void {
  describe('an entity record', () => {
    it('is replaced and deleted by completions, and outlives their jobs', async () => {
      const raw = await harness().raw()
      for (const retentionMs of [0, MINUTE])
        for (const state of ['"é\\u0000"', new Uint8Array([0xc1, 0, 10, 255]), '']) {
          const job = await startMessage(raw)
          expect(await sendAck(raw, completing(job, { entity: writing(state) }, retentionMs))).toBe('applied')
          const record = await read(raw)
          expect(record).toMatchObject({ key: 'k', header: '{"a":"|\\n"}', writtenBy: job.id })
          expect(typeof record?.state === 'string' ? record.state : new Uint8Array(record?.state ?? [])).toEqual(state)
          expect(await read(raw, { unlessWrittenBy: job.id })).toMatchObject({ state: '', writtenBy: job.id })
          expect(await read(raw, { unlessWrittenBy: '*' })).toMatchObject({ state: '', writtenBy: job.id })
        }
      await harness().advance(100 * HOUR)
      await maintain(raw)
      await maintain(raw)
      expect((await raw.call('entity.kinds', { countMax: 9 })).kinds).toEqual([{ ...CART, count: 1 }])
      expect([await read(raw, { queue: 'other' }), await read(raw, { name: 'other' })]).toEqual([null, null])
      await sendAck(raw, completing(await startMessage(raw), { entity: writing(null) }))
      expect([await read(raw), await raw.call('entity.kinds', { countMax: 9 })]).toEqual([null, { kinds: [] }])
    })

    it('is listed by prefix, in byte order', async () => {
      const raw = await harness().raw()
      const keys = ['B', 'a', 'a%', 'a_b', 'ab', 'a\uffee', 'a😀', 'b']
      for (const key of keys.toReversed())
        await sendAck(raw, completing(await startMessage(raw), { entity: writing('1', key) }))
      await sendAck(raw, completing(await startMessage(raw), { entity: writing('1', 'a', 'cart2') }))
      const list = async (prefix: string, after: string | null, limit = 50) =>
        (await raw.call('entity.list', { ...CART, prefix, after, limit })).entities.map(({ key }) => key)
      expect(await list('', null)).toEqual(keys)
      expect(await list('a', 'A')).toEqual(keys.slice(1, -1))
      expect([await list('a', 'a%', 2), await list('a%', null)]).toEqual([['a_b', 'ab'], ['a%']])
      const { kinds } = await raw.call('entity.kinds', { countMax: 3 })
      expect(Object.fromEntries(kinds.map(({ name, count }) => [name, count]))).toEqual({ cart: 3, cart2: 1 })
    })
  })

  describe('the effects of a completion', () => {
    // Guarantees: Y5.
    it('are refused after the lease was lost or the job was cancelled by force', async () => {
      const raw = await harness().raw()
      const effects = { entity: writing('1'), jobs: [definition()] }
      const frozen = await startMessage(raw)
      await harness().advance(MINUTE)
      await raw.call('lease.reap', { decisions: [requeue(frozen)], limit: 1 })
      const current = await claimOne(raw)
      expect(await sendAck(raw, completing(frozen, effects))).toBe('leaseLost')
      await raw.call('job.cancel', { ids: [current.id], force: true, retentionMs: null })
      expect(await sendAck(raw, completing(current, effects, null))).toBe('leaseLost')
      expect([await read(raw), await claim(raw)]).toEqual([null, []])
    })

    it.each([0, null])('are not repeated by a resent ack, with a retention of %s', async (retentionMs) => {
      const raw = await harness().raw()
      const jobs = ['default', 'other', 'other'].map((queue) => definition({ queue, sequence: 'cart/k' }))
      const ack = completing(await startMessage(raw), { entity: writing('1'), jobs }, retentionMs)
      await sendAck(raw, ack)
      for (const { id, queue } of jobs) {
        const claimed = await claim(raw, { queues: [queue], limit: 9 })
        expect(claimed).toMatchObject([{ id }])
        await sendAck(raw, completing(claimed[0] as LeaseRef, { entity: writing('2') }))
      }
      await raw.call('job.ackAndClaim', { acks: [ack], claims: [], resend: true })
      await raw.call('lease.reap', { decisions: [], limit: 1 })
      expect([(await read(raw))?.state, await claim(raw, { queues: ['default', 'other'] })]).toEqual(['2', []])
    })

    it('enqueue delayed jobs and triggers for a job outside a sequence, despite an enqueue rate limit', async () => {
      const raw = await harness().raw()
      await setPolicy(raw, { enqueueRate: perHour(1) })
      await put(raw)
      const runAt = harness().now() + HOUR
      const timer = definition({ runAt, payload: new Uint8Array([0xc0]), metadata: { a: 1 }, children: ['~hook/'] })
      await sendAck(raw, completing(await claimOne(raw), { jobs: [timer] }))
      expect(await stored(raw, timer.id)).toMatchObject({ state: 'scheduled', runAt, metadata: { a: 1 } })
      const { finishedParents } = await raw.call('job.cancel', { ids: [timer.id], force: false, retentionMs: null })
      expect(finishedParents).toMatchObject([{ parent: timer.id, children: ['~hook/'] }])
    })

    it('store a job for a topic without its sequence', async () => {
      const raw = await harness().raw()
      await harness().connect({ topics: { orders: { partitions: 2 } } })
      const job = definition({ queue: 'orders', sequence: 'k' })
      await sendAck(raw, completing(await startMessage(raw), { jobs: [job] }))
      const { partition, sequence } = await stored(raw, job.id)
      expect([partition, sequence]).toEqual([0, undefined])
    })
  })
}
