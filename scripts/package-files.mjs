// Keeps the files of dist/ that only tests use out of the package. Tests import internal modules by their source paths,
// so dist/ has a module and a declaration file for each source file. Users can reach only a few of them.
import { appendFileSync, existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** Matches imports, `require` calls and `new URL('./thread.js', MODULE_URL)`. */
const RELATIVE_PATH = /(?<=['"`])\.\.?\/[\w./-]+\.c?[jt]s(?=['"`])/g

function referencesOf(file) {
  const code = readFileSync(file, 'utf8')
  const paths = (code.match(RELATIVE_PATH) ?? []).map((path) => join(dirname(file), path))
  return /\.d\.c?ts$/.test(file) ? paths.map((path) => path.replace(/\.[jt]s$/, '.d.ts')) : paths
}

/** The manual names these files for the response types of the dashboard's HTTP API. */
const DOCUMENTED_TYPES = ['api', 'job-api', 'type-api', 'entity-api', 'machine-api', 'graph-api'].map(
  (name) => `dist/src/dashboard/${name}.d.ts`,
)

const pathsIn = (entry) => (typeof entry === 'string' ? [entry] : Object.values(entry).flatMap(pathsIn))

/** Lists in `.npmignore` the files that neither `exports`, `bin` nor a documented type leads to. */
export function ignoreUnreachableFiles(root, { exports, bin }) {
  const reachable = new Set(pathsIn([exports, bin, DOCUMENTED_TYPES]).map((path) => join(root, path)))
  // Paths in comments and messages match too, and those files do not exist.
  for (const file of reachable) for (const path of referencesOf(file).filter(existsSync)) reachable.add(path)
  for (const entry of readdirSync(join(root, 'dist'), { recursive: true, withFileTypes: true })) {
    const { parentPath, name } = entry
    if (!entry.isFile() || reachable.has(join(parentPath, name))) continue
    // Each folder has its own list, because npm tests every rule of a list against every file below it.
    appendFileSync(join(parentPath, '.npmignore'), `/${name}\n`)
  }
}
