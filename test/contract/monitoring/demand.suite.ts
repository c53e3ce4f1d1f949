/** `holdfast_queue_demand`, as a client without a worker reports it. */
import { defineEvent, defineJob, type EnqueueOptions, type Holdfast, handle } from 'holdfast'
import { beforeEach, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { eventually } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { claimUpTo, completeAll } from '../../support/keys.ts'
import { valueIn } from '../../support/observe/exposition.ts'
import { claim, claimOne, complete, retryIn, sendAck } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { traitsOf } from '../../support/suites/store-traits.ts'

const HOUR = 3_600_000

export function demandSuite({ harness, capabilities, column }: SuiteContext): void {
  let hf: Holdfast
  let raw: Backend
  beforeEach(async () => {
    harness().freeze()
    hf = await harness().connect({ topics: { orders: { partitions: 1 } } })
    raw = await harness().raw()
  })

  const fill = (count: number, options: EnqueueOptions = {}) =>
    hf.enqueueMany(Array.from({ length: count }, (_, input) => ({ job: 'task', input, options })))

  /** A client caches store metrics for 5 s, so each reading uses a new client. */
  async function demand(queue = 'default'): Promise<number> {
    const exporter = await harness().connect()
    const metrics = await eventually(async () => {
      const text = await exporter.metrics()
      return text.includes('holdfast_queue_demand{') && text
    }, 'the gauge is available')
    await exporter.close()
    return valueIn(metrics, 'holdfast_queue_demand', { queue }) ?? 0
  }

  it('counts ready and due jobs and expired leases, and only the leases of a paused queue', async () => {
    await fill(3)
    await fill(2, { delay: '1h' })
    await sendAck(raw, retryIn(await claimOne(raw), HOUR))
    await claimOne(raw)
    expect(await demand()).toBe(2)
    await hf.pause('default', { for: '1h' })
    expect(await demand()).toBe(1)
    await harness().advance(HOUR)
    expect(await demand()).toBe(5)
  })

  it('counts the due schedules of a queue without jobs, unless they or the queue are paused', async () => {
    for (const id of ['a', 'b', 'c'])
      await hf.schedule(id, defineJob('task', { queue: 'nightly' }), null, { every: '1h' })
    await hf.pauseSchedule('c')
    expect(await demand('nightly')).toBe(0)
    await harness().advance(HOUR)
    expect(await demand('nightly')).toBe(2)
    await hf.pause('nightly')
    expect(await demand('nightly')).toBe(0)
  })

  it('ignores a waiting workflow, and the tick that waits for it', async () => {
    const [task, paid] = [defineJob('task'), defineEvent('paid')]
    await hf.schedule('a', task, null, { every: '1h', overlap: 'queue' })
    await harness().advance(HOUR)
    await hf.runUntilEmpty({ handlers: [handle(task, (_, ctx) => ctx.waitForEvent(paid, 1, { timeout: '1d' }))] })
    await harness().advance(HOUR)
    await expectEventually(() => demand()).toBe(0)
    await hf.sendEvent(paid, 1, null)
    await expectEventually(() => demand()).toBe(1)
  })

  it("respects the queue's limits", async () => {
    await fill(20)
    await hf.setPolicy('default', { maxInFlight: 3, rate: { limit: 4, per: '4h' } })
    const running = await claim(raw, { limit: 2 })
    expect(await demand()).toBe(3)
    await completeAll(raw, running)
    expect(await demand()).toBe(2)
    await completeAll(raw, await claim(raw, { limit: 2 }))
    expect(await demand()).toBe(0)
    await harness().advance(HOUR)
    expect(await demand()).toBe(0)
    await harness().advance(3.1 * HOUR)
    expect(await demand()).toBe(3)
  })

  it.each(['rate', 'ratePerKey'])('keeps one worker between the tokens of a fast %s', async (limit) => {
    await hf.setPolicy('default', { [limit]: { limit: 1, per: '10s' } })
    await fill(5, { concurrencyKey: 'a' })
    await sendAck(raw, complete(await claimOne(raw)))
    expect(await demand()).toBe(1)
  })

  it.each(['rate', 'ratePerKey'])('needs no worker while the quota of a %s is used up', async (limit) => {
    await hf.setPolicy('default', { [limit]: { limit: 10, per: '10m' } })
    await fill(12, { concurrencyKey: 'a' })
    await completeAll(raw, (await claimUpTo(raw, 12)).jobs)
    expect(await demand()).toBe(0)
    await harness().advance(0.16 * HOUR)
    expect(await demand()).toBe(1)
  })

  it.each([false, true])('respects the pauses and limits of keys (fair: %s)', async (fair) => {
    await hf.setPolicy('default', { fair })
    await hf.setKeyPolicy('default', 'slow', { rate: { limit: 3, per: '3h' } })
    for (const concurrencyKey of ['slow', 'paused', 'busy']) await fill(6, { concurrencyKey })
    await fill(2)
    expect(await demand()).toBe(3 + 6 + 6 + 2)
    await hf.pause('default', { key: 'paused' })
    await hf.setPolicy('default', { maxPerKey: 4 })
    expect(await demand()).toBe(3 + 0 + 4 + 2)
    await completeAll(raw, (await claimUpTo(raw, 20)).jobs)
    await harness().advance(HOUR)
    expect(await demand()).toBe(0 + 0 + 2)
    await harness().advance(2.1 * HOUR)
    expect(await demand()).toBe(3 + 0 + 2)
  })

  it.each([false, true])('sees a job beside the backlog of a paused key (fair: %s)', async (fair) => {
    await hf.setPolicy('default', { fair })
    await hf.pause('default', { key: 'paused' })
    // More jobs than a server examines at the front of a queue that is not fair.
    await fill(fair ? 5 : 2_010, { concurrencyKey: 'paused' })
    await fill(1)
    expect(await demand()).toBe(1)
    await claimUpTo(raw, 5, { types: ['other'] })
    expect(await demand()).toBe(1)
    await completeAll(raw, (await claimUpTo(raw, 5)).jobs)
    await fill(1, { concurrencyKey: 'other', delay: '1h' })
    expect(await demand()).toBe(0)
    await harness().advance(HOUR)
    expect(await demand()).toBe(1)
  })

  it.each([
    ['default', { sequence: 'a' }],
    ['orders', { topic: 'orders', key: 'a' }],
  ])('counts only a due head in %s with %j', async (queue, options) => {
    await fill(1, { ...options, delay: '2h' })
    await fill(1, { ...options, delay: '1h' })
    await fill(3, options)
    await harness().advance(HOUR)
    expect(await demand(queue)).toBe(0)
    await harness().advance(HOUR)
    expect(await demand(queue)).toBe(1)
  })

  it('ignores the partitions that wait for a repartition', async () => {
    await fill(2, { topic: 'orders', key: 'a' })
    await hf.repartition('orders', 4)
    for (const key of 'abcd') await fill(1, { topic: 'orders', key })
    expect(await demand('orders')).toBe(1)
  })

  it('asks for a worker if the last one died before it notified a child', async () => {
    const parent = await hf.enqueue('task', null)
    await fill(1, { queue: 'next', after: [parent.id] })
    expect(await demand('next')).toBe(0)
    await sendAck(raw, complete(await claimOne(raw)))
    const isReleased = traitsOf(column).releasesChildWithAck
    expect([await demand(), await demand('next')]).toEqual(isReleased ? [0, 1] : [1, 0])
  })

  if (capabilities.transactionalEnqueue)
    it('sees a sequence that a transaction has started, if its producer is gone', async () => {
      await harness().store.transact?.(async (transaction) => {
        await hf.enqueueTx(transaction, 'task', null, { sequence: 'a' })
        // An open client would release the job after the commit, possibly between two reads of the scrape.
        await hf.close()
      })
      expect(await demand()).toBe(1)
    })
}
