// Reduces source maps to what a stack trace needs: the TypeScript file and line. Complete maps would be twice as large
// as the code. Also wraps the minified code, which needs the complete map.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { decode, encode } from '@jridgewell/sourcemap-codec'
import { wrapLine } from './minify.mjs'

/** A segment is `[column, source file, source line, source column, name]`. */
function startsSourceLine([, file, line], index, segments) {
  const [, previousFile, previousLine] = segments[index - 1] ?? []
  return file !== previousFile || line !== previousLine
}

/** No call starts at one of these. */
const CLOSING_BRACKETS = new Set(')]}')

const withoutName = (segment) => segment.slice(0, 4)

export function reduceSourceMaps(folder) {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!name.endsWith('.map')) continue
    const path = join(folder, name)
    const { version, file, sources, mappings } = JSON.parse(readFileSync(path, 'utf8'))
    const codePath = path.slice(0, -'.map'.length)
    const decoded = decode(mappings)
    const wrapped = readFileSync(codePath, 'utf8')
      .split('\n')
      .flatMap((text, index) => wrapLine(text, decoded[index] ?? []))
    writeFileSync(codePath, wrapped.map(({ text }) => text).join('\n'))
    const lines = wrapped.map(({ text, segments }) =>
      segments
        .filter(([column]) => !CLOSING_BRACKETS.has(text[column]))
        .filter(startsSourceLine)
        .map(withoutName),
    )
    writeFileSync(path, JSON.stringify({ version, file, sources, names: [], mappings: encode(lines) }))
  }
}
