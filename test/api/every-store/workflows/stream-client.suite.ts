/** Tests streams through the public API: publishing, reading, and managing groups manually. */
import { defineJob, type EventStream, type Holdfast, handle, inThread, type StreamEvent } from 'holdfast'
import { expect, it } from 'vitest'
import { z } from 'zod'
import { codeOf, rejection } from '../../../support/event.ts'
import { losingReplies } from '../../../support/faulty-backend.ts'
import { isSharedByProcesses, type SuiteContext } from '../../../support/suites/harness.ts'
import { traitsOf } from '../../../support/suites/store-traits.ts'
import { recordWarnings } from '../../../support/warnings.ts'

interface Orders {
  readonly created: { readonly id: number }
  readonly paid: { readonly id: number; readonly at: Date }
}

const HOUR = 3_600_000
const upTo = (last: number, from = 1): readonly number[] =>
  Array.from({ length: last + 1 - from }, (_, index) => from + index)
const idsOf = (events: readonly StreamEvent<Orders>[]): readonly number[] => events.map(({ value }) => value.id)
const offsetsOf = (events: readonly { readonly offset: number }[]): readonly number[] =>
  events.map(({ offset }) => offset)
const inOrder = (events: readonly { readonly offset: number }[]): readonly number[] =>
  [...offsetsOf(events)].sort((a, b) => a - b)

/** Publishes each event in its own concurrent call, as the requests of a service would. */
const publish = (orders: EventStream<Orders>, last: number, from = 1) =>
  Promise.all(upTo(last, from).map((id) => orders.publish('created', { id })))

const ordersOf = (hf: Holdfast, partitions = 1): EventStream<Orders> => hf.stream<Orders>('orders', { partitions })

