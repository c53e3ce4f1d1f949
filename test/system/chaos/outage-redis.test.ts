/** Runs repeated outages against one Redis server. */
import { miscounts } from '../../support/redis/stage.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { redisOutages } from './faults.ts'
import { outageSuite } from './outage.suite.ts'

outageSuite({
  ground: async () => {
    const server = await RedisServer.start({ appendOnly: true, appendFsync: 'always' })
    return {
      url: server.url,
      port: server.port,
      replyTimeoutMs: 2_000,
      urlBehind: (proxy) => proxy.url,
      outages: (proxy) => redisOutages(server, proxy),
      miscounts: (namespace) => miscounts(server, namespace),
      stop: () => server.stop(),
    }
  },
})
