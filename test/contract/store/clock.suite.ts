/** Tests a store clock that jumps ahead and is corrected. */

import { defineJob, type Holdfast, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Ack, GroupChange } from '#dist/src/backends/protocol/index.js'
import { codeOf, eventually } from '../../support/event.ts'
import { checkedHealth } from '../../support/health.ts'
import {
  announce,
  claim,
  claimOne,
  complete,
  definition,
  heartbeatOf,
  put,
  release,
  renew,
  retryIn,
  sendAck,
  stored,
} from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const MINUTE = 60_000
const HOUR = 60 * MINUTE
const DAY = 24 * HOUR
const HOURLY = { limit: 1, per: '1h' } as const

// Guarantees: D7.
export function clockSuite({ harness }: SuiteContext): void {
  const open = async () => ({ hf: await harness().connect(), raw: await harness().raw() })

  /** Runs `work` while the clock is ahead. Maintenance then runs twice, because a repair must be repeatable. */
  async function duringJump<T>(hf: Holdfast, work: () => Promise<T>, jumpMs = DAY): Promise<T> {
    await harness().advance(jumpMs)
    await hf.maintain()
    const result = await work()
    await harness().advance(-jumpMs)
    await hf.maintain()
    await hf.maintain()
    return result
  }

  async function maintainAfter(hf: Holdfast, ms: number): ReturnType<Holdfast['maintain']> {
    await harness().advance(ms)
    return hf.maintain()
  }

  const minutesUntil = (time: number | null | undefined): number =>
    Math.round(((time ?? Number.NaN) - harness().now()) / MINUTE)
  const nextTick = async (hf: Holdfast) => (await hf.schedules())[0]?.nextAt

  describe('schedules after a corrected clock', () => {
    it('continue at the next tick, even if the jump passed their end', async () => {
      const { hf } = await open()
      await hf.schedule('every', 'task', {}, { every: '1h' })
      await hf.schedule('ending', 'task', {}, { every: '1h', endAt: new Date(harness().now() + 5 * HOUR) })
      await hf.schedule('later', 'task', {}, { every: '1h', startAt: new Date(harness().now() + 2 * DAY) })
      const minute = new Date(harness().now() + 30 * MINUTE).getUTCMinutes()
      await hf.schedule('cron', 'task', {}, { cron: `${minute} * * * *` })
      const ticks = async () => (await hf.schedules()).map(({ nextAt }) => nextAt)
      const before = await ticks()
      await duringJump(hf, async () => expect(await ticks()).not.toEqual(before))
      expect(await ticks()).toEqual(before)
      expect((await maintainAfter(hf, HOUR)).fired).toBe(3)
    })

    it('are repaired by a worker that starts afterwards', async () => {
      const { hf } = await open()
      await hf.schedule('every', 'task', {}, { every: '1h' })
      await maintainAfter(hf, DAY)
      await harness().advance(-DAY)
      await harness().worker(await harness().connect(), { handlers: [handle(defineJob('task'), () => {})] })
      await eventually(async (see) => see(minutesUntil(await nextTick(hf))) === 60, 'the schedule is rewound')
    })

    it('are repaired by their registration if no worker saw the jump', async () => {
      const { hf } = await open()
      await harness().advance(DAY)
      await hf.schedule('every', 'task', {}, { every: '1h' })
      await harness().advance(10 * MINUTE - DAY)
      await hf.schedule('every', 'task', {}, { every: '1h' })
      expect(minutesUntil(await nextTick(hf))).toBe(50)
    })

    it('do not wait for a delayed job of the wrong clock', async () => {
      const { hf, raw } = await open()
      await hf.schedule('every', 'task', {}, { every: '1h', overlap: 'skip', delay: '10m' })
      await duringJump(hf, async () => expect(await claim(raw)).toEqual([]))
      await sendAck(raw, complete(await claimOne(raw)))
      expect((await maintainAfter(hf, HOUR)).fired).toBe(1)
    })

    it.each([
      ['10s', 10_000, 40_000],
      ['1d', DAY, HOUR],
    ] as const)('repeat no tick of every %s after a small step back', async (every, everyMs, stepMs) => {
      const { hf } = await open()
      await hf.schedule('every', 'task', {}, { every })
      for (let tick = 0; tick < 5; tick += 1) await maintainAfter(hf, everyMs)
      const before = await nextTick(hf)
      expect((await maintainAfter(hf, -stepMs)).fired).toBe(0)
      expect(await nextTick(hf)).toBe(before)
    })

    it('create no second job for a tick that fired early', async () => {
      const { hf, raw } = await open()
      await hf.schedule('every', 'task', {}, { every: '1h', catchUp: 'all' })
      const early = await duringJump(hf, () => claim(raw, { limit: 10 }), 3 * HOUR)
      for (const job of early) await sendAck(raw, complete(job))
      await maintainAfter(hf, 4 * HOUR)
      expect([early.length, (await claim(raw, { limit: 10 })).length]).toEqual([3, 1])
    })
  })

  describe('limits after a corrected clock', () => {
    it.each([{ rate: HOURLY }, { ratePerKey: HOURLY }, { ratePerKey: HOURLY, fair: true }])(
      'start jobs at the rate of %j',
      async (policy) => {
        const { hf, raw } = await open()
        await hf.setPolicy('default', policy)
        for (let count = 0; count < 5; count += 1) await put(raw, { concurrencyKey: 'a' })
        const starts = async () => (await claim(raw, { limit: 5 })).length
        expect(await duringJump(hf, starts)).toBe(1)
        expect([await starts(), await starts()]).toEqual([1, 0])
        await maintainAfter(hf, -30_000)
        expect(await starts()).toBe(0)
        await harness().advance(1.02 * HOUR + 30_000)
        expect(await starts()).toBe(1)
      },
    )

    it('accept jobs at the enqueue rate', async () => {
      const { hf } = await open()
      await hf.setPolicy('default', { enqueueRate: HOURLY })
      await duringJump(hf, () => hf.enqueue('task', {}))
      await hf.enqueue('task', {})
      expect(await codeOf(hf.enqueue('task', {}))).toBe('ENQUEUE_RATE_EXCEEDED')
    })

    it.each([{}, { key: 'a' }])('end a timed pause of %j after its duration', async (target) => {
      const { hf, raw } = await open()
      await put(raw, { concurrencyKey: 'a' })
      await duringJump(hf, () => hf.pause('default', { ...target, for: '10m' }))
      await harness().advance(9 * MINUTE)
      expect(await claim(raw)).toEqual([])
      await harness().advance(MINUTE)
      expect(await claim(raw)).toHaveLength(1)
    })

    it('end only the unique periods that began during the jump', async () => {
      const { hf } = await open()
      const older = () => hf.enqueue('task', {}, { unique: { key: 'older', for: '30h' } })
      const newer = () => hf.enqueue('task', {}, { unique: { key: 'newer', for: '1m' } })
      await older()
      await duringJump(hf, newer)
      expect([(await older()).deduplicated, (await newer()).deduplicated]).toEqual([true, false])
    })
  })

  describe('jobs after a corrected clock', () => {
    it('are recovered from a dead worker, but not from a live one', async () => {
      const { hf, raw } = await open()
      await put(raw)
      await put(raw)
      const [dead, live] = await duringJump(hf, async () => [await claimOne(raw), await claimOne(raw)] as const)
      expect(await renew(raw, live, HOUR)).toBe('renewed')
      expect((await maintainAfter(hf, 2 * MINUTE)).reaped).toBe(1)
      expect((await claimOne(raw)).id).toBe(dead.id)
    })

    it('retry after their backoff, however many there are', async () => {
      const { hf, raw } = await open()
      const jobs = Array.from({ length: 450 }, () => definition())
      await raw.call('job.enqueue', { jobs })
      const failAll = async (count: number, delayMs: number): Promise<void> => {
        for (let failed = 0; failed < count; failed += 25) {
          const acks = (await claim(raw, { limit: 25 })).map((job) => retryIn(job, delayMs))
          await raw.call('job.ackAndClaim', { acks, claims: [], resend: false })
        }
      }
      await failAll(225, 2 * DAY)
      await duringJump(hf, () => failAll(225, 10 * MINUTE))
      expect((await maintainAfter(hf, 9 * MINUTE)).promoted).toBe(0)
      expect((await maintainAfter(hf, MINUTE + 1_000)).promoted).toBe(225)
    })

    it('retry in a topic, and unblock their partition', async () => {
      const { hf, raw } = await open()
      await raw.call('topic.describe', {
        changes: [{ topic: 'orders', partitions: 1, kind: 'register' }],
        backlogs: [],
      })
      const next = () => claimOne(raw, { queues: ['orders'], partitions: { orders: [0] } })
      const second = await duringJump(hf, async () => {
        await put(raw, { queue: 'orders', keyHash: 1 })
        await sendAck(raw, retryIn(await next(), MINUTE))
        return put(raw, { queue: 'orders', keyHash: 1 })
      })
      await harness().advance(2 * MINUTE)
      await sendAck(raw, complete(await next()))
      expect((await next()).id).toBe(second.id)
    })

    it('run at once if they had no delay, also in a sequence', async () => {
      const { hf, raw } = await open()
      const jobs = await duringJump(hf, async () => [
        await hf.enqueue('task', {}, { sequence: 'a' }),
        await hf.enqueue('task', {}, { sequence: 'a' }),
        await hf.enqueue('task', {}, { sequence: 'a', priority: 1 }),
      ])
      for (const { id } of jobs) {
        const job = await claimOne(raw)
        expect(job.id).toBe(id)
        await sendAck(raw, complete(job))
      }
    })

    it('keep a time that may be absolute', async () => {
      const { hf, raw } = await open()
      const runAt = harness().now() + DAY + HOUR
      const jobs = [await put(raw, { runAt }), await put(raw)]
      await duringJump(hf, async () => {
        const snooze = { ...release(await claimOne(raw)), delayMs: HOUR } as Ack
        await sendAck(raw, snooze)
        jobs.push(await put(raw, { runAt }))
      })
      for (const { id } of jobs) expect(minutesUntil((await stored(raw, id)).runAt)).toBe(25 * 60)
    })

    it('restart the wait of a debounce with the next enqueue', async () => {
      const { hf, raw } = await open()
      const enqueue = () => hf.enqueue('task', {}, { debounce: { key: 'a', wait: '5m' } })
      const { id } = await duringJump(hf, enqueue)
      await enqueue()
      expect(minutesUntil((await stored(raw, id)).runAt)).toBe(5)
    })

    it('poll their parents', async () => {
      const { hf, raw } = await open()
      const parent = await hf.enqueue('task', {}, { queue: 'other' })
      await duringJump(hf, () => hf.enqueue('task', {}, { after: [parent.id] }))
      await harness().advance(2 * MINUTE)
      expect((await raw.call('lease.reap', { decisions: [], limit: 1 })).dependenciesDue).toBe(true)
    })

    it('sleep for their duration or until their date, and receive the signals of the jump', async () => {
      const { hf, raw } = await open()
      const date = new Date(harness().now() + DAY + HOUR)
      const sleeper = defineJob<{ isDated: boolean }, unknown>('sleeper')
      const handler = handle(sleeper, async ({ isDated }, ctx) => {
        await ctx.sleep('nap', isDated ? date : '10m')
        return ctx.waitFor('go', { timeout: '1h' })
      })
      const untilAsleep = (id: string, minutes: number) =>
        eventually(async () => {
          const { state, runAt } = await stored(raw, id)
          return state === 'scheduled' && minutesUntil(runAt) === minutes
        }, `the job sleeps for ${minutes} minutes`)
      const [timed, dated] = await duringJump(hf, async () => {
        const worker = await harness().worker(hf, { handlers: [handler] })
        const jobs = [
          await hf.enqueue(sleeper, { isDated: false }),
          await hf.enqueue(sleeper, { isDated: true }),
        ] as const
        await Promise.all([untilAsleep(jobs[0].id, 10), untilAsleep(jobs[1].id, 60)])
        await jobs[0].signal('go', 'sent early')
        await worker.stop()
        return jobs
      })
      await harness().worker(hf, { handlers: [handler] })
      await Promise.all([untilAsleep(timed.id, 10), untilAsleep(dated.id, 25 * 60)])
      await harness().advance(11 * MINUTE)
      expect(await timed.result()).toBe('sent early')
    })
  })

  it('reports times in the future until they are repaired', async () => {
    const { hf } = await open()
    const warnings = async () =>
      (await checkedHealth(hf)).warnings.filter(({ kind }) => kind === 'clock_behind' || kind === 'future_time')
    await hf.enqueue('task', {}, { delay: '2d' })
    await maintainAfter(hf, DAY)
    const { id } = await hf.enqueue('task', {}, { delay: '5m' })
    expect(await warnings()).toEqual([])
    await harness().advance(-DAY)
    expect(await warnings()).toMatchObject([{ kind: 'clock_behind', level: 'bad' }])
    await hf.maintain()
    expect(await warnings()).toMatchObject([{ kind: 'future_time', queue: 'default', jobId: id }])
    await hf.retryNow(id)
    expect(await warnings()).toEqual([])
  })

  describe('dead processes after a corrected clock', () => {
    it('leave the list from which partitions are assigned', async () => {
      const { hf, raw } = await open()
      await duringJump(hf, () => announce(raw, [heartbeatOf('dead')]), 3 * MINUTE)
      expect((await raw.call('worker.list', { forgetAfterMs: 15_000, limit: 10 })).workers).toEqual([])
    })

    it('lose their stream partitions', async () => {
      const { hf, raw } = await open()
      await raw.call('stream.describe', { changes: [{ stream: 'orders', partitions: 1, keep: null }], names: [] })
      const lease = async (holder: string) => {
        const change: GroupChange = { kind: 'hold', partition: 0, holder, leaseMs: 30_000, epoch: null, from: 'start' }
        return (await raw.call('stream.group', { stream: 'orders', group: 'billing', changes: [change] })).outcomes[0]
      }
      await duringJump(hf, () => lease('dead'))
      expect(await lease('next')).toBe('held')
      await harness().advance(2 * MINUTE)
      expect(await lease('next')).toBe('done')
    })
  })
}
