/** Looks for other processes that use the database file, before a breaking migration. */
import { readFileSync, statSync } from 'node:fs'
import type Database from 'better-sqlite3'
import type { HeartbeatRow, JobRow, Observation } from '../../sql/earlier-processes.ts'
import { needsBreakingUpgrade } from '../migrate.ts'
import { type Application, countDescriptors, orNull } from './descriptors.ts'
import { isBusy } from './errors.ts'

/** The first byte of the range that SQLite locks for as long as a connection in WAL mode is open. */
const SHARED_LOCK_START = 1_073_741_826

const NEWEST_JOB = 'SELECT id, created_at, ? AS now FROM holdfast_job ORDER BY seq DESC LIMIT 1'

/** Returns null if another process has migrated the file. Its rows may then come from this release. */
export function observeAndClose(
  database: Database.Database,
  nowMs: number,
  application?: Application,
): Observation | null {
  try {
    const heartbeats = database.prepare<[number], HeartbeatRow>('SELECT *, ? AS now FROM holdfast_worker').all(nowMs)
    const newestJobs = database.prepare<[number], JobRow>(NEWEST_JOB).all(nowMs)
    if (!needsBreakingUpgrade(database, database.name)) return null
    const connections = isOpenInOtherProcess(database, application) ? ['another process has the file open'] : []
    return { heartbeats, newestJobs, connections }
  } finally {
    database.close()
  }
}

function isOpenInOtherProcess(database: Database.Database, application?: Application): boolean {
  if (canLockExclusively(database)) return false
  // The application's own connection blocks the lock too. It does not make the application an earlier release.
  const descriptors = countDescriptors(database.name) + (application?.descriptors ?? 0)
  return descriptors === 1 || isLockedByOtherProcess(database.name, [process.pid, application?.pid])
}

function canLockExclusively(database: Database.Database): boolean {
  try {
    database.exec('PRAGMA locking_mode = EXCLUSIVE; BEGIN IMMEDIATE; ROLLBACK')
    return true
  } catch (error) {
    if (isBusy(error)) return false
    throw error
  }
}

/** Only Linux lists the holders of locks, and it leaves out the processes of other containers. */
function isLockedByOtherProcess(path: string, ownPids: readonly (number | undefined)[]): boolean {
  const lock = new RegExp(`(\\d+) \\w+:\\w+:${statSync(path).ino} ${SHARED_LOCK_START} `, 'g')
  const locks = orNull(() => readFileSync('/proc/locks', 'utf8')) ?? ''
  return [...locks.matchAll(lock)].some(([, pid]) => !ownPids.includes(Number(pid)))
}
