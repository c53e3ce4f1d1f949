// Keeps the files of dist/ that only tests use out of the package. Tests import internal modules by their source paths,
// so dist/ has a module and a declaration file for each source file. Users can reach only a few of them.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'

/** Matches imports, `require` calls and `new URL('./thread.js', import.meta.url)`. */
const RELATIVE_PATH = /(?<=['"])\.\.?\/[\w./-]+\.c?[jt]s(?=['"])/g

function referencesOf(file) {
  const paths = (readFileSync(file, 'utf8').match(RELATIVE_PATH) ?? []).map((path) => join(dirname(file), path))
  return /\.d\.c?ts$/.test(file) ? paths.map((path) => path.replace(/\.[jt]s$/, '.d.ts')) : paths
}

const pathsIn = (entry) => (typeof entry === 'string' ? [entry] : Object.values(entry).flatMap(pathsIn))

/** Writes `dist/.npmignore`, which lists the files that cannot be reached from `exports` or `bin` of package.json. */
export function ignoreUnreachableFiles(root, { exports, bin }) {
  const dist = join(root, 'dist')
  const reachable = new Set(pathsIn([exports, bin]).map((path) => join(root, path)))
  // Paths in comments and messages match too, and those files do not exist.
  for (const file of reachable) for (const path of referencesOf(file).filter(existsSync)) reachable.add(path)
  const lines = readdirSync(dist, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((file) => !reachable.has(file.replace(/\.map$/, '')))
    .map((file) => `/${relative(dist, file).replaceAll('\\', '/')}\n`)
  writeFileSync(join(dist, '.npmignore'), lines.join(''))
}
