/** What SQLite says of a file, with the checks of `state` that the connection of a store leaves out. */
import type Database from 'better-sqlite3'

export function integrityOf(database: Database.Database): unknown {
  database.pragma('ignore_check_constraints = OFF')
  return database.pragma('integrity_check', { simple: true })
}
