/**
 * Tests how a worker discovers and fires schedules, what that costs, and what happens when a tick is blocked. Runs in
 * virtual time.
 */

import { defineJob, HoldfastError, handle } from 'holdfast'
import { expect, it } from 'vitest'
import type { MessageType } from '#dist/src/backends/protocol/index.js'
import type { ScheduleOptions } from '#dist/src/rules/schedules/options.js'
import { codeOf } from '../../support/event.ts'
import { settledAt, type VirtualClient, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<number>('task')
const MINUTE = 60_000

/** Starts a worker that records ticks, in seconds of virtual time, and counts its store calls by type. */
function working(changes: Parameters<typeof virtualClient>[0] = () => ({})) {
  const asked = new Map<MessageType, number>()
  const virtual = virtualClient((store) => {
    const call = changes(store).call ?? ((type, request) => store.call(type, request))
    return {
      call: (type, request) => {
        asked.set(type, (asked.get(type) ?? 0) + 1)
        return call(type, request)
      },
    }
  })
  const { world, client } = virtual
  const ticks: (readonly [id: string | null, tick: number, at: number])[] = []
  const seconds = (ms: number): number => Math.floor(ms / 1_000)
  const handler = handle(task, (_, { scheduleId, scheduledFor }) => {
    ticks.push([scheduleId, seconds((scheduledFor?.getTime() ?? 0) - world.startMs), seconds(world.time)])
  })
  void client.worker({ handlers: [handler], poll: MINUTE })
  return { ...virtual, ticks, count: (type: MessageType) => asked.get(type) ?? 0 }
}

async function done<T>({ world }: Pick<VirtualClient, 'world'>, work: Promise<T>): Promise<T> {
  await settledAt(world, work)
  return work
}

it('makes no schedule calls without schedules, or while the next tick is far away', async () => {
  const virtual = working()
  await virtual.world.run(10 * MINUTE)
  expect(virtual.count('schedule.list')).toBe(0)
  await done(virtual, virtual.client.schedule('a', task, 1, { every: '1d' }))
  const before = virtual.count('schedule.list')
  await virtual.world.run(60 * MINUTE)
  expect(virtual.count('schedule.list')).toBe(before)
})

it('fires each tick on time, including a new schedule that is due before the awaited one', async () => {
  const virtual = working()
  await virtual.world.run(1_000)
  await done(virtual, virtual.client.schedule('later', task, 1, { every: '50s' }))
  await done(virtual, virtual.client.schedule('sooner', task, 1, { every: '20s' }))
  await virtual.world.run(62_000)
  const [first] = virtual.ticks
  expect(first?.[1]).toBe(21)
  expect(virtual.ticks.map(([id, tick]) => [id, tick])).toEqual([['sooner', 21], ['sooner', 41], ['later', 51], ['sooner', 61]]) // biome-ignore format: a table
  expect(virtual.ticks.every(([, tick, at]) => at - tick <= 1)).toBe(true)
})

it('an interval that starts now runs at once, and not again when it is registered again', async () => {
  const virtual = working()
  await virtual.world.run(5_000)
  const now = (): number => virtual.world.startMs + virtual.world.time
  await done(virtual, virtual.client.schedule('a', task, 1, { every: '1m', startAt: now() - 20 }))
  await virtual.world.run(30_000)
  expect(virtual.ticks.map(([, tick]) => tick)).toEqual([4])
  await done(virtual, virtual.client.schedule('a', task, 1, { every: '1m', startAt: now() - 20 }))
  await virtual.world.run(60_000)
  expect(virtual.ticks).toHaveLength(1)
})

it('warns about an ambiguous cron expression that is already stored, and keeps running it', async () => {
  const virtual = working()
  const cron = '*/20 * * * ? *'
  const register = (id: string) => done(virtual, virtual.client.schedule(id, task, 1, { cron }))
  await storeEarlier(virtual, { cron: '*/20 * * * * *' }, ['*/20 * * * * *', cron])
  expect((await register('a')).outcome).toBe('unchanged')
  expect(virtual.warnings).toMatchObject([
    { code: 'SCHEDULE_CRON_AMBIGUOUS', msg: expect.stringContaining('EventBridge') },
  ])
  expect(await codeOf(register('b'))).toBe('INVALID_ARGUMENT')
  await virtual.world.run(81_000)
  expect(virtual.ticks).toHaveLength(3)
})

/** Stores the schedule `a` as an earlier release did, with one part of its text replaced. */
async function storeEarlier(virtual: VirtualClient, options: ScheduleOptions, [from, to]: readonly [string, string]) {
  const body = String(await elsewhere(options))
  expect(body).toContain(from)
  const record = { revision: 'r', checkAt: virtual.world.startMs, body: body.replace(from, to) }
  await virtual.store.call('schedule.change', { changes: [{ id: 'a', from: null, to: record }] })
}

it('rejects a weekday number that Quartz reads as another day, unless the schedule already has it', async () => {
  const virtual = working()
  const register = (id: string, cron: string) => done(virtual, virtual.client.schedule(id, task, 1, { cron }))
  await storeEarlier(virtual, { cron: '0 */5 9 * * 2' }, ['9 * * 2', '9 ? * 2'])
  expect((await register('a', '0 0/5 9 ? * 2')).outcome).toBe('unchanged')
  expect(virtual.warnings).toMatchObject([{ code: 'SCHEDULE_CRON_AMBIGUOUS', schedule_id: 'a' }])
  expect(await codeOf(register('a', '0 0/5 9 ? * 3'))).toBe('INVALID_ARGUMENT')
  await expect(register('b', '0 0/5 9 ? * 2')).rejects.toThrow('Write the day names')
})

it('rejects an idempotency key, and ignores that of a stored schedule', async () => {
  const virtual = working()
  const options = { cron: '*/20 * * * * *', idempotencyKey: 'k' }
  await expect(done(virtual, virtual.client.schedule('a', task, 1, options))).rejects.toMatchObject({
    details: { field: 'idempotencyKey' },
  })
  await storeEarlier(virtual, { cron: options.cron }, ['"idempotencyKey":null', '"idempotencyKey":"k"'])
  await virtual.world.run(81_000)
  expect(virtual.ticks).toHaveLength(3)
})

it('discovers a schedule from another process with the next heartbeat', async () => {
  const virtual = working()
  await virtual.world.run(20_000)
  const body = await elsewhere({ every: '7s' })
  const to = { revision: 'r', checkAt: virtual.world.startMs + 27_000, body }
  await virtual.store.call('schedule.change', { changes: [{ id: 'a', from: null, to }] })
  await virtual.world.run(40_000)
  expect(virtual.ticks.map(([id, tick]) => [id, tick])).toEqual([['a', 27], ['a', 34]]) // biome-ignore format: a table
})

/** Returns the record that another process would store for this schedule at 20 s of virtual time. */
async function elsewhere(options: ScheduleOptions) {
  const virtual = virtualClient(() => ({}))
  await virtual.world.run(20_000)
  await done(virtual, virtual.client.schedule('a', task, 1, options))
  const { schedules } = await virtual.store.call('schedule.list', { due: false, after: null, limit: 1 })
  return schedules[0]?.body ?? ''
}

it('postpones a schedule whose queue rejects jobs, and keeps firing the others', async () => {
  const virtual = working()
  await done(virtual, virtual.client.setPolicy('narrow', { enqueueRate: { limit: 1, per: '1m' } }))
  await done(virtual, virtual.client.schedule('held', task, 1, { every: '10s', queue: 'narrow', catchUp: 'all' }))
  await done(virtual, virtual.client.schedule('free', task, 1, { every: '10s' }))
  await virtual.world.run(59_000)
  const { total } = await done(virtual, virtual.client.stats('narrow'))
  expect([total, virtual.ticks.filter(([id]) => id === 'free').length]).toEqual([1, 5])
  expect(virtual.warnings).toContainEqual(expect.objectContaining({ code: 'SCHEDULE_HELD', queue: 'narrow' }))
  expect(await codeOf(done(virtual, virtual.client.runSchedule('held')))).toBe('ENQUEUE_RATE_EXCEEDED')
  await virtual.world.run(140_000)
  expect((await done(virtual, virtual.client.list({ queue: 'narrow' }))).jobs.map(({ scheduledFor }) => ((scheduledFor ?? 0) - virtual.world.startMs) / 10_000).map(Math.floor)).toEqual([3, 2, 1]) // biome-ignore format: one chain
})

it('skips a schedule written by a later release, and keeps firing the others', async () => {
  const virtual = working()
  const to = { revision: 'r', checkAt: virtual.world.startMs, body: '{"form":99}' }
  await virtual.store.call('schedule.change', { changes: [{ id: 'new', from: null, to }] })
  await done(virtual, virtual.client.schedule('a', task, 1, { every: '10s' }))
  await virtual.world.run(35_000)
  expect(virtual.ticks.map(([, tick]) => tick)).toEqual([10, 20, 30])
  expect(virtual.warnings).toContainEqual(expect.objectContaining({ code: 'SCHEDULE_UNREADABLE', schedule_id: 'new' }))
  expect(virtual.count('schedule.list')).toBeLessThan(100)
})

it('catches up on the ticks missed during an outage', async () => {
  let isDown = false
  const virtual = working((store) => ({
    call: (type, request) =>
      isDown
        ? Promise.reject(new HoldfastError('STORE_UNAVAILABLE', 'away', { details: { outcome: 'notDone' } }))
        : store.call(type, request),
  }))
  await done(virtual, virtual.client.schedule('a', task, 1, { every: '10s', catchUp: 'all' }))
  await virtual.world.run(15_000)
  isDown = true
  await virtual.world.run(55_000)
  isDown = false
  await virtual.world.run(75_000)
  expect(virtual.ticks.map(([, tick]) => tick)).toEqual([10, 20, 30, 40, 50, 60, 70])
})

it('with overlap: queue, the next tick starts as soon as the previous run finishes', async () => {
  const virtual = virtualClient(() => ({}))
  const { world, client, process } = virtual
  const starts: number[] = []
  const slow = handle(task, async () => {
    starts.push(Math.floor(world.time / 1_000))
    await new Promise<void>((resolve) => void process.set(resolve, 12_300))
  })
  void client.worker({ handlers: [slow] })
  await done(virtual, client.schedule('a', task, 1, { every: '10s', overlap: 'queue' }))
  await world.run(60_000)
  expect(starts).toEqual([10, 22, 34, 46, 59])
})

it('a blocked tick also waits for all jobs chained after the previous run', async () => {
  const { client, world } = virtualClient(() => ({}))
  const runs: number[] = []
  const handler = handle(task, async (_, ctx) => {
    if (ctx.scheduleId === null) return
    runs.push(world.time)
    const delays = [...Array.from({ length: 40 }, () => 0), 10 * MINUTE]
    for (const delay of delays) await ctx.enqueue(task, 0, { after: ctx.jobId, delay })
  })
  void client.worker({ handlers: [handler], poll: MINUTE })
  await done({ world }, client.schedule('family', task, 0, { every: MINUTE, overlap: 'queue' }))
  await world.run(8 * MINUTE)
  expect(runs).toHaveLength(1)
  await world.run(13 * MINUTE)
  expect(runs).toHaveLength(2)
})

it('warns once when ticks were missed, and not for ticks that catch up', async () => {
  const virtual = virtualClient(() => ({}))
  const { world, client, warnings } = virtual
  await done(virtual, client.schedule('last', task, 1, { every: '1m' }))
  await done(virtual, client.schedule('all', task, 1, { every: '1m', catchUp: 'all' }))
  await world.run(5.5 * MINUTE)
  await done(virtual, client.maintain())
  await world.run(6.1 * MINUTE)
  await done(virtual, client.maintain())
  expect(warnings).toMatchObject([{ code: 'SCHEDULE_MISSED', schedule_id: 'last', missed: 4 }])
})

it('warns when a backlog hides earlier jobs from a new overlap rule', async () => {
  const virtual = virtualClient(() => ({}))
  const { client, warnings } = virtual
  await done(virtual, client.schedule('a', task, 1, { every: '1m', overlap: 'skip' }))
  await done(virtual, client.enqueueMany(Array.from({ length: 1_100 }, () => ({ job: task, input: 1 }))))
  await done(virtual, client.schedule('b', task, 1, { every: '1m', overlap: 'skip' }))
  expect(warnings).toMatchObject([{ code: 'SCHEDULE_OVERLAP_UNCHECKED', schedule_id: 'b' }])
})
