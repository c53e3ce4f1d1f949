/** Tests notifications between processes: delivery, detecting a LISTEN that receives nothing, and reconnecting. */
import { Client, Pool } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import type { HintSubscription } from '#dist/src/backends/backend.js'
import { locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import { type OpenOptions, wiringOf } from '#dist/src/backends/postgres/connection/connect.js'
import type { PostgresLocation } from '#dist/src/backends/postgres/connection/location.js'
import { parsePostgresUrl } from '#dist/src/backends/postgres/connection/url.js'
import { channelOf } from '#dist/src/backends/postgres/notify/channel.js'
import { Listener } from '#dist/src/backends/postgres/notify/listener.js'
import { openWake } from '#dist/src/backends/postgres/notify/open-wake.js'
import type { Wake } from '#dist/src/backends/postgres/notify/wake.js'
import { systemTimers, type TimerHandle, type Timers } from '#dist/src/core/clock.js'
import { eventually, retryUntil } from '../../../../support/event.ts'
import { open, optionsOf, type Warning } from '../../../../support/postgres/opening.ts'
import { TransactionPooler } from '../../../../support/servers/pooler.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'
import { FaultProxy } from '../../../../support/servers/proxy.ts'

let server: PostgresServer
let proxy: FaultProxy
const wakes: Wake[] = []
beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.stop())
beforeEach(async () => {
  proxy = await FaultProxy.start({ upstream: server.port })
})
afterEach(async () => {
  await Promise.all(wakes.splice(0).map((wake) => wake.close()))
  await proxy.close()
})

async function openAt(
  where: string | PostgresLocation,
  options: Partial<OpenOptions> = {},
  warnings: Warning[] = [],
): Promise<Wake> {
  const location = typeof where === 'string' ? parsePostgresUrl(where) : where
  const { wake } = await openWake(await open(location, options), { ...optionsOf(options, warnings), location })
  wakes.push(wake)
  return wake
}

interface Subscriber {
  readonly heard: (string | null)[]
  readonly subscription: HintSubscription
}

function listenTo(wake: Wake, ...queues: string[]): Subscriber {
  const heard: (string | null)[] = []
  const subscription = wake.subscribe(queues, (queue) => heard.push(queue))
  subscription.want(true)
  return { heard, subscription }
}

/** Waits until the subscription is reliable, then clears the hints received so far. */
async function reliable({ heard, subscription }: Subscriber): Promise<void> {
  await eventually(() => subscription.isReliable, 'a reliable listener')
  heard.length = 0
}

const LISTENING =
  "SELECT pid FROM pg_stat_activity WHERE query ~ '^(UN)?LISTEN|pg_listening_channels' AND pid <> pg_backend_pid()"
/** The server lists a closed connection, such as that of the previous test, until its process has exited. */
const untilNoListener = () =>
  retryUntil(async (see) => see((await server.query(LISTENING)).length) === 0, 'the connection to close')
const viaProxy = (parameters = {}): string => server.urlOf({ port: proxy.port, parameters })

