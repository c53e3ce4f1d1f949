/**
 * Replaces control, escape and bidi characters with visible placeholders, so that one text cannot pose as another.
 * Joiners are left alone, because some scripts and emoji need them.
 */

export interface Piece {
  readonly text: string
  /** The description of the replaced character, or null if `text` is unchanged. */
  readonly description: string | null
}

const INVISIBLE =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what it looks for.
  /\r(?!\n)|[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u009f\u00ad\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]|[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g

/** The placeholder and the name of each well-known character. */
const NAMES: Readonly<Record<string, readonly [placeholder: string, name: string]>> = {
  '\u0000': ['NUL', 'null character'],
  '\u0007': ['BEL', 'bell'],
  '\u0008': ['BS', 'backspace'],
  '\r': ['CR', 'carriage return'],
  '\u001b': ['ESC', 'escape'],
  '\u007f': ['DEL', 'delete'],
  '\u200b': ['ZWSP', 'zero width space'],
  '\u200e': ['LRM', 'left-to-right mark'],
  '\u200f': ['RLM', 'right-to-left mark'],
  '\u202a': ['LRE', 'left-to-right embedding'],
  '\u202b': ['RLE', 'right-to-left embedding'],
  '\u202c': ['PDF', 'end of embedding'],
  '\u202d': ['LRO', 'left-to-right override'],
  '\u202e': ['RLO', 'right-to-left override'],
  '\u2066': ['LRI', 'left-to-right isolate'],
  '\u2067': ['RLI', 'right-to-left isolate'],
  '\u2068': ['FSI', 'first strong isolate'],
  '\u2069': ['PDI', 'end of isolate'],
  '\ufeff': ['BOM', 'byte order mark'],
}

/** Splits a text into unchanged pieces and one placeholder for each invisible character. */
export function splitInvisible(text: string): readonly Piece[] {
  const pieces: Piece[] = []
  let offset = 0
  for (const { 0: char, index } of text.matchAll(INVISIBLE)) {
    if (index > offset) pieces.push({ text: text.slice(offset, index), description: null })
    pieces.push(toPlaceholder(char))
    offset = index + char.length
  }
  if (offset < text.length) pieces.push({ text: text.slice(offset), description: null })
  return pieces
}

function toPlaceholder(char: string): Piece {
  const codePoint = `U+${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`
  const [placeholder, name] = NAMES[char] ?? []
  const description = name === undefined ? codePoint : `${codePoint}, ${name}`
  return { text: `‹${placeholder ?? codePoint}›`, description }
}
