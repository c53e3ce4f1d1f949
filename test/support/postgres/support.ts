/** Test helpers that migrate a PostgreSQL store and open it with default options. */

import type { BackendOptions } from '#dist/src/backends/backend.js'
import { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { parsePostgresUrl } from '#dist/src/backends/postgres/connection/url.js'
import type { Limits } from '#dist/src/backends/postgres/connection/wiring.js'
import type { PostgresServer } from '../servers/postgres-server.ts'
import { storeOptions } from '../store-options.ts'

/** Tests that call a backend directly do not resend skipped items, and a lock can last a while on a busy machine. */
export const PATIENT = { limits: { skipMs: 2000 } }

export async function makeTables(server: PostgresServer): Promise<void> {
  const store = await openBackend(server.url, 'first')
  await store.close()
}

export function openBackend(
  url: string,
  namespace: string,
  options: Partial<BackendOptions> & { readonly limits?: Partial<Limits> } = {},
): Promise<PostgresBackend> {
  return PostgresBackend.open({ ...PATIENT, ...storeOptions(namespace, options), location: parsePostgresUrl(url) })
}

/** Returns SQL that deletes all data, but keeps the namespaces and the schema. It covers tables that are added later. */
export async function deleteAllSql(server: PostgresServer): Promise<string> {
  const rows = await server.query(
    "SELECT tablename FROM pg_tables WHERE schemaname = 'holdfast' AND tablename !~ '^(namespace|archive_)|migration'",
  )
  return rows.map(({ tablename }) => `DELETE FROM holdfast.${tablename}`).join('; ')
}
