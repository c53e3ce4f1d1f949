/**
 * One connection to the database file. It applies the durability settings, runs transactions, and waits for the write
 * lock with jitter and a timeout. All calls are synchronous, because no application code shares their event loop.
 */
import { statSync } from 'node:fs'
import type Database from 'better-sqlite3'
import type { Clock } from '../../../core/clock.ts'
import { HoldfastError } from '../../../core/errors.ts'
import type { Random } from '../../../core/random.ts'
import { EarlierProcessCheck } from '../../sql/earlier-processes.ts'
import { migrate, needsBreakingUpgrade, storeLabel } from '../migrate.ts'
import { Statements } from '../statement.ts'
import { CHECKPOINT_PAGES, CheckpointSize } from './checkpoint-size.ts'
import type { Application } from './descriptors.ts'
import { checkSqliteVersion, loadDriver } from './driver.ts'
import { isBusy, storeError } from './errors.ts'
import { absolutePath, MEMORY_PATH } from './mode.ts'
import { checkPath } from './open-checks.ts'
import { observeAndClose } from './other-processes.ts'

export interface ConnectionOptions {
  /** A file path, or `:memory:`. */
  readonly path: string
  readonly readonly?: boolean
  /** If false, the file must already exist. */
  readonly create?: boolean
  /** Migrates the file even if that breaks running processes of an earlier release. */
  readonly isMigrationForced?: boolean
  /** How long opening the file, and each try of a call, waits for the lock before it fails with STORE_BUSY. */
  readonly busyDeadlineMs?: number
  /** Set if the store has a process of its own. */
  readonly application?: Application
}

/** The clock, random source and sleep function that the server injects into the store. */
export interface Environment {
  readonly clock: Clock
  readonly random: Random
  /** Sleeps by blocking the thread. */
  pause(durationMs: number): void
  beforeCommit?(): void
}

/** Nothing ever notifies this cell, so `Atomics.wait` on it is a synchronous sleep. */
const sleeper = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))

export const blockThread = (durationMs: number): void => void Atomics.wait(sleeper, 0, 0, durationMs)

/** Well below the 10 s timeout of a call, so that several tries fit and the caller learns that nothing was written. */
const BUSY_DEADLINE_MS = { open: 5_000, begin: 1_500 }
/**
 * SQLite's busy timeout is disabled, and Holdfast retries instead, for two reasons. SQLite's wait has no jitter. Also,
 * a process aborts if it exits while a driver call is about to fail with SQLITE_BUSY: better-sqlite3 12.11 builds the
 * error with ToLocalChecked, which fails in a terminating thread. Between our own tries, the thread
 * sleeps at a point where it can be terminated safely.
 */
const BUSY_TIMEOUT_MS = 0
/** The upper bound of the random pause between two tries doubles from the minimum to the maximum. */
const PAUSE_MS_MIN = 1
const PAUSE_MS_MAX = 10
/** The maximum grows with a large fleet, whose tries would otherwise take the CPU from the holder of the lock. */
const PAUSE_MS_PER_CONNECTION = 2
/** The WAL is truncated to this size once no reader needs the rest. */
const LOG_BYTES_MAX = 48 * 1024 * 1024

export class Connection {
  readonly path: string
  readonly isMemory: boolean
  readonly isReadonly: boolean
  readonly database: Database.Database
  readonly sql: Statements
  readonly checkpointSize: CheckpointSize
  readonly versions: { readonly sqlite: string; readonly schema: number }
  /** The number of connections that have live workers, as of this connection's last heartbeat. */
  connectionCount = 1
  /** The device and inode of the file, or null in memory. It detects that the path now refers to a different file. */
  private readonly identity: string | null
  private isFileReplaced = false
  private readonly busyDeadlineMs: typeof BUSY_DEADLINE_MS
  private readonly begin: { readonly read: Database.Statement; readonly write: Database.Statement }
  private readonly end: { readonly commit: Database.Statement; readonly rollback: Database.Statement }
  private dataVersionQuery: Database.Statement | undefined

