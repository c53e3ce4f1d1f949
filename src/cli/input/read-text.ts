/**
 * Text from a file or as programs pipe it in: UTF-8, or the UTF-16 that PowerShell writes, with a byte order mark or without. What is neither is refused
 * rather than read with other letters in it.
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

/** JSON begins with two characters of ASCII, or one: where a zero stands among them says how the text is encoded. */
export function decodeText(bytes: Buffer, what: string): string {
  const [first, second] = bytes
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return decodeAs('utf-16le', bytes, what)
  const isSwapped = (first === 0xfe && second === 0xff) || (first === 0 && second !== 0 && second !== undefined)
  // Builds of Node with few languages lack utf-16be.
  if (isSwapped && bytes.length % 2 === 0) return decodeAs('utf-16le', Buffer.from(bytes).swap16(), what)
  return decodeAs('utf-8', bytes, what)
}

function decodeAs(encoding: string, bytes: Buffer, what: string): string {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    throw new UsageError(
      `${what}: it is neither UTF-8 nor UTF-16; save the file as UTF-8, or convert it, such as with iconv -f latin1 -t utf-8`,
    )
  }
}
