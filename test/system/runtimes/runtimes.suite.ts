/** Runs the packed package in Jest, Bun and Deno, and lints it. See docs/operations/installing.md. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { temporaryFolder } from '../../support/cli.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { createProject, installTools, nodeBinary, pack, run, succeed, tool, useDriver } from './projects.ts'

const folder = temporaryFolder()
let tarball: string
let redis: RedisServer
let postgres: PostgresServer

beforeAll(async () => {
  ;[tarball, redis, postgres] = await Promise.all([
    pack(),
    RedisServer.start({ appendOnly: true }),
    PostgresServer.start(),
    installTools(),
  ])
})
afterAll(() => Promise.all([redis?.stop(), postgres?.stop()]))

describe('the package', () => {
  it('passes publint', async () => {
    expect(await succeed(tool('publint'), ['--strict', tarball], folder)).not.toMatch(/Warnings|Errors/)
  })

  it('passes attw', async () => {
    // `holdfast/worker` is an entry point for bundlers. No code imports it, so it has no types.
    const output = await succeed(tool('attw'), [tarball, '--exclude-entrypoints', 'worker'], folder)
    expect(output).toContain('No problems found')
  })
})

/** The compiler options that `nest new` generates: Nest 10 came with Jest 29, and Nest 11 comes with Jest 30. */
const SHARED_OPTIONS = { emitDecoratorMetadata: true, experimentalDecorators: true, skipLibCheck: true }
const COMPILER_OPTIONS = {
  29: { ...SHARED_OPTIONS, module: 'commonjs', target: 'ES2021' },
  30: { ...SHARED_OPTIONS, module: 'nodenext', esModuleInterop: true, isolatedModules: true, target: 'ES2023' },
}

describe.each([29, 30] as const)('Jest %i', (version) => {
  let project: string
  beforeAll(async () => {
    const jest = [`jest@${version}`, `@types/jest@${version}`, 'ts-jest', 'typescript@5', '@types/node@22']
    const nest = ['@nestjs/common@11', '@nestjs/core@11', 'reflect-metadata', 'rxjs']
    project = await createProject(`jest-${version}`, tarball, [...jest, ...nest], ['app', 'jest-app'])
    writeFileSync(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions: COMPILER_OPTIONS[version] }))
  })

  it.each([
    [process.version, process.execPath],
    ['22', nodeBinary(22)],
    ['24', nodeBinary(24)],
  ])('passes and exits on Node %s', async (_, node) => {
    useDriver(project, node === process.execPath ? 'built' : 'prebuilt')
    const env = { REDIS_URL: redis.url, POSTGRES_URL: postgres.url }
    const { code, stderr } = await run(node, ['node_modules/jest/bin/jest.js'], project, env)
    expect(code, stderr).toBe(0)
    expect(stderr).not.toMatch(/did not exit|open handle|torn down|Warning/)
    const sameCopy = "import('holdfast').then(({ connect }) => console.log(connect === require('holdfast').connect))"
    expect(await succeed(node, ['-e', sameCopy], project)).toBe('true\n')
  })
})

const HEAP_LIMITS = ['thread heap limit', 'process heap limit']
/** Node is the control. `unsupported` lists the features that the runtime rejects with UNSUPPORTED. */
const RUNTIMES = [
  { name: 'Node', program: nodeBinary(24), args: [], unsupported: [] },
  { name: 'Bun', program: tool('bun'), args: [], unsupported: HEAP_LIMITS },
  { name: 'Deno', program: tool('deno'), args: ['run', '--allow-all'], unsupported: HEAP_LIMITS },
]

describe.each(RUNTIMES)('$name', ({ name, program, args, unsupported }) => {
  let project: string
  beforeAll(async () => {
    project = await createProject('features', tarball, [], ['app'])
    useDriver(project, 'prebuilt')
    console.log(name, (await succeed(program, ['--version'], project)).split('\n')[0])
  })
  const storeUrl = (store: string): string | undefined =>
    ({ memory: 'memory:', sqlite: `sqlite:${join(folder, name)}.db`, postgres: postgres.url, redis: redis.url })[store]

  it.each(['memory', 'sqlite', 'postgres', 'redis'])('runs the main features on %s', async (store) => {
    const stdout = await succeed(program, [...args, 'features.mjs'], project, { STORE: storeUrl(store) })
    const problems = Object.entries(JSON.parse(stdout) as Record<string, string>)
      .filter(([, outcome]) => outcome !== 'ok')
      .map(([feature, outcome]) => (outcome.startsWith('UNSUPPORTED') ? feature : `${feature}: ${outcome}`))
    expect(problems).toEqual(unsupported)
  })

  it.each(['sqlite', 'postgres', 'redis'])('runs the CLI on %s', async (store) => {
    const env = { HOLDFAST_URL: storeUrl(store) }
    const cli = (...words: string[]) =>
      succeed(program, [...args, 'node_modules/holdfast/dist/src/cli/main.js', ...words], project, env)
    await cli('migrate')
    if (store === 'sqlite') expect(await cli('doctor')).toMatch(/openedBy\W+child process/)
    const { id } = JSON.parse(await cli('enqueue', 'double', '21', '--json')) as { readonly id: string }
    await cli('work', 'cli-handlers.mjs', '--until-empty')
    expect(JSON.parse(await cli('job', id, '--json'))).toMatchObject({ state: 'completed', output: 42 })
  })
})

describe('a Bun preload that logs', () => {
  const APP = `import { connect } from 'holdfast'
    const hf = await connect('sqlite:./jobs.db')
    const { id } = await hf.enqueue('mail', 'hello')
    console.log((await hf.get(id)).input, (await hf.health()).store.details.openedBy)
    await hf.close()`
  const PRELOAD = `console.log('tracing started')
    require('node:fs').appendFileSync(__dirname + '/pids', process.pid + '\\n')`

  it.each([
    ['bunfig.toml', 'preload = ["./instrument.cjs"]', {}],
    ['BUN_OPTIONS', '', { BUN_OPTIONS: '--preload=./instrument.cjs' }],
  ])("runs only in the application's process, and SQLite connects: %s", async (name, config, env) => {
    const project = await createProject('features', tarball, [], [])
    useDriver(project, 'prebuilt')
    const cwd = mkdtempSync(join(project, name))
    onTestFinished(() => rmSync(cwd, { recursive: true }))
    for (const [file, text] of Object.entries({ 'app.mjs': APP, 'instrument.cjs': PRELOAD, 'bunfig.toml': config }))
      writeFileSync(join(cwd, file), text)
    expect(await succeed(tool('bun'), ['app.mjs'], cwd, env)).toContain('hello child process')
    expect(new Set(readFileSync(join(cwd, 'pids'), 'utf8').trim().split('\n')).size).toBe(1)
    expect(existsSync(join(cwd, 'jobs.db'))).toBe(true)
  })
})
