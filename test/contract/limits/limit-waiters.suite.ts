/** Tests the waiting list of a named limit on each store. `test/api/limits/limit-waiters.test.ts` tests its timing. */
import { defineJob, defineLimit, handle, Snooze } from 'holdfast'
import { expect, it } from 'vitest'
import type { LimitChange, LimitTake } from '#dist/src/backends/protocol/index.js'
import { changeLimit, parseLimitState } from '#dist/src/backends/shared/named-limit.js'
import { expectEventually } from '../../support/expect-eventually.ts'
import { HOUR } from '../../support/keys.ts'
import { seeds } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const hourly = (limit: number) => defineLimit('api', [{ limit, per: '1h' }])
const call = defineJob<string>('call')

export function limitWaitersSuite({ harness }: SuiteContext): void {
  it('wakes waiters by priority when a resume raises the limit, and skips a cancelled one', async () => {
    const hf = await harness().connect()
    const done: string[] = []
    // If a run starts late, both waiters have been woken. One slot keeps them from racing.
    const work = (limit: number) =>
      hf.runUntilEmpty({
        handlers: [handle(call, (name, ctx) => ctx.take(hourly(limit)).then(() => done.push(name)))],
        concurrency: 1,
      })
    await hf.take(hourly(1))
    for (const [priority, name] of ['low', 'high', 'cancelled'].entries()) {
      const { id } = await hf.enqueue(call, name, { priority })
      await work(1)
      if (name === 'cancelled') await hf.cancel(id)
    }
    await hf.resumeLimit(hourly(2))
    await expectEventually(() => work(2).then(() => done)).toEqual(['high'])
    expect(await hf.limitUsage(hourly(2))).toMatchObject({ waiting: 1 })
  })

  it('does not let a late wake-up end a sleep, or the delay of another run', async () => {
    const [hf, raw] = [await harness().connect(), await harness().raw()]
    const ids = [(await hf.enqueue(call, 'sleep')).id, (await hf.enqueue(call, 'release')).id]
    const handler = handle(call, (how, ctx) =>
      how === 'sleep' ? ctx.sleep('nap', '1h') : Promise.reject(new Snooze('1h')),
    )
    await hf.runUntilEmpty({ handlers: [handler] })
    const { jobs } = await raw.call('job.get', { ids })
    const promote = async (age: number) =>
      (await raw.call('job.promote', { ids, releasedBy: jobs.map((job) => Number(job?.leaseEpoch) - age) })).outcomes
    expect(await promote(1)).toEqual(['invalid_state', 'invalid_state'])
    expect(await promote(0)).toEqual(['promoted', 'promoted'])
    await hf.runUntilEmpty({ handlers: [handler] })
    expect((await hf.stats()).counts).toMatchObject({ scheduled: 2, completed: 0 })
  })

  it('lists a paused key first, and reports it to the reaper when it is due', async () => {
    const [hf, raw] = [await harness().connect(), await harness().raw()]
    const due = async () => (await raw.call('lease.reap', { decisions: [], limit: 1 })).dueLimits
    await hf.pauseLimit(hourly(1), { for: '30m' })
    await hf.take(defineLimit('monthly', [{ limit: 1, per: '30d' }]))
    expect((await raw.call('limit.list', { id: null, limit: 1 })).records).toMatchObject([{ id: 'api:' }])
    expect(await due()).toBeUndefined()
    await harness().advance(HOUR)
    expect(await due()).toEqual(['api:'])
    await hf.maintain()
    expect(await due()).toBeUndefined()
  })

  it('removes a cancelled backlog without a worker, and readies the job behind it', async () => {
    const hf = await harness().connect({ keepCancelled: 0 })
    const handlers = [handle(call, (_, ctx) => ctx.take(hourly(1)))]
    const metadata = { campaign: 1 }
    await hf.take(hourly(1))
    await hf.enqueueMany(Array.from({ length: 20 }, () => ({ job: call, input: 'ad', options: { metadata } })))
    await hf.runUntilEmpty({ handlers })
    const { id } = await hf.enqueue(call, 'receipt')
    await hf.runUntilEmpty({ handlers })
    await hf.cancelMany({ metadata })
    expect(await hf.limitUsage(hourly(1))).toMatchObject({ waiting: 1 })
    expect(await hf.get(id)).toMatchObject({ state: 'queued' })
    expect((await hf.health()).warnings.filter(({ limit }) => limit)).toEqual([])
  })

  it('reads the heads of checkpoints, or a single checkpoint, without signals', async () => {
    const [hf, raw] = [await harness().connect(), await harness().raw()]
    const { id } = await hf.enqueue(call, 'text')
    const handler = handle(call, (text, ctx) => ctx.step('echo', () => text).then(() => ctx.sleep('nap', '1h')))
    await hf.runUntilEmpty({ handlers: [handler] })
    await hf.signal(id, 'unread', 1)
    const queries = [{ id, after: 0 }]
    const [whole] = (await raw.call('job.steps', { queries })).jobs
    const [echo, nap] = whole?.steps ?? []
    const read = async () => [
      ...(await raw.call('job.steps', { queries, headsOnly: true })).jobs,
      ...(await raw.call('job.steps', { queries, firstOnly: true })).jobs,
    ]
    const pages = [
      { ...whole, steps: [{ ...echo, value: '', omittedBytes: '"text"'.length }, nap], signals: [] },
      { ...whole, steps: [echo], more: true, signals: [] },
    ]
    expect(await read()).toEqual(pages)
    // Stores move the checkpoints of a finished job.
    await hf.cancel(id)
    expect(await read()).toEqual(pages)
  })

  it('forgets an idle key', async () => {
    const [hf, raw] = [await harness().connect(), await harness().raw()]
    await hf.take(hourly(1), { key: 'idle' })
    await harness().advance(2 * HOUR)
    await hf.take(hourly(1), { key: 'new' })
    expect((await raw.call('limit.list', { id: 'api:idle', limit: 1 })).records).toEqual([])
  })

  it.each(seeds(2))('orders and wakes random waiters like the reference rules (seed %i)', async (seed) => {
    const [raw, random] = [await harness().raw(), new SeededRandom(seed)]
    const below = (max: number): number => random.integer(0, max - 1)
    const [later, entries]: [LimitChange[], string[]] = [[], []]
    const newTake = (): LimitTake => ({
      ...{ kind: 'take', cost: 1 + below(6), job: `q/é "${below(1e6)}`, epoch: 1.8e15 + below(9) },
      ...{ isUrgent: below(9) === 0, skipsWaiters: below(20) === 0, maxWaitMs: below(90_000) },
      waiter: { order: 9 + below(2), groups: [1 + below(1 + below(25)), 100 + below(2)], flow: below(3) },
    })
    const nextChange = (): LimitChange => {
      if (below(40) === 0) return below(2) === 0 ? { kind: 'pause', forMs: below(9_000) } : { kind: 'resume' }
      return (below(3) > 0 && later.splice(below(5), 1)[0]) || newTake()
    }
    let state: string | null = null
    for (let round = 0; round < 100; round += 1) {
      await harness().advance(below(15) === 0 ? below(400_000) : below(900))
      const windows = round > 0 && below(5) === 0 ? [] : [{ limit: 10 + below(2), perMs: 2_000 }]
      const request = { id: 'api:', windows, changes: Array.from({ length: 4 }, nextChange) }
      const reply = await raw.call('limit.change', request)
      const expected = changeLimit(state, request, reply.results[0]?.at ?? 0, entries)
      expect(reply).toEqual({ results: expected.results, notices: expected.notices, due: expected.due })
      state = expected.state
      reply.results.forEach(({ at, waitMs, ticket }, index) => {
        const change = request.changes[index]
        if (change?.kind !== 'take') return
        if (waitMs === 0) later.push({ kind: 'settle', grantedAt: at, cost: change.cost, actual: below(7) })
        else if (ticket && below(6) === 0) later.push({ kind: 'leave', ticket, job: change.job ?? '', isGone: true })
        else if (ticket && below(4) === 0)
          later.push({ kind: 'leave', ticket, job: change.job ?? '', isCancelled: true })
        else if (ticket) later.push({ ...change, ticket, epoch: ticket.epoch + below(2) })
      })
    }
    const { records } = await raw.call('limit.list', { id: 'api:', limit: 1 })
    expect(records.map((record) => parseLimitState(record.state))).toEqual([parseLimitState(state)])
  })
}
