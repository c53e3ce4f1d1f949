/** Tests `hf.deleteStream()`. */

import { HoldfastError } from 'holdfast'
import { expect, it } from 'vitest'
import { codeOf, eventually, gate, rejection } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { recordWarnings } from '../../support/warnings.ts'

const EVENTS = [...'abcdefgh'].map((key) => ({ type: 'created', value: 'old', key }))

export function streamDeleteSuite({ harness }: SuiteContext): void {
  it('deletes only the named stream, and starts a new stream at the next publish', async () => {
    const hf = await harness().connect()
    const others = hf.stream('others')
    await others.publishMany(EVENTS)
    const old = hf.stream('orders', { partitions: 3, keep: '30d' })
    await old.publishMany(EVENTS)
    await old.ack('billing', await old.readNext('billing', 2))
    const orders = hf.stream('orders')
    await orders.groups()
    expect([await hf.deleteStream('orders'), await hf.deleteStream('orders')]).toEqual([true, false])
    expect((await hf.streams()).map(({ stream }) => stream)).toEqual(['others'])
    expect(await others.read()).toHaveLength(EVENTS.length)
    expect(await orders.publish('created', 'new')).toEqual({ partition: 0, offset: 1 })
    expect((await hf.streams())[0]).toEqual({
      stream: 'orders',
      keep: { ageMs: null, events: null },
      partitions: [{ partition: 0, first: 1, end: 1 }],
      groups: [],
    })
    expect((await orders.readNext('billing')).map(({ value }) => value)).toEqual(['new'])

    expect(await rejection(hf.deleteStream('$jobs', { force: true }))).toMatchObject({
      code: 'INVALID_ARGUMENT',
      message: expect.stringContaining('cannot delete $jobs'),
    })
    expect(await codeOf(hf.deleteStream('orders', { forced: true } as never))).toBe('INVALID_ARGUMENT')
    expect(await codeOf(hf.deleteStream(''))).toBe('INVALID_NAME')
  })

  it('lets a client that used the deleted stream create it again', async () => {
    const [hf, other] = [await harness().connect(), await harness().connect()]
    const orders = other.stream('orders', { partitions: 2 })
    const uses = [() => orders.publishMany(EVENTS), () => orders.readNext('billing'), () => orders.groups()]
    for (const use of uses) {
      await orders.publishMany(EVENTS)
      await hf.deleteStream('orders')
      const { length } = await use()
      const [{ partitions = [] } = {}] = await hf.streams()
      expect([partitions.length, partitions.reduce((sum, { end }) => sum + end, 0)]).toEqual([2, length])
    }
  })

  it('warns a publisher that the stream was recreated with more partitions, and then uses them', async () => {
    const { logger, warnings } = recordWarnings()
    const [hf, other] = [await harness().connect(), await harness().connect({ logger })]
    const orders = other.stream('orders')
    await orders.publishMany(EVENTS)
    await hf.deleteStream('orders')
    const places = await hf.stream('orders', { partitions: 4 }).publishMany(EVENTS)
    await orders.publishMany(EVENTS)
    // A publisher makes the same check once a minute, when it applies retention.
    await orders.prune()
    expect(warnings).toMatchObject([{ code: 'STREAM_RECREATED', stream: 'orders', partitions: 4 }])
    expect(await orders.publishMany(EVENTS)).toMatchObject(places.map(({ partition }) => ({ partition })))
    await other.deleteStream('orders')
    await orders.publishMany(EVENTS)
    expect(warnings).toHaveLength(1)
  })

  it('seeks in every partition of a stream that another client has recreated', async () => {
    const [hf, other] = [await harness().connect(), await harness().connect()]
    await other.stream('orders').groups()
    await hf.deleteStream('orders')
    await hf.stream('orders', { partitions: 4 }).publishMany(EVENTS)
    await other.stream('orders').seek('billing', 'end')
    expect(await hf.stream('orders').lag('billing')).toBe(0)
  })

  it('refuses to delete a stream with an active consumer, and stops the consumer if forced', async () => {
    const hf = await harness().connect()
    const orders = hf.stream('orders')
    await orders.publish('created', 1)
    const [received, deleted] = [gate(), gate()]
    const handler = (): Promise<void> => {
      received.open()
      return deleted.passed
    }
    const consumer = await orders.consume('billing', handler, { id: 'c1', poll: 20 })
    const errors: string[] = []
    consumer.on('error', ({ message }) => errors.push(message))
    await received.passed
    expect(await rejection(hf.deleteStream('orders'))).toMatchObject({
      code: 'INVALID_STATE',
      details: { stream: 'orders', group: 'billing', consumer: 'c1' },
    })
    expect(await orders.read()).toHaveLength(1)
    expect(await hf.deleteStream('orders', { force: true })).toBe(true)
    deleted.open()
    await eventually(() => errors.some((message) => message.includes('was dropped')), 'the consumer has stopped')
    await consumer.stop()
    expect(await hf.streams()).toEqual([])
  })

  it('finishes an interrupted deletion, in bounded steps', async () => {
    const hf = await harness().connect({
      wrap: (backend) =>
        over(backend, {
          call: (type, request) =>
            type === 'stream.delete'
              ? Promise.reject(new HoldfastError('INTERNAL', 'interrupted'))
              : backend.call(type, request),
        }),
    })
    for (const event of EVENTS.slice(0, 3)) await hf.stream('orders').publishMany([event])
    expect(await codeOf(hf.deleteStream('orders'))).toBe('INTERNAL')
    expect(await hf.streams()).toMatchObject([{ partitions: [{ first: 4, end: 3 }] }])
    // This event arrives between the last prune and the deletion.
    await hf.stream('orders').publish('created', 'late')
    const raw = await harness().raw()
    for (let more = true; more; ) more = (await raw.call('stream.delete', { stream: 'orders', limit: 2 })).more
    expect(await hf.streams()).toEqual([])
    expect(await raw.call('stream.delete', { stream: 'orders', limit: 2 })).toEqual({ more: false })
    expect(await hf.stream('orders').publish('created', 'new')).toEqual({ partition: 0, offset: 1 })
    expect((await hf.stream('orders').read()).map(({ value }) => value)).toEqual(['new'])
  })
}