  constructor(
    options: ConnectionOptions,
    private readonly environment: Environment,
  ) {
    this.isMemory = options.path === MEMORY_PATH
    this.path = absolutePath(options.path)
    this.isReadonly = options.readonly === true
    const { busyDeadlineMs: busyOption } = options
    this.busyDeadlineMs = busyOption === undefined ? BUSY_DEADLINE_MS : { open: busyOption, begin: busyOption }
    const driver = loadDriver()
    if (!this.isMemory) checkPath(this.path, { isReadonly: this.isReadonly, mayCreate: options.create !== false })
    const driverOptions = { readonly: this.isReadonly, fileMustExist: !this.isMemory, timeout: BUSY_TIMEOUT_MS }
    const open = (): Database.Database => new driver(this.path, driverOptions)
    this.database = this.retryWhileBusy('open', open)
    try {
      // Preparing any statement reads the schema, so even this query can be blocked by another process that is
      // starting.
      const version = this.retryWhileBusy('open', () => this.database.prepare('SELECT sqlite_version()').pluck().get())
      const sqlite = String(version)
      checkSqliteVersion(sqlite)
      const isChecked = !this.isReadonly && options.isMigrationForced !== true
      if (isChecked && this.retryWhileBusy('open', () => needsBreakingUpgrade(this.database, this.path))) {
        // Processes that start together would otherwise wait for each other.
        this.database.close()
        this.checkEarlierProcesses(open, options)
        this.database = this.retryWhileBusy('open', open)
      }
      this.retryWhileBusy('open', () => this.configure())
      this.checkpointSize = new CheckpointSize(this.database)
      this.sql = new Statements(this.database)
      this.begin = { read: this.database.prepare('BEGIN'), write: this.database.prepare('BEGIN IMMEDIATE') }
      this.end = { commit: this.database.prepare('COMMIT'), rollback: this.database.prepare('ROLLBACK') }
      this.versions = { sqlite, schema: this.migrate() }
      this.identity = this.isMemory ? null : identityOf(this.path)
    } catch (error) {
      this.database.close()
      throw storeError(error, this.path, 'open')
    }
  }

  private configure(): void {
    const { database } = this
    database.pragma('temp_store = MEMORY')
    database.pragma('trusted_schema = OFF')
    if (this.isReadonly) return
    // The two CHECK constraints on `state` protect against other writers, while Holdfast only writes constants. Each
    // check would build a table of the states, which is a tenth of the cost of a job. One statement for many jobs
    // would share that cost, but if planned with the statistics of a short queue, it would scan all of a long one.
    database.pragma('ignore_check_constraints = ON')
    // This setting only takes effect before the first page is written.
    if (database.pragma('page_count', { simple: true }) === 0) database.pragma('auto_vacuum = INCREMENTAL')
    const mode = database.pragma('journal_mode = WAL', { simple: true })
    if (mode !== (this.isMemory ? 'memory' : 'wal')) {
      const problem = `could not enable WAL mode for the SQLite store ${this.path}: its journal mode is ${String(mode)}`
      throw new HoldfastError('STORE_UNAVAILABLE', problem, { details: { path: this.path, outcome: 'refused' } })
    }
    // With the driver's default, NORMAL, a power failure could lose acknowledged commits.
    database.pragma('synchronous = FULL')
    // Without this, fsync on macOS leaves data in the disk's cache. It has no effect on other systems.
    database.pragma('fullfsync = ON')
    database.pragma(`wal_autocheckpoint = ${CHECKPOINT_PAGES}`)
    database.pragma(`journal_size_limit = ${LOG_BYTES_MAX}`)
  }

  private checkEarlierProcesses(open: () => Database.Database, { application }: ConnectionOptions): void {
    const { clock, pause } = this.environment
    const check = new EarlierProcessCheck(storeLabel(this.path), this.environment)
    for (;;) {
      const observation = this.retryWhileBusy('open', () => observeAndClose(open(), clock.now(), application))
      const pauseMs = observation === null ? null : check.observe(observation)
      if (pauseMs === null) return
      pause(pauseMs)
    }
  }

  private migrate(): number {
    const { database, path, isReadonly, environment } = this
    const write = (run: () => void): void => this.write(run)
    return this.retryWhileBusy('open', () =>
      migrate({ database, path, isReadonly, nowMs: environment.clock.now(), write }),
    )
  }

  /**
   * Runs `run` in a write transaction. Throws a HoldfastError whose outcome says whether anything may have been
   * written.
   */
  write<T>(run: () => T): T {
    this.requireSameFile()
    this.retryWhileBusy('begin', () => this.begin.write.run())
    return this.runAndCommit(run)
  }

