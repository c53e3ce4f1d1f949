/**
 * Adapts SQLite to the seeded scenarios. Each client has its own connection to one file. The first client may lose a
 * request or reply with its thread, hit a full disk, or find the file locked. All clients may be killed in the middle
 * of a transaction, after which the file and its WAL are reopened as they were.
 */
import { copyFileSync, existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import Database from 'better-sqlite3'
import type { MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import { fromWire } from '#dist/src/backends/sqlite/connection/errors.js'
import type { Call } from '#dist/src/backends/sqlite/connection/group-commit.js'
import { StoreHost } from '#dist/src/backends/sqlite/connection/host.js'
import type { FromServer } from '#dist/src/backends/sqlite/connection/thread-messages.js'
import type { SqliteStore } from '#dist/src/backends/sqlite/store.js'
import { HoldfastError } from '#dist/src/core/errors.js'
import type { SeededRandom } from '../../../support/simulation/random.ts'
import { recount } from '../../../support/sql/recount.ts'
import { dumpTables } from '../../../support/sqlite/dump.ts'
import { ManualClock, openStore, surroundingsOf } from '../../../support/sqlite/support.ts'
import { letterOf, type Seen, type Snapshot } from '../scenario/snapshot.ts'
import type { ScenarioBackend, ScenarioStore } from '../scenario/store.ts'

/**
 * Uses a RAM disk if there is one. These scenarios do not simulate power failures, so they need not wait for a disk.
 */
const ROOT = existsSync('/dev/shm') ? '/dev/shm' : tmpdir()

const SNAPSHOT = `SELECT id, state, token, attempts, lease_expires_at, cancel_requested FROM holdfast_job
  UNION ALL SELECT id, state, token, attempts, NULL, 0 FROM holdfast_archive ORDER BY id`

interface SnapshotRow {
  readonly id: string
  readonly state: string
  readonly token: string | null
  readonly attempts: number
  readonly lease_expires_at: number | null
  readonly cancel_requested: number
}

/** The fault to inject into the next call. */
type Fault = 'request lost' | 'reply lost' | 'disk full' | 'locked'

class FrozenClock extends ManualClock {
  freeze(ms: number): void {
    this.ms = ms
  }
}

/** One client. It runs the logic of a store's process in the current thread. */
class Client implements ScenarioBackend {
  fault: Fault | null = null
  isDiskFull = false
  private readonly make: (post: (message: FromServer) => void) => StoreHost
  private host: StoreHost
  private answer: FromServer | null = null

  constructor(make: Client['make']) {
    this.make = make
    this.host = this.start()
  }

  async call<T extends MessageType>(type: T, request: Request<T>): Promise<Reply<T>> {
    const { fault } = this
    this.fault = null
    if (fault === 'request lost') throw this.died()
    if (fault === 'disk full' || this.isDiskFull) this.limitPages()
    this.host.run([{ id: 1, type, request, nowMs: null } as Call & { id: number }])
    if (fault === 'reply lost') throw this.died()
    const { answer } = this
    if (answer?.kind === 'error') throw fromWire(answer.error)
    if (answer?.kind !== 'reply') throw new Error(`${type} was not answered`)
    return answer.reply as Reply<T>
  }

  /** Replaces the host, as after a thread crash. */
  restart(): void {
    this.host.close()
    this.host = this.start()
  }

  close(): void {
    this.host.close()
  }

  /** Prevents the file from growing. */
  private limitPages(): void {
    const { database } = this.store.connection
    database.pragma(`max_page_count = ${database.pragma('page_count', { simple: true })}`)
  }

  allowPages(): void {
    this.store.connection.database.pragma('max_page_count = 1073741823')
  }

  get store(): SqliteStore {
    const { store } = this.host as unknown as { readonly store: SqliteStore | null }
    if (store === null) throw new Error('the file is not open')
    return store
  }

  private start(): StoreHost {
    return this.make((message) => {
      this.answer = message
    })
  }

  private died(): HoldfastError {
    this.restart()
    return new HoldfastError('STORE_UNAVAILABLE', 'the thread ended', { details: { outcome: 'unknown' } })
  }
}

export class SqliteScenarioStore implements ScenarioStore {
  readonly clock = new FrozenClock()
  readonly restartChance = 1
  private path = ''
  private namespace = ''
  private clients: Client[] = []
  private observer: Database.Database | null = null
  private rival: Database.Database | null = null
  private readonly met: string[] = []
  private copies = 0

  async begin(namespace: string): Promise<void> {
    this.path = join(mkdtempSync(join(ROOT, 'holdfast-scenario-')), 'jobs.db')
    this.namespace = namespace
    openStore({ path: this.path, namespace }, this.clock).close()
    this.observer = new Database(this.path)
  }

  async open(count: number): Promise<readonly Client[]> {
    const { clock } = this
    this.clients = Array.from(
      { length: count },
      () =>
        new Client((post) => {
          const options = { path: this.path, namespace: this.namespace, busyDeadlineMs: 0 }
          return new StoreHost(options, surroundingsOf(clock), post)
        }),
    )
    return this.clients
  }

  async arm(random: SeededRandom): Promise<void> {
    const fault = random.pick(['request lost', 'reply lost', 'reply lost', 'disk full', 'locked'] as const)
    this.met.push(fault)
    this.faulty.fault = fault
    if (fault !== 'locked') return
    this.rival = new Database(this.path)
    this.rival.exec('BEGIN IMMEDIATE')
  }

  async disarm(): Promise<void> {
    this.faulty.fault = null
    if (!this.faulty.isDiskFull) this.faulty.allowPages()
    this.rival?.close()
    this.rival = null
  }

  /** Simulates a full disk for the faulty client only. */
  async setDown(isDown: boolean): Promise<void> {
    this.faulty.isDiskFull = isDown
    if (!isDown) this.faulty.allowPages()
  }

  async shake(random: SeededRandom): Promise<string> {
    const text = random.pick(['PRAGMA wal_checkpoint(TRUNCATE)', 'VACUUM', 'ANALYZE', 'REINDEX'])
    this.observing.exec(text)
    return text
  }

  async killConnections(): Promise<void> {
    for (const client of this.clients) client.restart()
  }

  /**
   * Simulates SIGKILL of all processes, or a machine crash that preserves synced data, in the middle of a transaction.
   */
  async restart(random: SeededRandom): Promise<void> {
    const victim = new Database(this.path)
    victim.pragma('cache_size = 1')
    victim.pragma('cache_spill = 1')
    victim.exec('BEGIN IMMEDIATE')
    victim.exec("UPDATE holdfast_job SET state = 'queued', token = NULL, payload = zeroblob(20000)")
    victim.exec('DELETE FROM holdfast_archive')
    const old = this.path
    this.copies += 1
    this.path = join(dirname(old), `copy-${this.copies}.db`)
    copyFileSync(old, this.path)
    if (existsSync(`${old}-wal`)) copyFileSync(`${old}-wal`, `${this.path}-wal`)
    if (random.chance(0.5)) copyFileSync(`${old}-shm`, `${this.path}-shm`)
    victim.close()
    this.observing.close()
    for (const client of this.clients) client.restart()
    for (const suffix of ['', '-wal', '-shm']) rmSync(old + suffix, { force: true })
    this.observer = new Database(this.path)
  }

  async look(): Promise<Snapshot> {
    const rows = this.observing.prepare(SNAPSHOT).all() as readonly SnapshotRow[]
    const queues = this.observing.prepare('SELECT queue FROM holdfast_queue_policy WHERE paused = 1').all()
    return {
      jobs: new Map(rows.map((row) => [row.id, seen(row)])),
      paused: new Set((queues as readonly { queue: string }[]).map(({ queue }) => queue)),
    }
  }

  async recount(): Promise<readonly string[]> {
    const integrity = String(this.observing.pragma('integrity_check', { simple: true }))
    return [...recount(dumpTables(this.observing)), ...(integrity === 'ok' ? [] : [integrity])]
  }

  async end(): Promise<readonly string[]> {
    this.rival?.close()
    this.rival = null
    for (const client of this.clients) client.close()
    this.clients = []
    this.observer?.close()
    this.observer = null
    rmSync(dirname(this.path), { recursive: true, force: true })
    return this.met.splice(0)
  }

  private get faulty(): Client {
    const [client] = this.clients
    if (client === undefined) throw new Error('there are no clients')
    return client
  }

  private get observing(): Database.Database {
    if (this.observer === null) throw new Error('the scenario has not begun')
    return this.observer
  }
}

function seen(row: SnapshotRow): Seen {
  const letter = letterOf(row.state, row.cancel_requested === 1)
  return { state: letter, token: row.token ?? '', attempts: row.attempts, expiresAt: row.lease_expires_at }
}
