/**
 * Reads text from a file or standard input. It accepts UTF-8 and UTF-16, which PowerShell writes, with or without a
 * byte order mark. Other encodings are rejected rather than decoded incorrectly.
 */
import { readFile } from 'node:fs/promises'
import { buffer } from 'node:stream/consumers'
import { decodeUnicode } from '../../core/values/unicode-text.ts'
import { UsageError } from './arguments.ts'

export const readStandardInput = async (): Promise<string> => decodeText(await buffer(process.stdin), 'standard input')

export async function readTextFile(path: string): Promise<string> {
  const bytes = await readFile(path).catch((error: Error) => {
    throw new UsageError(`${path}: the file cannot be read: ${error.message}`)
  })
  return decodeText(bytes, path)
}

export function decodeText(bytes: Buffer, subject: string): string {
  const text = decodeUnicode(bytes)
  if (text !== null) return text
  throw new UsageError(
    `${subject}: the text is neither UTF-8 nor UTF-16; save it as UTF-8, or convert it, for example with iconv -f latin1 -t utf-8`,
  )
}
