/** Reads the tables of a SQLite store directly, for the consistency check in `recount.ts`. */
import Database from 'better-sqlite3'
import { recount, type Tables } from '../sql/recount.ts'

const COLUMNS = `seq, namespace_id, id, queue, state, attempts, max_attempts, lease_epoch, idempotency_key, token, worker_id, started_at,
  cancel_requested, has_history`
const LIVE = `SELECT ${COLUMNS}, lease_expires_at FROM holdfast_job`
const ENDED = `SELECT ${COLUMNS}, 0 AS history FROM holdfast_archive`

type Raw = { readonly has_history: number; readonly cancel_requested: number }
const withFlags = <R extends Raw>(row: R) => ({
  ...row,
  has_history: row.has_history === 1,
  cancel_requested: row.cancel_requested === 1,
})

export function dumpTables(database: Database.Database): Tables {
  const all = (text: string): never[] => database.prepare(text).all() as never[]
  return database.transaction(() => ({
    jobs: all(LIVE).map(withFlags),
    archive: all(ENDED).map(withFlags),
    attempts: all('SELECT job_seq, lease_epoch FROM holdfast_attempt'),
    lines: all(`SELECT job_seq FROM holdfast_job_log UNION ALL SELECT job_seq FROM holdfast_job_signal
      UNION ALL SELECT seq >> 14 FROM holdfast_job_step UNION ALL SELECT job_seq FROM holdfast_job_chunk`),
    keys: null,
    counters: null,
  }))()
}

/** Returns the problems that the consistency check and SQLite's integrity check find. */
export function miscounts(path: string): readonly string[] {
  const database = new Database(path)
  try {
    const integrity = String(database.pragma('integrity_check', { simple: true }))
    return [...recount(dumpTables(database)), ...(integrity === 'ok' ? [] : [integrity])]
  } finally {
    database.close()
  }
}
