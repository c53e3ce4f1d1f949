/**
 * Runs a fleet of the benchmark on a real PostgreSQL server in virtual time. The clients live in this process, and share
 * a clock with the server. The clock only advances while no request or notification is in flight, so every machine gets
 * the counts of an infinitely fast one.
 */
import type { ConnectOptions, Holdfast } from 'holdfast'
import { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { parsePostgresUrl } from '#dist/src/backends/postgres/connection/url.js'
import { openClient } from '#dist/src/client/client.js'
import type { Timers } from '#dist/src/core/clock.js'
import { systemTimers } from '#dist/src/core/clock.js'
import { loadRendezvous } from '#dist/src/partitions/rendezvous.js'
import { commandRunner } from '../../../../bench/fleet/commands.mjs'
import '../../../../bench/holdfast.mjs'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { PATIENT } from '../../../support/postgres/support.ts'
import { seed } from '../../../support/seeds.ts'
import { PostgresServer, type PostgresServerOptions } from '../../../support/servers/postgres-server.ts'
import { silent } from '../../../support/silent.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { World } from '../../../support/simulation/virtual-time.ts'
import { storeOptions } from '../../../support/store-options.ts'
import { SettlingProxy } from './settling-proxy.ts'

/** Timers that are due in the same step race with each other, as they do within one round trip of a real network. */
const STEP_MS = 2

/** Returns the options `server` and `host` of the benchmark. */
export async function startVirtualPostgres(settings: PostgresServerOptions['settings']) {
  console.log(`seed ${seed}`)
  // Virtual time would run on while a module loads.
  await loadRendezvous()
  const world = new World({ startMs: Date.now() })
  const clock = world.process('fleet')
  const random = new SeededRandom(seed)
  // Deferred work must not wait for the next step, because its transaction may hold a lock that a request needs.
  const timers: Timers = { set: clock.set.bind(clock), clear: clock.clear.bind(clock), defer: systemTimers.defer }
  const serverClock = await ServerClock.make()
  const server = await PostgresServer.start({ env: serverClock.env, settings })
  const proxy = await SettlingProxy.start(server.url)
  let isStopped = false

  async function runClock(): Promise<void> {
    while (!isStopped) {
      const firedBefore = world.eventsFired
      serverClock.freeze(clock.now() + STEP_MS)
      await world.run(world.time + STEP_MS)
      if (world.eventsFired > firedBefore || proxy.hasTraffic) await proxy.settle()
    }
  }

  function startMember(options: object, onRun: (run: unknown) => void) {
    const clients: Holdfast[] = []
    const connect = async (url: string, { namespace = 'default', ...rest }: ConnectOptions): Promise<Holdfast> => {
      const platform = { ...storeOptions(namespace, { clock, random }), timers }
      const backend = await PostgresBackend.open({ ...platform, ...PATIENT, location: parsePostgresUrl(url) })
      const client = await openClient({ ...platform, backend, options: { ...rest, namespace, logger: silent } })
      clients.push(client)
      return client
    }
    const run = commandRunner(options, { ...host, connect })
    return {
      call: async (command: string, argument: unknown) => (await run(command, argument)).forEach(onRun),
      stop: () => Promise.all(clients.map((client) => client.close({ deadline: 0 }))),
    }
  }

  const sleep = (ms: number): Promise<void> => new Promise((resolve) => timers.set(resolve, ms))
  const host = { now: () => clock.now(), sleep, startMember }
  const running = runClock()

  async function stop(): Promise<void> {
    isStopped = true
    proxy.close()
    await running
    serverClock.set(0)
    await server.stop()
    await serverClock.remove()
  }

  return { server: { url: proxy.url }, host, stop }
}
