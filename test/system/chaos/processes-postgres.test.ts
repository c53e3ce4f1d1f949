/** Kills and freezes processes that share one PostgreSQL server. */
import { miscounts } from '../../support/postgres/dump.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { processesSuite } from './processes.suite.ts'

// Guarantees: P9.

processesSuite({
  jobs: 3_000,
  field: async (env) => {
    const server = await PostgresServer.start({ env })
    return {
      url: server.url,
      miscounts: () => miscounts(server),
      stop: () => server.stop(),
    }
  },
})
