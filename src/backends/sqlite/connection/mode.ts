/**
 * Decides where the store's file is opened. POSIX locks belong to a process. In the application's process, another copy
 * of SQLite would ignore the store's locks, and closing any descriptor of the file would release them. See sections 2.2
 * and 2.3 of https://www.sqlite.org/howtocorrupt.html
 *
 * The mode depends only on facts that do not change, so a failed start never selects the unsafe one.
 */
import { resolve } from 'node:path'
import { canStartRuntime } from '../../../core/programs/start-helper.ts'

export const MEMORY_PATH = ':memory:'

/** SQLite never interprets an absolute path as a URI, and it names the same file after `process.chdir()`. */
export const absolutePath = (path: string): string => (path === MEMORY_PATH ? path : resolve(path))

/** On Windows, a lock belongs to its handle. */
const hasPosixLocks = (path: string): boolean => path !== MEMORY_PATH && process.platform !== 'win32'

/** Returns true if a child process opens the file. Otherwise the store thread does. */
export const usesProcess = (path: string): boolean => hasPosixLocks(path) && canStartRuntime()

/** Returns true if the application's own use of the file can break the store's locks. */
export const sharesLocks = (path: string): boolean => hasPosixLocks(path) && !canStartRuntime()
