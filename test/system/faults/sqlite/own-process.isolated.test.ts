/** Tests that the store's process protects the file from the application, and survives what can happen to a process. */
import { execFile } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import Database from 'better-sqlite3'
import { connect, defineJob, type Holdfast, inThread, retry } from 'holdfast'
import { describe, expect, it, onTestFinished } from 'vitest'
import { SqliteBackend } from '#dist/src/backends/sqlite/backend.js'
import { readProcessFile } from '#dist/src/core/programs/process-table.js'
import { Child } from '../../../support/child.ts'
import { gate, rejection, retryUntil } from '../../../support/event.ts'
import { buildPreload } from '../../../support/preload.ts'
import { areGone, childrenOf, signalChild } from '../../../support/process-tree.ts'
import { silent } from '../../../support/silent.ts'
import { freshPath, job, quiet } from '../../../support/sqlite/support.ts'

const COPIES = ['a second better-sqlite3', ...(process.getBuiltinModule('node:sqlite') ? ['node:sqlite'] : [])]

/** The system loads a copy of the addon's file as another library. */
function driverOf(copy: string, path: string): string {
  if (copy === 'node:sqlite') return copy
  new Database(':memory:').close()
  const addon = Object.keys(createRequire(import.meta.url).cache).find((file) => /sqlite3.*\.node$/.test(file))
  copyFileSync(String(addon), `${path}.node`)
  return `${path}.node`
}

function start(scene: string, path: string, driver = 'same', env = {}): Child {
  const app = new Child('sqlite-app.mjs', [scene, path, driver], { HOLDFAST_LOG: 'silent', ...env })
  onTestFinished(() => app.kill())
  return app
}

const said = async (app: Child, word: string): Promise<unknown> => JSON.parse((await app.line(word)).slice(word.length))

async function client(path: string): Promise<Holdfast> {
  const hf = await connect(`sqlite:${path}`, { logger: silent })
  onTestFinished(() => hf.close())
  return hf
}

function select(path: string, query: string): unknown {
  const database = new Database(path)
  try {
    return database.prepare(query).pluck().get()
  } finally {
    database.close()
  }
}

const storeProcessOf = (parent: number): Promise<number> =>
  retryUntil(
    async () => (await childrenOf(parent)).find((pid) => readProcessFile(pid, 'cmdline').includes('sqlite-process')),
    "the store's process runs",
  )

/** Also waits until the store's process has noticed. */
async function crash(app: Child): Promise<void> {
  const store = await storeProcessOf(app.pid)
  await app.kill()
  await retryUntil(() => areGone([store]), "the store's process has ended")
}

// Guarantees: S8.
describe('an application that uses the file itself', () => {
  it.each(COPIES)('keeps every order and job that it commits through %s beside a worker', async (copy) => {
    const path = freshPath()
    const app = start('orders', path, driverOf(copy, path))
    await app.line('done')
    await crash(app)
    expect(select(path, 'PRAGMA integrity_check')).toBe('ok')
    expect(select(path, 'SELECT count(*) FROM orders')).toBe(200)
    expect(select(path, "SELECT count(*) FROM holdfast_archive WHERE state = 'completed'")).toBe(200)
  })

  it.each([...COPIES.map((copy) => ['close', copy]), ['copy', 'fs']] as [string, string][])(
    'loses no accepted job in a crash after a %s with %s',
    async (scene, copy) => {
      const path = freshPath()
      const app = start(scene, path, driverOf(copy, path))
      await app.line('used')
      // If the store had lost its lock, this connection would delete the WAL when it closes.
      expect(select(path, 'SELECT count(*) FROM holdfast_job')).toBe(0)
      app.send('go')
      const id = await said(app, 'accepted')
      await crash(app)
      expect(select(path, 'SELECT id FROM holdfast_job')).toBe(id)
    },
  )
})

