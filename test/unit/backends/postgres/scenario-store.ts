/**
 * Adapts PostgreSQL to the seeded scenarios. One client is behind a faulty proxy, the server's clock is controlled,
 * connections and server processes are killed, and rival sessions lock rows. Clients are reused between scenarios,
 * because planning their statements takes longer than running them.
 */
import type { Client } from 'pg'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { HoldfastError, isHoldfastError } from '#dist/src/core/errors.js'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { eventually } from '../../../support/event.ts'
import { dumpTables } from '../../../support/postgres/dump.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { isAnswered, isQuery } from '../../../support/servers/postgres-traffic.ts'
import { FaultProxy } from '../../../support/servers/proxy.ts'
import type { SeededRandom } from '../../../support/simulation/random.ts'
import { recount } from '../../../support/sql/recount.ts'
import { severAt } from '../scenario/sever.ts'
import { letterOf, type Seen, type Snapshot } from '../scenario/snapshot.ts'
import type { ScenarioBackend, ScenarioStore } from '../scenario/store.ts'

const NAMESPACE = 'scenario'
const TABLES = ['job', 'archive', 'attempt', 'key', 'counter', 'queue_policy']
/** Options that reconnect and retry immediately, because backoff is not under test. */
const QUICK = {
  random: { next: () => 0.001, bytes: (count: number) => new Uint8Array(count) },
  limits: { lockMs: 25, repeatMs: 40, rememberSkippedMs: 0 },
}
/** Notifications are off, because their timing does not depend on the seed. */
const PARAMETERS = { connections: '1', notify: 'off', listen: 'off' }

const LOOK = `SELECT id, state, token, attempts, lease_expires_at::float8 AS expires_at, cancel_requested FROM holdfast.job
  UNION ALL SELECT id, state, token, attempts, NULL, false FROM holdfast.archive ORDER BY id`

const AT_WORK = `SELECT FROM pg_stat_activity
  WHERE pid <> pg_backend_pid() AND backend_type = 'client backend' AND state <> 'idle'`

interface LookRow {
  readonly id: string
  readonly state: string
  readonly token: string | null
  readonly attempts: number
  readonly expires_at: number | null
  readonly cancel_requested: boolean
}

export class PostgresScenarioStore implements ScenarioStore {
  readonly clock: ServerClock
  /** Restarts are rare, because each takes more than a second. */
  readonly restartChance = 0.1
  private readonly server: PostgresServer
  private readonly proxy: FaultProxy
  private readonly backends: PostgresBackend[] = []
  private observer: Client | null = null
  private rival: Client | null = null
  private readonly met: string[] = []

  private constructor(clock: ServerClock, server: PostgresServer, proxy: FaultProxy) {
    this.clock = clock
    this.server = server
    this.proxy = proxy
  }

  static async start(): Promise<PostgresScenarioStore> {
    const clock = await ServerClock.make()
    // The scenarios do not simulate power failures.
    const server = await PostgresServer.start({ env: clock.env, settings: { fsync: 'off', autovacuum: 'off' } })
    return new PostgresScenarioStore(clock, server, await FaultProxy.start({ upstream: server.port }))
  }

  async stop(): Promise<void> {
    this.proxy.set('pass')
    await Promise.all(this.backends.map((backend) => backend.close()))
    await this.observer?.end()
    await this.rival?.end()
    await this.proxy.close()
    await this.server.stop()
    await this.clock.remove()
  }

  async begin(): Promise<void> {
    this.proxy.set('pass')
    if (this.backends.length === 0) return
    const client = await this.observing()
    await client.query(TABLES.map((table) => `DELETE FROM holdfast.${table}`).join('; '))
  }

  async open(count: number): Promise<readonly ScenarioBackend[]> {
    while (this.backends.length < count) {
      const { server, proxy } = this
      const port = this.backends.length === 0 ? proxy.port : server.port
      this.backends.push(await openBackend(server.urlOf({ port, parameters: PARAMETERS }), NAMESPACE, QUICK))
    }
    const clients = this.backends.slice(0, count)
    for (const each of clients) await reached(each)
    return clients.map(inOrder)
  }

  async arm(random: SeededRandom): Promise<void> {
    if (random.chance(0.05)) return this.lock()
    const place = {
      nth: random.pick([1, 1, 1, 2, 2, 3, 4, 5]),
      // DISCARD PLANS depends on real time, so it is not counted.
      counts: (request: Buffer) => isQuery(request) && !request.includes('DISCARD PLANS'),
    }
    severAt(this.proxy, place, random.chance(0.75) ? 'reply' : 'request', isAnswered)
  }

