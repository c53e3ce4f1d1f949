/** The SQLite side of `migrate()`: a dry run that returns the SQL, and an upgrade that the user has asked for. */
import { existsSync } from 'node:fs'
import { isBreakingUpgrade, lastVersion, type Migration } from '../sql/migration.ts'
import { Connection, type ConnectionOptions, type Environment } from './connection/connection.ts'
import { loadDriver } from './connection/driver.ts'
import { storeError } from './connection/errors.ts'
import { MEMORY_PATH } from './connection/mode.ts'
import { changesSql, pendingMigrations, readSchemaFiles } from './migrate.ts'

export interface MigrationPlan {
  /** The schema version before the migrations. */
  readonly version: number
  readonly missing: readonly Migration[]
  readonly sql: string
}

/** A file that does not exist yet needs all migrations. Throws a HoldfastError if the file cannot be read. */
export function planMigration(path: string): MigrationPlan {
  const files = readSchemaFiles()
  const missing = path === MEMORY_PATH || !existsSync(path) ? files.migrations : missingInFile(path)
  const isMissing = (version: number): boolean => missing.some((each) => each.version === version)
  const steps = ['BEGIN IMMEDIATE;', ...changesSql(files, missing, 'unixepoch() * 1000'), 'COMMIT;\n']
  return {
    version: lastVersion(files.migrations.filter(({ version }) => !isMissing(version))),
    missing,
    sql: missing.length === 0 ? '' : steps.join('\n\n'),
  }
}

/** Applies a pending breaking upgrade, which can take longer than `connect()` waits. */
export function applyBreakingUpgrade(options: ConnectionOptions, environment: Environment): void {
  if (!isBreakingUpgrade(readSchemaFiles(), planMigration(options.path).missing)) return
  // Opening a connection migrates the file.
  new Connection(options, environment).close()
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
