/**
 * Installs `examples/nest` from the packed tarball in a temporary folder, then builds, tests and runs it. The test
 * installs Nest's CLI and Jest from the registry, which takes too long for CI.
 */
import { execFile } from 'node:child_process'
import { cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { connect } from 'holdfast'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { certificates } from '../../../scripts/certificates.mjs'
import { startNode } from '../../support/cli.ts'
import { freePort } from '../../support/servers/free-port.ts'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'holdfast-nest-'))
// Removing tens of thousands of installed files can exceed the default timeout of a hook.
afterAll(() => rmSync(folder, { recursive: true, force: true }))
const project = join(folder, 'package/examples/nest')

const inherited = Object.entries(process.env).filter(([name]) => !/^(npm_|NODE_OPTIONS$|HOLDFAST_)/.test(name))
const env = { ...Object.fromEntries(inherited), ...certificates }
const run = (command: string, args: readonly string[], cwd: string) =>
  promisify(execFile)(command, args, { cwd, env, maxBuffer: 2 ** 24 })

beforeAll(async () => {
  const { stdout } = await run('npm', ['pack', '--ignore-scripts', '--silent', '--pack-destination', folder], ROOT)
  const tarball = join(folder, stdout.trim().split('\n').at(-1) ?? '')
  await run('tar', ['-xzf', tarball, 'package/examples/nest'], folder)
  await run('npm', ['install', '--prefer-offline', '--ignore-scripts', '--no-audit', '--no-fund', tarball], project)
  // Compiling the SQLite driver takes minutes, so the test uses the build of the checkout.
  const driver = join(project, 'node_modules/better-sqlite3')
  const built = dirname(createRequire(import.meta.url).resolve('better-sqlite3/package.json'))
  if (!existsSync(join(driver, 'prebuilds'))) cpSync(built, driver, { recursive: true })
  await run('npm', ['run', 'build'], project)
}, 600_000)

it.each([
  ['test', '1 passed'],
  ['test:e2e', '3 passed'],
])('passes `npm run %s` with no flags, and Jest exits by itself', async (script, summary) => {
  const { stderr } = await run('npm', ['run', script], project)
  expect(stderr).toMatch(new RegExp(`Tests: +${summary}`))
  expect(stderr).not.toContain('did not exit')
})

it('reports methods that do not fit their job definition, without `strict`', async () => {
  const lines = [
    `import { defineJob } from 'holdfast'`,
    `import { JobHandler } from 'holdfast/nest'`,
    `const measure = defineJob<string, number>('measure')`,
    `export class Handlers {`,
    `  @JobHandler(measure) async valid(input: string) { return input.length }`,
    `  @JobHandler(measure) wrongInput(input: number) { return input }`,
    `  @JobHandler(measure) narrowInput(input: 'a') { return input.length }`,
    `  @JobHandler(measure) async wrongOutput(input: string) { return input }`,
    `}`,
  ]
  const file = join(project, 'src/mistakes.ts')
  writeFileSync(file, lines.join('\n'))
  onTestFinished(() => rmSync(file))
  const compiling = run('npx', ['--no-install', 'tsc', '--noEmit', '--pretty', 'false'], project)
  const { stdout } = await compiling.catch((error: { stdout: string }) => error)
  expect(stdout.match(/^\S+\(\d+/gm), stdout).toEqual([6, 7, 8].map((line) => `src/mistakes.ts(${line}`))
})

it('processes jobs, and finishes a running job on SIGTERM before its providers are destroyed', async () => {
  const port = await freePort()
  const store = `sqlite:${join(folder, 'jobs.db')}`
  const app = startNode(['dist/main'], { cwd: project, env: { PORT: String(port), HOLDFAST_URL: store } })
  onTestFinished(() => void app.child.kill('SIGKILL'))
  await app.said('Listening on')
  const url = `http://127.0.0.1:${port}`
  expect(await (await fetch(`${url}/reports/primes/1000`)).json()).toEqual({ count: 168 })
  expect(await (await fetch(`${url}/health`)).json()).toMatchObject({ info: { jobs: { status: 'up', workers: 2 } } })

  const body = JSON.stringify({ to: 'ada@example.com' })
  const response = await fetch(`${url}/mail`, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
  const { id } = (await response.json()) as { id: string }
  await app.said('Sending to ada@example.com')
  app.child.kill('SIGTERM')
  // Nest raises the signal again after its shutdown hooks have run.
  expect(await app.ended).toMatchObject({
    signal: 'SIGTERM',
    stderr: '',
    stdout: expect.stringContaining('Closed the connection'),
  })

  const hf = await connect(store)
  onTestFinished(() => hf.close())
  expect(await hf.get(id)).toMatchObject({ state: 'completed' })
  expect(await hf.attempts(id)).toHaveLength(1)
})
