/**
 * Reads text from a file or standard input. It accepts UTF-8 and UTF-16, which PowerShell writes, with or without a
 * byte order mark. Other encodings are rejected rather than decoded incorrectly.
 */
import { readFile } from 'node:fs/promises'
import { buffer } from 'node:stream/consumers'
import { UsageError } from './arguments.ts'

export const readStandardInput = async (): Promise<string> => decodeText(await buffer(process.stdin), 'standard input')

export async function readTextFile(path: string): Promise<string> {
  const bytes = await readFile(path).catch((error: Error) => {
    throw new UsageError(`${path}: the file cannot be read: ${error.message}`)
  })
  return decodeText(bytes, path)
}

/** JSON starts with ASCII, so the position of a zero in the first two bytes identifies the encoding. */
export function decodeText(bytes: Buffer, subject: string): string {
  const [first, second] = bytes
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return decodeAs('utf-16le', bytes, subject)
  const isBigEndian = (first === 0xfe && second === 0xff) || (first === 0 && second !== 0 && second !== undefined)
  // Node builds with small ICU data do not support utf-16be.
  if (isBigEndian && bytes.length % 2 === 0) return decodeAs('utf-16le', Buffer.from(bytes).swap16(), subject)
  return decodeAs('utf-8', bytes, subject)
}

function decodeAs(encoding: string, bytes: Buffer, subject: string): string {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    throw new UsageError(
      `${subject}: the text is neither UTF-8 nor UTF-16; save it as UTF-8, or convert it, for example with iconv -f latin1 -t utf-8`,
    )
  }
}
