/** Tests the load that idle clients and workers put on a server, and their behaviour while it is unavailable. */
import { connect as connectSocket } from 'node:net'
import { createInterface } from 'node:readline'
import { setTimeout } from 'node:timers/promises'
import { connect, defineJob, handle } from 'holdfast'
import { afterEach, describe, expect, it } from 'vitest'
import { Child } from '../../../support/child.ts'
import { retryUntil } from '../../../support/event.ts'
import { LINGER_MS, lingeredMs, OUTAGE_KINDS, stopsDuringOutage } from '../../../support/leaver.ts'
import { QUICK, RedisStage } from '../../../support/redis/stage.ts'
import { freePort } from '../../../support/servers/free-port.ts'
import type { RedisServer } from '../../../support/servers/redis-server.ts'

// Guarantees: D3.

const stage = new RedisStage()
afterEach(() => stage.clear())

const task = defineJob<null>('task')
const AWAY_S = process.env.HOLDFAST_LONG_OUTAGE === undefined ? [3, 10] : [3, 10, 40]

describe('process exit', () => {
  it('rejects with a typed error that names the address when no server listens, and exits', async () => {
    const port = await freePort()
    const child = stage.child('leaver.mjs', `redis://127.0.0.1:${port}`, 'absent')
    const line = await child.line('rejected')
    expect(line).toMatch(/^rejected STORE_UNAVAILABLE true /)
    expect(line).toContain(`127.0.0.1:${port}`)
    expect(await lingeredMs(child)).toBeLessThan(LINGER_MS)
  })

  it('exits after an idle worker is closed', async () => {
    const server = await stage.server()
    const child = stage.child('leaver.mjs', server.url, 'worker')
    await child.line('ready')
    child.send('stop')
    expect(await lingeredMs(child)).toBeLessThan(LINGER_MS)
  })

  it('exits after a producer is closed, with its job stored', async () => {
    const server = await stage.server()
    const child = stage.child('leaver.mjs', server.url, 'producer')
    const [, id = ''] = (await child.line('enqueued')).split(' ')
    expect(await lingeredMs(child)).toBeLessThan(LINGER_MS)
    expect((await (await stage.client(server.url)).get(id))?.state).toBe('queued')
  })

  it.each(OUTAGE_KINDS)(
    'stops a worker within its deadline and exits while the server is unavailable: %s',
    async (how) => {
      const proxy = await stage.proxy(await stage.server())
      await stopsDuringOutage(stage.child('leaver.mjs', proxy.url, 'worker'), proxy, how)
    },
  )
})

/** Records the commands that clients send, excluding those inside scripts. */
async function commandsOf(server: RedisServer): Promise<{ readonly commands: string[]; end(): void }> {
  const socket = connectSocket(server.port, '127.0.0.1')
  const lines = createInterface({ input: socket })
  const commands: string[] = []
  await new Promise<void>((resolve) => {
    lines.once('line', () => {
      lines.on('line', (line) => {
        if (!line.includes(' lua]')) commands.push(line)
      })
      resolve()
    })
    socket.write('MONITOR\r\n')
  })
  return { commands, end: () => socket.destroy() }
}

