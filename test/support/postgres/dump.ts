/** Reads a PostgreSQL store's tables directly, so that tests can check them for consistency. */
import type { Client, ClientConfig } from 'pg'
import type { PostgresServer } from '../servers/postgres-server.ts'
import { recount, type Tables } from '../sql/recount.ts'

const COLUMNS = `seq::float8 AS seq, namespace_id, id, queue, state, attempts, max_attempts, lease_epoch::float8 AS lease_epoch,
  idempotency_key, token, worker_id, started_at::float8 AS started_at, cancel_requested`
const QUERIES: Readonly<Record<keyof Tables, string>> = {
  jobs: `SELECT ${COLUMNS}, has_history, lease_expires_at::float8 AS lease_expires_at FROM holdfast.job`,
  archive: `SELECT ${COLUMNS}, history IS NOT NULL AS has_history, coalesce(json_array_length(history), 0) AS history
    FROM holdfast.archive`,
  attempts: 'SELECT job_seq::float8 AS job_seq, lease_epoch::float8 AS lease_epoch FROM holdfast.attempt',
  lines: `SELECT job_seq::float8 AS job_seq FROM holdfast.job_log UNION ALL SELECT job_seq FROM holdfast.job_chunk
    UNION ALL SELECT job_seq FROM holdfast.job_step UNION ALL SELECT job_seq FROM holdfast.job_signal`,
  keys: 'SELECT namespace_id, queue, key, id FROM holdfast.key',
  counters:
    'SELECT namespace_id, queue, state, sum(jobs)::float8 AS jobs FROM holdfast.counter GROUP BY namespace_id, queue, state',
}

/** Reads all tables from one snapshot. */
export async function dumpTables(client: Client): Promise<Tables> {
  const tables: Record<string, unknown> = {}
  await client.query('BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY')
  for (const [name, text] of Object.entries(QUERIES)) tables[name] = (await client.query(text)).rows
  await client.query('COMMIT')
  return tables as unknown as Tables
}

/** Returns the inconsistencies among the tables, or an empty list. */
export async function miscounts(server: PostgresServer, config: ClientConfig = {}): Promise<readonly string[]> {
  const client = await server.connect(config)
  try {
    return recount(await dumpTables(client))
  } finally {
    await client.end()
  }
}
