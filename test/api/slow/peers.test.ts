/** Checks that workers with the same queues and job types share wake-ups, and that no job starts late for it. */
import { defineJob, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { seeds } from '../../support/seeds.ts'
import { virtualFleet } from '../../support/virtual-fleet.ts'

const task = defineJob('task')
const other = defineJob('other')
/** A few round trips, or the first rounds of a PostgreSQL notification. */
const PROMPT_MS = 120
/** Each worker wakes the next, and the last idle ones draw late rounds. */
const CHAIN_MS = 500
const POLL_GAP_MS = 2_500
const WINDOW_MS = 60_000

/** Each workload creates four jobs per second, for `WINDOW_MS`. */
const WORKLOADS = {
  async scheduled({ client, done, pass }) {
    for (const id of 'abcd') await done(client.schedule(id, task, {}, { every: '1s' }))
    await pass(WINDOW_MS)
  },
  async sequences({ client, pass }) {
    for (let index = 0; index < WINDOW_MS / 250; index += 1)
      await Promise.all([client.enqueue(task, {}, { sequence: `key-${index % 7}` }), pass(250)])
  },
}

describe.each(['Redis', 'PostgreSQL'].flatMap((kind) => seeds(1).map((seed) => [kind, seed])))(
  'peers on %s, seed %i',
  (kind, seed) => {
    async function start(size, { concurrency = 6, workMs = 0, handlerOptions = {}, queues = ['default'] } = {}) {
      const fleet = virtualFleet(kind, seed)
      const runs = []
      const members = []
      for (let index = 0; index < size; index += 1) {
        const member = fleet.connect(`w${index}`)
        const run = async ({ dueAt, ms = workMs, blocks = false }) => {
          if (blocks) member.process.pause()
          runs.push({ index, lateMs: fleet.now() - dueAt })
          if (ms > 0) await member.sleep(ms)
        }
        const handlers = [handle(task, run, handlerOptions), handle(other, run)]
        members.push({ ...member, worker: await fleet.done(member.client.worker({ handlers, concurrency, queues })) })
      }
      const { client } = fleet.connect('web')
      const add = (delay = 0, input = {}) =>
        fleet.done(client.enqueue(task, { dueAt: fleet.now() + delay, ...input }, { delay }))
      const addMany = (length) =>
        fleet.done(client.enqueueMany(Array.from({ length }, () => ({ job: task, input: { dueAt: fleet.now() } }))))
      const trickle = async (count, delay = 0) => {
        for (let added = 0; added < count; added += 1) await add(delay).then(() => fleet.pass(200))
        await fleet.pass(delay)
      }
      const [callsDuring, claimsDuring] = ['calls', 'claims'].map((name) => async (work) => {
        const before = fleet.counts[name]
        await work()
        return fleet.counts[name] - before
      })
      // Heartbeats introduce the peers, and the race for these jobs lets most of them rest.
      await fleet.pass(6_000)
      for (let added = 0; added < 20; added += 1) await add(10_000 + 400 * added, { ms: 0 })
      await fleet.pass(20_000)
      runs.length = 0
      const latest = () => Math.max(...runs.map(({ lateMs }) => lateMs))
      const workersUsed = () => new Set(runs.map(({ index }) => index)).size
      return { ...fleet, client, members, runs, add, addMany, trickle, callsDuring, claimsDuring, latest, workersUsed }
    }

    it.each([0, 3_000])('need few claims for a job with a delay of %i ms', async (delay) => {
      const { claimsDuring, pass, trickle, runs, latest } = await start(40)
      const idle = await claimsDuring(() => pass(10_000 + delay))
      const busy = await claimsDuring(() => trickle(50, delay))
      expect(runs).toHaveLength(50)
      expect((busy - idle) / 50).toBeLessThan(7)
      expect(latest()).toBeLessThan(PROMPT_MS)
    })

    // On Redis, these counts do not depend on the machine's speed, so the growth test takes them from a real server.
    if (kind === 'PostgreSQL')
      it.each(Object.keys(WORKLOADS))('need at most half more calls per job when they triple: %s', async (name) => {
        const callsPerJob = async (size) => {
          const fleet = await start(size)
          const idle = await fleet.callsDuring(() => fleet.pass(WINDOW_MS))
          const busy = await fleet.callsDuring(() => WORKLOADS[name](fleet))
          expect(fleet.runs.length).toBeGreaterThan(230)
          return (busy - idle) / fleet.runs.length
        }
        expect(await callsPerJob(30)).toBeLessThanOrEqual(1.5 * (await callsPerJob(10)))
      })

    it.each([
      { concurrency: 6, workMs: 0, claimsMax: 4 },
      { concurrency: 6, workMs: 500, claimsMax: 12 },
      { concurrency: 1, workMs: 500, claimsMax: 12 },
    ])('use a whole rate limit with few claims: %o', async ({ claimsMax, ...options }) => {
      const { client, done, addMany, claimsDuring, pass, runs } = await start(40, options)
      await done(client.setPolicy('default', { rate: { limit: 20, per: '1s' } }))
      const idle = await claimsDuring(() => pass(10_000))
      await addMany(400)
      await pass(4_000)
      runs.length = 0
      const claims = await claimsDuring(() => pass(10_000))
      expect(runs.length).toBeGreaterThanOrEqual(196)
      expect((claims - idle) / runs.length).toBeLessThan(claimsMax)
    })

    it.each([{ concurrency: 1 }, { handlerOptions: { concurrency: 1 } }])(
      'pass on a due time when they are full: %o',
      async (options) => {
        const { trickle, workersUsed, latest } = await start(12, { ...options, workMs: 60_000 })
        await trickle(12, 3_000)
        expect(workersUsed()).toBe(12)
        expect(latest()).toBeLessThan(PROMPT_MS)
      },
    )

    it('start jobs that become due together in several queues', async () => {
      const queues = ['default', ...'abcdefg']
      const { client, add, done, pass, now, runs, latest } = await start(12, { concurrency: 1, queues })
      const input = { dueAt: now() + 20_000, ms: 60_000 }
      await done(client.enqueueMany(queues.map((queue) => ({ job: task, input, options: { queue, delay: 20_000 } }))))
      // The hints for those jobs have ended the rests.
      for (let added = 0; added < 20; added += 1) await add(10_000 + 400 * added)
      await pass(25_000)
      expect(runs).toHaveLength(28)
      expect(latest()).toBeLessThan(CHAIN_MS)
    })

    it('pass on a burst when they have free slots, but no room for its handler', async () => {
      const { addMany, pass, runs, latest } = await start(12, { handlerOptions: { concurrency: 1 }, workMs: 60_000 })
      await addMany(12)
      await pass(3_000)
      expect(runs).toHaveLength(12)
      expect(latest()).toBeLessThan(CHAIN_MS)
    })

    it('pass on a due time when they stop', async () => {
      const { add, pass, done, members, runs, latest } = await start(12)
      await add(2_000)
      for (const { worker } of members.slice(0, -1)) await done(worker.stop()).then(() => pass(100))
      await pass(2_000)
      expect(runs).toHaveLength(1)
      expect(latest()).toBeLessThan(PROMPT_MS)
    })

    it('start a job on time after the jobs before it were cancelled at the last moment', async () => {
      const { add, pass, done, client, runs, latest } = await start(12)
      const jobs = []
      for (let second = 1; second <= 9; second += 1) jobs.push(await add(1_000 * second))
      await pass(800)
      for (const { id } of jobs.slice(0, -1)) await done(client.cancel(id)).then(() => pass(1_000))
      await pass(1_000)
      expect(runs).toHaveLength(1)
      expect(latest()).toBeLessThan(PROMPT_MS)
    })

    it.each(['kill', 'pause'])(
      'start delayed jobs within a poll after a %s of the workers that watch for them',
      async (fault) => {
        const { add, pass, members, runs, latest } = await start(20)
        for (let added = 0; added < 40; added += 1) await add(3_000 + 300 * added)
        await pass(5_000)
        for (const index of new Set([0, ...runs.map((run) => run.index)])) members[index].process[fault]()
        await pass(12_000)
        expect(runs).toHaveLength(40)
        expect(latest()).toBeLessThan(POLL_GAP_MS)
      },
    )

    it('find a job without a hint within a poll, even if only one of them is idle', async () => {
      const { connect, add, done, pass, now, runs, latest } = await start(8, { concurrency: 1 })
      for (let added = 0; added < 7; added += 1) await add(0, { ms: 100_000 }).then(() => pass(500))
      const { client } = connect('silent', false)
      for (let added = 0; added < 5; added += 1)
        await done(client.enqueue(task, { dueAt: now() })).then(() => pass(3_000))
      expect(runs).toHaveLength(12)
      expect(latest()).toBeLessThan(POLL_GAP_MS)
    })

    it('start delayed jobs on time while one handler after another blocks its event loop', async () => {
      const { add, pass, runs, latest } = await start(12)
      for (let added = 0; added < 10; added += 1) await add(3_000 + 400 * added, { blocks: added >= 7 })
      await pass(10_000)
      expect(runs).toHaveLength(10)
      expect(latest()).toBeLessThan(PROMPT_MS)
    })

    it('get tokens of a rate limit that another service would use up', async () => {
      const { client, connect, done, pass, addMany, runs } = await start(8)
      const foreign = defineJob('foreign')
      await done(client.setPolicy('default', { rate: { limit: 1, per: '1s' } }))
      await done(connect('foreign').client.worker({ handlers: [handle(foreign, () => {})] }))
      await done(client.enqueueMany(Array.from({ length: 100 }, () => ({ job: foreign, input: null }))))
      await pass(3_000)
      await addMany(100)
      await pass(40_000)
      expect(runs.length).toBeGreaterThanOrEqual(10)
    })

    it('share a burst of slow jobs', async () => {
      const { addMany, pass, runs, workersUsed, latest } = await start(20, { concurrency: 20, workMs: 3_000 })
      await addMany(40)
      await pass(1_000)
      expect(runs).toHaveLength(40)
      expect(workersUsed()).toBeGreaterThanOrEqual(8)
      expect(latest()).toBeLessThan(PROMPT_MS)
    })
  },
)
