/** Restores the stores of earlier releases on test servers and files, and inspects them directly. */
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import Database from 'better-sqlite3'
import { Redis } from 'ioredis'
import { miscounts as postgresMiscounts } from '../../../support/postgres/dump.ts'
import { Dumper } from '../../../support/redis/dump.ts'
import { recount } from '../../../support/redis/recount/recount.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { miscounts as sqliteMiscounts } from '../../../support/sqlite/dump.ts'

export interface ReleasedStore {
  readonly url: string
  /** Returns the inconsistencies that a full recount finds. Redis is recounted by namespace. */
  miscounts(namespaces?: readonly string[]): Promise<readonly string[]>
  /** Returns the changes by the current build that a running process of the release could reject. */
  refusals(): Promise<readonly string[]>
  close(): Promise<void>
}

export const pathOf = (release: string, file: string): string =>
  fileURLToPath(new URL(`../../../released/${release}/${file}`, import.meta.url))

/** Drops the archive partitions that maintenance added, and deletes all rows except the list of migrations. */
const EMPTY_STORE = `DO $$ DECLARE name text; BEGIN
  FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = 'holdfast' AND tablename <> 'migration' LOOP
    EXECUTE format(CASE WHEN name ~ '^archive_(d[0-9]+|undated)$' THEN 'DROP TABLE holdfast.%I'
      ELSE 'TRUNCATE holdfast.%I RESTART IDENTITY' END, name);
  END LOOP;
END $$; RESET ALL`

/** Returns the SQL that creates an empty PostgreSQL store of a release. */
export const postgresSchemaOf = (release: string): string =>
  readFileSync(pathOf(release, 'postgres.sql'), 'utf8') + EMPTY_STORE

interface Migration {
  readonly version: number
  readonly name: string
  readonly breaking: boolean | number
}

/** A release tolerates unknown migrations unless they are marked as breaking. The upgrade guide announces one. */
const breakingAfter = (before: readonly Migration[], now: readonly Migration[]): readonly string[] =>
  now
    .filter(({ version, breaking }) => breaking && !before.some((each) => each.version === version))
    .map(({ name }) => name)
    .filter((name) => name !== 'glossary-names')

/**
 * Finds values that the current build encodes differently from the release. Integers above 32 bits are excluded,
 * because a double reads the same.
 */
const REWRITTEN = `SELECT 'the value ' || json_extract(metadata, '$.name') AS name FROM holdfast_archive
  WHERE type = 'echo' AND state = 'completed' AND output IS NOT payload AND json_extract(metadata, '$.name') <> 'widths'`

async function openSqlite(release: string): Promise<ReleasedStore> {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-released-'))
  const path = join(folder, 'jobs.db')
  copyFileSync(pathOf(release, 'sqlite.file'), path)
  const rows = <Row>(text: string): readonly Row[] => {
    const database = new Database(path)
    try {
      return database.prepare<[], Row>(text).all()
    } finally {
      database.close()
    }
  }
  const migrations = (): readonly Migration[] => rows('SELECT version, name, breaking FROM holdfast_migration')
  const before = migrations()
  return {
    url: `sqlite:${path}`,
    miscounts: async () => sqliteMiscounts(path),
    refusals: async () => [
      ...breakingAfter(before, migrations()),
      ...rows<{ readonly name: string }>(REWRITTEN).map(({ name }) => name),
    ],
    close: async () => rmSync(folder, { recursive: true }),
  }
}

async function openPostgres(release: string): Promise<ReleasedStore> {
  const server = await PostgresServer.start()
  await server.query(readFileSync(pathOf(release, 'postgres.sql'), 'utf8'))
  const migrations = (): Promise<readonly Migration[]> =>
    server.query<Migration>('SELECT version, name, breaking FROM holdfast.migration')
  const before = await migrations()
  return {
    url: server.url,
    miscounts: () => postgresMiscounts(server),
    refusals: async () => breakingAfter(before, await migrations()),
    close: () => server.stop(),
  }
}

/** The recount knows neither the job feed in `workflows` nor the postponed jobs in `crash`. */
const NAMESPACES = ['default', 'other', 'features']

export async function redisMiscounts(
  server: RedisServer,
  namespaces: readonly string[] = NAMESPACES,
): Promise<string[]> {
  const dumper = new Dumper(server.port)
  const found = await Promise.all(namespaces.map(async (name) => recount(await dumper.dump(name), name)))
  dumper.close()
  // The recount does not check named limits, which no job refers to.
  return found.flat().filter((fault) => !/^unknown key hf:\{\w+\}:named_limit/.test(fault))
}

async function openRedis(release: string): Promise<ReleasedStore> {
  const server = await RedisServer.start()
  const client = new Redis(server.port, '127.0.0.1')
  const commands = readFileSync(pathOf(release, 'redis-commands.jsonl'), 'utf8').trim().split('\n')
  await Promise.all(
    commands.map((line) => {
      const [name = '', ...args] = JSON.parse(line) as readonly string[]
      return client.call(name, ...args.map((arg) => Buffer.from(arg, 'latin1')))
    }),
  )
  // A provisional version applies while the namespace has no other.
  const versionOf = async (name: string): Promise<string | null> =>
    (await client.get(`hf:{${name}}:keyspace`)) ?? client.get(`hf:{${name}}:keyspace:provisional`)
  const versions = (): Promise<(string | null)[]> => Promise.all(NAMESPACES.map(versionOf))
  const before = await versions()
  return {
    url: server.url,
    miscounts: (namespaces) => redisMiscounts(server, namespaces),
    refusals: async () => {
      const now = await versions()
      return now.flatMap((version, index) => (version === before[index] ? [] : [`keyspace ${version}`]))
    },
    close: async () => {
      client.disconnect()
      await server.stop()
    },
  }
}

export const STORES = { sqlite: openSqlite, postgres: openPostgres, redis: openRedis } as const
