/**
 * Many worker processes in virtual time, on one memory store behind a network. They use the real wake-up code of Redis
 * or PostgreSQL, on an imitation of the server's lists or its notification channel.
 */
import { pino } from 'pino'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { parsePayload } from '#dist/src/backends/postgres/notify/channel.js'
import { Notifier } from '#dist/src/backends/postgres/notify/notifier.js'
import { Wake as PostgresWake } from '#dist/src/backends/postgres/notify/wake.js'
import { Wake as RedisWake } from '#dist/src/backends/redis/notify/wake.js'
import { queuesToWake } from '#dist/src/backends/sql/jobs/wake-hints.js'
import { connectWith } from '#dist/src/client/client.js'
import { over } from './faulty-backend.ts'
import { SeededRandom } from './simulation/random.ts'
import { World } from './simulation/virtual-time.ts'
import { settledAt } from './virtual-client.ts'

const ONE_WAY_MS = 1
const after = (process, ms) => new Promise((resolve) => process.set(resolve, ms))

function redisLists(server) {
  const tokens = new Map()
  const blocked = []
  const strings = new Map()
  return (platform) => {
    const servers = {
      isWaiting: false,
      facts: () => ({}),
      command: async (name, key, [, value]) => {
        await after(server, ONE_WAY_MS)
        if (name === 'SET') strings.set(key, value)
        return strings.get(key) ?? null
      },
      run: async (_script, [list], [limit]) => {
        await after(server, ONE_WAY_MS)
        const index = blocked.findIndex(({ lists }) => lists.includes(list))
        if (index >= 0) blocked.splice(index, 1)[0].resolve(list)
        else if ((tokens.get(list) ?? 0) < limit) tokens.set(list, (tokens.get(list) ?? 0) + 1)
      },
      pop: async (lists) => {
        servers.isWaiting = true
        await after(server, ONE_WAY_MS)
        const filled = lists.find((list) => tokens.get(list) > 0)
        if (filled !== undefined) tokens.set(filled, tokens.get(filled) - 1)
        const list = filled ?? (await new Promise((resolve) => blocked.push({ lists, resolve })))
        await after(platform.timers, ONE_WAY_MS)
        servers.isWaiting = false
        return { list }
      },
    }
    const wake = new RedisWake({ ...platform, session: { servers, namespace: 'n', scripts: {}, isTopic: () => false } })
    return { wake, onJobsLeft: (queue) => wake.workRemains(queue, true) }
  }
}

function postgresChannel(server, counts) {
  const listeners = []
  const query = async (_statement, [, payload]) => {
    counts.calls += 1
    await after(server, ONE_WAY_MS)
    for (const { wake, timers } of listeners) timers.set(() => wake.received(parsePayload(payload).marks), ONE_WAY_MS)
  }
  return (platform) => {
    const notifier = new Notifier({ ...platform, db: { query }, channel: 'c' })
    const wake = new PostgresWake({ ...platform, notifier, listener: { isReliable: true, start: () => {} } })
    listeners.push({ wake, timers: platform.timers })
    return { wake, onJobsLeft: (queue) => wake.jobsLeft(queue) }
  }
}

export function virtualFleet(kind: 'Redis' | 'PostgreSQL', seed: number) {
  const world = new World()
  const server = world.process('server')
  const random = new SeededRandom(seed)
  const store = new MemoryBackend('', { clock: server, random, namespace: 'n', warn: () => {}, openDeadlineMs: 1_000 })
  /** `calls` are the protocol messages, and the notifications of PostgreSQL. */
  const counts = { calls: 0, claims: 0, heartbeats: 0, memberRecords: 0 }
  const openWake = kind === 'Redis' ? redisLists(server) : postgresChannel(server, counts)
  const logger = pino({ level: 'silent' })

  /** The queues that a full claim announces. Redis stops at the queue that fills the claim. */
  async function backlogsOf(claim, { jobs }) {
    if (kind !== 'Redis' || claim.queues.length === 1) return claim.queues
    return jobs.length === 0 ? [] : ((await scan([jobs.at(-1).queue], claim)).readyQueues ?? [])
  }

  /** Imitates `Claim.scan` with empty claims. */
  async function scan(queues, claim, knownDueInMs = null) {
    const claims = queues.map((queue) => ({ ...claim, queues: [queue], limit: 0 }))
    const { claimResults } = await store.call('job.ackAndClaim', { acks: [], claims })
    const readyQueues = queues.filter((_, index) => claimResults[index].more)
    const times = [knownDueInMs, ...claimResults.map(({ dueInMs }) => dueInMs)].filter((inMs) => inMs !== null)
    return { ...(readyQueues.length > 0 && { readyQueues }), dueInMs: times.length > 0 ? Math.min(...times) : null }
  }

  function connect(name: string, sendsHints = true) {
    const process = world.process(name)
    const platform = { clock: process, timers: process, random }
    const { wake, onJobsLeft } = openWake(platform)
    const call = async (type, request) => {
      await after(server, ONE_WAY_MS)
      const reply = await store.call(type, request)
      const [claim, result] = [request.claims?.[0], reply.claimResults?.[0]]
      const backlogs = result?.more ? await backlogsOf(claim, result) : []
      if (claim?.scan?.length > 0) Object.assign(result, await scan(claim.scan, claim, result.dueInMs))
      await after(process, ONE_WAY_MS)
      if (sendsHints) for (const queue of queuesToWake(type, request, reply)) wake.ready(queue ?? 'default')
      counts.calls += 1
      counts.claims += request.claims?.length ?? 0
      if (type === 'worker.heartbeat') counts.heartbeats += 1
      counts.memberRecords += reply.membership?.changes.length ?? 0
      for (const queue of backlogs) onJobsLeft(queue)
      if (result?.more === false) for (const queue of claim.queues) wake.drained?.(queue)
      return reply
    }
    const limits = { ...store.limits, scansBesideClaims: kind === 'Redis' }
    const backend = over(store, { call, limits, subscribe: (queues, listener) => wake.subscribe(queues, listener) })
    return {
      process,
      client: connectWith({ ...platform, backend, options: { logger } }),
      sleep: (ms) => after(process, ms),
    }
  }

  const done = async (work) => {
    await settledAt(world, work)
    return work
  }
  return { counts, connect, done, now: () => server.now(), pass: (ms) => done(after(server, ms)) }
}
