/** Tests opening a file: its settings, the errors for unusable paths, and migrations. */
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import Database from 'better-sqlite3'
import { expect, test } from 'vitest'
import { migrationOf } from '#dist/src/backends/sql/migration.js'
import { SqliteBackend } from '#dist/src/backends/sqlite/backend.js'
import { migrate, readSchemaFiles } from '#dist/src/backends/sqlite/migrate.js'
import { HoldfastError } from '#dist/src/core/errors.js'
import { claim, freshPath, job, openStore, quiet } from '../../../support/sqlite/support.ts'

// Guarantees: S7.

const open = (path: string, more: { readonly?: boolean; create?: boolean } = {}): Promise<SqliteBackend> =>
  SqliteBackend.open({ ...quiet, path, ...more })

async function errorOf(work: Promise<unknown>): Promise<HoldfastError> {
  const error: unknown = await work.then(
    () => null,
    (thrown: unknown) => thrown,
  )
  expect(error).toBeInstanceOf(HoldfastError)
  return error as HoldfastError
}

/** Expects a typed error that names the path, and an unchanged folder. */
async function expectRefused(path: string, code: string, more: Parameters<typeof open>[1] = {}): Promise<void> {
  const folder = dirname(path)
  const list = (): unknown => (existsSync(folder) && statSync(folder).isDirectory() ? readdirSync(folder) : null)
  const before = list()
  const error = await errorOf(open(path, more))
  expect(error.code).toBe(code)
  expect(error.message).toContain(path)
  expect(error.details).toMatchObject({ path, outcome: 'refused' })
  expect(list()).toEqual(before)
}

test('creates a file with mode 0600 and the durability settings', async () => {
  const path = freshPath()
  const backend = await open(path)
  expect(statSync(path).mode & 0o777).toBe(0o600)
  await backend.close()
  const store = openStore({ path })
  const pragma = (name: string): unknown => store.connection.database.pragma(name, { simple: true })
  const names = ['journal_mode', 'synchronous', 'fullfsync', 'temp_store', 'trusted_schema', 'auto_vacuum']
  expect(names.map(pragma)).toEqual(['wal', 2, 1, 2, 0, 2])
  store.close()
})

test('rejects a path that is a folder', async () => {
  const path = freshPath()
  mkdirSync(path)
  await expectRefused(path, 'STORE_UNAVAILABLE')
})

test('rejects a path in a missing folder', () =>
  expectRefused(join(freshPath(), 'none', 'jobs.db'), 'STORE_UNAVAILABLE'))

test('rejects a path whose parent is a file', async () => {
  const path = freshPath()
  writeFileSync(path, 'text')
  await expectRefused(join(path, 'jobs.db'), 'STORE_UNAVAILABLE')
})

test('rejects a file that is not a database, and leaves it unchanged', async () => {
  const path = freshPath()
  writeFileSync(path, 'this is a diary and not a database at all')
  await expectRefused(path, 'STORE_CORRUPT')
  expect(readFileSync(path, 'utf8')).toBe('this is a diary and not a database at all')
})

test('rejects a corrupt database', async () => {
  const path = freshPath()
  writeFileSync(path, Buffer.concat([Buffer.from('SQLite format 3\0'), Buffer.alloc(8_192, 7)]))
  await expectRefused(path, 'STORE_CORRUPT')
})

test.each([0o444, 0o000])('rejects a file with mode %o', async (mode) => {
  const path = freshPath()
  openStore({ path }).close()
  chmodSync(path, mode)
  await expectRefused(path, 'STORE_READONLY')
})

test('rejects a folder without write permission', async () => {
  const path = freshPath()
  chmodSync(dirname(path), 0o555)
  await expectRefused(path, 'STORE_READONLY')
  chmodSync(dirname(path), 0o755)
})

test('does not create a missing file with create: false or readonly: true', async () => {
  await expectRefused(freshPath(), 'STORE_UNAVAILABLE', { create: false })
  await expectRefused(freshPath(), 'STORE_UNAVAILABLE', { readonly: true })
})

test('allows reads and rejects writes on a read-only store', async () => {
  const path = freshPath()
  const writer = await open(path)
  await writer.call('job.enqueue', { jobs: [job('1')] })
  const reader = await open(path, { readonly: true })
  expect((await reader.call('job.get', { ids: ['mail/1'] })).jobs[0]?.state).toBe('queued')
  expect((await errorOf(reader.call('job.enqueue', { jobs: [job('2')] }))).code).toBe('STORE_READONLY')
  await Promise.all([reader.close(), writer.close()])
})

test('applies migrations once, and rejects a changed checksum or a later breaking migration', async () => {
  const path = freshPath()
  openStore({ path }).close()
  const database = new Database(path)
  const ledger = database.prepare('SELECT version, checksum FROM holdfast_migration')
  expect(ledger.all()).toEqual(readSchemaFiles().migrations.map(({ version, checksum }) => ({ version, checksum })))

  const add = database.prepare('INSERT INTO holdfast_migration VALUES (?, ?, ?, ?, 0)')
  add.run(9_001, 'later', 'x', 0)
  await (await open(path)).close()
  add.run(9_002, 'later-breaking', 'x', 1)
  expect(await errorOf(open(path))).toMatchObject({ code: 'STORE_SCHEMA_TOO_NEW', details: { version: 9_002 } })

  database.exec('DELETE FROM holdfast_migration WHERE version > 9000')
  database.exec("UPDATE holdfast_migration SET checksum = 'other' WHERE version = 1")
  expect(await errorOf(open(path))).toMatchObject({ code: 'STORE_CORRUPT', details: { version: 1 } })
  database.close()
})

test('rolls back a failed migration completely', () => {
  const store = openStore()
  const { database } = store.connection
  const broken = migrationOf(9_999, 'broken', 'CREATE TABLE half (a); CREATE TABLE holdfast_job (b);')
  const target = { database, path: ':memory:', isReadonly: false, nowMs: 0 }
  const files = readSchemaFiles()
  const write = (run: () => void): void => store.connection.write(run)
  expect(() => migrate({ ...target, write }, { ...files, migrations: [...files.migrations, broken] })).toThrow(
    /already exists/,
  )
  expect(database.prepare("SELECT name FROM sqlite_schema WHERE name = 'half'").all()).toEqual([])
  store.close()
})

test("preserves the application's own tables in the file", () => {
  const path = freshPath()
  const database = new Database(path)
  database.exec("CREATE TABLE orders (id); INSERT INTO orders VALUES ('o1')")
  const store = openStore({ path })
  store.call('job.enqueue', { jobs: [job('1')] })
  expect(database.prepare('SELECT * FROM orders').all()).toEqual([{ id: 'o1' }])
  database.close()
  store.close()
})

test('creates one store when ten backends open a new file at once', async () => {
  const path = freshPath()
  const backends = await Promise.all(Array.from({ length: 10 }, () => open(path)))
  await Promise.all(backends.map((backend, index) => backend.call('job.enqueue', { jobs: [job(String(index))] })))
  const { claimResults } =
    (await backends[0]?.call('job.ackAndClaim', { acks: [], claims: [claim()], resend: false })) ?? {}
  expect(claimResults?.[0]?.jobs).toHaveLength(10)
  await Promise.all(backends.map((backend) => backend.close()))
})
