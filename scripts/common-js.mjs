// Builds dist/cjs/, the CommonJS copy for loaders that cannot `require` an ES module, such as Jest. Node, Bun and
// bundlers do not select it: the `exports` map gives them the ES module for `require` too, so that they load one copy.
import { readFileSync } from 'node:fs'
import { isAbsolute, join } from 'node:path'
import { transform } from 'esbuild'
import { build } from 'rolldown'
import { sharedData } from './shared-data.mjs'

/** This dependency has no CommonJS build, so the copy includes it. */
const INLINED = 'tinyqueue'

/**
 * Replaces `import.meta.url`, which the library reads only in `worker-file.ts`. Node itself starts threads and
 * processes, so they run the ES modules next to that file.
 */
const MODULE_URL =
  "require('node:url').pathToFileURL(require('node:path').join(__dirname, '../src/worker-file.js')).href"

/**
 * Without a `format`, esbuild shortens only local names. Classes, methods and top-level functions keep theirs, and lines
 * are wrapped, so that a stack trace stays readable.
 */
const MINIFY = { minify: true, lineLimit: 400, charset: 'utf8' }

/** The variables that hold other chunks are top-level names too, but no stack trace shows them. */
function shortenImports(code) {
  const names = Array.from(code.matchAll(/^const (require_[\w$]+) = require\(/gm), ([, name]) => name)
  return code.replace(/(?<![\w$])require_[\w$]+/g, (name) => (names.includes(name) ? `$${names.indexOf(name)}$` : name))
}

const minify = {
  name: 'minify',
  async generateBundle(_, bundle) {
    for (const chunk of Object.values(bundle)) chunk.code = (await transform(shortenImports(chunk.code), MINIFY)).code
  },
}

/** Writes `NAME.cjs` into the folder `to` for each entry of `input`, which maps names to compiled modules. */
export async function writeCommonJs(root, input, to) {
  const license = readFileSync(join(root, 'node_modules', INLINED, 'LICENSE'), 'utf8')
  await build({
    input,
    platform: 'node',
    checks: { bundlerTimings: false },
    external: (id) => !id.startsWith('.') && !isAbsolute(id) && id !== INLINED,
    transform: { define: { 'import.meta.url': MODULE_URL } },
    plugins: [sharedData(join(to, '../data'), { writesFiles: false }), minify],
    output: {
      dir: to,
      format: 'cjs',
      entryFileNames: '[name].cjs',
      chunkFileNames: '[name].part.cjs',
      banner: ({ moduleIds }) => (moduleIds.some((id) => id.includes(INLINED)) ? `/*! ${INLINED}\n${license}*/` : ''),
      // Jest supports `import()` only with a flag.
      dynamicImportInCjs: false,
      esModule: true,
      exports: 'named',
      strict: true,
      comments: { jsdoc: false },
      keepNames: true,
      minifyInternalExports: true,
    },
  })
}
