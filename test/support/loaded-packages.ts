/** Finds the code that each thread of a worker process loads. V8's coverage reports list it for any module format. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { Child } from './child.ts'

const manifest = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))
const DEPENDENCIES = Object.keys({ ...manifest.dependencies, ...manifest.optionalDependencies }).sort()
const LARGE_PARTS = {
  'src/client': 'client/client.js',
  'data/dashboard': 'dashboard/server/assets.js',
  'data/lua': 'lua/texts.js',
  'data/postgres': 'backends/postgres/texts.js',
  'data/sqlite': 'backends/sqlite/texts.js',
}

/** The build moves the code of a module into a chunk, and leaves a file that re-exports it. */
function chunkOf(module: string): string {
  const text = readFileSync(new URL(`../../dist/src/${module}`, import.meta.url), 'utf8')
  const chunk = /from "[./]+(.+\.part\.js)"/.exec(text)?.[1]
  if (chunk === undefined) throw new Error(`${module} imports no chunk`)
  return `/dist/src/${chunk}`
}

function readReport(path: string): readonly string[] {
  const scripts: readonly { readonly url: string }[] = JSON.parse(readFileSync(path, 'utf8')).result
  const isLoaded = (part: string): boolean => scripts.some(({ url }) => url.includes(part))
  return [
    ...DEPENDENCIES.filter((name) => isLoaded(`/node_modules/${name}/`)),
    ...Object.entries(LARGE_PARTS).flatMap(([part, module]) => (isLoaded(chunkOf(module)) ? part : [])),
  ]
}

/** Runs a worker until its lease thread has connected. Lists the direct dependencies and large parts of Holdfast. */
export async function loadedByIdleWorker(url: string) {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-loaded-'))
  const child = new Child('keeper.mjs', [url, 'idle', 'spin', '0', '{"lease":1000}'], { NODE_V8_COVERAGE: folder })
  onTestFinished(async () => {
    await child.kill()
    rmSync(folder, { recursive: true, force: true })
  })
  await child.line('ready')
  child.send('exit')
  await child.exited
  // The name of a report ends with the id of its thread.
  const loadedBy = (threadId: number): readonly string[] =>
    readdirSync(folder).flatMap((name) => (name.endsWith(`-${threadId}.json`) ? readReport(join(folder, name)) : []))
  return { main: loadedBy(0), leaseThread: loadedBy(1) }
}
