/**
 * Checks the folder, the file type, the permissions and the file header before the database is opened. A bad path or
 * file then produces one clear error and leaves no files behind.
 */

import { accessSync, closeSync, constants, openSync, readSync, type Stats, statfsSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { type ErrorCode, HoldfastError } from '../../../core/errors.ts'
import { isError } from '../../../core/values/type-checks.ts'
import { storeError } from './errors.ts'

const HEADER = 'SQLite format 3\0'
const PAGE_BYTES_MIN = 512

function pathError(code: ErrorCode, path: string, problem: string): HoldfastError {
  return new HoldfastError(code, `the SQLite store ${path} ${problem}`, { details: { path, outcome: 'refused' } })
}

function statOrNull(path: string): Stats | null {
  try {
    return statSync(path)
  } catch (error) {
    if (isError(error) && 'code' in error && error.code === 'ENOENT') return null
    throw storeError(error, path, 'open')
  }
}

export interface PathOptions {
  readonly isReadonly: boolean
  /** If false, a missing file is an error. */
  readonly mayCreate: boolean
}

/** Throws unless the path can hold a store. If all checks pass, creates a missing file with mode 0600. */
export function checkPath(path: string, { isReadonly, mayCreate }: PathOptions): void {
  const folder = dirname(path)
  const folderStats = statOrNull(folder)
  if (folderStats === null)
    throw pathError('STORE_UNAVAILABLE', path, `cannot be opened: the folder ${folder} is missing`)
  if (!folderStats.isDirectory())
    throw pathError('STORE_UNAVAILABLE', path, `cannot be opened: ${folder} is not a folder`)
  rejectNetworkFileSystem(path, folder)
  const stats = statOrNull(path)
  if (stats === null && (isReadonly || !mayCreate)) throw pathError('STORE_UNAVAILABLE', path, 'does not exist')
  // SQLite creates the WAL file in the same folder. A folder without any write permission is rejected even for root.
  if (!isReadonly && (folderStats.mode & 0o222) === 0)
    throw pathError('STORE_READONLY', path, `cannot be written: the folder ${folder} has no write permission`)
  if (stats === null) createFile(path)
  else checkFile(path, stats, isReadonly)
}

function checkFile(path: string, stats: Stats, isReadonly: boolean): void {
  if (!stats.isFile())
    throw pathError(
      'STORE_UNAVAILABLE',
      path,
      stats.isDirectory() ? 'is a folder, not a file' : 'is not a regular file',
    )
  if (process.platform !== 'win32' && (stats.mode & 0o444) === 0)
    throw pathError('STORE_READONLY', path, 'has no read permission')
  if (!isReadonly && (stats.mode & 0o222) === 0) throw pathError('STORE_READONLY', path, 'has no write permission')
  checkAccess(path, isReadonly)
  // Closing a file releases all of the process's locks on it, including those of its other connections. Another program
  // could then delete the WAL that they write to. A file that consists of whole pages is therefore not opened here, and
  // SQLite validates it. See section 2.2 of https://www.sqlite.org/howtocorrupt.html
  if (stats.size % PAGE_BYTES_MIN === 0) return
  if (readHeader(path) !== HEADER) throw pathError('STORE_CORRUPT', path, 'is not a SQLite database')
}

/** Without this check, SQLite would silently open an unwritable file as read-only. */
function checkAccess(path: string, isReadonly: boolean): void {
  try {
    accessSync(path, isReadonly ? constants.R_OK : constants.R_OK | constants.W_OK)
  } catch (error) {
    // `access` checks the real user. After `seteuid` the process acts as a different user, so the result does not
    // apply.
    if (process.getuid?.() === process.geteuid?.()) throw storeError(error, path, 'open')
  }
}

function readHeader(path: string): string {
  try {
    const file = openSync(path, 'r')
    try {
      const bytes = Buffer.alloc(HEADER.length)
      return bytes.subarray(0, readSync(file, bytes, 0, HEADER.length, 0)).toString('latin1')
    } finally {
      closeSync(file)
    }
  } catch (error) {
    throw storeError(error, path, 'open')
  }
}

function createFile(path: string): void {
  try {
    closeSync(openSync(path, 'wx', 0o600))
  } catch (error) {
    const exists = isError(error) && 'code' in error && error.code === 'EEXIST'
    if (!exists) throw storeError(error, path, 'open')
  }
}

/** NFS, SMB, CIFS and SMB2, whose locks are not reliable enough. See "same host" in https://www.sqlite.org/wal.html */
const NETWORK_FILE_SYSTEMS: ReadonlySet<number> = new Set([0x6969, 0x517b, 0xff534d42, 0xfe534d42])

function rejectNetworkFileSystem(path: string, folder: string): void {
  let type: number
  try {
    type = statfsSync(folder).type
  } catch {
    return // The file system type is unknown, so rely on SQLite's own checks.
  }
  if (NETWORK_FILE_SYSTEMS.has(type)) {
    throw pathError('STORE_UNAVAILABLE', path, 'is on a network file system, where SQLite cannot be shared safely')
  }
}
