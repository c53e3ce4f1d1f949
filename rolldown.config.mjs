// Bundles the compiler's output into dist/, because Node loads a few large modules three times as fast as a thousand
// small ones. Run it with `npm run build`, which compiles first.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, isAbsolute, join } from 'node:path'
import { build, defineConfig } from 'rolldown'

const root = import.meta.dirname
const compiled = join(root, '.compiled')
const { exports, bin } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))

const compiledPath = (path) => join(compiled, path.replace('./dist/', ''))
const isPackage = (id) => !id.startsWith('.') && !isAbsolute(id)
const common = { cwd: compiled, external: isPackage, checks: { bundlerTimings: false } }

const libraries = Object.values(exports).filter((entry) => entry.require !== undefined)
const demoHandlers = ['src/cli/demo/digest-file.js', 'src/cli/demo/poison.js']
const entryPoints = [...libraries.map((entry) => entry.default), exports['./worker'], bin.holdfast, ...demoHandlers]

// Tests import internal modules of the published code, so every module is an input. That alone would give each module
// a chunk of its own, so a dry run asks rolldown which chunks it makes for the real entry points.
const modules = readdirSync(compiled, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.js'))
const { output: chunks } = await build({
  ...common,
  input: entryPoints.map(compiledPath),
  treeshake: false,
  output: { chunkFileNames: '[name].js' },
  write: false,
})
const chunkOf = new Map(
  chunks.flatMap(({ moduleIds, facadeModuleId, fileName }) =>
    moduleIds.filter((id) => id !== facadeModuleId).map((id) => [id, basename(fileName, '.js')]),
  ),
)

/** Leads the source maps back to the TypeScript. Generated modules have no source, so they get an empty map. */
const compilerSourceMaps = {
  name: 'compiler-source-maps',
  load(id) {
    if (!isAbsolute(id)) return null
    const map = existsSync(`${id}.map`) ? readFileSync(`${id}.map`, 'utf8') : { mappings: '' }
    return { code: readFileSync(id, 'utf8'), map }
  },
}

const esModules = defineConfig({
  ...common,
  input: Object.fromEntries(
    modules.sort().map((path) => [path.replaceAll('\\', '/').replace(/\.js$/, ''), compiledPath(path)]),
  ),
  platform: 'neutral',
  preserveEntrySignatures: 'allow-extension',
  plugins: [compilerSourceMaps],
  output: {
    dir: join(root, 'dist'),
    // `MODULE_URL` of src/worker-file.ts must be in this folder, whichever chunk contains it.
    chunkFileNames: 'src/[name].part.js',
    codeSplitting: {
      includeDependenciesRecursively: false,
      groups: [{ name: (id) => chunkOf.get(id), debugName: 'chunks of the entry points' }],
    },
    keepNames: true,
    minify: false,
    minifyInternalExports: false,
    // Every thread keeps the text of its modules in memory. The source files and the types have the comments.
    comments: { jsdoc: false },
    sourcemap: true,
    // The package contains the source files.
    sourcemapExcludeSources: true,
  },
})

/** This dependency has no CommonJS build, so the copy includes it. */
const INLINED = 'tinyqueue'
const inlinedLicense = `/*! ${INLINED}\n${readFileSync(join(root, 'node_modules', INLINED, 'LICENSE'), 'utf8')}*/`

/** For loaders that cannot `require` an ES module, such as Jest. `exports` gives all others the ES modules. */
const commonJsCopy = defineConfig({
  ...common,
  input: Object.fromEntries(
    libraries.map((entry) => [basename(entry.require.default, '.cjs'), compiledPath(entry.default)]),
  ),
  platform: 'node',
  external: (id) => isPackage(id) && id !== INLINED,
  transform: {
    // Node itself starts threads and processes, so they run the ES modules.
    define: {
      'import.meta.url':
        "require('node:url').pathToFileURL(require('node:path').join(__dirname, '../src/worker-file.js')).href",
    },
  },
  output: {
    dir: join(root, 'dist/cjs'),
    format: 'cjs',
    entryFileNames: '[name].cjs',
    chunkFileNames: '[name].part.cjs',
    banner: ({ moduleIds }) => (moduleIds.some((id) => id.includes(INLINED)) ? inlinedLicense : ''),
    // Jest supports `import()` only with a flag.
    dynamicImportInCjs: false,
    esModule: true,
    exports: 'named',
    strict: true,
    keepNames: true,
    minify: false,
  },
})

export default [esModules, commonJsCopy]
