/**
 * Recognizes the copy of SQLite that the store uses, where the store shares its locks with the application (see
 * `mode.ts`). `soft_heap_limit` is global to one copy, so a connection of another copy reports another value.
 */
import type Database from 'better-sqlite3'
import type { CopyMark } from '../../transactional.ts'
import { loadDriver } from './driver.ts'
import { MEMORY_PATH } from './mode.ts'

/** A limit that is never reached. */
const UNREACHABLE_BYTES = 2 ** 50 + 1

let database: Database.Database | undefined

/** A limit that the application has set stays, and serves as the mark. */
export function markOwnCopy(): CopyMark {
  database ??= new (loadDriver())(MEMORY_PATH)
  const limit =
    database.pragma('soft_heap_limit', { simple: true }) ||
    database.pragma(`soft_heap_limit = ${UNREACHABLE_BYTES}`, { simple: true })
  return { pid: process.pid, softHeapLimit: Number(limit) }
}