describe('a process', () => {
  it("is notified of another process's jobs in its queues", async () => {
    const [one, other] = [await openAt(server.url), await openAt(server.url)]
    const subscriber = listenTo(other, 'a', 'b')
    await reliable(subscriber)
    one.ready('c')
    one.ready('a')
    await eventually(() => subscriber.heard.length > 0, 'a hint')
    expect(subscriber.heard).toEqual(['a'])
    one.ready(null)
    await eventually(() => subscriber.heard.length > 1, 'a hint')
    expect(subscriber.heard).toEqual(['a', null])
  })

  it('is not notified of jobs in another namespace or schema', async () => {
    const subscriber = listenTo(await openAt(server.url), 'a')
    await reliable(subscriber)
    for (const wake of [
      await openAt(server.url, { namespace: 'other' }),
      await openAt(server.urlOf({ parameters: { schema: 'other' } })),
    ]) {
      wake.ready('a')
      wake.ready(null)
    }
    const same = await openAt(server.url)
    same.ready('a')
    await eventually(() => subscriber.heard.length > 0, 'a hint')
    expect(subscriber.heard).toEqual(['a'])
  })

  it('opens one LISTEN connection, and only after the first subscription', async () => {
    await untilNoListener()
    const wake = await openAt(server.url)
    expect((await server.query(LISTENING)).length).toBe(0)
    for (const queue of ['a', 'b', 'c']) await reliable(listenTo(wake, queue))
    expect((await server.query(LISTENING)).length).toBe(1)
    await wake.close()
    await untilNoListener()
  })

  it.runIf(process.platform === 'linux').each([
    ['', '30000'],
    ['-c tcp_user_timeout=90s', '90000'],
  ])("limits how long its LISTEN session may block, with the options '%s'", async (options, setting) => {
    const client = new Client({ connectionString: server.url, options })
    const listener = new Listener({
      ...{ server: 'test', channel: 'frozen', wiring: wiringOf(optionsOf({}, [])) },
      ...{ makeClient: () => client, onHint: () => {}, onCancelled: () => {} },
      sendProbe: (payload) => server.query(`NOTIFY frozen, '${payload}'`),
    })
    onTestFinished(() => listener.close())
    listener.start()
    await eventually(() => listener.isReliable, 'a reliable listener')
    expect((await client.query('SHOW tcp_user_timeout')).rows).toEqual([{ tcp_user_timeout: setting }])
  })

  it('merges notifications for many jobs', async () => {
    const wake = await openAt(server.url)
    const subscriber = listenTo(await openAt(server.url), 'a')
    await reliable(subscriber)
    for (let round = 0; round < 1000; round += 1) wake.ready('a')
    await eventually(() => subscriber.heard.length >= 2, 'the first and the last')
    expect(subscriber.heard.length).toBe(2)
  })

  it("notifies through the application's pool and listens on its own connection", async () => {
    const pool = new Pool({ connectionString: server.url, max: 1 })
    const wake = await openAt(locationOfPool(pool))
    const subscriber = listenTo(wake, 'a')
    await reliable(subscriber)
    expect(pool.totalCount).toBe(1)
    ;(await openAt(server.url)).ready('a')
    await eventually(() => subscriber.heard.length > 0, 'a hint')
    await wake.close()
    await pool.end()
  })

  it('shares one LISTEN connection per pool, which survives stores closing and reconnects', async () => {
    await untilNoListener()
    const pool = new Pool({ connectionString: server.url, max: 1 })
    const names = ['a', 'b', 'b', 'c']
    const stores: Wake[] = []
    for (const namespace of names) stores.push(await openAt(locationOfPool(pool), { namespace }))
    const ears = stores.map((wake) => listenTo(wake, 'x'))
    const others = await Promise.all(['a', 'b', 'c'].map((namespace) => openAt(server.url, { namespace })))
    const allHear = async (heard: readonly number[]): Promise<void> => {
      await Promise.all(ears.filter((_, index) => heard[index] === 1).map(reliable))
      for (const subscriber of ears) subscriber.heard.length = 0
      others[1]?.ready('x')
      await eventually(() => ears[2]?.heard.length === 1, 'a hint')
      expect(ears.map((subscriber) => subscriber.heard.length)).toEqual([0, heard[1], 1, 0])
      expect((await server.query(LISTENING)).length).toBe(1)
    }
    await allHear([1, 1, 1, 1])
    await stores[1]?.close()
    await stores[3]?.close()
    await allHear([1, 0, 1, 0])
    await server.query(LISTENING.replace('SELECT pid', 'SELECT pg_terminate_backend(pid)'))
    await eventually(() => ears[0]?.heard.includes(null) === true, 'the hint of a new connection')
    await allHear([1, 0, 1, 0])
    for (const wake of stores) await wake.close()
    await untilNoListener()
    await pool.end()
  })

  it('does not listen with notify=off or listen=off', async () => {
    await untilNoListener()
    for (const parameters of [{ notify: 'off' }, { listen: 'off' }]) {
      const subscriber = listenTo(await openAt(server.urlOf({ parameters })), 'a')
      expect(subscriber.subscription.isReliable).toBe(false)
    }
    expect((await server.query(LISTENING)).length).toBe(0)
  })
})

