/** Tells the application's own connections to the file from those of other processes. */
import { fstatSync, readdirSync, statSync } from 'node:fs'

/** The parent of the store's process, and how often it had the file open when the store started. */
export interface Application {
  readonly pid: number
  readonly descriptors: number
}

export function orNull<T>(read: () => T): T | null {
  try {
    return read()
  } catch {
    return null
  }
}

/** Counts how often this process has the file open. Returns 0 on Windows, which has no list of descriptors. */
export function countDescriptors(path: string): number {
  const file = orNull(() => statSync(path))
  if (file === null) return 0
  const isSameFile = (descriptor: string): boolean => {
    const stats = orNull(() => fstatSync(Number(descriptor)))
    return stats?.dev === file.dev && stats.ino === file.ino
  }
  return orNull(() => readdirSync('/dev/fd').filter(isSameFile).length) ?? 0
}
