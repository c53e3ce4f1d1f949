/** Summarises the rows of a PostgreSQL store, so that a test can compare two databases. */
import type { Client } from 'pg'

/** The row count and a hash of the rows, by table. */
export type Digests = Record<string, string>

/** Partitions are read through their parent. The unlogged table of heartbeats is not replicated. */
const TABLES = `SELECT relname AS name FROM pg_class
  WHERE relnamespace = 'holdfast'::regnamespace AND relkind IN ('r', 'p') AND NOT relispartition AND relpersistence = 'p'`

export async function digestOf(session: Client, table: string): Promise<string> {
  const { rows } = await session.query(`SELECT count(*) AS count, md5(string_agg(hash, '' ORDER BY hash)) AS hash
    FROM (SELECT md5(stored::text) AS hash FROM holdfast.${table} AS stored) AS hashes`)
  return `${rows[0].count} rows, ${rows[0].hash}`
}

/** Reads all tables, in an exported snapshot if one is given, and then closes the session. */
export async function digestsOf(connecting: Promise<Client>, snapshot?: string): Promise<Digests> {
  const session = await connecting
  try {
    await session.query('BEGIN ISOLATION LEVEL REPEATABLE READ')
    if (snapshot !== undefined) await session.query(`SET TRANSACTION SNAPSHOT '${snapshot}'`)
    const digests: Digests = {}
    for (const { name } of (await session.query(TABLES)).rows) digests[name] = await digestOf(session, name)
    return digests
  } finally {
    await session.end()
  }
}