describe('a listener', () => {
  it('reconnects after being terminated and wakes all subscribers', async () => {
    const subscriber = listenTo(await openAt(server.url), 'a')
    for (let round = 0; round < 3; round += 1) {
      await reliable(subscriber)
      await server.query(LISTENING.replace('SELECT pid', 'SELECT pg_terminate_backend(pid)'))
      await eventually(() => subscriber.heard.includes(null), 'the hint of a new connection')
    }
  })

  it('reconnects after connections were refused for a while', async () => {
    const listen = viaProxy()
    const subscriber = listenTo(await openAt(server.urlOf({ parameters: { listen } })), 'a')
    await reliable(subscriber)
    proxy.set('refuse')
    proxy.reset()
    await eventually(() => !subscriber.subscription.isReliable, 'the loss')
    const { refused } = proxy.counters
    await eventually((see) => see(proxy.counters.refused) > refused + 3, 'some tries')
    proxy.set('pass')
    await reliable(subscriber)
    ;(await openAt(server.url)).ready('a')
    await eventually(() => subscriber.heard.length > 0, 'a hint')
    expect(subscriber.heard).toEqual(['a'])
  })

  it('reconnects after a server restart', async () => {
    const subscriber = listenTo(await openAt(server.url), 'a')
    await reliable(subscriber)
    await server.restart()
    await reliable(subscriber)
  })

  it('replaces a connection that is open but unresponsive', async () => {
    const db = await open(server.url)
    const channel = channelOf('holdfast', 'alive')
    const wiring = wiringOf(optionsOf({ limits: { answerMs: 200, connectMs: 200 } }))
    const listener = new Listener({
      server: 'h',
      channel,
      wiring,
      makeClient: () => new Client(viaProxy()),
      // The probe follows this hint. It gets a long timeout, because a missed probe starts a backoff of many seconds.
      onHint: () => void Object.assign(wiring.limits, { answerMs: 5_000 }),
      sendProbe: (payload) => {
        Object.assign(wiring.limits, { answerMs: 200 })
        return db.query({ name: 'say', text: 'SELECT pg_notify($1, $2)' }, [channel, payload])
      },
      onCancelled: () => {},
      aliveEveryMs: 20,
    })
    listener.start()
    await eventually(() => listener.isReliable, 'a reliable listener')
    proxy.set('blackhole')
    await eventually(() => !listener.isReliable, 'the failed health check')
    proxy.set('pass')
    await eventually(() => listener.isReliable, 'a reconnected listener')
    await listener.close()
    expect(listener.isReliable).toBe(false)
  })

  it('leaves no timer if it is closed while waiting for its probe', async () => {
    const standing = new Set<TimerHandle>()
    const timers: Timers = {
      ...systemTimers,
      set: (run, delayMs) => {
        const timer = systemTimers.set(run, delayMs)
        standing.add(timer)
        return timer
      },
      clear: (timer) => {
        standing.delete(timer)
        systemTimers.clear(timer)
      },
    }
    const said: string[] = []
    const listener = new Listener({
      server: 'h',
      channel: channelOf('holdfast', 'closed'),
      wiring: wiringOf(optionsOf({ timers })),
      makeClient: () => new Client(server.url),
      sendProbe: async (payload) => said.push(payload),
      onHint: () => {},
      onCancelled: () => {},
    })
    listener.start()
    await eventually(() => said.length > 0, 'the probe')
    expect(standing.size).toBe(1)
    await listener.close()
    expect(standing.size).toBe(0)
  })

  it('stays unreliable behind a transaction pooler, and warns once', async () => {
    const pooler = await TransactionPooler.start({ upstream: server.port, connections: 2 })
    const warnings: Warning[] = []
    const parameters = { listen: server.urlOf({ port: pooler.port }) }
    const limits = { answerMs: 300 }
    const subscriber = listenTo(await openAt(server.urlOf({ parameters }), { limits }, warnings), 'a')
    await eventually(() => warnings.length > 0, 'a warning')
    expect(subscriber.subscription.isReliable).toBe(false)
    expect(warnings).toEqual([{ code: 'LISTEN', message: expect.stringContaining('listen=URL') }])
    await Promise.all(wakes.splice(0).map((wake) => wake.close()))
    await pooler.close()
  })

  it('is not started behind a known pooler unless a direct URL is given', async () => {
    const pooler = await TransactionPooler.start({ upstream: server.port, connections: 2 })
    const at = (parameters = {}) => openAt(server.urlOf({ port: pooler.port, parameters }))
    const deaf = listenTo(await at(), 'a')
    expect(deaf.subscription.isReliable).toBe(false)
    const wake = await at({ pooler: 'transaction', listen: server.url })
    const subscriber = listenTo(wake, 'a')
    await reliable(subscriber)
    ;(await openAt(server.url)).ready('a')
    await eventually(() => subscriber.heard.length > 0, 'a hint')
    await pooler.close()
  })
})
