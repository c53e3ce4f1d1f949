/** A bundled application runs on every store without the package installed, and reports missing files. */
import { cpSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { temporaryFolder } from '../../support/cli.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { service } from '../../support/servers/services.ts'
import { bundle, DIST, installBeside, makeProject, RECIPES, ROOT, runBundle } from './bundle.ts'

const project = makeProject(temporaryFolder())
const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { readonly version: string }
/** The deployment folder. No parent folder contains the package. */
const home = join(temporaryFolder(), 'a place # of its own')
let redis: RedisServer
let postgres: PostgresServer

const STORES = ['memory', 'sqlite', 'postgres', 'redis'] as const
const urlOf = (store: (typeof STORES)[number]): string =>
  ({ memory: 'memory:', sqlite: `sqlite:${join(home, 'jobs.db')}`, postgres: postgres.url, redis: redis.url })[store]

beforeAll(async () => {
  mkdirSync(home, { recursive: true })
  ;[redis, postgres] = await Promise.all([RedisServer.start({ appendOnly: true }), PostgresServer.start()])
  for (const [name, options] of Object.entries(RECIPES)) {
    const outdir = join(project, name)
    await bundle({ project, outdir, options })
    cpSync(outdir, join(home, name), { recursive: true })
  }
  installBeside(home, ['better-sqlite3', 'piscina'])
})

afterAll(() => Promise.all([redis?.stop(), postgres?.stop()]))

describe.each(['esm', 'cjs'] as const)('a bundle in %s', (format) => {
  const ending = RECIPES[format].outExtension['.js']
  const app = join(home, format, `app${ending}`)
  const all = { JOBS: 'inline,thread,process', HANDLER: `./handler${ending}` }

  it.each(STORES)('runs a job inline, in a thread and in a process, minified, on %s', async (store) => {
    const said = await runBundle(app, { ...all, STORE: urlOf(store) })
    expect(said).toEqual({ outputs: [42, '42 in a thread', '42 in a process'], version })
  })

  it('runs an XState machine, minified', async () => {
    expect(await runBundle(app, { JOBS: 'machine', STORE: 'memory:' })).toEqual({ value: 'finished' })
  })

  it('runs a Python model, with no other Python file', async () => {
    await service('python')
    writeFileSync(join(home, 'model.py'), 'def load(): pass\ndef predict(model, n): return n + 1\n')
    const env = { JOBS: 'python', HANDLER: '../model.py', STORE: 'memory:', PATH: process.env.PATH ?? '' }
    expect(await runBundle(app, env)).toEqual({ outputs: [42], version })
  })

  it('contains no path of the build machine', () => {
    for (const file of readdirSync(join(home, format))) {
      const text = readFileSync(join(home, format, file), 'utf8')
      for (const place of [ROOT, DIST, project, realpathSync(project)]) expect(text.includes(place)).toBe(false)
    }
  })

  it('reports a missing worker file when a thread needs it', async () => {
    const alone = join(home, `${format}-alone`)
    cpSync(join(home, format), alone, { recursive: true })
    const missing = join(alone, `holdfast-worker${ending}`)
    rmSync(missing)
    const run = (env: Readonly<Record<string, string>>) => runBundle(join(alone, `app${ending}`), env)
    const refusal = { code: 'DEPENDENCY_MISSING', dependency: 'holdfast/worker', path: missing, outcome: 'refused' }
    const inline = { JOBS: 'inline' }
    expect(await run({ ...inline, STORE: 'memory:' })).toEqual({ outputs: [42], version })
    for (const jobs of ['thread', 'process']) {
      expect(await run({ ...all, JOBS: jobs, STORE: 'memory:' })).toEqual(refusal)
    }
    for (const store of ['sqlite', 'postgres', 'redis'] as const) {
      expect(await run({ ...inline, STORE: urlOf(store) })).toEqual(refusal)
    }
    for (const store of ['postgres', 'redis'] as const) {
      expect(await run({ JOBS: '', STORE: urlOf(store) })).toEqual({ state: 'queued' })
    }
  })
})

it('runs an inline worker from a single file with the option that its error names', async () => {
  const contents = `import { connect, defineJob, handle } from 'holdfast'
    async function main() {
      const hf = await connect(process.env.STORE, { namespace: 'single-' + process.pid })
      const job = defineJob('single')
      let runs = 0
      const handlers = [handle(job, () => (runs += 1))]
      const { message } = await hf.worker({ handlers }).catch((error) => error)
      await hf.enqueue(job, null)
      await hf.runUntilEmpty({ handlers, maxBlocked: 0 })
      await hf.close()
      console.log(JSON.stringify({ message, runs }))
    }
    main()`
  const outdir = join(home, 'single')
  const options = { ...RECIPES.cjs, entryPoints: [], stdin: { contents, resolveDir: project } }
  await bundle({ project, outdir, options })
  for (const store of ['postgres', 'redis'] as const) {
    const said = await runBundle(join(outdir, 'stdin.cjs'), { STORE: urlOf(store) })
    expect(said).toEqual({ message: expect.stringContaining('maxBlocked: 0'), runs: 1 })
  }
})

it('uses the recipes in docs/operations/installing.md', () => {
  const page = readFileSync(join(ROOT, 'docs/operations/installing.md'), 'utf8')
  const { esm, cjs } = RECIPES
  for (const { banner, format, outExtension } of [esm, cjs]) {
    expect(page).toContain(`banner: { js: ${JSON.stringify(banner.js)} }`)
    expect(page).toContain(`format: '${format}',\n  outExtension: { '.js': '${outExtension['.js']}' },`)
  }
  expect(page).toContain(`define: { 'import.meta.url': '${cjs.define['import.meta.url']}' },`)
})

it('reports a missing handler module', async () => {
  const said = await runBundle(join(home, 'esm', 'app.mjs'), {
    JOBS: 'thread',
    HANDLER: './absent.mjs',
    STORE: 'memory:',
  })
  expect(said).toEqual({ code: 'HANDLER_MODULE_INVALID', path: join(home, 'esm', 'absent.mjs') })
})

it('names the external package that is missing', async () => {
  const bare = temporaryFolder()
  cpSync(join(home, 'esm'), join(bare, 'esm'), { recursive: true })
  const run = (env: Readonly<Record<string, string>>) => runBundle(join(bare, 'esm', 'app.mjs'), env)
  expect(await run({ JOBS: 'inline', STORE: redis.url })).toEqual({ outputs: [42], version })
  expect(await run({ JOBS: 'process', HANDLER: './handler.mjs', STORE: 'memory:' })).toMatchObject({
    outputs: ['42 in a process'],
  })
  const refusal = { code: 'DEPENDENCY_MISSING', outcome: 'refused' }
  expect(await run({ JOBS: 'thread', HANDLER: './handler.mjs', STORE: 'memory:' })).toEqual({
    ...refusal,
    dependency: 'piscina',
  })
  expect(await run({ STORE: 'sqlite:jobs.db' })).toEqual({
    ...refusal,
    dependency: 'better-sqlite3',
    problem: 'it is not installed',
    advice: expect.stringContaining('npm install better-sqlite3@'),
  })
})

it('runs in CommonJS when the bundler leaves import.meta empty', async () => {
  const { format, outExtension } = RECIPES.cjs
  const outdir = join(home, 'plain')
  // The app uses import.meta.url, which makes esbuild warn.
  const logOverride = { 'empty-import-meta': 'silent' } as const
  await bundle({ project, outdir, options: { format, outExtension, logOverride } })
  expect(await runBundle(join(outdir, 'app.cjs'), { STORE: urlOf('sqlite') })).toEqual({ outputs: [42], version })
})
