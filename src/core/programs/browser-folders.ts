/**
 * Finds and removes the temporary folders of a killed browser. The browser and its library would remove them when they
 * exit. Only folders with the names that these tools generate are removed, because any other folder may hold the result
 * of a job, or a profile that the application wants to keep.
 */
import { readlinkSync, rmSync } from 'node:fs'
import { basename, dirname, isAbsolute, join } from 'node:path'
import { readProcessFile } from './process-table.ts'

const TEMPORARY_NAMES = [
  /^playwright(_\w+dev_profile|-artifacts)-\w{6}$/,
  /^puppeteer_dev_[\w-]+_profile-\w{6}$/,
  /^\.?(org\.chromium\.Chromium|com\.google\.Chrome|com\.microsoft\.Edge)\.([\w.]+\.)?\w{6}$/,
]

export const isTemporaryBrowserFolder = (path: unknown): path is string =>
  typeof path === 'string' && isAbsolute(path) && TEMPORARY_NAMES.some((name) => name.test(basename(path)))

/** Returns the profile folder of a running Chromium. Chromium rewrites its arguments, and separates them with spaces. */
export const profileOf = (pid: number): string | undefined =>
  /--user-data-dir=(\/.+?)(\0| --|$)/.exec(Buffer.from(readProcessFile(pid, 'cmdline'), 'latin1').toString())?.[1]

/** Chromium creates a temporary folder for its socket, and links to it from its profile. */
function socketFolderOf(profile: string): string | null {
  try {
    return dirname(readlinkSync(join(profile, 'SingletonSocket')))
  } catch {
    return null
  }
}

/**
 * Adds the socket folders of the profiles among `folders`. Call this before the kill: the browser's library removes the
 * profile, and the link in it, as soon as the browser dies.
 */
export const withSocketFolders = (folders: readonly string[]): readonly string[] => [
  ...folders.flatMap((folder) => socketFolderOf(folder) ?? []),
  ...folders,
]

/** Removes those of a browser's folders that are temporary. It is synchronous, because the caller may be exiting. */
export function removeBrowserFolders(folders: readonly string[]): void {
  for (const path of withSocketFolders(folders).filter(isTemporaryBrowserFolder)) {
    try {
      rmSync(path, { recursive: true, force: true, maxRetries: 3, retryDelay: 10 })
    } catch {
      // A leftover folder must not keep the caller from ending the thread or process.
    }
  }
}
