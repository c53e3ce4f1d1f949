// Bundles the `.lua` and `.sql` files of a folder into one module, `texts.js`, which the loaders import. The texts are
// encoded as JSON, because a backslash, a backtick or `${` would change them inside a template literal.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'

const FOLDERS = ['src/backends/postgres', 'src/backends/sqlite', 'src/lua']
const BEFORE = '// Made by scripts/texts.mjs: the files of this folder in src/.\nexport const TEXTS = '
const ENDING = /\.(lua|sql)$/
/** Markers for planted bugs (test/mutants/plant.mjs). They are removed so that they never reach a server. */
const GUARD_MARKER = /^ *-- @guard \S+\n/gm

/** Writes the modules into `dist` from the files under `root`. `overrides` replaces the text of files, by path. */
export function writeTexts(root, dist, overrides = {}) {
  const read = (file) => (overrides[file] ?? readFileSync(`${root}${file}`, 'utf8')).replace(GUARD_MARKER, '')
  for (const folder of FOLDERS) {
    const paths = readdirSync(`${root}${folder}`, { recursive: true, encoding: 'utf8' })
      .map((path) => path.replaceAll('\\', '/'))
      .filter((path) => ENDING.test(path))
      .sort()
    const texts = Object.fromEntries(paths.map((path) => [path, read(`${folder}/${path}`)]))
    writeFileSync(`${dist}/${folder}/texts.js`, `${BEFORE}${JSON.stringify(texts, null, 1)}\n`)
  }
}
