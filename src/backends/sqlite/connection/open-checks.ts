/**
 * What is looked at before a file is opened, so that a bad path or file is one clear error and leaves nothing behind: the folder, the
 * kind and the rights of the file, its first bytes.
 */
import { accessSync, closeSync, constants, openSync, readSync, type Stats, statfsSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { type ErrorCode, HoldfastError } from '../../../core/errors.ts'
import { storeError } from './errors.ts'

const HEADER = 'SQLite format 3\0'
const PAGE_BYTES_MIN = 512

function refuse(code: ErrorCode, path: string, problem: string): HoldfastError {
  return new HoldfastError(code, `the SQLite store ${path} ${problem}`, { details: { path, outcome: 'refused' } })
}

function statOrNull(path: string): Stats | null {
  try {
    return statSync(path)
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null
    throw storeError(error, path, 'open')
  }
}

export interface PathWish {
  readonly isReadonly: boolean
  /** False: a file that is not there is an error. */
  readonly mayCreate: boolean
}

/** Throws unless the path can hold a store; creates the file, for its owner alone, when all else is in order. */
export function checkPath(path: string, { isReadonly, mayCreate }: PathWish): void {
  const folder = dirname(path)
  const folderStats = statOrNull(folder)
  if (folderStats === null) throw refuse('STORE_UNAVAILABLE', path, `cannot be opened: the folder ${folder} is missing`)
  if (!folderStats.isDirectory()) throw refuse('STORE_UNAVAILABLE', path, `cannot be opened: ${folder} is no folder`)
  refuseNetwork(path, folder)
  const stats = statOrNull(path)
  if (stats === null && (isReadonly || !mayCreate)) throw refuse('STORE_UNAVAILABLE', path, 'does not exist')
  // The log is a file beside the store. What nobody may write is taken at its word, by root too.
  if (!isReadonly && (folderStats.mode & 0o222) === 0)
    throw refuse('STORE_READONLY', path, `cannot be written: nobody may write in the folder ${folder}`)
  if (stats === null) create(path)
  else checkFile(path, stats, isReadonly)
}

function checkFile(path: string, stats: Stats, isReadonly: boolean): void {
  if (!stats.isFile())
    throw refuse('STORE_UNAVAILABLE', path, stats.isDirectory() ? 'is a folder, not a file' : 'is not a regular file')
  if (process.platform !== 'win32' && (stats.mode & 0o444) === 0)
    throw refuse('STORE_READONLY', path, 'may not be read by anybody')
  if (!isReadonly && (stats.mode & 0o222) === 0) throw refuse('STORE_READONLY', path, 'may not be written by anybody')
  checkAccess(path, isReadonly)
  // To close a file ends all locks that the process has on it, those of its other connections too, and another program may then delete the log
  // that they write to. So what is made of whole pages is left for SQLite to judge. https://www.sqlite.org/howtocorrupt.html, 2.2
  if (stats.size % PAGE_BYTES_MIN === 0) return
  if (readHeader(path) !== HEADER) throw refuse('STORE_CORRUPT', path, 'is not a SQLite database')
}

/** SQLite would open for reading, in silence, what it may not write. */
function checkAccess(path: string, isReadonly: boolean): void {
  try {
    accessSync(path, isReadonly ? constants.R_OK : constants.R_OK | constants.W_OK)
  } catch (error) {
    // That was asked for the real user; after `seteuid` the process acts as another.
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

function create(path: string): void {
  try {
    closeSync(openSync(path, 'wx', 0o600))
  } catch (error) {
    const isThere = error instanceof Error && 'code' in error && error.code === 'EEXIST'
    if (!isThere) throw storeError(error, path, 'open')
  }
}

/** NFS, SMB, CIFS, SMB2: their locks do not hold what SQLite needs. https://www.sqlite.org/wal.html, "same host" */
const NETWORK_FILE_SYSTEMS: ReadonlySet<number> = new Set([0x6969, 0x517b, 0xff534d42, 0xfe534d42])

function refuseNetwork(path: string, folder: string): void {
  let type: number
  try {
    type = statfsSync(folder).type
  } catch {
    return // Where the kind cannot be told, SQLite's own checks remain.
  }
  if (NETWORK_FILE_SYSTEMS.has(type)) {
    throw refuse('STORE_UNAVAILABLE', path, 'is on a network file system, where SQLite cannot be shared safely')
  }
}
