// Breaks the long lines of a TypeScript block. Signatures such as `hf.get(id: JobId)` are not valid TypeScript, so a
// formatter cannot do this.

/** The columns that fit a code block of the site. */
export const WIDTH = 80

const indentOf = (line) => /^ */.exec(line)[0]

/** Joins words into as few lines as fit. */
export function fill(words, firstPrefix, prefix) {
  const lines = [firstPrefix + words[0]]
  for (const word of words.slice(1)) {
    if (lines.at(-1).length + word.length < WIDTH) lines.push(`${lines.pop()} ${word}`)
    else lines.push(prefix + word)
  }
  return lines
}

function wrapComment(comment, indent, body) {
  if (comment.split('\n').every((line) => line.length <= WIDTH)) return comment
  const words = body.replace(/^ *\*/gm, '').match(/\S+/g)
  return [`${indent}/**`, ...fill(words, `${indent} * `, `${indent} * `), `${indent} */`].join('\n')
}

/** Returns the outermost pairs of brackets, and the text with their contents and its strings blanked out. */
function outline(text) {
  const masked = text.replace(/'[^']*'|`[^`]*`/g, (string) => '_'.repeat(string.length))
  const open = []
  let pairs = []
  for (const { 0: token, index } of masked.matchAll(/=>| [<>]=? |[<>()[\]{}]/g)) {
    if (token.length > 1) continue
    if ('<([{'.includes(token)) open.push(index)
    else if (open.length > 0) {
      const from = open.pop() + 1
      pairs = [...pairs.filter(({ to }) => to < from), { from, to: index }]
    }
  }
  const blank = (rest, { from, to }) => rest.slice(0, from) + '_'.repeat(to - from) + rest.slice(to)
  return { pairs, outer: pairs.reduce(blank, masked) }
}

/** Splits at the spaces that `separator` matches outside brackets and strings. */
function split(text, separator) {
  const cuts = [...outline(text).outer.matchAll(separator)].map(({ index }) => index)
  return [0, ...cuts].map((from, index) => text.slice(from, cuts[index]).trim())
}

/** Breaks a line once, at its loosest operator or else inside a pair of brackets. Returns it whole if it has neither. */
function breakLine(line) {
  const indent = indentOf(line)
  const nested = (text) => `${indent}  ${text}`
  const [code, comment] = split(line, /(?<=\S) (?=\/\/ )/g)
  if (comment !== undefined) return [indent + comment, indent + code]
  if (code.startsWith('// ')) return fill(code.slice(3).split(' '), `${indent}// `, `${indent}// `)

  const { pairs, outer } = outline(line)
  const isFunction = /\)(:| =>)/.test(outer)
  const [, aliased] = split(line, /(?<=^type .* =) /g)
  const operators = [
    ...(aliased?.length <= WIDTH - 2 ? [/(?<= =) /g] : []),
    /(?<=\S) (?=[?:] )/g,
    ...(isFunction ? [] : [/(?<=\S) (?=[|&] )/g]),
  ]
  for (const operator of operators) {
    const [first, ...rest] = split(line, operator)
    if (rest.length > 0) return [indent + first, ...rest.map(nested)]
  }

  const rank = ({ from, to }) => to - from + (isFunction && line[to] === ')' ? line.length : 0)
  const [pair] = pairs.filter(({ from, to }) => to > from).sort((one, other) => rank(other) - rank(one))
  if (pair === undefined) return [line]
  const itemsOf = ({ from, to }) => split(line.slice(from, to).trim(), /(?<=[,;]) /g)
  // A call that ends with an options object breaks inside that object.
  const last = itemsOf(pair).at(-1)
  const object = { from: pair.to - last.length + 1, to: pair.to - 1 }
  const isOptions = line[pair.to] === ')' && /^\{_+\}$/.test(outline(last).outer) && object.from <= WIDTH
  const broken = isOptions ? object : pair
  return [line.slice(0, broken.from), ...itemsOf(broken).map(nested), indent + line.slice(broken.to)]
}

function wrapLine(line) {
  const lines = line.length > WIDTH ? breakLine(line) : [line]
  return lines.length === 1 ? lines : lines.flatMap(wrapLine)
}

export const wrapCode = (code) =>
  code
    .replace(/^( *)\/\*\*(.*?)\*\/$/gms, wrapComment)
    .split('\n')
    .flatMap(wrapLine)
    .join('\n')