export function streamClientSuite(context: SuiteContext): void {
  const { capabilities, harness } = context

  // Guarantees: E1.
  it("assigns gapless offsets to the events of several producers, in each producer's order", async () => {
    const clients = [await harness().connect(), await harness().connect()] as const
    const [one, two] = clients.map((hf) => ordersOf(hf)) as [EventStream<Orders>, EventStream<Orders>]
    const [first, second] = await Promise.all([publish(one, 150), publish(two, 300, 151)])
    expect(inOrder([...first, ...second])).toEqual(upTo(300))
    expect(offsetsOf(first)).toEqual(inOrder(first))
    const events = await one.read({ limit: 1_000 })
    expect(offsetsOf(events)).toEqual(upTo(300))
    expect(idsOf(events).filter((id) => id <= 150)).toEqual(upTo(150))
    expect(idsOf(events).filter((id) => id > 150)).toEqual(upTo(300, 151))
    await one.prune({ through: 300 })
    expect(await two.publish('created', { id: 0 })).toEqual({ partition: 0, offset: 301 })
  })

  it('batches concurrent publishes and stores no duplicate after a lost reply', async () => {
    let messages = 0
    const wrap = (backend: Parameters<typeof losingReplies>[0]) =>
      losingReplies(backend, (type) => type === 'stream.publish' && ++messages === 1)
    const orders = ordersOf(await harness().connect({ wrap }))
    await publish(orders, 100)
    expect(idsOf(await orders.read())).toEqual(upTo(100))
    expect(messages).toBeLessThan(10)
  })

  it('preserves event values, keeps each key in one partition, and rejects invalid events', async () => {
    const hf = await harness().connect({ payloadBytesMax: 1_000 })
    const orders = ordersOf(hf, 4)
    const at = new Date('2030-01-01T00:00:00Z')
    const place = await orders.publish('paid', { id: 1, at }, { key: 'c-1' })
    const [event] = await orders.read({ partition: place.partition })
    expect(event).toMatchObject({ ...place, type: 'paid', value: { id: 1, at }, key: 'c-1' })
    expect(Math.abs((event?.at ?? 0) - harness().now())).toBeLessThan(60_000)
    const keyed = upTo(20).map((id) => ({ type: 'created', value: { id }, key: `c-${id % 5}` }) as const)
    const places = await orders.publishMany(keyed)
    for (const [index, { key }] of keyed.entries())
      expect(places[index]?.partition).toBe(places[keyed.findIndex((each) => each.key === key)]?.partition)
    const loose = await orders.publishMany(upTo(3).map((id) => ({ type: 'created', value: { id } })))
    expect(new Set(loose.map(({ partition }) => partition)).size).toBe(1)
    const untyped = hf.stream('orders')
    expect(await codeOf(untyped.publish('created', () => 1))).toBe('INVALID_PAYLOAD')
    expect(await codeOf(untyped.publish('created', 'x'.repeat(1_001)))).toBe('PAYLOAD_TOO_LARGE')
    expect(await codeOf(untyped.publish('', 1))).toBe('INVALID_NAME')
    const bad = untyped.publishMany([{ type: 'created', value: 1 }, { type: 'created', value: 1, kee: 1 } as never])
    expect((await rejection(bad)).message).toContain('events[1]')
    expect(await codeOf(untyped.read())).toBe('INVALID_ARGUMENT')
    expect(await codeOf(() => hf.stream('no/name'))).toBe('INVALID_NAME')
  })

  it('stores only events that match their schema', async () => {
    const hf = await harness().connect()
    const orders = hf.stream('orders', { events: { created: z.object({ id: z.number() }) } })
    expect(await codeOf(orders.publish('created', { id: 'x' } as never))).toBe('VALIDATION_FAILED')
    expect(await codeOf(orders.publish('gone' as never, {} as never))).toBe('INVALID_ARGUMENT')
    const many = [{ type: 'created', value: { id: 1 } } as const, { type: 'created', value: {} } as never]
    expect((await rejection(orders.publishMany(many))).message).toMatch(/^events\[1\]: /)
    expect(await orders.read()).toEqual([])
    await orders.publish('created', { id: 2 })
    expect(idsOf(await ordersOf(hf).read())).toEqual([2])
  })

  it("stores a stream's partition count and rejects a different count", async () => {
    const hf = await harness().connect()
    await ordersOf(hf, 3).groups()
    const error = await rejection(ordersOf(hf, 4).publish('created', { id: 1 }))
    expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', details: { stored: 3 } })
    expect(error.message).toContain('orders has 3 partitions, not 4')
    expect((await hf.streams()).map(({ stream, partitions }) => [stream, partitions.length])).toEqual([['orders', 3]])
    await hf.stream('orders', { keep: { age: '1h', events: 10 } }).publish('created', 1)
    expect((await hf.streams())[0]?.keep).toEqual({ ageMs: HOUR, events: 10 })
  })

  it('publishes from handlers, inline and in a thread', async () => {
    const hf = await harness().connect()
    const [inline, threaded] = [defineJob('inline'), defineJob('threaded')]
    const module = new URL('../../../support/handlers/publish.mjs', import.meta.url)
    const handlers = [
      handle(inline, async (_input, ctx) => ctx.publish('orders', 'created', { id: 1 }, { key: 'c-1' })),
      inThread(threaded, module),
    ]
    const jobs = [await hf.enqueue(inline, null), await hf.enqueue(threaded, null)]
    await hf.runUntilEmpty({ handlers })
    const places = await Promise.all(jobs.map((job) => job.result()))
    expect(inOrder(places as { offset: number }[])).toEqual([1, 2])
    const events = await ordersOf(hf).read()
    expect(events.map(({ type, key }) => [type, key])).toEqual([
      ['created', 'c-1'],
      ['created', 'c-1'],
    ])
  })

  // Guarantees: E2.
  it('returns the same events from readNext until they are acknowledged', async () => {
    const orders = ordersOf(await harness().connect())
    await publish(orders, 5)
    const first = await orders.readNext('billing', 3)
    expect(idsOf(first)).toEqual([1, 2, 3])
    expect(await orders.readNext('billing', 3)).toEqual(first)
    expect(await orders.lag('billing')).toBe(5)
    await orders.ack('billing', first)
    expect(idsOf(await orders.readNext('billing'))).toEqual([4, 5])
    expect(await orders.lag('billing')).toBe(2)
  })

  // Guarantees: E3.
  it("moves a group's offset back only by seek and never past the end, also under concurrent acks", async () => {
    const orders = ordersOf(await harness().connect())
    await publish(orders, 20)
    const places = upTo(20).map((offset) => ({ partition: 0, offset }))
    expect(await codeOf(orders.ack('billing', { partition: 0, offset: 1 }))).toBe('INVALID_ARGUMENT')
    await orders.readNext('billing')
    const offset = async () => (await orders.groups()).find(({ group }) => group === 'billing')?.partitions[0]?.offset
    await orders.ack('billing', { partition: 0, offset: 3 })
    await orders.ack('billing', [])
    await orders.ack('billing', { partition: 0, offset: 1 })
    expect(await offset()).toBe(3)
    expect(await codeOf(orders.ack('billing', { partition: 0, offset: 21 }))).toBe('INVALID_ARGUMENT')
    expect(await codeOf(orders.ack('billing', { partition: 1, offset: 1 }))).toBe('INVALID_ARGUMENT')
    expect(await offset()).toBe(3)
    await Promise.all(places.slice(0, 16).map((place) => orders.ack('billing', place)))
    expect(await offset()).toBe(16)
    await orders.seek('billing', { partition: 0, offset: 4 })
    expect(idsOf(await orders.readNext('billing', 1))).toEqual([5])
    await orders.seek('billing', 'end')
    expect(await orders.readNext('billing')).toEqual([])
    await orders.seek('billing', 'start')
    expect(idsOf(await orders.readNext('billing', 2))).toEqual([1, 2])
    expect(await codeOf(orders.seek('billing', { partition: 0, offset: 21 }))).toBe('INVALID_ARGUMENT')
  })

  // Guarantees: E2.
  it('keeps groups independent and redelivers exactly the unacknowledged events', async () => {
    const before = ordersOf(await harness().connect())
    await publish(before, 12)
    const read = await before.readNext('billing', 10)
    await before.ack('billing', read.slice(0, 5))
    await before.readNext('mail', 1)
    // Simulate the loss of the process that read the events.
    if (capabilities.durableJobs) await harness().restart()
    const orders = capabilities.durableJobs ? ordersOf(await harness().connect()) : before
    expect(idsOf(await orders.readNext('billing', 5))).toEqual(upTo(10, 6))
    expect((await orders.groups()).map(({ group, lag }) => [group, lag])).toEqual([
      ['billing', 7],
      ['mail', 12],
    ])
    expect(await orders.dropGroup('mail')).toBe(true)
    expect(await orders.dropGroup('mail')).toBe(false)
    expect(await codeOf(orders.lag('mail'))).toBe('INVALID_ARGUMENT')
  })

  if (isSharedByProcesses(context)) {
    it('redelivers exactly the unacknowledged events of a killed process, in order', async () => {
      const orders = ordersOf(await harness().connect())
      await publish(orders, 12)
      const child = harness().spawn('streams/stream-reader.mjs')
      await child.line('waits')
      await child.kill()
      expect(child.lines).toContain('worked 7')
      expect(idsOf(await orders.readNext('billing'))).toEqual(upTo(12, 6))
    })
  }

  // Guarantees: E4.
  it('prunes only up to the slowest group unless forced, and then reports the missed events', async () => {
    const { logger, warnings } = recordWarnings()
    const orders = ordersOf(await harness().connect({ logger }))
    await publish(orders, 10)
    await orders.readNext('slow')
    await orders.ack('fast', await orders.readNext('fast'))
    await orders.ack('slow', { partition: 0, offset: 2 })
    expect(await orders.prune({ through: 8 })).toEqual({ removed: 2, missed: [] })
    expect(await orders.prune({ through: { partition: 0, offset: 8 }, force: true })).toEqual({
      removed: 6,
      missed: [{ group: 'slow', events: 6 }],
    })
    const next = await orders.readNext('slow')
    expect([idsOf(next), next.missed]).toEqual([[9, 10], 6])
    expect(warnings.at(-1)).toMatchObject({ code: 'EVENTS_MISSED', group: 'slow', events: 6 })
    expect((await orders.groups()).map(({ lag, partitions }) => [lag, partitions[0]?.missed])).toEqual([
      [0, 0],
      [2, 6],
    ])
    await orders.ack('slow', next)
    expect((await orders.readNext('slow')).missed).toBe(0)
    await orders.dropGroup('slow')
    await orders.dropGroup('fast')
    expect(await orders.prune({ through: 1_000 })).toEqual({ removed: 2, missed: [] })
  })

  it('applies stream retention without removing events that a group has not read', async () => {
    const hf = await harness().connect()
    const orders = hf.stream<Orders>('orders')
    await publish(orders, 5)
    // With a retention, the first publish would start a background prune that races with the calls below.
    await hf.stream('orders', { keep: { events: 2 } }).groups()
    expect(await orders.prune()).toMatchObject({ missed: [] })
    expect(idsOf(await orders.read())).toEqual([4, 5])
    await orders.readNext('billing')
    await publish(orders, 9, 6)
    expect((await orders.prune()).removed).toBe(0)
    expect(idsOf(await orders.read())).toEqual([4, 5, 6, 7, 8, 9])
    await hf.stream('orders', { keep: '1h' }).groups()
    await orders.ack('billing', await orders.readNext('billing'))
    await harness().advance(2 * HOUR)
    await orders.publish('created', { id: 10 })
    expect((await orders.prune()).removed).toBe(6)
    expect(idsOf(await orders.read())).toEqual([10])
  })

  // Guarantees: E1.
  it('shows a reader every event once and in order while others publish', async () => {
    const clients = await Promise.all(upTo(4).map(() => harness().connect()))
    const [reader, ...writers] = clients.map((hf) => ordersOf(hf)) as [EventStream<Orders>, ...EventStream<Orders>[]]
    const seen: number[] = []
    const written = Promise.all(
      writers.map(async (orders, index) => {
        for (const id of upTo(40)) await orders.publish('created', { id: index * 100 + id })
      }),
    )
    while (seen.length < 120) for (const { offset } of await reader.read({ after: seen.length })) seen.push(offset)
    await written
    expect(seen).toEqual(upTo(120))
  })

  it('appends an event of a transaction on commit, after all events already read, and drops it on rollback', async () => {
    const hf = await harness().connect()
    const orders = ordersOf(hf)
    if (!capabilities.transactionalEnqueue) {
      expect(await codeOf(hf.publishTx({} as never, 'orders', 'created', { id: 1 }))).toBe('UNSUPPORTED')
      return
    }
    const { transact } = harness().store
    if (transact === undefined) throw new Error('the runner of this store opens no transactions')
    await publish(orders, 1)
    const seen: number[] = []
    await transact(async (transaction) => {
      const { offset } = await hf.publishTx(transaction, 'orders', 'created', { id: 2 })
      expect(offset).toBe(traitsOf(context.column).defersOffsets ? null : 2)
      // If the open transaction does not block the stream, other clients can publish meanwhile.
      if (offset === null) await orders.publish('created', { id: 3 })
      seen.push(...idsOf(await orders.read()))
    })
    expect(seen).not.toContain(2)
    seen.push(...idsOf(await orders.read({ after: seen.length })))
    expect(seen.at(-1)).toBe(2)
    const undone = transact(async (transaction) => {
      await hf.publishTx(transaction, 'orders', 'created', { id: 4 })
      throw new Error('undone')
    })
    await undone.catch(() => undefined)
    await publish(orders, 5, 5)
    expect(idsOf(await orders.read({ after: seen.length }))).toEqual([5])
    expect(await codeOf(hf.publishTx({} as never, 'orders', 'created', { id: 1 }))).toBe('INVALID_ARGUMENT')
  })

  if (capabilities.transactionalEnqueue)
    it('keeps the order of a batch published in a transaction, and writes none of an invalid batch', async () => {
      const hf = await harness().connect()
      const stream = hf.stream('many', { partitions: 3 })
      const { partition } = await stream.publish('first', 0, { key: 'a' })
      const values = [new Uint8Array([1]), 'a "\\x', undefined, ...Array.from({ length: 998 }, (_, index) => index)]
      const events = values.map((value) => ({ type: 'noted', value, key: 'a' }))
      await harness().store.transact?.(async (transaction) => {
        const many = async (own: typeof events) => hf.publishManyTx(transaction, 'many', own)
        expect(await codeOf(many([...events, null as never]))).toBe('INVALID_ARGUMENT')
        expect(await many([])).toEqual([])
        expect((await many(events)).map((place) => place.partition)).toEqual(events.map(() => partition))
      })
      const pages = [1, 1_001].map((after) => stream.read({ partition, after, limit: 1_000 }))
      expect((await Promise.all(pages)).flat().map(({ value }) => value)).toEqual(values)
      await harness().store.transact?.(async (transaction) => {
        const keyless = [1, 2, 3].map((value) => ({ type: 'noted', value }))
        const places = await hf.publishManyTx(transaction, 'many', keyless)
        expect(new Set(places.map((place) => place.partition)).size).toBe(1)
      })
    })

  it('reads past events without moving a group, and clamps the limit to 1 to 1,000', async () => {
    const orders = ordersOf(await harness().connect())
    await orders.publishMany(upTo(1_005).map((id) => ({ type: 'created', value: { id } })))
    await orders.ack('billing', (await orders.readNext('billing', 7)).slice(-1))
    expect(idsOf(await orders.read({ after: 2, limit: 3 }))).toEqual([3, 4, 5])
    expect(await orders.read({ limit: 5_000 })).toHaveLength(1_000)
    expect(await orders.read({ limit: 0 })).toHaveLength(1)
    expect(await orders.readNext('billing', 5_000)).toHaveLength(998)
    expect(await orders.readNext('billing', -1)).toHaveLength(1)
    expect(await orders.lag('billing')).toBe(998)
    expect(await codeOf(orders.read({ limit: 1.5 }))).toBe('INVALID_ARGUMENT')
  })
}
