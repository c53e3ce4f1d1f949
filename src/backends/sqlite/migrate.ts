/**
 * Applies the migrations in `migration/` that the file's ledger does not list. They run in one transaction under the
 * write lock, so several processes can safely start at the same time.
 */
import type Database from 'better-sqlite3'
import { HoldfastError } from '../../core/errors.ts'
import {
  type LedgerRow,
  lastVersion,
  type Migration,
  migrationsIn,
  missingMigrations,
  type StoreLabel,
} from '../sql/migration.ts'
import { TEXTS } from './texts.js'

interface LedgerRecord {
  readonly version: number
  readonly name: string
  readonly checksum: string
  readonly breaking: number
}

/** Returns the migrations of this release, in order. */
export const readMigrations = (): readonly Migration[] => migrationsIn(TEXTS)

export const LEDGER = `CREATE TABLE IF NOT EXISTS holdfast_migration (
  version INTEGER PRIMARY KEY, name TEXT NOT NULL, checksum TEXT NOT NULL, breaking INTEGER NOT NULL,
  applied_at INTEGER NOT NULL
) STRICT`

function readLedger(database: Database.Database): readonly LedgerRow[] {
  const table = database
    .prepare("SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = 'holdfast_migration'")
    .get()
  if (table === undefined) return []
  return database
    .prepare<[], LedgerRecord>('SELECT version, name, checksum, breaking FROM holdfast_migration ORDER BY version')
    .all()
    .map(({ breaking, ...row }) => ({ ...row, isBreaking: breaking === 1 }))
}

const storeLabel = (path: string): StoreLabel => ({ store: `the SQLite store ${path}`, details: { path } })

export interface MigrationTarget {
  readonly database: Database.Database
  readonly path: string
  readonly isReadonly: boolean
  readonly nowMs: number
  /** Runs `run` in a write transaction. */
  write(run: () => void): void
}

/** Applies the missing migrations and returns the file's schema version. */
export function migrate(target: MigrationTarget, migrations: readonly Migration[] = readMigrations()): number {
  const { database, path } = target
  const ledger = readLedger(database)
  const missing = missingMigrations(migrations, ledger, storeLabel(path))
  if (missing.length > 0 && target.isReadonly) {
    const message = `the SQLite store ${path} needs a migration but is open read-only; run 'holdfast migrate'`
    throw new HoldfastError('STORE_READONLY', message, { details: { path, outcome: 'refused' } })
  }
  if (missing.length > 0) target.write(() => apply(target, migrations))
  return lastVersion(migrations, ledger)
}

/** Returns the migrations that `migrate` would apply. Throws the same ledger errors. */
export function pendingMigrations(
  database: Database.Database,
  path: string,
  migrations: readonly Migration[] = readMigrations(),
): readonly Migration[] {
  return missingMigrations(migrations, readLedger(database), storeLabel(path))
}

function apply({ database, path, nowMs }: MigrationTarget, migrations: readonly Migration[]): void {
  database.exec(LEDGER)
  const insertLedgerRow = database.prepare('INSERT INTO holdfast_migration VALUES (?, ?, ?, ?, ?)')
  // Check again: another process may have migrated the file while this one waited for the lock.
  for (const { version, name, text, checksum, isBreaking } of pendingMigrations(database, path, migrations)) {
    database.exec(text)
    insertLedgerRow.run(version, name, checksum, isBreaking ? 1 : 0, nowMs)
  }
}
