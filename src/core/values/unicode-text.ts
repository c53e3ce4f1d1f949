/** Decodes JSON text from bytes without replacing any character. */

/**
 * Accepts UTF-8 and UTF-16, with or without a byte order mark. Returns null for other bytes. JSON starts with ASCII, so
 * the position of a zero in the first two bytes identifies the encoding.
 */
export function decodeUnicode(bytes: Buffer): string | null {
  const [first, second] = bytes
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return decodeAs('utf-16le', bytes)
  const isBigEndian = (first === 0xfe && second === 0xff) || (first === 0 && second !== 0 && second !== undefined)
  // Node builds with small ICU data do not support utf-16be.
  if (isBigEndian && bytes.length % 2 === 0) return decodeAs('utf-16le', Buffer.from(bytes).swap16())
  return decodeAs('utf-8', bytes)
}

function decodeAs(encoding: string, bytes: Buffer): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}
