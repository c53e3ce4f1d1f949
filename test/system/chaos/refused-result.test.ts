/** Real stores refuse a large output. The job must fail with the store's message, and its neighbours must run once. */
import Database from 'better-sqlite3'
import { connect, defineJob, handle, retry } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import type { RedisServer } from '../../support/servers/redis-server.ts'
import { silent } from '../../support/silent.ts'
import { storesToRun } from './fixed-stores.ts'
import { CHAOS_STORES, type InspectedStore } from './stores.ts'

const LIMIT = 2 ** 20

async function limitValues({ url, servers: [server] }: InspectedStore): Promise<unknown> {
  if (server instanceof PostgresServer)
    return server.query(
      `ALTER TABLE holdfast.archive ADD CONSTRAINT max_length CHECK (length(output::text) < ${LIMIT})`,
    )
  if (server !== undefined) return (server as RedisServer).command('CONFIG', 'SET', 'proto-max-bulk-len', LIMIT)
  const trigger = `CREATE TRIGGER max_length BEFORE INSERT ON holdfast_archive WHEN length(NEW.output) >= ${LIMIT}
    BEGIN SELECT RAISE(ABORT, 'max_length'); END`
  return new Database(url.slice('sqlite:'.length)).exec(trigger).close()
}

test.each(storesToRun(CHAOS_STORES))('an output that %s refuses fails its job', async (_, open) => {
  const store = await open()
  const hf = await connect(store.url, { logger: silent })
  onTestFinished(() => hf.close().then(() => store.stop()))
  await limitValues(store)
  const render = defineJob<number, string>('render', { retry: retry.none() })
  const sizes = [1, 2, 11 * LIMIT, 3]
  const runs: number[] = []
  const jobs = await hf.enqueueMany(sizes.map((input) => ({ job: render, input })))
  const handler = handle(render, (size) => {
    runs.push(size)
    return 'x'.repeat(size)
  })
  await hf.worker({ handlers: [handler], concurrency: 4 })
  await Promise.allSettled(jobs.map((job) => job.result()))
  expect(runs).toEqual(sizes)
  const lastFailure = { code: 'RESULT_REFUSED', message: expect.stringMatching(/max_length|bulk.len/) }
  expect((await hf.list({ state: 'dlq' })).jobs).toMatchObject([{ id: jobs[2]?.id, lastFailure }])
  expect(await store.miscounts('default')).toEqual([])
})
