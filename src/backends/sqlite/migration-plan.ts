/** A dry run of the migrations: returns the SQL that opening the file would execute, without changing the file. */
import { existsSync } from 'node:fs'
import { lastVersion, type Migration } from '../sql/migration.ts'
import { MEMORY_PATH } from './connection/connection.ts'
import { loadDriver } from './connection/driver.ts'
import { storeError } from './connection/errors.ts'
import { LEDGER, pendingMigrations, readMigrations } from './migrate.ts'

export interface MigrationPlan {
  /** The schema version before the migrations. */
  readonly version: number
  readonly missing: readonly Migration[]
  readonly sql: string
}

/** A file that does not exist yet needs all migrations. Throws a HoldfastError if the file cannot be read. */
export function planMigration(path: string): MigrationPlan {
  const missing = path === MEMORY_PATH || !existsSync(path) ? readMigrations() : missingInFile(path)
  const isMissing = (version: number): boolean => missing.some((each) => each.version === version)
  return {
    version: lastVersion(readMigrations().filter(({ version }) => !isMissing(version))),
    missing,
    sql:
      missing.length === 0 ? '' : ['BEGIN IMMEDIATE;', `${LEDGER};`, ...missing.map(textOf), 'COMMIT;\n'].join('\n\n'),
  }
}

function missingInFile(path: string): readonly Migration[] {
  try {
    const database = new (loadDriver())(path, { readonly: true, fileMustExist: true })
    try {
      return pendingMigrations(database, path)
    } finally {
      database.close()
    }
  } catch (error) {
    throw storeError(error, path, 'open')
  }
}

function textOf({ version, name, text, checksum, isBreaking }: Migration): string {
  const values = `${version}, '${name}', '${checksum}', ${isBreaking ? 1 : 0}, unixepoch() * 1000`
  return `${text.trim()}\n\nINSERT INTO holdfast_migration VALUES (${values});`
}
