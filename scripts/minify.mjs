// Minifies the ES modules. Only whitespace and the names of variables change: functions, classes and methods keep their
// names, and no code is inlined or reordered, so that stack traces and CPU profiles stay readable.

export const MINIFY = { compress: false, mangle: { toplevel: true, keepNames: true } }

/** A letter that is valid in a name, and that the source does not use. */
const PLACEHOLDER = '\u01c2'
const PRIVATE_NAME = /#[\w$]+/g
/** Matches private methods, accessors, and fields that hold a function. */
const PRIVATE_FUNCTION = /#[\w$]+(?=\(| = (?:async|function|\())/g

/**
 * The minifier has no option to keep the names of private methods, so this plugin makes them look public while it runs.
 * No position changes, so the source map stays valid.
 */
export const keepPrivateMethodNames = {
  name: 'keep-private-method-names',
  renderChunk(code, { fileName }) {
    if (code.includes(PLACEHOLDER)) throw new Error(`${fileName} contains ${PLACEHOLDER}, which the build reserves`)
    const kept = new Set(code.match(PRIVATE_FUNCTION))
    const hide = (name) => (kept.has(name) ? name.replace('#', PLACEHOLDER) : name)
    return kept.size === 0 ? null : { code: code.replace(PRIVATE_NAME, hide), map: null }
  },
  generateBundle(_, bundle) {
    for (const chunk of Object.values(bundle))
      if (chunk.code?.includes(PLACEHOLDER)) chunk.code = chunk.code.replaceAll(PLACEHOLDER, '#')
  },
}

const LINE_WIDTH = 120
/** At the start of a token, a line break between these characters never changes the meaning of the code. */
const BREAKABLE = /^[;,{][\w$#]$/

/**
 * Splits a minified line, because Node prints the whole line of an uncaught error. `segments` are its source map
 * segments, each of which starts at a token. Returns the text and the segments of each new line.
 */
export function wrapLine(text, segments) {
  const lines = [{ start: 0, segments: [] }]
  for (const segment of segments) {
    const [column] = segment
    if (column - lines.at(-1).start >= LINE_WIDTH && BREAKABLE.test(text.slice(column - 1, column + 1)))
      lines.push({ start: column, segments: [] })
    const line = lines.at(-1)
    line.segments.push(segment.with(0, column - line.start))
  }
  return lines.map((line, index) => ({ ...line, text: text.slice(line.start, lines[index + 1]?.start) }))
}
