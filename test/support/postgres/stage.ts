/** The fixture for PostgreSQL fault tests. It stops its servers when it is cleared. */
import { PostgresServer, type PostgresServerOptions } from '../servers/postgres-server.ts'
import { Stage } from '../stage.ts'

export class PostgresStage extends Stage {
  async server(options: PostgresServerOptions = {}): Promise<PostgresServer> {
    const server = await PostgresServer.start(options)
    this.defer(() => server.stop())
    return server
  }
}
