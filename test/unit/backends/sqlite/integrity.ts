/** Runs SQLite's integrity check, including the CHECK constraints that the store's connection disables. */
import type Database from 'better-sqlite3'

export function integrityOf(database: Database.Database): unknown {
  database.pragma('ignore_check_constraints = OFF')
  return database.pragma('integrity_check', { simple: true })
}
