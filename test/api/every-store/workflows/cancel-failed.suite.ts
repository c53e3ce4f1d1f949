/** Tests that `cancel` wins against every redrive, and that a failed job gets one reaction. */
// Guarantees: F24.
import { defineJob, type Holdfast, handle, PermanentError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { MessageType } from '#dist/src/backends/protocol/index.js'
import { codeOf, eventually } from '../../../support/event.ts'
import { losingReplies, over } from '../../../support/faulty-backend.ts'
import { alert, KEY, openShop, refund } from '../../../support/outage-shop.ts'
import { claimOne } from '../../../support/protocol.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const REFUNDED = ['charge A', 'refund A']
const countOpen = (hf: Holdfast) => hf.count({ state: 'dlq', replayed: false })

export function cancelFailedSuite({ harness }: SuiteContext): void {
  type Options = Parameters<ReturnType<typeof harness>['connect']>[0]

  async function deadOrder(settings?: Parameters<typeof openShop>[0], options: Options = {}) {
    const [hf, shop] = [await harness().connect(options), openShop(settings)]
    const { id } = await hf.enqueue(shop.order, 'A', KEY)
    await shop.fail(hf)
    return { hf, shop, id }
  }

  /** Connects a client that awaits `before` ahead of each store call. */
  const intercepted = (before: (type: MessageType, request: string) => Promise<unknown>, loses = () => false) =>
    harness().connect({
      wrap: (backend) => {
        const call: typeof backend.call = async (type, request) => {
          await before(type, JSON.stringify(request))
          return backend.call(type, request)
        }
        return losingReplies(over(backend, { call }), (type) => type === 'job.enqueue' && loses())
      },
    })

  describe('cancel of a dead letter', () => {
    it('reads none of its step results', async () => {
      const report = defineJob('report', { workflow: true, onCancelled: defineJob('discard') })
      const handler = handle(report, async (_, ctx) => {
        await ctx.step('extract', () => 'row '.repeat(25_000))
        throw new PermanentError('refused')
      })
      const producer = await harness().connect()
      const { id } = await producer.enqueue(report, null)
      await producer.runUntilEmpty({ handlers: [handler] })
      const readers: MessageType[] = []
      const operator = await harness().connect({
        wrap: (backend) => {
          const call: typeof backend.call = async (type, request) => {
            const reply = await backend.call(type, request)
            if (JSON.stringify(reply).includes('row row')) readers.push(type)
            return reply
          }
          return over(backend, { call })
        },
      })
      expect([await operator.cancel(id), readers]).toEqual(['cancelled', []])
    })

    it('refunds the order once, and reports it as cancelled', async () => {
      const { hf, shop, id } = await deadOrder()
      expect([await hf.cancel(id), await hf.cancel(id)]).toEqual(['cancelled', 'already_terminal'])
      expect(await hf.redrive(id)).toMatchObject({ done: 0, skipped: 1, failed: 0 })
      expect(await hf.replayMany({ state: 'cancelled' })).toMatchObject({ done: 0, skipped: 1, failed: 0 })
      await shop.run(hf)
      expect(shop.ledger).toEqual(REFUNDED)
      expect(await codeOf(hf.result(id))).toBe('JOB_CANCELLED')
      expect(await hf.signal(id, 'packed', 1)).toBe('already_terminal')
      expect((await hf.list({ state: 'dlq' })).jobs).toMatchObject([{ id, replayed: true, cancelled: true }])
      const { suggestedAction, replayedAs, hookJob } = (await hf.explain(id)) ?? {}
      expect([suggestedAction, replayedAs]).toEqual([expect.stringContaining('was cancelled'), undefined])
      expect(await hf.get(hookJob?.id ?? '')).toMatchObject({ state: 'completed', input: { id, input: 'A' } })
      const closure = await hf.getByIdempotencyKey('default', 'k')
      expect(closure).toMatchObject({ state: 'cancelled', replayOf: id })
      expect(await codeOf(hf.replay(closure?.id ?? ''))).toBe('INVALID_STATE')
    })

    it.each([refund, alert])('does not run onCancelled after the onDead hook $type', async (onDead) => {
      const { hf, shop, id } = await deadOrder({ onDead, onCancelled: refund })
      expect(await hf.cancel(id)).toBe('cancelled')
      await shop.run(hf)
      expect(shop.ledger).toEqual(['charge A', `${onDead.type} A`])
    })

    it('refunds an order that a fallback has paid, although that ran in a catch block', async () => {
      const [hf, shop] = [await harness().connect(), openShop()]
      const { fulfil } = shop
      shop.fulfil = (name, ctx) =>
        ctx.step('voucher', () => Promise.reject(new PermanentError('expired'))).catch(() => fulfil(name, ctx))
      const { id } = await hf.enqueue(shop.order, 'A')
      await shop.fail(hf)
      await hf.cancel(id)
      await shop.run(hf)
      expect(shop.ledger).toEqual(REFUNDED)
    })

    it('does not run onCancelled after a step in a catch block', async () => {
      const [hf, shop] = [await harness().connect(), openShop()]
      const { fulfil } = shop
      shop.fulfil = (name, ctx) =>
        fulfil(name, ctx).catch(async (error) => {
          await ctx.step('refund', () => void shop.ledger.push(`refund ${name}`))
          throw error
        })
      const { id } = await hf.enqueue(shop.order, 'A')
      await shop.fail(hf)
      await hf.cancel(id)
      await shop.run(hf)
      expect(shop.ledger).toEqual(REFUNDED)
    })

    it.each([undefined, refund])('runs one hook of a job that was enqueued by name, case %#', async (onDead) => {
      const [hf, shop] = [await harness().connect(), openShop({ onDead, onCancelled: refund })]
      const { id } = await hf.enqueue('order', 'A')
      await shop.fail(hf)
      await hf.cancel(id)
      await shop.run(hf)
      expect(shop.ledger).toEqual(REFUNDED)
    })

    it('makes a resume ask, and a restart wait for the hook, after the cancelled record is deleted', async () => {
      const { hf, shop, id } = await deadOrder()
      await hf.cancel(id)
      await hf.remove((await hf.getByIdempotencyKey('default', 'k'))?.id ?? '')
      await expect(hf.replay(id, { resume: true })).rejects.toThrow("onCancelled hook 'refund'")
      const restart = () => hf.replay(id, { resume: true, afterHook: 'restart' })
      await expect(restart()).rejects.toThrow('after the hook has completed')
      await shop.run(hf)
      expect(await hf.redrive(id)).toMatchObject({ done: 0, skipped: 1 })
      expect(await hf.get(id)).toMatchObject({ cancelled: true })
      await restart()
      await shop.run(hf)
      expect(shop.ledger).toEqual([...REFUNDED, 'charge A', 'ship A'])
    })

    it('leaves one deliberate replay possible', async () => {
      const { hf, shop, id } = await deadOrder({})
      await hf.cancel(id)
      for (const _ of [1, 2]) await hf.replay(id, { resume: true, once: true })
      await shop.run(hf)
      expect(shop.ledger).toEqual(['charge A', 'ship A'])
    })

    it('keeps the key through a purge of dead letters, and lets remove delete both records', async () => {
      const { hf, shop, id } = await deadOrder({})
      await hf.cancel(id)
      expect(await hf.purge('default', { state: 'dlq' })).toBe(0)
      expect(await hf.enqueue(shop.order, 'A', KEY)).toMatchObject({ id, deduplicated: true })
      await hf.remove(id)
      expect(await hf.count({})).toBe(0)
    })

    it('closes its dead sub-jobs, which cannot be cancelled by themselves', async () => {
      const hf = await harness().connect()
      const [caller, part] = [defineJob('caller'), defineJob('part')]
      const { id } = await hf.enqueue(caller, null)
      await hf.runUntilEmpty({
        handlers: [
          handle(caller, (_, ctx) => ctx.invoke('part', part, null)),
          handle(part, () => Promise.reject(new PermanentError('down'))),
        ],
      })
      expect(await hf.cancel((await hf.subJobs(id))[0]?.ids[0] ?? '')).toBe('already_terminal')
      expect(await countOpen(hf)).toBe(2)
      await hf.cancel(id)
      expect(await countOpen(hf)).toBe(0)
    })

    it('starts the hook only after the sub-jobs have stopped', async () => {
      const hf = await harness().connect()
      const [caller, broken] = [defineJob('caller', { onCancelled: refund }), defineJob('broken', { queue: 'parts' })]
      const slow = defineJob('slow', { queue: 'slow' })
      const calling = handle(caller, (_, ctx) =>
        Promise.all([ctx.invoke('slow', slow, null), ctx.invoke('broken', broken, null)]),
      )
      const job = await hf.enqueue(caller, null)
      await hf.runUntilEmpty({ handlers: [calling] })
      const running = await claimOne(await harness().raw(), { queues: ['slow'], leaseMs: 3_600_000 })
      await hf.runUntilEmpty({ handlers: [calling, handle(broken, () => Promise.reject(new PermanentError('down')))] })
      expect(await codeOf(job.result())).toBe('JOB_DEAD')
      await hf.cancel(job.id)
      await hf.maintain()
      expect((await hf.explain(job.id))?.hookJob?.state).toBe('pending')
      await hf.cancel(running.id, { force: true })
      await eventually(() => hf.maintain().then(async () => (await hf.count({ type: 'refund' })) === 1), 'the hook')
    })

    it('works in a topic, in a sequence, and while another job has the unique key', async () => {
      const hf = await harness().connect({ topics: { events: { partitions: 2 } } })
      const events = defineJob<string>('event', { topic: 'events', key: (name) => name })
      const entry = defineJob<string>('entry', { holdSequence: true })
      const handlers = [events, entry].map((job) => handle(job, () => Promise.reject(new PermanentError('down'))))
      const jobs = [
        await hf.enqueue(events, 'a'),
        await hf.enqueue(entry, 'b', { sequence: 's' }),
        await hf.enqueue(entry, 'c', { unique: 'u' }),
      ]
      await hf.runUntilEmpty({ handlers })
      const holder = await hf.enqueue(entry, 'd', { unique: 'u' })
      for (const { id } of jobs) expect(await hf.cancel(id)).toBe('cancelled')
      expect([await countOpen(hf), (await hf.get(holder.id))?.state]).toEqual([0, 'queued'])
    })

    it('advises to remove a cancelled dead letter that holds its sequence, which releases the next job', async () => {
      const hf = await harness().connect()
      const entry = defineJob<string>('entry', { holdSequence: true })
      const head = await hf.enqueue(entry, 'a', { sequence: 's' })
      const next = await hf.enqueue(entry, 'b', { sequence: 's' })
      await hf.runUntilEmpty({ handlers: [handle(entry, () => Promise.reject(new PermanentError('down')))] })
      await hf.cancel(head.id)
      expect((await hf.explain(next.id))?.suggestedAction).toContain('If it was cancelled, a redrive skips it')
      await hf.remove(head.id)
      expect((await hf.get(next.id))?.state).toBe('queued')
    })

    it("waits for the queue's enqueue rate instead of failing", async () => {
      const { hf, shop, id } = await deadOrder()
      await hf.setPolicy('default', { enqueueRate: { limit: 1, per: '1h' } })
      await hf.enqueue(shop.order, 'B', { delay: '1d' })
      let tries = 0
      const customer = await intercepted(async (type) => {
        if (type === 'job.enqueue' && tries++ === 1) await hf.setPolicy('default', { enqueueRate: null })
      })
      expect(await customer.cancel(id)).toBe('cancelled')
      expect(tries).toBeGreaterThan(1)
    })

    it.each(['job.linkReplays', 'job.cancel'])('refunds once if the process stops before %s', async (stopsAt) => {
      const { hf, shop, id } = await deadOrder()
      let [hasStored, hasStopped] = [false, false]
      const dying = await intercepted(async (type) => {
        hasStopped ||= hasStored && type === stopsAt
        hasStored ||= type === 'job.enqueue'
        if (hasStopped) throw new Error('the process has died')
      })
      await expect(dying.cancel(id)).rejects.toThrow()
      expect(await hf.redrive(id)).toMatchObject({ done: 0, skipped: 1 })
      await harness().advance(10_000)
      await eventually(async () => {
        await hf.maintain()
        await shop.run(hf)
        return shop.ledger.length > 1
      }, 'the refund')
      await hf.cancel(id)
      await shop.run(hf)
      expect(shop.ledger).toEqual(REFUNDED)
      await expect(hf.replay(id, { resume: true })).rejects.toThrow('onCancelled')
    })
  })

  describe.each(['a job', 'a graph'])('cancel during the redrive of %s', (shape) => {
    /** Redrives two orders. The order A is cancelled just before the first store call of this type that names it. */
    async function cancelBefore(moment: MessageType, { loses = 0, deletesClosure = false } = {}) {
      const [hf, shop] = [await harness().connect(), openShop()]
      const [other, { id }] = [await hf.enqueue(shop.order, 'B'), await hf.enqueue(shop.order, 'A', KEY)]
      const parcel = defineJob('parcel')
      if (shape === 'a graph') await hf.enqueue(parcel, null, { after: id })
      await shop.fail(hf)
      const cancel = async (): Promise<string> => {
        const answer = await hf.cancel(id)
        if (deletesClosure) await hf.remove((await hf.getByIdempotencyKey('default', 'k'))?.id ?? '')
        return answer
      }
      let answer: Promise<string> | undefined
      let lost = 0
      const operator = await intercepted(
        async (type, request) => {
          if (type === moment && request.includes(id)) answer ??= cancel()
          await answer
        },
        () => answer !== undefined && lost++ < loses,
      )
      expect(await operator.redrive([other.id, id])).toMatchObject({ done: 1, skipped: 1, failed: 0 })
      expect(await answer).toBe('cancelled')
      await shop.run(hf)
      expect(shop.ledger.toSorted()).toEqual(['charge A', 'charge B', 'refund A', 'ship B'])
      expect(await hf.count({ type: 'parcel', state: ['waiting', 'queued'] })).toBe(0)
    }

    it('prevents a new job that is still being planned', () => cancelBefore('job.steps'))
    it.each([0, 1])('wins against a new job that is being stored, with %i lost replies', (loses) =>
      cancelBefore('job.enqueue', { loses }),
    )
    it('wins although the cancelled record is deleted at once', () =>
      cancelBefore('job.enqueue', { deletesClosure: true }))
  })

  describe('cancel after a recovery', () => {
    it('cancels a redrive that has taken the id first', async () => {
      const { hf, shop, id } = await deadOrder()
      let redrive: Promise<unknown> | undefined
      const customer = await intercepted(async (type) => {
        if (type === 'job.enqueue') redrive ??= hf.redrive(id)
        await redrive
      })
      expect(await customer.cancel(id)).toBe('cancelled')
      expect(await redrive).toMatchObject({ done: 1 })
      await customer.close()
      await shop.run(hf)
      expect(shop.ledger).toEqual(REFUNDED)
    })

    it.each(['redrive', 'replay'])('follows the restart of a %s, like the result and the key', async (how) => {
      const { hf, shop, id } = await deadOrder({ onDead: refund, onCancelled: alert })
      await (how === 'redrive' ? hf.redrive(id, { afterHook: 'restart' }) : hf.replay(id, { resume: false }))
      expect(await hf.getByIdempotencyKey('default', 'k')).toMatchObject({ state: 'queued', replayOf: id })
      expect(await hf.cancel(id)).toBe('cancelled')
      await shop.run(hf)
      expect(shop.ledger).toEqual([...REFUNDED, 'alert A'])
      expect(await codeOf(hf.result(id))).toBe('JOB_CANCELLED')
    })

    it.each(['stored', 'deleted'])(
      'keeps a child and its descendants cancelled, with its record %s',
      async (record) => {
        const [hf, shop] = [await harness().connect(), openShop()]
        const [parent, child] = await hf.enqueueMany([
          { job: shop.order, input: 'A', as: 'a' },
          { job: shop.order, input: 'B', as: 'b', options: { ...KEY, after: 'a' } },
          { job: shop.order, input: 'C', options: { after: 'b' } },
          { job: shop.order, input: 'D', options: { after: 'a' } },
        ])
        await shop.fail(hf)
        await hf.cancel(child.id)
        await shop.run(hf)
        if (record === 'deleted') await hf.remove((await hf.getByIdempotencyKey('default', 'k'))?.id ?? '')
        expect(shop.ledger.splice(0).toSorted()).toEqual(['charge A', 'refund B', 'refund C', 'refund D'])
        expect(await hf.redrive(parent.id, { afterHook: 'resume' })).toMatchObject({ done: 1, failed: 0 })
        await shop.run(hf)
        expect(shop.ledger).toEqual(['ship A', 'charge D', 'ship D'])
      },
    )
  })

  it("cancelMany cancels only open dead letters, and only with state: 'dlq'", async () => {
    const [hf, shop] = [await harness().connect(), openShop()]
    const [, redriven] = await hf.enqueueMany(['A', 'B'].map((input) => ({ job: shop.order, input })))
    await shop.fail(hf)
    expect(await hf.cancelMany({ type: 'order' })).toMatchObject({ total: 0 })
    await hf.redrive(redriven.id)
    expect(await hf.cancelMany({ state: 'dlq' }, { dryRun: true })).toMatchObject({ done: 1 })
    expect(await hf.cancelMany({ state: 'dlq' })).toMatchObject({ done: 1, failed: 0 })
    await shop.run(hf)
    expect(shop.ledger.toSorted()).toEqual(['charge A', 'charge B', 'refund A', 'ship B'])
  })
}
