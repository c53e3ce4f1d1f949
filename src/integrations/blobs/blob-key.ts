/** Validates blob keys. Keys come from stored references, and must not reach outside of the folder or the prefix. */
import { invalidArgument } from '../../core/errors.ts'
import { show } from '../../core/options/config.ts'

export const isKey = (key: string): boolean => /^[\w-]+(\/[\w-]+)*\/?$/.test(key)

export function parseKey(key: string): string {
  if (isKey(key)) return key
  throw invalidArgument('key', `expected letters, digits, _ and - in segments separated by /, got ${show(key)}`)
}
