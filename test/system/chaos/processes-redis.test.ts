/** Kills and freezes processes that share one Redis server. */
import { miscounts } from '../../support/redis/stage.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { processesSuite } from './processes.suite.ts'

processesSuite({
  jobs: 3_000,
  field: async (env) => {
    const server = await RedisServer.start({ appendOnly: true, appendFsync: 'always', env })
    return { url: server.url, miscounts: (namespace) => miscounts(server, namespace), stop: () => server.stop() }
  },
})
