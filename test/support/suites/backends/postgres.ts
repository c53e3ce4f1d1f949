/** Describes a private PostgreSQL server with an adjustable clock to the conformance harness. */
import { randomBytes } from 'node:crypto'
import { afterAll, beforeAll } from 'vitest'
import { POSTGRES_CAPABILITIES, PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { parsePostgresUrl } from '#dist/src/backends/postgres/connection/url.js'
import { ServerClock } from '../../clock/server-clock.ts'
import { retryUntil } from '../../event.ts'
import { makeTables, PATIENT } from '../../postgres/support.ts'
import { closeIdleConnections, reusePoolConnections } from '../../reuse/connections.ts'
import { PostgresServer } from '../../servers/postgres-server.ts'
import type { StoreUnderTest } from '../harness.ts'

/** Starts the server for the calling test file. */
export function postgresStore(): StoreUnderTest {
  let clock: ServerClock
  let server: PostgresServer

  beforeAll(async () => {
    clock = await ServerClock.make()
    server = await PostgresServer.start({ env: clock.env })
    await makeTables(server)
    reusePoolConnections()
  })
  afterAll(async () => {
    await closeIdleConnections()
    await server.stop()
    await clock.remove()
  })

  return {
    column: 'postgres',
    capabilities: POSTGRES_CAPABILITIES,
    open: async () => {
      const namespace = `test-${randomBytes(6).toString('hex')}`
      clock.set(0)
      const { url } = server
      return {
        url,
        namespace,
        backend: (options) => PostgresBackend.open({ ...PATIENT, ...options, location: parsePostgresUrl(url) }),
        reopen: async () => {
          await closeIdleConnections()
          await server.restart()
        },
        advance: async (ms) => clock.advance(ms),
        freeze: (atMs) => clock.freeze(atMs),
        openForChild: () => {
          const name = `child-${randomBytes(6).toString('hex')}`
          const named = new URL(url)
          named.searchParams.set('application_name', name)
          const sessions = () => server.query('SELECT pid FROM pg_stat_activity WHERE application_name = $1', [name])
          const isGone = async () => ((await sessions()).length === 0 ? true : undefined)
          return { url: named.href, untilDrained: () => retryUntil(isGone, 'the sessions of the child have ended') }
        },
        damageState: async (jobId, state) => {
          await server.query('ALTER TABLE holdfast.job DROP CONSTRAINT IF EXISTS job_state_check')
          await server.query('UPDATE holdfast.job SET state = $1 WHERE id = $2', [state, jobId])
        },
        transact: async (work) => {
          const client = await server.connect()
          try {
            await client.query('BEGIN')
            await work(client)
            await client.query('COMMIT')
          } finally {
            // Closing the connection rolls back an open transaction.
            await client.end()
          }
        },
        remove: async () => clock.set(clock.shiftMs),
      }
    },
  }
}
