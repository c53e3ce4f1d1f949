/**
 * Implements the backend protocol synchronously on one connection, for one namespace. `handle` must run inside a
 * transaction. `call` opens one for a single message, and `group-commit.ts` opens one for many.
 */

import type { Clock } from '../../core/clock.ts'
import { HoldfastError, isHoldfastError } from '../../core/errors.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { nonce } from '../../core/random.ts'
import type { MessageType, Reply, Request } from '../protocol/index.ts'
import { isRead, type PlannedType, plansOf } from '../sql/handlers.ts'
import { inspectTimes } from '../sql/maintenance/clock.ts'
import { change, type Plan, read } from '../sql/plan.ts'
import { Connection, type ConnectionOptions, type Environment, logBytes } from './connection/connection.ts'
import { storeError } from './connection/errors.ts'
import { ackAndClaimAt } from './jobs/claim/claim.ts'
import { indexKeys } from './limits/key-index.ts'
import { changeNamedLimit } from './limits/named-limits.ts'
import { fileCondition } from './maintenance/file-condition.ts'
import { pendingMigrations } from './migrate.ts'
import { publish } from './streams/publish.ts'

export interface SqliteStoreOptions extends ConnectionOptions {
  readonly namespace: string
}

export class SqliteStore {
  readonly connection: Connection
  private readonly connectionId: string
  private readonly ns: number
  private readonly openedBy: 'child process' | 'thread'
  private readonly clock: Clock
  /** Once set, every call fails with this error. */
  private fatalError: HoldfastError | null = null
  /** The store's time for the current message. */
  private now = 0
  private readonly plans = plansOf({
    ackAndClaim: ackAndClaimAt(() => this.now),
    publish,
    changeNamedLimit,
    fence: null,
    indexKeys,
    clock: { monotonic: () => this.clock.monotonic() },
  })

  constructor(options: SqliteStoreOptions, environment: Environment) {
    this.connection = new Connection(options, environment)
    this.connectionId = nonce(environment.random)
    this.clock = environment.clock
    this.openedBy = options.application === undefined ? 'thread' : 'child process'
    try {
      this.ns = this.findOrCreateNamespace(options.namespace)
    } catch (error) {
      this.connection.close()
      throw error
    }
  }

  /** Runs one message inside the open transaction. */
  handle<T extends MessageType>(type: T, request: Request<T>, nowMs?: number | null): Reply<T>
  handle(type: MessageType, request: unknown, nowMs: number | null = null): unknown {
    this.now = Math.floor(nowMs ?? this.clock.now())
    if (type === 'store.maintain' || type === 'worker.heartbeat') this.checkSchemaVersion()
    if (this.fatalError !== null) throw this.fatalError
    if (type === 'store.health') return this.health(request as Request<'store.health'>)
    const reply = this.run(this.planOf(type, request))
    if (type === 'worker.heartbeat') this.countConnections(request as Request<'worker.heartbeat'>)
    return reply
  }

  private countConnections({ workers }: Request<'worker.heartbeat'>): void {
    const rows = workers.map(({ id }) => ({ id, connection_id: this.connectionId, live_ms: DEFAULTS.workerLiveMs }))
    const latest = this.run(read<{ count: number }>('worker_connections', rows)).at(-1)
    if (latest !== undefined) this.connection.connectionCount = latest.count
  }

  /** Stops all further calls if a later version has applied a breaking migration since the file was opened. */
  private checkSchemaVersion(): void {
    const { database, path } = this.connection
    try {
      pendingMigrations(database, path)
    } catch (error) {
      if (isHoldfastError(error) && error.code === 'STORE_SCHEMA_TOO_NEW') this.fatalError = error
      throw error
    }
  }

  private planOf(type: PlannedType, request: unknown): Plan<unknown> {
    const plan = this.plans[type] as (request: unknown) => Plan<unknown>
    return plan(request)
  }

  private run<T>(plan: Plan<T>): T {
    const { ns, now } = this
    return this.connection.sql.run(plan, { ns, now })
  }

  /** Runs one message in its own transaction. */
  call<T extends MessageType>(type: T, request: Request<T>, nowMs: number | null = null): Reply<T> {
    const run = (): Reply<T> => this.handle(type, request, nowMs)
    return isRead(type, request) ? this.connection.read(run) : this.connection.write(run)
  }

  private findOrCreateNamespace(name: string): number {
    const { connection } = this
    const scope = { ns: -1, now: 0 }
    const find = (): number | undefined =>
      connection.read(
        () => connection.sql.run(read<{ namespace_id: number }>('namespace_find', [{ name }]), scope)[0]?.namespace_id,
      )
    const existing = find()
    if (existing !== undefined) return existing
    // The namespace has no data and this connection cannot create it, so use an id that matches no row.
    if (connection.isReadonly) return -1
    connection.write(() => connection.sql.run(change('namespace_add', [{ name }]), scope))
    const created = find()
    if (created === undefined) throw new HoldfastError('INTERNAL', `could not create the namespace ${name}`)
    return created
  }

  private health({ rights = false, inspect = false }: Request<'store.health'>): Reply<'store.health'> {
    const { connection } = this
    const { database, path, versions } = connection
    const pragma = (name: string): number => Number(database.pragma(name, { simple: true }))
    const pageBytes = pragma('page_size')
    return {
      nowMs: this.now,
      ...(inspect && { condition: { ...fileCondition(connection), ...this.run(inspectTimes()) } }),
      details: {
        path,
        openedBy: this.openedBy,
        sqliteVersion: versions.sqlite,
        schemaVersion: versions.schema,
        bytes: pragma('page_count') * pageBytes,
        logBytes: logBytes(connection),
        freeBytes: pragma('freelist_count') * pageBytes,
        // No rights can be missing, because opening an unwritable file would have failed.
        ...(rights ? { missingRights: '' } : {}),
      },
    }
  }

  close(): void {
    try {
      this.connection.close()
    } catch (error) {
      throw storeError(error, this.connection.path, 'run')
    }
  }
}