/** These tests mostly wait, so they run concurrently, each with its own servers. */
describe.concurrent('outages and idle periods', () => {
  it.for(AWAY_S)(
    'reports an outage of %d s, and runs a job within 3 s after the server returns',
    async (seconds, { onTestFinished }) => {
      const own = new RedisStage()
      onTestFinished(() => own.clear())
      const server = await own.server()
      const hf = await own.client(server.url)
      const ran = new Set<string>()
      await hf.worker({ handlers: [handle(task, (_, { jobId }) => void ran.add(jobId))] })
      await retryUntil(async () => String(await server.command('CLIENT', 'LIST')).includes('cmd=blpop'), 'it waits')
      await server.kill()
      const away = setTimeout(seconds * 1_000)
      const health = await hf.health()
      expect(health).toMatchObject({ ok: false, store: { ok: false } })
      await away
      await server.restart()
      const readyAt = performance.now()
      const producer = await own.client(server.url)
      const { id } = await producer.enqueue(task, null)
      await retryUntil(() => ran.has(id), 'it ran')
      expect(performance.now() - readyAt).toBeLessThan(3_000)
      expect((await hf.health()).ok).toBe(true)
    },
  )

  it('survives a 4 s outage without event listeners, and rate-limits its warnings', async ({ onTestFinished }) => {
    const own = new RedisStage()
    onTestFinished(() => own.clear())
    const server = await own.server()
    const proxy = await own.proxy(server)
    const path = await own.file('ledger')
    const args = [proxy.url, own.namespace, path, JSON.stringify(QUICK)]
    const child = new Child('crew.mjs', args, { HOLDFAST_LOG: 'warn' })
    own.defer(() => child.kill())
    await child.line('ready')
    proxy.set('refuse')
    proxy.reset()
    await setTimeout(4_000)
    proxy.set('pass')
    const hf = await own.client(server.url)
    const { id } = await hf.enqueue('task', {})
    await retryUntil(async (see) => see((await hf.get(id))?.state) === 'completed', 'the job ran')
    const warnings = child.errors.split('\n').filter((line) => line.includes('"code":"STORE_UNAVAILABLE"'))
    expect(warnings.length).toBeLessThanOrEqual(8)
  })

  const WINDOW_MS = 20_000
  /** 60 commands a minute, plus one extra of each periodic call: claim, expired lease check and heartbeat. */
  const COMMANDS_MAX = (60 * WINDOW_MS) / 60_000 + 3

  async function idle(stage: RedisStage, queueCount: number): Promise<number> {
    const server = await stage.server()
    const hf = await connect(server.url, { namespace: stage.namespace })
    stage.defer(() => hf.close())
    const queues = Array.from({ length: queueCount }, (_, index) => `lane-${index}`)
    // Put a job in every queue first, because queues that were never used need no polling.
    await hf.enqueueMany(queues.map((queue) => ({ job: task, input: null, options: { queue } })))
    const startup = await commandsOf(server)
    await hf.worker({ handlers: [handle(task, () => {})], queues })
    await retryUntil(async (see) => {
      const { counts, total } = await hf.stats()
      return see(counts.completed) === total
    }, 'nothing is left')
    await retryUntil(async (see) => {
      const lists = (await server.command('KEYS', `hf:{${stage.namespace}}:wake:*`)) as readonly string[]
      return see(lists.length) === 0
    }, 'no wake-up is left')
    // The outcome counts are written with the next heartbeat.
    await retryUntil(async () => {
      const isCounted = await server.command('EXISTS', `hf:{${stage.namespace}}:series_names`)
      return isCounted === 1
    }, 'what ended is counted')
    // The first check for expired leases may follow that heartbeat. It also loads its script and lists the queues.
    await retryUntil(() => startup.commands.some((line) => line.includes('named_limit::index')), 'a lease check')
    startup.end()
    const { commands, end } = await commandsOf(server)
    await setTimeout(WINDOW_MS)
    end()
    const kinds = new Map<string, number>()
    for (const line of commands) {
      const kind = line.split('"')[1]?.toLowerCase() ?? line
      kinds.set(kind, (kinds.get(kind) ?? 0) + 1)
    }
    const perMinute = (commands.length * 60_000) / WINDOW_MS
    console.log(`${queueCount} queues: ${perMinute} commands a minute, ${JSON.stringify(Object.fromEntries(kinds))}`)
    return commands.length
  }

  it('sends at most 60 commands a minute from an idle worker with 1 or 20 queues', async ({ onTestFinished }) => {
    const own = new RedisStage()
    onTestFinished(() => own.clear())
    const [one = 0, twenty = 0] = await Promise.all([idle(own, 1), idle(own, 20)])
    expect(one).toBeLessThanOrEqual(COMMANDS_MAX)
    expect(twenty).toBeLessThanOrEqual(COMMANDS_MAX)
  })
})

describe('connections', () => {
  const connections = async (server: RedisServer): Promise<number> =>
    String(await server.command('CLIENT', 'LIST'))
      .split('\n')
      .filter((line) => line.includes('name=holdfast')).length

  it('number at most five for a worker on 200 queues', async () => {
    const server = await stage.server()
    const hf = await stage.client(server.url)
    const queues = Array.from({ length: 200 }, (_, index) => `lane-${index}`)
    await hf.worker({ handlers: [handle(task, () => {})], queues })
    await hf.enqueueMany(queues.map((queue) => ({ job: task, input: null, options: { queue } })))
    await retryUntil(async (see) => see((await hf.stats()).counts.completed) === 200, 'all have run')
    expect(await connections(server)).toBeLessThanOrEqual(5)
  })

  it('are all closed after 1,000 clients have opened and closed', async () => {
    const server = await stage.server()
    for (let round = 0; round < 40; round += 1) {
      const clients = await Promise.all(
        Array.from({ length: 25 }, () => connect(server.url, { namespace: stage.namespace })),
      )
      await Promise.all(clients.map((hf) => hf.close()))
    }
    await retryUntil(async (see) => see(await connections(server)) === 0, 'none is left')
  })
})
