/**
 * Characters that a reader would not see, or that change how others are read: control, escape and bidi characters. They are shown as signs, so that a
 * text cannot pass for another one. Joiners that scripts and emoji need stay as they are.
 */

export interface Piece {
  readonly text: string
  /** What the sign stands for; null: the text is as it was written. */
  readonly odd: string | null
}

const ODD =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what it looks for.
  /\r(?!\n)|[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u009f\u00ad\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]|[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g

/** The sign, and what it stands for. */
const NAMES: Readonly<Record<string, readonly [sign: string, name: string]>> = {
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

/** A text in pieces, its odd characters each as a sign of their own. */
export function piecesOf(text: string): readonly Piece[] {
  const pieces: Piece[] = []
  let from = 0
  for (const { 0: char, index } of text.matchAll(ODD)) {
    if (index > from) pieces.push({ text: text.slice(from, index), odd: null })
    pieces.push(signOf(char))
    from = index + char.length
  }
  if (from < text.length) pieces.push({ text: text.slice(from), odd: null })
  return pieces
}

/** The same as one text, for places that take no more: titles and labels. */
export const plainly = (text: string): string =>
  piecesOf(text)
    .map((piece) => piece.text)
    .join('')

function signOf(char: string): Piece {
  const point = `U+${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`
  const [sign, name] = NAMES[char] ?? []
  return { text: `‹${sign ?? point}›`, odd: name === undefined ? point : `${point}, ${name}` }
}
