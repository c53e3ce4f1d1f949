/** Tests the upgrade of a store whose dead letters are too large to index while the archive is locked. */
import { migrate } from 'holdfast'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { Stage } from '../../../support/stage.ts'
import { postgresSchemaOf } from '../released/store.ts'

const stage = new Stage()
let server: PostgresServer

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
})
afterEach(() => stage.clear())
afterAll(() => server.stop())

it('counts replayed dead letters once migrate() has built the index that connect() left out', async () => {
  const database = await server.createDatabase()
  const url = server.urlOf({ database })
  const query = (text: string) => server.query(text, [], { database })
  await query(postgresSchemaOf('0.9.0'))
  await query(`INSERT INTO holdfast.namespace (name) VALUES ('${stage.namespace}');
    ALTER TABLE holdfast.archive ALTER steps SET STORAGE EXTERNAL;
    INSERT INTO holdfast.archive (seq, created_at, updated_at, run_at, lease_epoch, finished_at, expiry_day, namespace_id,
      priority, attempts, max_attempts, crashes, max_crashes, max_attempts_fixed, cancel_requested, id, queue, state, type,
      payload, steps)
    SELECT -n, 1, 1, 1, 1, 1, 80000, 1, 0, 1, 1, 0, 1, true, false, 'old/' || n, 'old', 'dlq', 'task', 'null',
      json_build_array(entry)
    FROM (VALUES
      (1, json_build_object('number', 1, 'head', '{"key":">a"}', 'value', repeat('x', 34000000))),
      (2, jsonb_build_object('key', '>old/4')::json),
      (3, '{"key":">old/5"}'::json)
    ) AS dead (n, entry);
    INSERT INTO holdfast.counter VALUES (1, 'old', 'dlq', 3)`)

  const withoutMigrations = new URL(url)
  withoutMigrations.searchParams.set('migrate', 'off')
  await expect(stage.client(withoutMigrations.href)).rejects.toMatchObject({ details: { code: 'NOT_MIGRATED' } })
  const hf = await stage.client(url)
  expect(await hf.stats()).not.toHaveProperty('replayed')
  await migrate(url)
  expect(await hf.stats()).toMatchObject({ counts: { dlq: 3 }, replayed: 2 })
})
