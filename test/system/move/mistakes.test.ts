/** An operator's mistakes with `holdfast move`: a wrong source, an unfit target, and Ctrl-C. */
import { randomBytes, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { defineJob, handle, migrate, PermanentError } from 'holdfast'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { findProblems } from '#dist/src/cli/move/checks.js'
import { moveStore } from '#dist/src/cli/move/move.js'
import { withStore } from '#dist/src/cli/move/store.js'
import { runInProcess, startCli, temporaryFolder } from '../../support/cli.ts'
import { moveWith } from '../../support/move/interrupt.mjs'
import { requirePosix } from '../../support/platform.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { offerJob, withClient } from './clients.ts'

const folder = temporaryFolder()
const newPath = () => join(folder, `${randomUUID()}.db`)

let postgres: PostgresServer
let redis: RedisServer
beforeAll(async () => {
  ;[postgres, redis] = await Promise.all([PostgresServer.start(), RedisServer.start()])
})
afterAll(() => Promise.all([postgres.stop(), redis.stop()]))

const inSchema = (schema: string) => `${postgres.url}?schema=${schema}`
const schemasNamed = (name: string) => postgres.query('SELECT FROM pg_namespace WHERE nspname = $1', [name])

/** Returns everything that the command printed, after its exit code. */
async function move(from: string, to: string, ...flags: string[]): Promise<string> {
  const { code, stdout, stderr } = await runInProcess(['move', ...flags], { HOLDFAST_URL: from, HOLDFAST_MOVE_TO: to })
  return `exit ${code}: ${stdout}${stderr}`.replaceAll('\n', ' ')
}

async function newSource(jobs = 1, bytes = 1): Promise<string> {
  const url = `sqlite:${newPath()}`
  const requests = Array.from({ length: jobs }, () => ({ job: 'plain', input: randomBytes(bytes) }))
  await withClient(url, (hf) => hf.enqueueMany(requests))
  return url
}

async function limitMemory(bytes: number): Promise<void> {
  await redis.command('CONFIG', 'SET', 'maxmemory', String(bytes))
  onTestFinished(async () => void (await redis.command('CONFIG', 'SET', 'maxmemory', '0')))
}

test('refuses a mistyped path, schema, Redis database or namespace', async () => {
  const [path, to] = [newPath(), `sqlite:${newPath()}`]
  expect(await move(`sqlite:${path}`, to)).toMatch(/exit 2.*no Holdfast store/)
  expect(await move(inSchema('typo'), to)).toMatch(/exit 2.*no Holdfast store at .*schema=typo/)
  expect(await move(inSchema('typo'), to, '--reopen')).toMatch(/exit 2.*no Holdfast store/)
  expect([existsSync(path), await schemasNamed('typo')]).toEqual([false, []])
  expect(await move(`${redis.url}/1`, to)).toMatch(/exit 1.*is empty/)
  expect(await move(await newSource(), to, '--namespace', 'typo')).toMatch(/exit 1.*'typo' of .* is empty/)
})

test('moves every name and text that can contain NUL to PostgreSQL', async () => {
  const [from, to, text] = [`sqlite:${newPath()}`, inSchema('nul'), 'a\0b']
  const job = defineJob<string>('odd')
  const handlers = [
    handle(job, async (input, ctx) => {
      ctx.log.info(text, { [text]: text })
      await ctx.step(text, () => Promise.all([ctx.progress(text), ctx.emit(text)]))
      if (input === 'fail') throw new PermanentError(text, { code: text })
      return ctx.waitFor(`${text}!`, { timeout: '1h' })
    }),
  ]
  const ids = await withClient(from, async (hf) => {
    const options = { metadata: { [text]: text } }
    const jobs = await Promise.all(['fail', text].map((input) => hf.enqueue(job, input, options)))
    await hf.runUntilEmpty({ handlers })
    for (const { id } of jobs) await hf.signal(id, text, text)
    await hf.schedule('nightly', job, text, { every: '1d', ...options })
    await hf.stream('log').publish('line', text)
    return jobs.map(({ id }) => id)
  })
  expect(await move(from, to)).toMatch(/^exit 0/)
  await withClient(to, async (hf) => {
    for (const id of ids) expect((await hf.explain(id))?.steps?.unawaited).toMatchObject([{ name: text }])
    expect(await hf.signal(ids[1] ?? '', `${text}!`)).toBe('delivered')
  })
})

test('a dry run creates no file, table or mark, and predicts the result', async () => {
  const [from, path] = [await newSource(), newPath()]
  for (const to of [`sqlite:${path}`, `${redis.url}/2`])
    expect((await moveStore({ from, to, isDryRun: true })).problems).toEqual([])
  const predicted = await moveStore({ from, to: inSchema('dry'), isDryRun: true })
  expect([existsSync(path), await schemasNamed('dry')]).toEqual([false, []])
  for (const url of [from, `${redis.url}/2`]) expect(await withStore(url, {}, async ({ mark }) => mark)).toBeNull()
  expect(await moveStore({ from, to: inSchema('dry') })).toEqual({ ...predicted, outcome: 'moved' })
})

test('a dry run finds a missing folder, missing privileges and pending migrations', async () => {
  const from = await newSource()
  expect(await move(from, `sqlite:${newPath()}/jobs.db`, '--dry-run')).toMatch(/exit 1.*is missing/)
  await postgres.query("CREATE ROLE app LOGIN PASSWORD 'secret'")
  const to = Object.assign(new URL(inSchema('owned')), { username: 'app', password: 'secret' }).href
  expect(await move(from, to, '--dry-run')).toMatch(/exit 2.*may not create tables/)
  await migrate(inSchema('owned'), { role: 'app' })
  expect(await move(from, to, '--dry-run')).toMatch(/would be refused.*owns the tables/)
  await postgres.query('DELETE FROM owned.migration WHERE version = (SELECT max(version) FROM owned.migration)')
  expect(await move(inSchema('owned'), from, '--dry-run')).toMatch(/exit 2.*does not migrate/)
})

test('moves durable jobs into a Redis without persistence only on request', async () => {
  const [from, to] = [await newSource(), `${redis.url}/3`]
  expect(await move(from, to)).toMatch(/exit 1.*can lose jobs/)
  expect(await withClient(from, offerJob)).not.toBeNull()
  expect(await move(from, to, '--allow-non-durable')).toMatch('exit 0')
  expect(await move(to, `${redis.url}/4`)).toMatch('exit 0')
})

test('refuses a Redis that is too small before it closes the source', async () => {
  const [from, to] = [await newSource(8, 1_000_000), `${redis.url}/5?durability=always`]
  await limitMemory(7_000_000)
  expect(await move(from, to, '--dry-run')).toMatch(/would be refused.*raise its maxmemory/)
  expect(await move(from, to)).toMatch(/exit 1.*raise its maxmemory/)
  await limitMemory(1)
  expect(await move(from, to)).toMatch(/exit 1.*room for 0 B/)
  expect(await withClient(from, offerJob)).not.toBeNull()
})

test('deletes the partial copy from a target that fills up', async () => {
  const urls = { from: await newSource(1_001), to: `${redis.url}/6` }
  const run = moveWith(urls, async ({ name }, perform) => {
    const result = await perform()
    if (name === 'import') await limitMemory(1)
    return result
  })
  await expect(run).rejects.toMatchObject({ code: 'STORE_FULL', message: expect.stringContaining('does not fit') })
  await limitMemory(0)
  expect(await withClient(urls.to, (hf) => hf.stats())).toMatchObject({ total: 0 })
  expect(await moveStore(urls)).toMatchObject({ records: { job: { count: 1_001 } } })
})

test.each([3_600_000, -3_600_000])('refuses a target whose clock differs by %i ms', async (skewMs) => {
  const now = async () => Date.now() + skewMs
  const problems = await withStore(await newSource(), {}, (source) =>
    findProblems(source, { label: 'target', capabilities: source.capabilities, now }, {}),
  )
  expect(problems).toEqual([expect.stringContaining('clocks')])
})

test('reports each stage, and no kind without records', async () => {
  const shown = new Set<string>()
  const urls = { from: await newSource(), to: `sqlite:${newPath()}` }
  await moveStore({ ...urls, onProgress: ({ stage, kind }) => shown.add(`${stage} ${kind}`) })
  expect([...shown]).toEqual(['closing job', 'copying job', 'comparing job'])
})

test('Ctrl-C says how to finish or cancel the move', async () => {
  requirePosix('signals')
  const unresponsive = createServer((socket) => socket.on('error', () => {}).resume()).listen(0, '127.0.0.1')
  onTestFinished(() => void unresponsive.close())
  await once(unresponsive, 'listening')
  const to = `redis://127.0.0.1:${(unresponsive.address() as AddressInfo).port}`
  const { child, ended } = startCli(['move', '--url', await newSource(), '--to', to])
  unresponsive.once('connection', () => child.kill('SIGINT'))
  expect(await ended).toMatchObject({ code: 130, stderr: expect.stringContaining('add --reopen') })
})
