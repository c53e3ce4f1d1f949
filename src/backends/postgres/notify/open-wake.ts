/**
 * Sets up LISTEN and NOTIFY for a store, as far as its settings allow. `Wake` uses them to wake idle workers, and
 * `FinishNotifications` to tell waiting clients that jobs have finished.
 */
import { Client, type Pool } from 'pg'
import { succeedsWithin } from '../../../core/clock.ts'
import type { Backend } from '../../backend.ts'
import { ConnectLimit } from '../../shared/connect-limit.ts'
import { DeferredWakes } from '../../sql/jobs/deferred-wakes.ts'
import { type OpenOptions, wiringOf } from '../connection/connect.ts'
import type { PostgresDatabase } from '../connection/database.ts'
import { DEFAULT_PORT, type PostgresLocation, serverOf, type Target } from '../connection/location.ts'
import { watchLogin } from '../connection/login-watch.ts'
import { clientConfig } from '../connection/own-pool.ts'
import { withStallFallbacks } from '../connection/stall-fallbacks.ts'
import { driverTls } from '../connection/tls.ts'
import type { Wiring } from '../connection/wiring.ts'
import { channelOf, finishPayloadOf } from './channel.ts'
import { FinishNotifications } from './finish-notifications.ts'
import { Listener, type ListeningClient } from './listener.ts'
import { NOTIFY, Notifier } from './notifier.ts'
import { OwnerWake } from './owner-wake.ts'
import { PartitionChannels } from './partition-channels.ts'
import { SharedConnection } from './shared-client.ts'
import { Wake } from './wake.ts'

export interface OpenWakeOptions extends OpenOptions {
  readonly location: PostgresLocation
}

export interface Notifications {
  readonly wake: Wake
  readonly owners: OwnerWake
  readonly finishNotifications: FinishNotifications
  readonly deferredWakes: DeferredWakes
  /** Sends the notifications that closing the store would lose. It gives up on an unresponsive server. */
  readonly flushNotifications: () => Promise<unknown>
}

const FLUSH_MS = 1_000

/** The LISTEN connection is opened when the first worker subscribes. */
export async function openWake(
  db: PostgresDatabase,
  options: OpenWakeOptions,
  call: Backend['call'] | null = null,
): Promise<Notifications> {
  const { location, namespace } = options
  const wiring = wiringOf(options)
  const { clock, timers } = wiring
  const channel = channelOf(location.schema, namespace)
  const notifier = location.isNotifying ? new Notifier({ db, channel, clock, timers }) : null
  const source = location.isNotifying ? listenSourceFor(location, { db, wiring, channel }) : null
  const finishNotifier = notifier && new Notifier({ db, channel, clock, timers, payloadOf: finishPayloadOf })
  const listener: Listener | null =
    source &&
    new Listener({
      ...source,
      channel,
      wiring,
      sendProbe: (payload) => db.query(NOTIFY, [channel, payload]),
      onHint: (marks) => {
        owners.receivedBroadcast(marks)
        wake.received(marks)
      },
      onPartitions: (names) => channels.received(names),
      onCancelled: () => wake.receivedCancel(),
      onFinishes: (message) => finishNotifications.received(message),
    })
  db.onChange(async () => listener?.followServer())
  const wake = new Wake({ clock, timers, random: wiring.random, notifier, listener })
  const channels = new PartitionChannels({ db, channel, clock, timers, listener, call: notifier && call })
  const owners = new OwnerWake({ channels, timers, wakeAll: (topic) => notifier?.notify(topic) })
  const finishNotifications = new FinishNotifications({
    channels,
    clock,
    timers,
    notifier: finishNotifier,
    listen: listener && (() => listener.start()),
    isReceiving: () => listener?.isReliable === true,
  })
  const deferredWakes = new DeferredWakes(timers, (queue) => wake.ready(queue))
  const flushNotifications = (): Promise<unknown> => {
    deferredWakes.flush()
    return succeedsWithin(Promise.all([notifier?.flush(), finishNotifier?.flush(), channels.flush()]), FLUSH_MS, timers)
  }
  return { wake, owners, finishNotifications, deferredWakes, flushNotifications }
}

interface ListenSource {
  readonly server: string
  readonly connectLimit: ConnectLimit
  makeClient(attempt: number): ListeningClient
}

interface PoolListening {
  readonly connection: SharedConnection
  readonly connectLimit: ConnectLimit
}

/** One LISTEN connection per pool, open while any store is listening. */
const connections = new WeakMap<Pool, PoolListening>()

/**
 * Returns where to listen, or null if listening is disabled. Behind a transaction pooler, listening needs a direct URL.
 */
function listenSourceFor(
  location: PostgresLocation,
  { db, wiring, channel }: { readonly db: PostgresDatabase; readonly wiring: Wiring; readonly channel: string },
): ListenSource | null {
  const { listen } = location
  if (listen === null) return null
  if (listen !== undefined) return listenSourceAt(listen, wiring)
  if (location.isPooled || db.facts.isPooled) return null
  if (location.kind === 'url') return listenSourceAt(location.target, wiring, () => db.facts.endpointIndex)
  const { connection, connectLimit } = listeningOf(location.pool, wiring)
  return { server: db.facts.server, connectLimit, makeClient: () => connection.client(channel) }
}

function listeningOf(pool: Pool, wiring: Wiring): PoolListening {
  const existing = connections.get(pool)
  if (existing !== undefined) return existing
  const connectLimit = new ConnectLimit(wiring.limits.connectMs)
  // Pass the pool's options object itself, because a copy would lose its non-enumerable password.
  const makeClient = (): Client => watchLogin(withStallFallbacks(new Client(pool.options)), connectLimit, wiring)
  const listening = { connection: new SharedConnection(makeClient), connectLimit }
  connections.set(pool, listening)
  return listening
}

function listenSourceAt(target: Target, wiring: Wiring, firstIndex: () => number = () => 0): ListenSource {
  const tls = driverTls(target.tls)
  const { endpoints, variables } = target
  const connectLimit = new ConnectLimit(wiring.limits.connectMs, endpoints.length)
  return {
    server: serverOf(target) + (variables === undefined ? '' : ` (with ${variables.join(', ')} from the environment)`),
    connectLimit,
    makeClient: (attempt) => {
      const index = (firstIndex() + attempt) % endpoints.length
      const endpoint = endpoints[index] ?? { host: 'localhost', port: DEFAULT_PORT }
      const client = new Client({ ...clientConfig(target, endpoint, tls), connectionTimeoutMillis: connectLimit.ms })
      return watchLogin(withStallFallbacks(client), connectLimit, wiring, index)
    },
  }
}