describe("the store's process", () => {
  it.each(['enqueue', 'exit'])('has closed the file when a program ends without close(): %s', async (scene) => {
    const path = freshPath()
    const app = start(scene, path)
    await app.exited
    expect(existsSync(`${path}-wal`)).toBe(false)
    expect(select(path, 'SELECT id FROM holdfast_job')).toBe(await said(app, 'accepted'))
  })

  it('commits nothing after the application has died', async () => {
    const path = freshPath()
    const rival = new Database(path).exec('PRAGMA journal_mode = WAL; BEGIN IMMEDIATE')
    onTestFinished(() => void rival.close())
    const app = start('enqueue', path)
    const store = await storeProcessOf(app.pid)
    await retryUntil(() => readProcessFile(store, 'maps').includes(`${path}-shm`), 'the store has opened the file')
    await app.kill()
    rival.exec('ROLLBACK')
    await retryUntil(() => areGone([store]), "the store's process has ended")
    expect(rival.prepare('SELECT name FROM sqlite_schema').all()).toEqual([])
  })

  it('ignores the signals that stop a service', async () => {
    const hf = await client(freshPath())
    const store = await storeProcessOf(process.pid)
    for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) await signalChild(process.pid, store, signal)
    expect((await hf.health()).store).toMatchObject({ ok: true, details: { openedBy: 'child process' } })
    expect(await storeProcessOf(process.pid)).toBe(store)
  })

  it('is replaced after a kill, and then still reports the commits of other connections', async () => {
    const path = freshPath()
    const backend = await SqliteBackend.open({ ...quiet, path, busyDeadlineMs: 60_000 })
    onTestFinished(() => backend.close())
    const store = await storeProcessOf(process.pid)
    const changed = gate()
    backend.subscribe(['mail'], () => changed.open())
    await backend.call('store.health', {})
    const rival = new Database(path).exec('BEGIN IMMEDIATE')
    onTestFinished(() => void rival.close())
    const bytesRead = (): number => Number(/rchar: (\d+)/.exec(readProcessFile(store, 'io'))?.[1])
    const before = bytesRead()
    const payload = 'x'.repeat(1_000_000)
    const failure = rejection(backend.call('job.enqueue', { jobs: [job('1', { payload })] }))
    await retryUntil(() => bytesRead() > before + payload.length, 'the process has received the call')
    await signalChild(process.pid, store, 'SIGKILL')
    expect(await failure).toMatchObject({
      code: 'STORE_UNAVAILABLE',
      message: expect.stringContaining('was killed by SIGKILL'),
      details: { path, outcome: 'unknown' },
    })
    expect((await backend.call('job.get', { ids: ['mail/1'] })).jobs).toEqual([null])
    rival.exec('CREATE TABLE own (id); COMMIT')
    await changed.passed
  })

  it('is replaced while the event loop is blocked, so the worker keeps its lease', async () => {
    const path = freshPath()
    const app = start('blocked', path)
    await app.line('blocked')
    const store = await storeProcessOf(app.pid)
    await signalChild(app.pid, store, 'SIGKILL')
    await retryUntil(() => areGone([store]), "the store's process has ended")
    const expiry = (): number => Number(select(path, 'SELECT lease_expires_at FROM holdfast_job'))
    const before = expiry()
    await retryUntil(() => expiry() > before, 'the lease is renewed')
    writeFileSync(`${path}.release`, '')
    expect(await said(app, 'attempts')).toBe(1)
  })

  it.each(['cancel', 'exit', 'heap'])(
    'leaves no zombie when the handler thread of its client ends: %s',
    async (end) => {
      const path = freshPath()
      const hf = await connect('memory:', { logger: silent })
      onTestFinished(() => hf.close())
      const task = defineJob('task', { retry: retry.none(), maxCrashes: 1 })
      const module = new URL('../../../support/handlers/own-sqlite-client.mjs', import.meta.url)
      await hf.worker({ handlers: [inThread(task, module, { maxHeapMb: 64 })], concurrency: 1, killGrace: 0 })
      const { id } = await hf.enqueue(task, { path, end })
      await retryUntil(async () => (await hf.get(id))?.progress === 'connected', 'the handler has connected')
      const store = await storeProcessOf(process.pid)
      if (end === 'cancel') await hf.cancel(id)
      else {
        const other = await connect(`sqlite:${path}`, { logger: silent })
        await other.enqueue(task, null)
        await other.close()
      }
      await retryUntil(() => !existsSync(`/proc/${store}`), "the store's process is gone")
      expect(select(path, "SELECT count(*) FROM holdfast_job WHERE type = 'note'")).toBe(1)
    },
  )
})

