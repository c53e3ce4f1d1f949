/** Tests streams at the protocol level: offsets, groups, partition leases and pruning. */
import { expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type {
  EventRead,
  GroupChange,
  GroupOutcome,
  NewEvent,
  Reply,
  Request,
  StoredEvent,
} from '#dist/src/backends/protocol/index.js'
import { streamHint } from '#dist/src/backends/protocol/index.js'
import { eventually } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const STREAM = 'orders'
const MINUTE = 60_000
let nonces = 0

const make = (raw: Backend, partitions = 2) =>
  raw.call('stream.describe', { changes: [{ stream: STREAM, partitions, keep: null }], names: [STREAM] })

const event = (n: number, partition = 0): NewEvent => ({
  ...{ partition, type: 'created', payload: JSON.stringify(n) },
  key: n % 2 === 0 ? null : `k-${n}`,
})

const publish = async (raw: Backend, events: readonly NewEvent[], again: Partial<Request<'stream.publish'>> = {}) =>
  (await raw.call('stream.publish', { stream: STREAM, nonce: `n-${++nonces}`, resend: false, events, ...again }))
    .offsets

async function read(raw: Backend, wanted: Partial<EventRead> = {}): Promise<readonly StoredEvent[]> {
  const from = { stream: STREAM, partition: 0, after: 0, limit: 1_000, ...wanted }
  return (await raw.call('stream.read', { reads: [from] })).pages[0]?.events ?? []
}

const group = (raw: Backend, name: string, ...changes: readonly GroupChange[]): Promise<Reply<'stream.group'>> =>
  raw.call('stream.group', { stream: STREAM, group: name, changes })

/** Applies one change to a group and returns its outcome. */
const outcome = async (raw: Backend, name: string, change: GroupChange): Promise<GroupOutcome | undefined> =>
  (await group(raw, name, change)).outcomes[0]

const ack = (offset: number, epoch: number | null = null, partition = 0) =>
  ({ kind: 'ack', partition, offset, epoch }) as const
const hold = (holder: string, epoch: number | null = null) =>
  ({ kind: 'hold', partition: 0, holder, leaseMs: MINUTE, epoch, from: 'start' }) as const

const prune = (raw: Backend, wanted: Partial<Request<'stream.prune'>> = {}) =>
  raw.call('stream.prune', {
    ...{ stream: STREAM, through: null, olderThanMs: null, events: null, force: false, limit: 1_000 },
    ...wanted,
  })

const upTo = (last: number, from = 1): readonly number[] =>
  Array.from({ length: last + 1 - from }, (_, index) => from + index)
const offsetsOf = (events: readonly StoredEvent[]): readonly number[] => events.map(({ offset }) => offset)

export function streamSuite({ capabilities, harness }: SuiteContext): void {
  // Guarantees: E1.
  it('numbers the events of each partition consecutively, and never reuses pruned offsets', async () => {
    const raws = [await harness().raw(), await harness().raw()] as const
    const [raw] = raws
    await make(raw)
    expect(await publish(raw, [event(1, 2)])).toBeNull()
    const batches = await Promise.all(
      upTo(20).map((n) => publish(raws[n % 2 === 0 ? 0 : 1], [event(n), event(n, 1), event(n)])),
    )
    const given = batches.map((offsets) => offsets ?? [])
    expect(given.flatMap(([a = 0, , b = 0]) => [a, b]).sort((a, b) => a - b)).toEqual(upTo(40))
    expect(given.map(([, one = 0]) => one).sort((a, b) => a - b)).toEqual(upTo(20))
    const events = await read(raw)
    expect(offsetsOf(events)).toEqual(upTo(40))
    for (const [index, [first = 0]] of given.entries())
      expect(events[first - 1]).toMatchObject({ ...event(index + 1), offset: first })
    expect(await prune(raw, { through: [40, 20] })).toEqual({ removed: 60, more: false, missed: [] })
    expect(await read(raw)).toEqual([])
    const [found] = (await make(raw, 7)).streams
    expect(found?.partitions).toEqual([
      { first: 41, end: 40 },
      { first: 21, end: 20 },
    ])
    expect(await publish(raws[1], [event(1), event(2, 1)])).toEqual([41, 21])
  })

  it('stores a publish once when it is resent after a lost reply', async () => {
    const raw = await harness().raw()
    await make(raw)
    const events = [event(1), event(2, 1), event(3)]
    expect(await publish(raw, events, { nonce: 'same' })).toEqual([1, 1, 2])
    await publish(raw, [event(4)])
    expect(await publish(raw, events, { nonce: 'same', resend: true })).toEqual([1, 1, 2])
    expect(await publish(raw, [event(5)], { nonce: 'new', resend: true })).toEqual([4])
    expect(offsetsOf(await read(raw))).toEqual(upTo(4))
  })

  it("does not move a group's offset on read", async () => {
    const raw = await harness().raw()
    await make(raw)
    await publish(
      raw,
      upTo(5).map((n) => event(n)),
    )
    await group(raw, 'billing', { kind: 'join', from: 'start' })
    const first = await read(raw, { after: 2 })
    expect(offsetsOf(first)).toEqual([3, 4, 5])
    expect(await read(raw, { after: 2 })).toEqual(first)
    expect((await group(raw, 'billing')).positions[0]?.offset).toBe(0)
  })

  it('never moves an offset back or past the end on ack, and moves it back on seek', async () => {
    const raw = await harness().raw()
    await make(raw)
    await publish(
      raw,
      upTo(5).map((n) => event(n)),
    )
    expect(await outcome(raw, 'billing', ack(1))).toBe('unknown')
    await group(raw, 'billing', { kind: 'join', from: 'start' })
    const offset = async () => (await group(raw, 'billing')).positions[0]?.offset
    const changes = [ack(3), ack(1), ack(6), ack(-1), ack(0, null, 2)]
    expect((await group(raw, 'billing', ...changes)).outcomes).toEqual(['done', 'done', 'beyond', 'beyond', 'unknown'])
    expect(await offset()).toBe(3)
    await Promise.all(upTo(5).map((n) => group(raw, 'billing', ack(n))))
    expect(await offset()).toBe(5)
    const seek = (to: number | 'start' | 'end') => ({ kind: 'seek', partition: 0, offset: to }) as const
    expect(await outcome(raw, 'billing', seek(9))).toBe('beyond')
    expect(await outcome(raw, 'billing', seek(2))).toBe('done')
    expect(await offset()).toBe(2)
    await prune(raw, { through: [1, 0] })
    for (const [to, at] of [
      ['end', 5],
      ['start', 1],
    ] as const) {
      await group(raw, 'billing', seek(to))
      expect(await offset()).toBe(at)
    }
  })

  it('stores an independent, durable position for each group', async () => {
    const raw = await harness().raw()
    await make(raw)
    await publish(
      raw,
      upTo(3).map((n) => event(n)),
    )
    await group(raw, 'billing', { kind: 'join', from: 'start' }, ack(2))
    await group(raw, 'mail', { kind: 'join', from: 'end' })
    await group(raw, 'mail', { kind: 'join', from: 'start' })
    if (capabilities.durableJobs) await harness().restart()
    const again = capabilities.durableJobs ? await harness().raw() : raw
    const { streams } = await again.call('stream.describe', { changes: [], names: null })
    expect(streams).toMatchObject([{ stream: STREAM, keep: { ageMs: null, events: null } }])
    expect(streams[0]?.groups.map((each) => [each.group, each.positions.map(({ offset }) => offset)])).toEqual([
      ['billing', [2, 0]],
      ['mail', [3, 0]],
    ])
    await group(again, 'mail', { kind: 'drop' })
    expect((await group(again, 'mail')).positions).toEqual([])
  })

  it('stops pruning at the slowest group unless forced, and reports the missed events', async () => {
    const raw = await harness().raw()
    await make(raw)
    await publish(
      raw,
      upTo(10).map((n) => event(n)),
    )
    await group(raw, 'fast', { kind: 'join', from: 'start' }, ack(8))
    await group(raw, 'slow', { kind: 'join', from: 'start' }, ack(3))
    expect(await prune(raw, { through: [9, 0] })).toEqual({ removed: 3, more: false, missed: [] })
    expect(await prune(raw, { events: 5, force: true, limit: 1 })).toEqual({
      ...{ removed: 1, more: true },
      missed: [{ group: 'slow', events: 1 }],
    })
    expect(await prune(raw, { through: [9, 0], force: true })).toMatchObject({ removed: 5, more: false })
    expect(offsetsOf(await read(raw))).toEqual([10])
    expect(await prune(raw, { olderThanMs: MINUTE, force: true })).toMatchObject({ removed: 0 })
    await harness().advance(2 * MINUTE)
    await publish(raw, [event(11)])
    expect(await prune(raw, { olderThanMs: MINUTE, force: true })).toMatchObject({ removed: 1 })
    expect(offsetsOf(await read(raw))).toEqual([11])
  })

  it("honours read limits, returns at least one event, and reports the partition's bounds", async () => {
    const raw = await harness().raw()
    await make(raw)
    await publish(
      raw,
      upTo(5).map((n) => ({ ...event(n), payload: JSON.stringify('x'.repeat(100)) })),
    )
    await prune(raw, { through: [1, 0] })
    const wish = { stream: STREAM, partition: 0, after: 0, limit: 2 }
    const reads = [wish, { ...wish, bytes: 10 }, { ...wish, partition: 1 }, { ...wish, partition: 2 }]
    const { pages } = await raw.call('stream.read', { reads })
    expect(pages.map((part) => part && { ...part, events: offsetsOf(part.events) })).toEqual([
      { events: [2, 3], first: 2, end: 5 },
      { events: [2], first: 2, end: 5 },
      { events: [], first: 1, end: 0 },
      null,
    ])
  })

  it('notifies a subscriber of events that another client publishes', async () => {
    const raw = await harness().raw()
    const other = await harness().raw()
    await make(raw)
    let hints = 0
    const stop = raw.onJobsFinished(streamHint(STREAM), () => hints++, 0)
    // The first notification may come from starting the subscription.
    for (const wanted of upTo(3))
      await eventually(async (see) => {
        await publish(other, [event(wanted)])
        return see(hints) >= wanted
      }, 'a hint')
    stop()
  })

  // Guarantees: E5.
  it("leases a group's partition to one consumer, and rejects acks of an earlier holder", async () => {
    const raw = await harness().raw()
    await make(raw)
    await publish(
      raw,
      upTo(5).map((n) => event(n)),
    )
    const first = (await group(raw, 'billing', hold('a'))).positions[0]
    expect(first).toMatchObject({ holder: 'a', offset: 0 })
    const old = first?.epoch ?? 0
    expect((await group(raw, 'billing', hold('a'), hold('b'), ack(1))).outcomes).toEqual(['done', 'held', 'held'])
    expect((await group(raw, 'billing', ack(1, old), hold('a', old))).outcomes).toEqual(['done', 'done'])
    expect((await group(raw, 'other', hold('b'))).outcomes).toEqual(['done'])
    await harness().advance(2 * MINUTE)
    // The lease has expired, but the ack is accepted because no other consumer has taken the partition.
    expect(await outcome(raw, 'billing', ack(2, old))).toBe('done')
    const second = (await group(raw, 'billing', hold('b'))).positions[0]
    expect(second?.epoch).toBeGreaterThan(old)
    const lost = [ack(3, old), hold('a', old), { kind: 'free', partition: 0, epoch: old } as const]
    expect((await group(raw, 'billing', ...lost)).outcomes).toEqual(['lost', 'lost', 'lost'])
    const now = second?.epoch ?? 0
    await group(raw, 'billing', { kind: 'seek', partition: 0, offset: 1 })
    expect(await outcome(raw, 'billing', ack(5, now))).toBe('lost')
    const third = (await group(raw, 'billing', hold('a'))).positions[0]
    expect(third).toMatchObject({ holder: 'a', offset: 1 })
    await group(raw, 'billing', { kind: 'free', partition: 0, epoch: third?.epoch ?? 0 })
    expect(await outcome(raw, 'billing', hold('b'))).toBe('done')
    await group(raw, 'billing', { kind: 'drop' })
    expect(await outcome(raw, 'billing', ack(5, third?.epoch ?? 0))).toBe('lost')
  })
}
