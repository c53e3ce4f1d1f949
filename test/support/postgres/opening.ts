/** Test helpers that connect to a PostgreSQL server and build statements. */
import { afterEach } from 'vitest'
import type { OpenOptions } from '#dist/src/backends/postgres/connection/connect.js'
import { openDatabase } from '#dist/src/backends/postgres/connection/connect.js'
import type { PostgresDatabase, Prepared } from '#dist/src/backends/postgres/connection/database.js'
import type { PostgresLocation } from '#dist/src/backends/postgres/connection/location.js'
import { parsePostgresUrl } from '#dist/src/backends/postgres/connection/url.js'
import { storeOptions } from '../store-options.ts'

export interface Warning {
  readonly code: unknown
  readonly message: string
}

const opened = new Set<PostgresDatabase>()

afterEach(async () => {
  await Promise.all([...opened].map((db) => db.close()))
  opened.clear()
})

/** Builds the options that the engine passes to a backend. */
export function optionsOf(options: Partial<OpenOptions> = {}, warnings: Warning[] = []): OpenOptions {
  const warn: OpenOptions['warn'] = ({ code }, message) => warnings.push({ code, message })
  return { ...storeOptions('test', { warn }), ...options }
}

/** Opens a database, which is closed after the test. */
export async function open(
  where: string | PostgresLocation,
  options: Partial<OpenOptions> = {},
  warnings: Warning[] = [],
): Promise<PostgresDatabase> {
  const location = typeof where === 'string' ? parsePostgresUrl(where) : where
  const db = await openDatabase(location, optionsOf(options, warnings))
  opened.add(db)
  return db
}

export const statement = (text: string, more: Partial<Prepared> = {}): Prepared => ({ name: 'test', text, ...more })
