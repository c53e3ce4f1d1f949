/**
 * Lets a test, a hook or a helper state what it needs from the operating system. On macOS and Windows,
 * `skipping-runner.ts` reports the affected tests as skipped. On Linux, nothing is skipped.
 */
import { rmSync } from 'node:fs'

export class UnavailableError extends Error {
  override readonly name = 'UnavailableError'
}

export function requireLinux(feature: string): void {
  if (process.platform !== 'linux') throw new UnavailableError(`needs Linux, for ${feature}`)
}

export function requirePosix(feature: string): void {
  if (process.platform === 'win32') throw new UnavailableError(`needs Linux or macOS, for ${feature}`)
}

/** Removes a temporary folder. On Windows, the folder stays if a client or a dying process still uses it. */
export function removeFolder(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true })
  } catch (error) {
    if (process.platform !== 'win32') throw error
  }
}
