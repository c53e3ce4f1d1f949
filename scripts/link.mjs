// Joins compiled modules that are always loaded together into one file each, `NAME.linked.js`: Node takes about a millisecond to find and
// load a module however small, and there are hundreds. Each module exists once, and its own path stays as a file that exports it from there.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { isAbsolute, join, relative } from 'node:path'
import { build } from 'rolldown'

/**
 * Gives the group of a module; null: it stays alone. Those stay where loading begins, and those that look at their
 * own place. Modules that the same of these need go together, so that nothing is loaded sooner than without linking, and no circle arises.
 */
function grouping(from, entries) {
  const known = new Map()
  const names = new Map()
  const stays = ({ id, code, importers, dynamicImporters }) =>
    importers.length === 0 || dynamicImporters.length > 0 || entries.has(id) || code.includes('import.meta')
  const needers = (id, graph) => {
    if (!known.has(id)) {
      const module = graph.getModuleInfo(id)
      const above = module.importers.flatMap((importer) => needers(importer, graph))
      known.set(id, [...new Set(stays(module) ? [id, ...above] : above)].sort())
    }
    return known.get(id)
  }
  return (id, graph) => {
    if (!id.startsWith(from) || stays(graph.getModuleInfo(id))) return null
    const key = needers(id, graph).join()
    if (!names.has(key)) names.set(key, `part-${names.size + 1}`)
    return names.get(key)
  }
}

/** So that stack traces lead to the TypeScript. */
const withMaps = {
  name: 'maps',
  load: (id) =>
    isAbsolute(id) && existsSync(`${id}.map`)
      ? { code: readFileSync(id, 'utf8'), map: readFileSync(`${id}.map`, 'utf8') }
      : null,
}

/** Writes the modules of the folder `from` into `to`. `entries` are the paths in it that users import. */
export async function link(from, to, entries) {
  const files = readdirSync(from, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.js'))
    .map((file) => join(from, file))
    .sort()
  const name = grouping(from, new Set(entries.map((entry) => join(from, entry))))
  const nameOf = (file) => relative(from, file).replaceAll('\\', '/').slice(0, -'.js'.length)
  await build({
    input: Object.fromEntries(files.map((file) => [nameOf(file), file])),
    platform: 'neutral',
    external: (id) => !id.startsWith('.') && !isAbsolute(id),
    preserveEntrySignatures: 'allow-extension',
    plugins: [withMaps],
    output: {
      dir: to,
      // Named after its last module and beside it: one that is alone finds itself in its own folder.
      chunkFileNames: ({ moduleIds }) =>
        `${nameOf(moduleIds.findLast(isAbsolute) ?? join(from, 'src/helpers.js'))}.linked.js`,
      codeSplitting: { includeDependenciesRecursively: false, groups: [{ name, debugName: 'loaded together' }] },
      keepNames: true,
      minify: false,
      minifyInternalExports: false,
      sourcemap: true,
    },
  })
}
