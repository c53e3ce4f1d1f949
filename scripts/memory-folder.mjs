// Creates a temporary folder on Linux's in-memory file system.
import { chmodSync, mkdtempSync, readFileSync, rmSync, statfsSync } from 'node:fs'
import { freemem } from 'node:os'

const MOUNT_POINT = '/dev/shm'
const FREE_BYTES_MIN = 4 * 2 ** 30

/** Tests load native libraries from their temporary folders, which the mount option `noexec` forbids. */
function isUsable() {
  const mounts = readFileSync('/proc/mounts', 'utf8').split('\n')
  const [, , type, options] = mounts.map((line) => line.split(' ')).findLast(([, path]) => path === MOUNT_POINT) ?? []
  if (type !== 'tmpfs' || options.split(',').includes('noexec')) return false
  const { bavail, bsize } = statfsSync(MOUNT_POINT)
  return Math.min(bavail * bsize, freemem()) >= FREE_BYTES_MIN
}

/** Returns a folder that is removed when this process exits, or null if the machine has no suitable file system. */
export function createMemoryFolder() {
  let folder
  try {
    if (!isUsable()) return null
    folder = mkdtempSync(`${MOUNT_POINT}/holdfast-`)
  } catch {
    return null // This is not Linux, or the file system is not writable.
  }
  chmodSync(folder, 0o1777) // Some servers run under another account.
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }))
  return folder
}