describe('a disturbed start', () => {
  const startWith = async (forks: string): Promise<Child> => {
    const LD_PRELOAD = await buildPreload(new URL('../../../support/sqlite/forks.c', import.meta.url))
    return start('health', freshPath(), 'same', { LD_PRELOAD, HOLDFAST_FORKS: forks })
  }

  it.each([
    ['a signal ends the first processes', 'ss'],
    ['the system refuses the first processes', 'rrr'],
  ])('connects through a child process if %s', async (_, forks) => {
    expect(await said(await startWith(forks), 'openedBy')).toBe('child process')
  })

  it('connects if a library prints in every process', async () => {
    const LD_PRELOAD = await buildPreload(new URL('../../../support/sqlite/banner.c', import.meta.url))
    expect(await said(start('health', freshPath(), 'same', { LD_PRELOAD }), 'openedBy')).toBe('child process')
  })

  it("connects through a child process after an upgrade has replaced Node's executable", async () => {
    const path = freshPath()
    const folder = `${path}.bin`
    mkdirSync(folder)
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const node = join(folder, 'node')
    copyFileSync(process.execPath, node)
    const upgrade = `const { rmSync, symlinkSync } = require('node:fs')
      rmSync(process.execPath)
      symlinkSync(${JSON.stringify(process.execPath)}, process.execPath)`
    writeFileSync(join(folder, 'upgrade.cjs'), upgrade)
    const app = fileURLToPath(new URL('../../../support/children/sqlite-app.mjs', import.meta.url))
    const { stdout } = await promisify(execFile)(node, ['-r', join(folder, 'upgrade.cjs'), app, 'health', path, 'same'])
    expect(stdout).toBe('openedBy "child process"\n')
  })

  it('fails instead of opening the file in a thread if the system keeps refusing', async () => {
    expect(await said(await startWith('R'), 'failed')).toMatchObject({
      code: 'STORE_UNAVAILABLE',
      message: expect.stringMatching(/could not be started.*EAGAIN/),
      details: { outcome: 'notDone' },
    })
  })
})

describe("under Node's permission model", () => {
  const permission = process.allowedNodeEnvironmentFlags.has('--permission') ? 'permission' : 'experimental-permission'
  const flags = `--${permission} --allow-fs-read=* --allow-fs-write=* --allow-worker --allow-addons`
  const DONE = { enqueueTx: 'done', publishTx: 'done', step: 'done', asyncStep: 'done', calledSteps: 2 }

  it.each(COPIES)('refuses %s in every call if no child process may start', async (copy) => {
    const path = freshPath()
    const app = start('handles', path, driverOf(copy, path), { NODE_OPTIONS: flags })
    const refused = expect.stringContaining('second copy of SQLite')
    const outcomes = { enqueueTx: refused, publishTx: refused, step: refused, asyncStep: refused, calledSteps: 0 }
    expect([await said(app, 'openedBy'), await said(app, 'outcomes')]).toEqual(['thread', outcomes])
    expect(select(path, "SELECT count(*) FROM holdfast_job WHERE type = 'confirm'")).toBe(0)
  })

  it("accepts the store's own copy if no child process may start", async () => {
    const app = start('handles', freshPath(), 'same', { NODE_OPTIONS: flags })
    expect([await said(app, 'openedBy'), await said(app, 'outcomes')]).toEqual(['thread', DONE])
  })

  it.each(COPIES)('accepts %s with --allow-child-process', async (copy) => {
    const path = freshPath()
    const app = start('handles', path, driverOf(copy, path), { NODE_OPTIONS: `${flags} --allow-child-process` })
    expect([await said(app, 'openedBy'), await said(app, 'outcomes')]).toEqual(['child process', DONE])
  })
})
