/** Shows the size of a large value instead of its content, and saves a value to a file. */
import { writeFile } from 'node:fs/promises'
import { DISPLAY_BYTES_MAX, toJson } from '../../core/values/json-value.ts'
import { HoldfastError } from '../../index.ts'
import { showBytes } from './text.ts'

/** Returns the value as JSON, or its size and `advice` on how to get it. */
export function jsonOrSize(value: unknown, advice = 'print it with --json'): string {
  const sizeText = (bytes: number): string => `(${showBytes(bytes)}; ${advice})`
  if (value instanceof Uint8Array && value.length > DISPLAY_BYTES_MAX) return sizeText(value.length)
  const json = toJson(value)
  const bytes = Buffer.byteLength(json)
  return bytes > DISPLAY_BYTES_MAX ? sizeText(bytes) : json
}

export const cannotSave = (flag: string, problem: string): HoldfastError =>
  new HoldfastError('INVALID_ARGUMENT', `${flag}: ${problem}`, { details: { field: flag } })

/** Writes bytes as they are, and any other value as JSON. Never replaces a file. */
export async function saveValue(value: unknown, path: string, flag: string): Promise<void> {
  try {
    await writeFile(path, value instanceof Uint8Array ? value : toJson(value), { flag: 'wx' })
  } catch (error) {
    throw cannotSave(flag, `could not create the file (${(error as Error).message}); choose another path`)
  }
}
