/** `holdfast migrate` creates the schema, or only prints the SQL, on each backend. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { connect, migrate } from 'holdfast'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import * as postgres from '#dist/src/backends/postgres/migrate.js'
import { titleOf } from '#dist/src/backends/sql/migration.js'
import * as sqlite from '#dist/src/backends/sqlite/migrate.js'
import { runInProcess } from '../../support/cli.ts'
import { codeOf } from '../../support/event.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'

const folder = mkdtempSync(join(tmpdir(), 'holdfast-migrate-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** The migrations that this release applies to a new store, in order. */
const migrationsOf = (dialect: string): readonly string[] =>
  (dialect === 'sqlite' ? sqlite : postgres).readSchemaFiles().migrations.map(titleOf)
const versionOf = (dialect: string): number => Number(migrationsOf(dialect).at(-1)?.slice(0, 4))

const run = (url: string, ...flags: string[]) => runInProcess(['migrate', ...flags], { HOLDFAST_URL: url })
const json = async (url: string, ...flags: string[]): Promise<unknown> =>
  JSON.parse((await run(url, '--json', ...flags)).stdout)

describe('a SQLite store', () => {
  const path = join(folder, 'jobs.db')
  const url = `sqlite:${path}`

  it('is not created by --dry-run, whose SQL produces the same schema when run manually', async () => {
    const { stdout, code } = await run(url, '--dry-run')
    expect(code).toBe(0)
    expect(existsSync(path)).toBe(false)
    const byHand = new Database(path)
    byHand.exec(stdout)
    byHand.close()
    expect(await json(url, '--dry-run')).toMatchObject({
      store: 'sqlite',
      schemaVersion: versionOf('sqlite'),
      migrations: [],
      sql: '',
    })
    expect((await run(url, '--dry-run')).stdout).toBe('-- the sqlite store has no migrations to run\n')
    const store = await connect(url)
    expect((await store.health()).store.details).toMatchObject({ schemaVersion: versionOf('sqlite') })
    await store.close()
  })

  it('is created without --dry-run', async () => {
    const other = `sqlite:${join(folder, 'other.db')}`
    expect((await run(other)).stdout).toBe(`the sqlite store is at schema version ${versionOf('sqlite')}\n`)
    expect(await json(other)).toEqual({
      url: other,
      store: 'sqlite',
      schemaVersion: versionOf('sqlite'),
      migrations: [],
    })
  })

  it('rejects --role', async () => {
    for (const flags of [
      ['--role', 'app'],
      ['--role', 'app', '--dry-run'],
    ]) {
      const { code, stderr } = await run(url, ...flags)
      expect([code, stderr]).toEqual([2, 'holdfast: role: only a PostgreSQL store has roles (INVALID_ARGUMENT)\n'])
    }
  })
})

it('a store without a schema has no migrations to run', async () => {
  expect((await run('memory:', '--dry-run')).stdout).toBe('-- the memory store has no migrations to run\n')
  expect((await run('memory:')).stdout).toBe('the memory store has no schema\n')
})

describe('a PostgreSQL store', () => {
  let server: PostgresServer
  beforeAll(async () => {
    server = await PostgresServer.start({ password: 's3cr3t' })
    await server.query("CREATE ROLE app LOGIN PASSWORD 'app'; CREATE ROLE poor LOGIN PASSWORD 'poor'")
  })
  afterAll(() => server.stop())

  it('is not changed by --dry-run, whose SQL includes grants and produces the same schema when run manually', async () => {
    const url = server.urlOf({ database: await server.createDatabase() })
    const { stdout, stderr, code } = await run(url, '--dry-run', '--role', 'app')
    expect([code, stderr]).toEqual([0, ''])
    expect(stdout).toMatch(/^BEGIN;\n[\s\S]*CREATE SCHEMA "holdfast";[\s\S]*TO "app";[\s\S]*\nCOMMIT;\n$/)
    expect(await json(url, '--dry-run')).toMatchObject({ schemaVersion: 0, migrations: migrationsOf('postgres') })
    const database = new URL(url).pathname.slice(1)
    await server.query(stdout, [], { database })
    expect(await json(url)).toMatchObject({ store: 'postgres', schemaVersion: versionOf('postgres'), migrations: [] })
    expect((await run(url, '--dry-run')).stdout).toMatch(/^-- A role that only runs jobs/)
  })

  it('is migrated by the owner for another role, which needs no further grants', async () => {
    const database = await server.createDatabase()
    const url = server.urlOf({ database })
    const applied = await run(url, '--role', 'app')
    expect(applied.stdout).toBe(
      `the postgres store is at schema version ${versionOf('postgres')}; applied ${migrationsOf('postgres').join(', ')}\n`,
    )
    expect(applied.stdout + applied.stderr).not.toContain('s3cr3t')
    expect(await json(server.urlOf({ database, user: 'app', password: 'app' }))).toMatchObject({ migrations: [] })
  })

  it('reports in one line that the role may not migrate, and changes nothing', async () => {
    const url = server.urlOf({ database: await server.createDatabase(), user: 'poor', password: 'poor' })
    const { code, stdout, stderr } = await run(url)
    expect([code, stdout]).toEqual([2, ''])
    expect(stderr).toMatch(/^holdfast: .*version 0, this release needs \d+, .*'holdfast migrate'.*\n$/)
    expect(stderr).toContain(`needs ${versionOf('postgres')},`)
    expect((await run(`${url}?migrate=off`, '--dry-run')).code).toBe(0)
  })
})

it('migrate() rejects invalid arguments', async () => {
  expect(await codeOf(migrate('sqlite::memory:', { dry: true } as never))).toBe('INVALID_ARGUMENT')
  expect(await codeOf(migrate('sqlite::memory:', { dryRun: 'yes' } as never))).toBe('INVALID_ARGUMENT')
  expect(await codeOf(migrate('sqlite::memory:', { role: '' }))).toBe('INVALID_ARGUMENT')
  expect(await codeOf(migrate({} as never))).toBe('INVALID_ARGUMENT')
  expect(await codeOf(migrate('nope:'))).toBe('INVALID_URL')
  expect(await migrate('sqlite::memory:', { dryRun: true })).toMatchObject({ store: 'sqlite', schemaVersion: 0 })
})

it('migrate() rejects with STORE_UNAVAILABLE if the store fails after it has opened', async () => {
  const call = vi.spyOn(MemoryBackend.prototype, 'call').mockRejectedValue(new Error('disconnected'))
  onTestFinished(() => call.mockRestore())
  expect(await codeOf(migrate('memory:'))).toBe('STORE_UNAVAILABLE')
})
