/**
 * Creates and upgrades the schema of a SQL store from three kinds of file:
 *
 * - `schema.sql` creates the tables of a new store.
 * - `migration/` upgrades an existing store. The files are numbered, and a ledger table stores the checksum of each
 *   applied migration. A new store lists them all as applied.
 * - `*routines.sql` files define functions, triggers and views, and run after either of those. Changing a routine
 *   therefore needs a new migration, which may be only a comment. An earlier release never overwrites newer routines.
 */
import { createHash } from 'node:crypto'
import { HoldfastError } from '../../core/errors.ts'
import { withOptionColumns } from './jobs/option-columns.ts'
import { type Texts, textAt } from './sql-texts.ts'

export interface Migration {
  readonly version: number
  readonly name: string
  readonly text: string
  readonly checksum: string
  /** Earlier releases must not write to a store that has this migration. */
  readonly isBreaking: boolean
  /** The first release already had this migration. Only `schema.sql` still contains its changes. */
  readonly isBaseline?: boolean
}

/**
 * The original ledger entries of migrations whose files have since been shortened or deleted. Every store gets these
 * entries, because an earlier release reports any other checksum as corruption. Titles look like `0001-jobs`.
 */
export interface MigrationHistory {
  /** The schema version of the first release, which is the oldest that can be upgraded. */
  readonly baselineVersion: number
  /** The titles of the breaking migrations. */
  readonly breaking: readonly string[]
  /** Checksums by title. A migration after the baseline has no file if it changed only routines. */
  readonly checksums: Readonly<Record<string, string>>
}

/** The ledger entry of an applied migration. */
export type LedgerRow = Omit<Migration, 'text' | 'isBaseline'>

/** Identifies the store in error messages. */
export interface StoreLabel {
  /** For example, `the SQLite store jobs.db`. */
  readonly store: string
  readonly details: Readonly<Record<string, unknown>>
}

export interface SchemaFiles {
  readonly migrations: readonly Migration[]
  /** The text of `schema.sql`. If null, the migrations also create a new store. */
  readonly tables: string | null
  readonly routines: string
}

export function schemaFilesIn(texts: Texts, history: MigrationHistory): SchemaFiles {
  const routines = Object.entries(texts).flatMap(([path, text]) => (path.endsWith('routines.sql') ? [text] : []))
  return {
    migrations: migrationsIn(texts, history),
    tables: textAt(texts, 'schema.sql'),
    routines: withOptionColumns(routines.join('\n')),
  }
}

/** Returns the scripts that bring a store up to date, in order. The caller adds the missing migrations to the ledger. */
export function scriptsFor(files: SchemaFiles, missing: readonly Migration[]): readonly string[] {
  if (missing.length === 0) return []
  if (files.tables !== null && isNewStore(files, missing)) return [files.tables, files.routines]
  return [...missing.map(({ text }) => text), files.routines]
}

const isNewStore = ({ migrations }: SchemaFiles, missing: readonly Migration[]): boolean =>
  missing.length === migrations.length

export const isBreakingUpgrade = (files: SchemaFiles, missing: readonly Migration[]): boolean =>
  !isNewStore(files, missing) && missing.some(({ isBreaking }) => isBreaking)

const MIGRATION_PATH = /^migration\/(\d{4}-[a-z0-9-]+)\.sql$/

/** Returns the migrations in a backend's SQL files and in its history, ordered by version. */
function migrationsIn(texts: Texts, history: MigrationHistory): readonly Migration[] {
  const fileTitles = Object.keys(texts).flatMap((path) => MIGRATION_PATH.exec(path)?.[1] ?? [])
  const titles = new Set([...fileTitles, ...Object.keys(history.checksums)])
  return [...titles].sort().map((title) => {
    const version = Number.parseInt(title, 10)
    const migration = migrationOf(version, title.replace(/^\d+-/, ''), texts[`migration/${title}.sql`] ?? '')
    return {
      ...migration,
      checksum: history.checksums[title] ?? migration.checksum,
      isBreaking: migration.isBreaking || history.breaking.includes(title),
      isBaseline: version <= history.baselineVersion,
    }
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
 * Returns the migrations that have not been applied. Throws if a checksum in the ledger does not match, if a later
 * release applied a breaking migration, or if the store is too old to upgrade.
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
  const missing = migrations.filter(({ version }) => !applied.has(version))
  if (ledger.length > 0 && missing.some(({ isBaseline }) => isBaseline)) {
    const version = lastVersion(ledger)
    const message = `${store} is at schema version ${version}, which is too old for this release to upgrade; run 'holdfast migrate' with Holdfast 0.6.1 first`
    throw new HoldfastError('UNSUPPORTED', message, { details: { ...details, version, outcome: 'refused' } })
  }
  return missing
}

/** Returns the highest version in the lists, or 0 if they are empty. */
export function lastVersion(...lists: readonly (readonly Pick<Migration, 'version'>[])[]): number {
  return Math.max(0, ...lists.flat().map(({ version }) => version))
}
