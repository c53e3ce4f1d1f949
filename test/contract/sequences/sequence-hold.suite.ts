/** Tests `holdSequence`: a dead letter keeps its key blocked. */
import { defineEntity, defineJob, handle, handleEntity, PermanentError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { create, ENDINGS, HOUR, send } from '../../support/deduplication.ts'
import { claimOne, dead, sendAck, stored } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { invalid, runEntries, sequence } from '../../support/suites/sequences/jobs.ts'
import { members, ready, runNext, sequenced } from './store-calls.ts'

const holding = (fields: Partial<JobDefinition> = {}) =>
  sequenced({ metadata: { $holdfast: { holdsSequence: true } }, ...fields })
const failNext = async (raw: Backend) => sendAck(raw, { ...dead(await claimOne(raw)), retentionMs: 1 })
const ledger = defineJob<string>('entry', { sequence, holdSequence: true })
const reject = (): never => {
  throw new PermanentError('the account is closed')
}

export function sequenceHoldSuite({ harness }: SuiteContext): void {
  describe('holdSequence', () => {
    // Guarantees: Y2.
    it('blocks the key until the dead letter is removed, and after no other ending', async () => {
      const raw = await harness().raw()
      for (const [name, end] of Object.entries(ENDINGS)) {
        const head = await create(raw, holding({ deadlineAt: harness().now() + HOUR }))
        const next = await create(raw, holding())
        await end({ backend: raw, job: await claimOne(raw), advance: (ms) => harness().advance(ms) })
        if (/dead/.test(name)) {
          expect([await members(raw), await ready(raw)], name).toEqual([[head, next], []])
          expect((await raw.call('job.remove', { ids: [head] })).outcomes, name).toEqual(['removed'])
        }
        expect(await runNext(raw), name).toBe(next)
      }
    })

    it.each([{}, { children: ['default/child'] }])('outlasts retention, and ends with a purge: %j', async (fields) => {
      const raw = await harness().raw()
      const head = await create(raw, holding(fields))
      await failNext(raw)
      const retentionCounts = { all: { completed: 0, cancelled: 0, dlq: 0 }, queues: {} }
      for (const ms of [HOUR, 1_000 * HOUR]) {
        await harness().advance(ms)
        await raw.call('store.maintain', { limit: 100, deadRetentionMs: 0, retentionCounts })
      }
      const next = await send(raw, holding())
      expect([next, await stored(raw, head)]).toMatchObject([{ state: 'waiting' }, { state: 'dlq' }])
      expect(await (await harness().connect()).purge('default', { state: 'dlq' })).toBe(1)
      expect(await runNext(raw)).toBe(next.id)
    })

    it("gives the head's place to one replay, which can hold the key in turn", async () => {
      const raw = await harness().raw()
      const [head, next] = [await create(raw, holding()), await create(raw, holding())]
      await failNext(raw)
      await create(raw, holding({ replayOf: head, queue: 'elsewhere' }))
      const jobs = [holding({ replayOf: head }), holding({ replayOf: head })] as const
      expect((await raw.call('job.enqueue', { jobs })).results).toMatchObject([
        { state: 'queued' },
        { state: 'waiting' },
      ])
      await failNext(raw)
      await raw.call('job.remove', { ids: [head] })
      expect([await members(raw), await ready(raw)]).toEqual([[jobs[0].id, next, jobs[1].id], []])
      for (const id of [await create(raw, holding({ replayOf: jobs[0].id })), next]) expect(await runNext(raw)).toBe(id)
    })

    it.each(['producer', 'worker'])('applies if only the %s has the option, and explains the wait', async (side) => {
      const hf = await harness().connect({ keepDead: 0 })
      const plain = defineJob<string>('entry', { sequence })
      const [enqueued, handled] = side === 'producer' ? [ledger, plain] : [plain, ledger]
      const [head, next] = [await hf.enqueue(enqueued, 'a1'), await hf.enqueue(enqueued, 'a2')]
      await hf.runUntilEmpty({ handlers: [handle(handled, reject)] })
      expect(await hf.explain(next.id)).toMatchObject({
        blockers: [{ kind: 'behind_in_sequence', jobId: head.id, state: 'dlq', ahead: 1 }],
        suggestedAction: expect.stringContaining(`holdfast redrive ${head.id}`),
      })
      await hf.replay(head.id, { once: true })
      expect(await runEntries(hf)).toEqual(['a1', 'a2'])
    })

    it('stops an entity at a failed message', async () => {
      const hf = await harness().connect()
      const account = defineEntity<number, { add: number }>('account', { initial: () => 0, holdSequence: true })
      const first = await hf.entity(account, 'a').send('add', 1)
      await hf.entity(account, 'a').send('add', 2)
      await hf.runUntilEmpty({ handlers: [handleEntity(account, { add: reject })] })
      await hf.replay(first.id)
      const seen: number[] = []
      await hf.runUntilEmpty({ handlers: [handleEntity(account, { add: (amount) => void seen.push(amount) })] })
      expect(seen).toEqual([1, 2])
    })

    it('must be a boolean', async () => {
      const define = async () => defineJob('entry', { holdSequence: 'yes' as never })
      await expect(define()).rejects.toMatchObject(invalid('holdSequence', 'true or false'))
    })
  })
}
