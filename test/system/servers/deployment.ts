/** Starts the servers of one target of `npm run test:servers`, configured as the documentation recommends. */
import { startPgBouncer } from '../../support/servers/pgbouncer.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { RedisCluster } from '../../support/servers/redis-cluster.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import type { Stage } from '../../support/stage.ts'
import { redisUser } from './documented-grants.ts'
import { NAMESPACE_PREFIX } from './features.suite.ts'

export interface Deployment {
  readonly url: string
  /** Product and version as the running servers report them, such as `Redis 8.8.0`. */
  readonly version: string
  /** Set for a single Redis server, where Holdfast runs as the ACL user `holdfast`. */
  readonly redis?: RedisServer
}

interface PostgresDeployment extends Deployment {
  readonly server: PostgresServer
}

async function redisVersion(server: RedisServer): Promise<string> {
  const info = String(await server.command('INFO', 'server'))
  // Valkey also reports a `redis_version`, for compatibility.
  const valkey = /^valkey_version:(\S+)/m.exec(info)?.[1]
  return valkey === undefined ? `Redis ${/^redis_version:(\S+)/m.exec(info)?.[1]}` : `Valkey ${valkey}`
}

async function redis(stage: Stage): Promise<Deployment> {
  const server = await RedisServer.start({
    appendOnly: true,
    users: [redisUser(`${NAMESPACE_PREFIX}*`, { measuresMemory: true })],
  })
  stage.defer(() => server.stop())
  return { url: `redis://holdfast:secret@127.0.0.1:${server.port}`, version: await redisVersion(server), redis: server }
}

async function cluster(stage: Stage): Promise<Deployment> {
  const users = [redisUser(`${NAMESPACE_PREFIX}*`, { isCluster: true })]
  const started = await RedisCluster.start({ replicas: 0, appendOnly: true, users })
  stage.defer(() => started.stop())
  const versions = new Set(await Promise.all(started.nodes.map(redisVersion)))
  return { url: started.url.replace('//', '//holdfast:secret@'), version: `${[...versions].join(', ')} (Cluster)` }
}

async function postgres(stage: Stage): Promise<PostgresDeployment> {
  const server = await PostgresServer.start()
  stage.defer(() => server.stop())
  const [row] = await server.query<{ server_version: string }>('SHOW server_version')
  return { url: server.url, version: `PostgreSQL ${row?.server_version}`, server }
}

async function pgBouncer(stage: Stage, mode: 'transaction' | 'session'): Promise<PostgresDeployment> {
  const { server, version } = await postgres(stage)
  const { port, version: pooler } = await startPgBouncer(stage, server, mode)
  return {
    url: server.urlOf({ port, parameters: { pooler: mode } }),
    version: `${version} behind ${pooler} (${mode} pooling)`,
    server,
  }
}

export const SETUPS = {
  redis,
  cluster,
  postgres,
  transactionPooler: (stage: Stage) => pgBouncer(stage, 'transaction'),
  sessionPooler: (stage: Stage) => pgBouncer(stage, 'session'),
} satisfies Record<string, (stage: Stage) => Promise<Deployment>>