  async disarm(): Promise<void> {
    this.proxy.set('pass')
    const { rival } = this
    this.rival = null
    await rival?.query('ROLLBACK')
    await rival?.end()
    // An interrupted transaction holds its locks until its server process notices the disconnect.
    const client = await this.observing()
    await eventually(async (see) => see((await client.query(AT_WORK)).rowCount) === 0, 'interrupted sessions to end')
  }

  /** Locks every job and key from a rival session, for longer than the lock timeout. */
  private async lock(): Promise<void> {
    this.met.push('rows locked by a rival')
    this.rival = await this.server.connect()
    await this.rival.query('BEGIN; SELECT FROM holdfast.job FOR UPDATE; LOCK TABLE holdfast.key IN EXCLUSIVE MODE')
  }

  async setDown(isDown: boolean): Promise<void> {
    this.proxy.set(isDown ? 'refuse' : 'pass')
    if (!isDown) return
    this.proxy.reset()
    await eventually(
      () => this.backends[0]?.call('store.health', {}).then(() => false, isNotDone) ?? false,
      'a lost connection',
    )
  }

  async shake(random: SeededRandom): Promise<string> {
    const client = await this.observing()
    const [what, text] = random.pick([
      ['analysed', 'ANALYZE holdfast.job, holdfast.archive'],
      ['vacuumed', 'VACUUM holdfast.job, holdfast.archive, holdfast.counter'],
      ['reindexed', 'REINDEX TABLE holdfast.job'],
      ['plans invalidated', `ALTER TABLE holdfast.job SET (autovacuum_vacuum_threshold = ${random.integer(1, 9)}000)`],
    ] as const)
    await client.query(text)
    return what
  }

  async killConnections(): Promise<void> {
    const client = await this.observing()
    await client.query(
      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND backend_type = 'client backend'",
    )
  }

  /** Restarts by killing one server process, killing the postmaster, or shutting down cleanly. */
  async restart(random: SeededRandom): Promise<void> {
    const how = random.pick(['backend', 'postmaster', 'order'] as const)
    this.met.push(`restart after the end of ${how}`)
    if (how === 'backend') await this.crash()
    else {
      if (how === 'postmaster') await this.server.kill()
      await this.server.restart()
    }
    this.observer = null
    await eventually(() => this.observing().catch(() => null), 'the observer')
  }

  /** Kills one server process, and waits until the server has closed the other connections too. */
  private async crash(): Promise<void> {
    const [victim, observer] = [await this.server.connect(), await this.observing()]
    const { rows } = await victim.query<{ pid: number }>('SELECT pg_backend_pid() AS pid')
    const isOver = new Promise<void>((resolve) => observer.once('end', resolve))
    await this.server.killBackend(rows[0]?.pid ?? 0)
    await isOver
    await victim.end().catch(() => {})
  }

  async look(): Promise<Snapshot> {
    const client = await this.observing()
    const [{ rows }, policies] = [
      await client.query<LookRow>(LOOK),
      await client.query<{ queue: string }>('SELECT queue FROM holdfast.queue_policy WHERE paused'),
    ]
    return {
      jobs: new Map(rows.map((row) => [row.id, seen(row)])),
      paused: new Set(policies.rows.map(({ queue }) => queue)),
    }
  }

  async recount(): Promise<readonly string[]> {
    return recount(await dumpTables(await this.observing()))
  }

  async end(): Promise<readonly string[]> {
    return this.met.splice(0)
  }

  private async observing(): Promise<Client> {
    this.observer ??= await this.server.connect()
    return this.observer
  }
}

/** Sorts replies that have no guaranteed order, so that the physical row order cannot affect a scenario. */
const inOrder = (backend: PostgresBackend): ScenarioBackend => ({
  call: async (type, request) => {
    const reply = await backend.call(type, request)
    // The workers of a scenario resend whole calls, so a call that skipped a locked job counts as unanswered.
    if (Object.values(reply).flat().includes('unavailable'))
      throw new HoldfastError('STORE_BUSY', 'a job is locked', { details: { outcome: 'unknown' } })
    if ('expired' in reply) return { ...reply, expired: [...reply.expired].sort((a, b) => (a.id < b.id ? -1 : 1)) }
    if (!('claimResults' in reply)) return reply
    return {
      ...reply,
      claimResults: reply.claimResults.map((grant) => ({ ...grant, deadlined: [...grant.deadlined].sort() })),
    }
  },
})

const reached = (backend: PostgresBackend): Promise<unknown> =>
  eventually(() => backend.call('store.health', {}).catch(() => null), 'a connection')

const isNotDone = (error: unknown): boolean => isHoldfastError(error) && error.details.outcome === 'notDone'

function seen({ state, token, attempts, expires_at: expiresAt, cancel_requested: isCancelled }: LookRow): Seen {
  const letter = letterOf(state, isCancelled)
  return { state: letter, token: token ?? '', attempts, expiresAt }
}
