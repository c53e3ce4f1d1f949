/** Runs the PostgreSQL backend of release 0.7.0, which leases a large claim with one row, next to the current build. */
import { join } from 'node:path'
import { connect, defineJob, handle } from 'holdfast'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { ServerClock } from '../../support/clock/server-clock.ts'
import { eventually } from '../../support/event.ts'
import { miscounts } from '../../support/postgres/dump.ts'
import { at, idsOf } from '../../support/postgres/fresh-store.ts'
import { makeTables, openBackend } from '../../support/postgres/support.ts'
import { claim, complete, definition, progress, sendAck } from '../../support/protocol.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { silent } from '../../support/silent.ts'
import { storeOptions } from '../../support/store-options.ts'

const JOBS = 40
const LEASE_MS = 600_000
const ALLOW_BATCHES = `CREATE OR REPLACE FUNCTION holdfast.batch_lease_is_allowed(in_ns integer, in_queues text[], jobs bigint)
  RETURNS boolean LANGUAGE sql AS 'SELECT true'`

export function describeBatchLeases(previousDist: () => string): void {
  describe('a large claim on postgres', () => {
    let clock: ServerClock
    let server: PostgresServer
    beforeAll(async () => {
      clock = await ServerClock.make()
      server = await PostgresServer.start({ env: clock.env })
    })
    afterAll(() => server.stop().then(() => clock.remove()))

    async function openPrevious(): Promise<Backend> {
      const folder = join(previousDist(), 'src/backends/postgres')
      const { PostgresBackend } = await import(join(folder, 'backend.js'))
      const { parsePostgresUrl } = await import(join(folder, 'connection/url.js'))
      return PostgresBackend.open({ ...storeOptions('default'), location: parsePostgresUrl(server.url) })
    }

    test.each([
      ['before the migration', { isBatch: true }],
      ['before the feed was enabled', { isBatch: true }],
      ['on an upgraded store', { isBatch: false }],
      ['on a new store', { isBatch: false }],
      ['although the store refuses batches', { isBatch: true }],
    ] as const)('can be read, cancelled and recovered if it ran %s', async (when, { isBatch }) => {
      clock.set(0)
      await server.query('DROP SCHEMA IF EXISTS holdfast CASCADE')
      if (when === 'on a new store') await makeTables(server)
      const previous = await openPrevious()
      onTestFinished(() => previous.close())
      if (!when.startsWith('before')) await makeTables(server)
      if (when === 'although the store refuses batches') await server.query(ALLOW_BATCHES)
      await previous.call('job.enqueue', { jobs: Array.from({ length: JOBS }, () => definition()) })
      const jobs = await claim(previous, { limit: JOBS, leaseMs: LEASE_MS })
      expect(jobs.map(({ token }) => token.includes('.b.'))).toEqual(Array(JOBS).fill(isBatch))
      // In an open batch, the first job leaves a gap. The second stays listed, but gets a lease in its own row.
      expect(await sendAck(previous, complete(at(jobs, 0)))).toBe('applied')
      await server.query('UPDATE holdfast.job SET state = state WHERE id = $1', [at(jobs, 1).id])
      if (when === 'before the feed was enabled') {
        const release = await import(join(previousDist(), 'src/index.js'))
        await (await release.connect(server.url, { logger: silent, feed: { changes: 'all' } })).close()
        expect(await server.query("SELECT FROM pg_trigger WHERE tgname = 'feed_move_1'")).toHaveLength(1)
      }
      const leases =
        'SELECT id, state, attempts, worker_id, started_at, lease_expires_at FROM holdfast.jobs ORDER BY id'
      const before = await server.query(leases)

      const hf = await connect(server.url, { logger: silent })
      const current = await openBackend(server.url, 'default')
      onTestFinished(() => hf.close().then(() => current.close()))
      expect(await server.query(leases)).toEqual(before)
      for (const none of ['holdfast.batch_lease', 'holdfast.event_waiting', "pg_trigger WHERE tgenabled <> 'O'"])
        expect(await server.query(`SELECT FROM ${none}`), none).toEqual([])
      expect((await hf.stats()).counts).toMatchObject({ queued: 0, running: JOBS - 1 })
      expect(await claim(current)).toEqual([])
      const { details } = await previous.call('store.health', { rights: true })
      expect(details).toMatchObject({ batchLeaseTriggers: 'enabled' })

      expect(await progress(previous, at(jobs, 1))).toBe('applied')
      for (const job of jobs.slice(1, 3)) expect(await sendAck(previous, complete(job))).toBe('applied')
      await hf.cancel(at(jobs, 3).id)

      clock.advance(LEASE_MS + 1)
      const runs: string[] = []
      const handler = handle(defineJob('task'), (_, ctx) => void runs.push(`${ctx.jobId} ${ctx.attempt}`))
      await hf.worker({ handlers: [handler], concurrency: JOBS, poll: 50, reap: 50 })
      await eventually(
        async (see) => see((await server.query('SELECT FROM holdfast.job')).length) === 0,
        'all jobs finish',
      )
      expect(runs.sort()).toEqual(idsOf(jobs.slice(4)).map((id) => `${id} 2`))
      expect((await hf.stats()).counts).toMatchObject({ completed: JOBS - 1, cancelled: 1 })
      expect(await sendAck(previous, complete(at(jobs, 4)))).not.toBe('applied')
      expect(await miscounts(server)).toEqual([])
    })
  })
}
