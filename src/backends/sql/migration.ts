/**
 * Migrations of the SQL stores. They are numbered, append-only files, and a ledger table stores the checksum of each
 * applied one. A checksum mismatch is STORE_CORRUPT. An unknown migration that a later release marked `--! breaking` is
 * STORE_SCHEMA_TOO_NEW.
 */
import { createHash } from 'node:crypto'
import { HoldfastError } from '../../core/errors.ts'
import { type Texts, textAt } from './sql-texts.ts'

export interface Migration {
  readonly version: number
  readonly name: string
  readonly text: string
  readonly checksum: string
  /** Earlier releases must not write to a store that has this migration. */
  readonly isBreaking: boolean
}

/** The ledger entry of an applied migration. */
export type LedgerRow = Omit<Migration, 'text'>

/** Identifies the store in error messages. */
export interface StoreLabel {
  /** For example, `the SQLite store jobs.db`. */
  readonly store: string
  readonly details: Readonly<Record<string, unknown>>
}

const MIGRATION_PATH = /^migration\/(\d{4})-([a-z0-9-]+)\.sql$/

/** Returns the migrations among a backend's SQL files, ordered by version. */
export function migrationsIn(texts: Texts): readonly Migration[] {
  return Object.keys(texts)
    .sort()
    .flatMap((path) => {
      const match = MIGRATION_PATH.exec(path)
      return match === null ? [] : [migrationOf(Number(match[1]), match[2] ?? '', textAt(texts, path))]
    })
}

export function migrationOf(version: number, name: string, text: string): Migration {
  const checksum = createHash('sha256').update(text.replaceAll('\r\n', '\n')).digest('hex')
  return { version, name, text, checksum, isBreaking: /^--! breaking\b/m.test(text) }
}

/** Returns the name of a migration as messages show it, such as `0001-jobs`. */
export const titleOf = ({ version, name }: Pick<Migration, 'version' | 'name'>): string =>
  `${String(version).padStart(4, '0')}-${name}`

/**
 * Returns the migrations that have not been applied. Throws if a checksum in the ledger does not match, or if a later
 * release applied a breaking migration.
 */
export function missingMigrations(
  migrations: readonly Migration[],
  ledger: readonly LedgerRow[],
  { store, details }: StoreLabel,
): readonly Migration[] {
  const migrationsByVersion = new Map(migrations.map((migration) => [migration.version, migration]))
  for (const { version, name, checksum, isBreaking } of ledger) {
    const migration = migrationsByVersion.get(version)
    const errorOptions = { details: { ...details, version, name, outcome: 'refused' } }
    if (migration === undefined && isBreaking) {
      const message = `${store} was migrated to ${version} (${name}) by a later release of Holdfast; upgrade this process to use it`
      throw new HoldfastError('STORE_SCHEMA_TOO_NEW', message, errorOptions)
    }
    if (migration !== undefined && migration.checksum !== checksum) {
      const message = `${store}: migration ${version} (${name}) has a different checksum than in this release`
      throw new HoldfastError('STORE_CORRUPT', message, errorOptions)
    }
  }
  const applied = new Set(ledger.map(({ version }) => version))
  return migrations.filter(({ version }) => !applied.has(version))
}

/** Returns the highest version in the lists, or 0 if they are empty. */
export function lastVersion(...lists: readonly (readonly Pick<Migration, 'version'>[])[]): number {
  return Math.max(0, ...lists.flat().map(({ version }) => version))
}
