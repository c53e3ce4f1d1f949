/**
 * Node's recursive listing throws if a subfolder vanishes while it reads. A released test polls such a listing while
 * the worker removes a folder. The listing then starts again, so the test still sees every entry that remains.
 */
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'

/** Returns a function that restores Node's own listing. */
export function restartInterruptedListings(): () => void {
  const { readdirSync } = fs
  const list = (...args: Parameters<typeof readdirSync>): unknown => {
    try {
      return readdirSync(...args)
    } catch (error) {
      const isInterrupted = Object(args[1]).recursive && Object(error).code === 'ENOENT' && fs.existsSync(args[0])
      if (isInterrupted) return list(...args)
      throw error
    }
  }
  const install = (replacement: unknown): void => {
    Object.assign(fs, { readdirSync: replacement })
    syncBuiltinESMExports()
  }
  install(list)
  return () => install(readdirSync)
}
