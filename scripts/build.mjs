// Builds dist/: compiles src/ and workers/, makes modules of the SQL and Lua files, of the dashboard's page and of the version, and marks the CLI executable.
import { execFileSync } from 'node:child_process'
import { chmodSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { writeCommonJsTypes } from './common-js-types.mjs'
import { writePage } from './page.mjs'
import { writeTexts } from './texts.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const dist = `${root}dist`
const compiler = `${root}node_modules/typescript/bin/tsc`
// npm runs this after each install here, also after one that leaves out what only development needs.
if (process.env.npm_lifecycle_event === 'prepare' && !existsSync(compiler)) {
  console.error('dist/ is left as it is: typescript is not installed')
  process.exit(0)
}
rmSync(dist, { recursive: true, force: true })
execFileSync(process.execPath, [compiler, '-p', `${root}tsconfig.json`], { stdio: 'inherit' })
writeTexts(root, dist)
const { version } = JSON.parse(readFileSync(`${root}package.json`, 'utf8'))
writeFileSync(`${dist}/src/manifest.js`, `export const VERSION = ${JSON.stringify(version)}\n`)
await writePage(root, dist)
await writeCommonJsTypes(`${dist}/src`, 'index')
await writeCommonJsTypes(`${dist}/src/testing`, 'rehearse')
for (const name of ['express', 'fastify', 'hono', 'koa', 'nest', 'node'])
  await writeCommonJsTypes(`${dist}/src/adapters`, name)
chmodSync(`${dist}/src/cli/main.js`, 0o755)
