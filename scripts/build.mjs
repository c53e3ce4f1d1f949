// Builds dist/: compiles src/ and workers/, makes modules of the SQL and Lua files, of the dashboard's page and of the version, links what is
// loaded together, and marks the CLI executable. The modules as they were before linking stay in .compiled/, where tests plant their bugs.
import { execFileSync } from 'node:child_process'
import { chmodSync, cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { writeCommonJsTypes } from './common-js-types.mjs'
import { link } from './link.mjs'
import { writePage } from './page.mjs'
import { writeTexts } from './texts.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const dist = `${root}dist`
const compiled = `${root}.compiled`
const compiler = `${root}node_modules/typescript/bin/tsc`
// npm runs this after each install here, also after one that leaves out what only development needs.
if (process.env.npm_lifecycle_event === 'prepare' && !existsSync(compiler)) {
  console.error('dist/ is left as it is: typescript is not installed')
  process.exit(0)
}
for (const folder of [dist, compiled]) rmSync(folder, { recursive: true, force: true })
execFileSync(process.execPath, [compiler, '-p', `${root}tsconfig.json`], { stdio: 'inherit' })
writeTexts(root, compiled)
const { version, exports } = JSON.parse(readFileSync(`${root}package.json`, 'utf8'))
writeFileSync(`${compiled}/src/manifest.js`, `export const VERSION = ${JSON.stringify(version)}\n`)
await writePage(root, compiled)
cpSync(compiled, dist, { recursive: true, filter: (path) => !/\.js(\.map)?$/.test(path) })
const entries = Object.values(exports).map((entry) => (entry.default ?? entry).replace('./dist/', ''))
await link(compiled, dist, entries)
await writeCommonJsTypes(`${dist}/src`, 'index')
await writeCommonJsTypes(`${dist}/src/testing`, 'rehearse')
for (const name of ['express', 'fastify', 'hono', 'koa', 'nest', 'node'])
  await writeCommonJsTypes(`${dist}/src/adapters`, name)
chmodSync(`${dist}/src/cli/main.js`, 0o755)
