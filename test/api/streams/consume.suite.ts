/** Tests stream consumers. The members of a group share the partitions, and hold a lease on each. */
import { type Consumer, type ConsumerEvents, type EventStream, type Holdfast, PermanentError, retry } from 'holdfast'
import { expect, it } from 'vitest'
import { codeOf, eventually, gate, within } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

interface Orders {
  readonly created: number
}

const quick = { poll: 50, killGrace: 50 } as const
const upTo = (last: number, from = 1): readonly number[] =>
  Array.from({ length: last + 1 - from }, (_, index) => from + index)

const ordersOf = (hf: Holdfast, partitions = 1): EventStream<Orders> => hf.stream<Orders>('orders', { partitions })

const publish = (orders: EventStream<Orders>, last: number, from = 1) =>
  orders.publishMany(upTo(last, from).map((value) => ({ type: 'created', value, key: `c-${value % 16}` })))

const next = <E extends keyof ConsumerEvents>(consumer: Consumer, event: E): Promise<ConsumerEvents[E][0]> =>
  within(
    new Promise((resolve) => consumer.once(event, ((reported: ConsumerEvents[E][0]) => resolve(reported)) as never)),
    `event ${event}`,
  )

export function consumeSuite(context: SuiteContext): void {
  const { harness } = context

  // Guarantees: E2.
  it("delivers existing and new events in order, and resumes from the group's offset", async () => {
    const orders = ordersOf(await harness().connect())
    await publish(orders, 5)
    const seen: number[] = []
    const sizes: number[] = []
    const consume = () =>
      orders.consume(
        'billing',
        (events) => {
          sizes.push(events.length)
          seen.push(...events.map(({ value }) => value))
        },
        { ...quick, batch: 3 },
      )
    const first = await consume()
    await eventually((see) => see(seen.length) === 5, 'what was there')
    expect(sizes).toEqual([3, 2])
    await publish(orders, 8, 6)
    await eventually((see) => see(seen.length) === 8, 'what came')
    await first.stop()
    expect(await orders.groups()).toMatchObject([
      { group: 'billing', lag: 0, partitions: [{ offset: 8, consumer: null, isStopped: false }] },
    ])
    await publish(orders, 10, 9)
    const second = await consume()
    await eventually((see) => see(seen.length) === 10, 'what came meanwhile')
    expect(seen).toEqual(upTo(10))
    await second.stop()
    const late: number[] = []
    const third = await orders.consume('late', ([event]) => late.push(event?.value ?? 0), { ...quick, from: 'end' })
    await publish(orders, 11, 11)
    await eventually(() => late.length === 1, 'what came after the start')
    expect(late).toEqual([11])
    await third.stop()
  })

  it('holds a partial batch until it is full, and stops without waiting for maxWait', async () => {
    const orders = ordersOf(await harness().connect())
    const batches: number[][] = []
    const consume = (maxWait: number) =>
      orders.consume('billing', (events) => batches.push(events.map(({ value }) => value)), {
        ...quick,
        batch: 3,
        maxWait,
      })
    expect(await codeOf(consume(-1))).toBe('INVALID_DURATION')
    await publish(orders, 4)
    const patient = await consume(3_600_000)
    await eventually(async () => (await orders.lag('billing')) <= 1, 'the ack of the first batch')
    await publish(orders, 7, 5)
    await eventually(async () => (await orders.lag('billing')) <= 1, 'the ack of the second batch')
    await within(patient.stop(), 'the stop')
    expect(batches).toEqual([upTo(3), upTo(6, 4)])
    expect(await orders.lag('billing')).toBe(1)
    const successor = await consume(1)
    await eventually(() => batches.length === 3, 'the event that was left')
    expect(batches[2]).toEqual([7])
    await successor.stop()
  })

  it('delivers a partial batch once its oldest event has waited for maxWait', async () => {
    const orders = ordersOf(await harness().connect())
    const batches: { size: number; ageMs: number }[] = []
    const consumer = await orders.consume(
      'billing',
      (events) => batches.push({ size: events.length, ageMs: Date.now() - (events[0]?.at ?? Number.NaN) }),
      { batch: 500, maxWait: 300 },
    )
    await publish(orders, 2)
    await eventually(() => batches.length === 1, 'the partial batch')
    expect(batches[0]?.size).toBe(2)
    // Timestamps are rounded to milliseconds.
    expect(batches[0]?.ageMs).toBeGreaterThanOrEqual(298)
    await consumer.stop()
  })

  it('retries a failing event, then stops its partition until the group seeks past it', async () => {
    const orders = ordersOf(await harness().connect())
    await publish(orders, 3)
    const seen: string[] = []
    const consumer = await orders.consume(
      'billing',
      ([event], { attempt, isLastAttempt }) => {
        seen.push(`${event?.value}.${attempt}${isLastAttempt ? ' last' : ''}`)
        if (event?.value === 2) throw new Error('no such customer')
      },
      { ...quick, retry: retry.immediate(2) },
    )
    const stopped = await next(consumer, 'stopped')
    expect(stopped).toMatchObject({ partition: 0, first: 2, last: 2, attempt: 2, retryInMs: null })
    expect(stopped.failure.message).toBe('no such customer')
    expect(seen).toEqual(['1.1', '2.1', '2.2 last'])
    const [billing] = await orders.groups()
    expect(billing).toMatchObject({ lag: 2, partitions: [{ offset: 1, consumer: consumer.id, isStopped: true }] })
    expect(await codeOf(orders.ack('billing', { partition: 0, offset: 2 }))).toBe('INVALID_STATE')
    await consumer.stop()
    await orders.seek('billing', { partition: 0, offset: 2 })
    const again = await orders.consume('billing', ([event]) => seen.push(`${event?.value}`), quick)
    await eventually(async (see) => see(await orders.lag('billing')) === 0, 'the rest')
    expect(seen.slice(3)).toEqual(['3'])
    await again.stop()
  })

  it("dead-letters a failing event with onPoison 'skip', and redelivers it on replay", async () => {
    const hf = await harness().connect()
    const orders = ordersOf(hf)
    await publish(orders, 4)
    const done: number[] = []
    let isMended = false
    const consumer = await orders.consume(
      'billing',
      (events) => {
        if (!isMended && events.some(({ value }) => value === 2)) throw new PermanentError('no such customer')
        done.push(...events.map(({ value }) => value))
      },
      { ...quick, batch: 4, onPoison: 'skip' },
    )
    const { jobId, offset } = await next(consumer, 'skipped')
    expect(offset).toBe(2)
    await eventually(async (see) => see(await orders.lag('billing')) === 0, 'the rest')
    expect(done).toEqual([1, 3, 4])
    expect(await hf.get(jobId)).toMatchObject({
      ...{ state: 'dlq', type: 'orders/billing', queue: 'orders.billing' },
      ...{ input: { type: 'created', value: 2, offset: 2 }, lastFailure: { message: 'no such customer' } },
    })
    isMended = true
    await (await hf.replay(jobId)).result()
    expect(done).toEqual([1, 3, 4, 2])
    await consumer.stop()
  })

  it('waits for stream handlers on stop, and leaves their events unacknowledged if the deadline aborts them', async () => {
    const orders = ordersOf(await harness().connect())
    await publish(orders, 2)
    const [begun, end] = [gate(), gate()]
    const patient = await orders.consume(
      'billing',
      async () => {
        begun.open()
        await end.passed
      },
      quick,
    )
    await begun.passed
    const stopping = patient.stop()
    end.open()
    await stopping
    expect(await orders.lag('billing')).toBe(1)
    const aborted = gate<unknown>()
    const held = gate()
    const deaf = await orders.consume(
      'billing',
      (_events, { signal }) => {
        held.open()
        signal.addEventListener('abort', () => aborted.open(signal.reason))
        return new Promise(() => undefined)
      },
      quick,
    )
    await held.passed
    await deaf.stop({ deadline: 0 })
    expect(await aborted.passed).toMatchObject({ code: 'SHUTTING_DOWN' })
    expect(await orders.groups()).toMatchObject([{ lag: 1, partitions: [{ consumer: null }] }])
  })

  it('acknowledges each event of an each() loop when the next one is requested', async () => {
    const hf = await harness().connect()
    const orders = ordersOf(hf)
    await publish(orders, 5)
    const seen: number[] = []
    for await (const { value } of orders.each('billing', { poll: 50 })) {
      seen.push(value)
      if (value === 3) break
    }
    expect(await orders.lag('billing')).toBe(3)
    const loop = orders.each('billing', { poll: 50 })
    for await (const { value } of loop) {
      seen.push(value)
      if (value === 5) void hf.close()
    }
    expect(seen).toEqual([1, 2, 3, 3, 4, 5])
  })

  it('stops the consumer of a dropped group instead of recreating the group', async () => {
    const orders = ordersOf(await harness().connect())
    await publish(orders, 2)
    const seen: number[] = []
    const take = () => orders.consume('billing', ([event]) => seen.push(event?.value ?? 0), { ...quick, lease: 300 })
    const consumer = await take()
    await eventually(async () => seen.length === 2 && (await orders.lag('billing')) === 0, 'what was there')
    const reported = next(consumer, 'error')
    await orders.dropGroup('billing')
    expect(await reported).toMatchObject({ code: 'INVALID_STATE', details: { group: 'billing' } })
    await consumer.stop()
    expect([seen, await orders.groups()]).toEqual([[1, 2], []])
  })

  // Guarantees: E4.
  it('reports to a consumer how many events were pruned before it read them', async () => {
    const orders = ordersOf(await harness().connect())
    await orders.readNext('billing')
    await publish(orders, 5)
    await orders.prune({ through: 3, force: true })
    const reported: (readonly [number, number])[] = []
    const consumer = await orders.consume(
      'billing',
      ([event], { missed }) => reported.push([event?.value ?? 0, missed]),
      quick,
    )
    await eventually(() => reported.length === 2, 'the rest')
    expect(reported).toEqual([
      [4, 3],
      [5, 0],
    ])
    await consumer.stop()
  })

  // Guarantees: E5.
  it('aborts the signal of a consumer that loses its partition, and does not acknowledge its event', async () => {
    const [one, two] = [ordersOf(await harness().connect()), ordersOf(await harness().connect())]
    await publish(one, 3)
    const [begun, end] = [gate(), gate()]
    const reasons: unknown[] = []
    let runs = 0
    const consumer = await one.consume(
      'billing',
      async (_events, { signal }) => {
        runs += 1
        if (runs > 1) return
        signal.addEventListener('abort', () => reasons.push(signal.reason))
        begun.open()
        await end.passed
      },
      // With this lease, the consumer renews every 50 ms.
      { ...quick, lease: 300 },
    )
    await begun.passed
    const lost = next(consumer, 'lost')
    await two.seek('billing', { partition: 0, offset: 1 })
    expect(await lost).toEqual({ partition: 0 })
    expect(reasons).toMatchObject([{ code: 'LEASE_LOST' }])
    await two.seek('billing', 'start')
    end.open()
    await eventually(() => runs === 4, 'all three once more')
    await consumer.stop()
    expect(await two.lag('billing')).toBe(0)
  })

  // Guarantees: E5.
  it('shares partitions within a group, keeps keys in order, and rebalances when a consumer stops', async () => {
    const hf = await harness().connect()
    const orders = ordersOf(hf, 8)
    const seen: { readonly by: string; readonly partition: number; readonly value: number }[] = []
    const working = new Set<number>()
    const start = (id: string) =>
      orders.consume(
        'billing',
        async (events, { partition }) => {
          expect(working.has(partition)).toBe(false)
          working.add(partition)
          await new Promise((resolve) => setImmediate(resolve))
          seen.push(...events.map(({ value }) => ({ by: id, partition, value })))
          working.delete(partition)
        },
        { ...quick, id, batch: 2 },
      )
    const [one, two] = [await start('one'), await start('two')]
    expect(await codeOf(start('two'))).toBe('INVALID_ARGUMENT')
    const owned = () => [...one.partitions, ...two.partitions].sort((a, b) => a - b)
    await eventually(() => two.partitions.length > 0 && owned().length === 8, 'each has its share')
    expect(owned()).toEqual(upTo(7, 0))
    expect((await hf.workers()).flatMap(({ groups = [] }) => groups)).toEqual(['orders/billing', 'orders/billing'])
    await publish(orders, 64)
    await eventually((see) => see(seen.length) === 64, 'all events')
    expect(new Set(seen.map(({ by }) => by))).toEqual(new Set(['one', 'two']))
    await one.stop()
    await eventually((see) => see(two.partitions.length) === 8, 'the rest of the partitions')
    await publish(orders, 128, 65)
    await eventually((see) => see(seen.length) === 128, 'all later events')
    for (const key of upTo(15, 0)) {
      const own = seen.map(({ value }) => value).filter((value) => value % 16 === key)
      expect(own).toEqual([...own].sort((a, b) => a - b))
    }
    await two.stop()
  })
}
