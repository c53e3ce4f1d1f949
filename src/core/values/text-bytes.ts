/** Measures the text of a value without encoding it, because the encoding can be six times as large as the text. */

/** JSON writes most control characters in the form `\u0000`. */
export const ESCAPE_BYTES = 6
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the characters that JSON escapes in that form
const LONG_ESCAPE = /[\0-\x07\x0b\x0e-\x1f]/
const SLICE_CHARS = 65_536

function stringBytes(text: string, isJson: boolean): number {
  const isWellFormed = text.isWellFormed()
  // The binary format stores text with lone surrogates as UTF-16.
  if (!isJson) return isWellFormed ? Buffer.byteLength(text) : 2 * text.length
  if (isWellFormed && !LONG_ESCAPE.test(text)) return Buffer.byteLength(text)
  let bytes = 0
  for (let from = 0; from < text.length; from += SLICE_CHARS) {
    // Each end of a slice adds a quote, and may split a surrogate pair.
    bytes += Buffer.byteLength(JSON.stringify(text.slice(from, from + SLICE_CHARS))) - 2 * ESCAPE_BYTES
  }
  return bytes
}

/** Returns a lower bound of the encoded size of the strings and keys in inspected data. */
export function textBytesOf(data: unknown, isJson: boolean): number {
  if (typeof data === 'string') return stringBytes(data, isJson)
  if (typeof data !== 'object' || data === null || ArrayBuffer.isView(data)) return 0
  let bytes = 0
  if (Symbol.iterator in data) for (const item of data as Iterable<unknown>) bytes += textBytesOf(item, isJson)
  else
    for (const key of Object.keys(data)) bytes += stringBytes(key, isJson) + textBytesOf(Reflect.get(data, key), isJson)
  return bytes
}
