/** Chooses the charset of a callback's text, and decodes the text without replacing any byte. */
import { Refusal } from '../../core/http/refusal.ts'

/** Charset labels in the order to try them. */
export type Charsets = readonly (string | undefined)[]

/** The first bytes, in hex, that identify a charset: a byte order mark, or the `<?` of XML in UTF-16. */
const SIGNATURES: readonly (readonly [RegExp, string])[] = [
  [/^efbbbf/, 'utf-8'],
  [/^fffe0000/, 'utf-32'],
  [/^(fffe|3c003f00)/, 'utf-16le'],
  [/^(feff|003c003f)/, 'utf-16be'],
]
/** A declaration that can be read as ASCII is not in UTF-16, although .NET often declares that encoding. */
const XML_DECLARATION = /^\s*<\?xml\s[^>]*?encoding\s*=\s*["'](?!utf-16)([\w.:-]+)/i
const XML_DECLARATION_BYTES = 256
const LATIN_LABEL = /^(iso[-_]?8859[-_]?1|latin1|(us-)?ascii|(windows-|cp)1252)$/i

/** Returns the charset that the first bytes or the content type name. */
export function charsetOf(bytes: Buffer, contentType: string): string | undefined {
  const start = bytes.toString('hex', 0, 4)
  const signature = SIGNATURES.find(([pattern]) => pattern.test(start))
  return signature?.[1] ?? /;\s*charset\s*=\s*["']?([\w.:-]+)/i.exec(contentType)?.[1]
}

export const xmlCharsetOf = (bytes: Buffer): string | undefined =>
  XML_DECLARATION.exec(bytes.toString('latin1', 0, XML_DECLARATION_BYTES))?.[1]

/** Many libraries label everything as Latin-1. That charset accepts any bytes, so UTF-8 must be tried before it. */
export const utf8BeforeLatin = (label = 'utf-8'): Charsets =>
  LATIN_LABEL.test(label) ? ['utf-8', label] : [label, 'utf-8']

/** Decodes all parts with the first charset that fits them all. Returns null if there is none. */
export function tryDecode(parts: readonly Buffer[], charsets: Charsets): string[] | null {
  for (const charset of charsets) {
    if (charset === undefined) continue
    try {
      const decoder = new TextDecoder(charset, { fatal: true })
      // Without `stream`, some Node versions read windows-1252 as ISO-8859-1, which has no euro sign or curly quotes.
      return parts.map((part) => decoder.decode(part, { stream: true }) + decoder.decode())
    } catch {
      // The charset is unknown, or the bytes are not valid in it.
    }
  }
  return null
}

export function decode(parts: readonly Buffer[], charsets: Charsets): string[] {
  const texts = tryDecode(parts, charsets)
  if (texts !== null) return texts
  throw new Refusal(
    400,
    'the body does not match its charset, or the charset is unknown. Name the charset in the content type, or use the parse option',
  )
}
