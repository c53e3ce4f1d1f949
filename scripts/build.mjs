// Builds dist/. Compiles src/ and workers/, generates modules for the SQL and Lua files, the dashboard page and the
// version, links modules that load together, writes the CommonJS copy, and selects the files to publish.
// The unlinked modules stay in .compiled/ for the next build and for mutation tests.
import { chmodSync, cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { writeCommonJs } from './common-js.mjs'
import { writeCommonJsTypes } from './common-js-types.mjs'
import { compile } from './compile.mjs'
import { reduceDeclarations } from './declarations.mjs'
import { link } from './link.mjs'
import { ignoreUnreachableFiles } from './package-files.mjs'
import { writePage } from './page.mjs'
import { reduceSourceMaps } from './source-maps.mjs'
import { writeStatementNames } from './statement-names.mjs'
import { writeTexts } from './texts.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const dist = `${root}dist`
const compiled = `${root}.compiled`
const compiler = `${root}node_modules/typescript/bin/tsc`
const isPrepare = process.env.npm_lifecycle_event === 'prepare'
// npm runs this after every install in this repository, including installs without dev dependencies.
if (isPrepare && !existsSync(compiler)) {
  console.error('dist/ is left as it is: typescript is not installed')
  process.exit(0)
}
// A package that is about to be published reuses nothing from an earlier build.
for (const folder of isPrepare ? [dist, compiled] : [dist]) rmSync(folder, { recursive: true, force: true })
writeStatementNames(root)
compile(compiler, root, compiled)
writeTexts(root, compiled)
const { version, exports, bin } = JSON.parse(readFileSync(`${root}package.json`, 'utf8'))
writeFileSync(`${compiled}/src/manifest.js`, `export const VERSION = ${JSON.stringify(version)}\n`)
await writePage(root, compiled)
cpSync(compiled, dist, { recursive: true, filter: (path) => !/\.(js|map|br|tsbuildinfo)$/.test(path) })
const entries = Object.values(exports).map((entry) => (entry.default ?? entry).replace('./dist/', ''))
const required = Object.values(exports).filter((entry) => entry.require !== undefined)
const commonJsInput = Object.fromEntries(
  required.map((entry) => [basename(entry.require.default, '.cjs'), entry.default.replace('./dist', compiled)]),
)
await Promise.all([link(compiled, dist, entries), writeCommonJs(root, commonJsInput, `${dist}/cjs`)])
for (const entry of required)
  await writeCommonJsTypes(join(root, dirname(entry.default)), basename(entry.default, '.js'))
chmodSync(`${dist}/src/cli/main.js`, 0o755)
reduceSourceMaps(dist)
reduceDeclarations(dist)
ignoreUnreachableFiles(root, { exports, bin })
