/** Runs repeated outages against one PostgreSQL server: server faults first, then network faults. */
import { LIMITS } from '#dist/src/backends/postgres/connection/wiring.js'
import { miscounts } from '../../support/postgres/dump.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { postgresOutages } from './faults.ts'
import { outageSuite } from './outage.suite.ts'

// Guarantees: P9.

outageSuite({
  ground: async () => {
    const server = await PostgresServer.start()
    return {
      url: server.url,
      port: server.port,
      replyTimeoutMs: LIMITS.answerMs,
      urlBehind: ({ port }) => server.urlOf({ port }),
      outages: (proxy) => postgresOutages(server, proxy),
      miscounts: () => miscounts(server),
      stop: () => server.stop(),
    }
  },
})