  /** Runs `run` on a consistent snapshot of the database. */
  read<T>(run: () => T): T {
    this.requireSameFile()
    // The first read may find the file locked briefly. Repeating a read is safe.
    return this.retryWhileBusy('begin', () => {
      this.begin.read.run()
      return this.runAndCommit(run)
    })
  }

  /** False if calls on this connection can only fail or be lost. The file must then be reopened. */
  get isUsable(): boolean {
    return !this.isFileReplaced && !this.database.inTransaction
  }

  /** Throws if the file was deleted or replaced, because no other connection would ever see writes to the old file. */
  private requireSameFile(): void {
    // `identity` is still undefined while the constructor runs.
    if (this.identity === undefined || this.identity === null || identityOf(this.path) === this.identity) return
    this.isFileReplaced = true
    const problem = `the file of the SQLite store ${this.path} was deleted, moved or replaced while it was open`
    throw new HoldfastError('STORE_UNAVAILABLE', problem, { details: { path: this.path, outcome: 'notDone' } })
  }

  private runAndCommit<T>(run: () => T): T {
    let value: T
    try {
      value = run()
    } catch (error) {
      this.rollBack()
      throw storeError(error, this.path, 'run')
    }
    this.environment.beforeCommit?.()
    try {
      this.end.commit.run()
    } catch (error) {
      this.rollBack()
      throw storeError(error, this.path, 'commit')
    }
    return value
  }

  /** SQLite has already rolled back after some errors, such as a full disk. */
  private rollBack(): void {
    if (!this.database.inTransaction) return
    try {
      this.end.rollback.run()
    } catch {
      // The connection is now unusable. The caller reports the original error.
    }
  }

  /** Retries `run` while another connection holds the lock, until the deadline. */
  private retryWhileBusy<T>(stage: 'open' | 'begin', run: () => T): T {
    const { clock, random, pause } = this.environment
    const startedAt = clock.monotonic()
    const limitMs = Math.max(PAUSE_MS_MAX, this.connectionCount * PAUSE_MS_PER_CONNECTION)
    for (let maxPauseMs = PAUSE_MS_MIN; ; maxPauseMs = Math.min(maxPauseMs * 2, limitMs)) {
      try {
        return run()
      } catch (error) {
        const isPastDeadline = clock.monotonic() - startedAt >= this.busyDeadlineMs[stage]
        if (!isBusy(error) || isPastDeadline) throw storeError(error, this.path, stage)
      }
      pause(random.next() * maxPauseMs)
    }
  }

  /** Returns a value that changes whenever another connection commits. */
  dataVersion(): unknown {
    this.dataVersionQuery ??= this.database.prepare('PRAGMA data_version').pluck()
    return this.dataVersionQuery.get()
  }

  /**
   * Runs the maintenance that cannot be part of a transaction. Work that fails is left for the next run. Returns the
   * size of the WAL if it is still over the limit, otherwise null.
   */
  maintainWal(): number | null {
    try {
      this.database.pragma('optimize')
      this.database.pragma(`incremental_vacuum(${VACUUM_PAGES_MAX})`)
      // A long-running reader makes the WAL grow. An idle store would never truncate it after that reader is gone.
      if (logBytes(this) > LOG_BYTES_MAX) this.database.pragma('wal_checkpoint(TRUNCATE)')
    } catch {
      // The file is locked or the disk is full. The following calls hit the same problem and report it.
    }
    const walBytes = logBytes(this)
    return walBytes > LOG_BYTES_MAX ? walBytes : null
  }

  /** Checkpoints the WAL as far as other connections allow, and closes the connection. */
  close(): void {
    try {
      if (!this.isReadonly && !this.isFileReplaced && this.database.open)
        this.database.pragma('wal_checkpoint(TRUNCATE)')
    } catch {
      // The WAL file remains, and the next connection recovers from it.
    } finally {
      this.database.close()
    }
  }
}

function identityOf(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false })
  return stats === undefined ? 'none' : `${stats.dev}:${stats.ino}`
}

/** The most free pages that one maintenance run returns to the file system (4 MiB). */
const VACUUM_PAGES_MAX = 1_024

/** Returns the size of the WAL file. */
export function logBytes({ isMemory, path }: Connection): number {
  return isMemory ? 0 : (statSync(`${path}-wal`, { throwIfNoEntry: false })?.size ?? 0)
}
