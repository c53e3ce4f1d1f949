/** Runs the command line programs that a producer without Node would use. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'

/** Returns the standard output of the program, or null if the program is not installed. */
export async function runIfInstalled(program: string, args: readonly string[]): Promise<string | null> {
  try {
    return (await promisify(execFile)(program, args)).stdout.trim()
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null
    throw error
  }
}
