// The stores that the cases run on. `open` starts the servers, and returns:
//
//   url, servers    the URL for clients, and every host of the store
//   primary         the host that a failover replaces, by one of its `replicas`
//   switchOver      runs a planned failover, until the old primary is a replica
//   replacePrimary  resolves when a replica has replaced the unreachable primary
//   retirePrimary   resolves when the replaced primary, which is reachable again, accepts no more writes
//
// `mayLoseIn` lists the failovers that may lose writes. All other runs must lose nothing.
import { openCluster } from './cluster.mjs'
import { openPostgres } from './postgres.mjs'
import { openRedis } from './redis.mjs'
import { openSentinel } from './sentinel.mjs'

const UNPLANNED = ['vanished', 'split-brain', 'lagging']
const ANY = ['planned', ...UNPLANNED]

const setup = (open, server, options, mayLoseIn = []) => ({
  open: (more) => open({ ...options, ...more }),
  programs: [server, ...(options.hasTls ? ['openssl'] : []), ...(options.hasPooler ? ['pgbouncer'] : [])],
  mayLoseIn,
})
const redis = (open, ...rest) => setup(open, 'redis-server', ...rest)
const postgres = (...rest) => setup(openPostgres, 'postgres', ...rest)

export const SETUPS = {
  redis: redis(openRedis, {}),
  'redis-tls': redis(openRedis, { hasTls: true }),
  'redis-replica': redis(openRedis, { hasReplica: true }, ['vanished']),
  sentinel: redis(openSentinel, {}, ANY),
  'sentinel-tls': redis(openSentinel, { hasTls: true }, ANY),
  // In a planned failover, the second replica still confirms writes of the old primary after the first was promoted.
  'sentinel-wait': redis(openSentinel, { waitReplicas: 1 }, ['planned']),
  cluster: redis(openCluster, {}, UNPLANNED),
  'cluster-wait': redis(openCluster, { waitReplicas: 1 }),
  postgres: postgres({}),
  'postgres-tls': postgres({ hasTls: true }),
  'postgres-async': postgres({ standby: 'asynchronous' }, UNPLANNED),
  'postgres-async-tls': postgres({ standby: 'asynchronous', hasTls: true, listsHosts: true }, UNPLANNED),
  'postgres-sync': postgres({ standby: 'synchronous', listsHosts: true }),
  pgbouncer: postgres({ standby: 'asynchronous', hasPooler: true }, UNPLANNED),
}
