// Reduces source maps to what a stack trace needs: the TypeScript file and line. Complete maps would be twice as large
// as the code.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { decode, encode } from '@jridgewell/sourcemap-codec'

/** A segment is `[column, source file, source line, source column, name]`. */
function startsSourceLine([, file, line], index, segments) {
  const [, previousFile, previousLine] = segments[index - 1] ?? []
  return file !== previousFile || line !== previousLine
}

const withoutName = (segment) => segment.slice(0, 4)

export function reduceSourceMaps(folder) {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!name.endsWith('.map')) continue
    const path = join(folder, name)
    const { version, file, sources, mappings } = JSON.parse(readFileSync(path, 'utf8'))
    const lines = decode(mappings).map((segments) => segments.filter(startsSourceLine).map(withoutName))
    writeFileSync(path, JSON.stringify({ version, file, sources, names: [], mappings: encode(lines) }))
  }
}
