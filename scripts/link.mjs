// Merges compiled modules that always load together into `NAME.linked.js` files. Node takes about 1 ms to load a module
// of any size, and there are hundreds. Each module exists once, and its original path re-exports it.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { isAbsolute, join, relative } from 'node:path'
import { build } from 'rolldown'
import { keepPrivateMethodNames, MINIFY } from './minify.mjs'
import { sharedData } from './shared-data.mjs'

/**
 * Returns the group of a module, or null if it stays separate. Entry points and modules that use their own path stay
 * separate. Modules needed by the same entry points are grouped, so linking loads nothing earlier and creates no cycle.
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
  // A module that is only imported on demand loads after its importers. If those already need a group, it makes no
  // difference whether that module needs the group too, and ignoring it gives fewer, larger groups.
  const loadsAfter = (id, roots, graph, path = []) => {
    const { importers, dynamicImporters } = graph.getModuleInfo(id)
    if (entries.has(id) || importers.length > 0 || dynamicImporters.length === 0 || path.includes(id)) return false
    return dynamicImporters
      .flatMap((importer) => needers(importer, graph))
      .every((root) => roots.includes(root) || loadsAfter(root, roots, graph, [...path, id]))
  }
  return (id, graph) => {
    if (!id.startsWith(from) || stays(graph.getModuleInfo(id))) return null
    const roots = needers(id, graph)
    const key = roots.filter((root) => !loadsAfter(root, roots, graph)).join()
    if (!names.has(key)) names.set(key, `part-${names.size + 1}`)
    return names.get(key)
  }
}

/** Keeps stack traces pointing to the TypeScript source. */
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
    checks: { bundlerTimings: false },
    external: (id) => !id.startsWith('.') && !isAbsolute(id),
    preserveEntrySignatures: 'allow-extension',
    plugins: [sharedData(join(to, 'data'), { writesFiles: true }), withMaps, keepPrivateMethodNames],
    experimental: { attachDebugInfo: 'none' },
    output: {
      dir: to,
      // The file is named after its last module and placed next to it, so an ungrouped module keeps its folder.
      chunkFileNames: ({ moduleIds }) =>
        `${nameOf(moduleIds.findLast(isAbsolute) ?? join(from, 'src/helpers.js'))}.linked.js`,
      codeSplitting: { includeDependenciesRecursively: false, groups: [{ name, debugName: 'loaded together' }] },
      // The type declarations keep the comments.
      comments: { jsdoc: false },
      keepNames: true,
      minify: MINIFY,
      minifyInternalExports: true,
      sourcemap: true,
    },
  })
}
