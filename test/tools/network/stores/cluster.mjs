// A Redis Cluster of three primaries with one replica each.
import { prepared } from '../wait.mjs'
import { demoted, isPrimary, PORT, redisUrl, replicates, startRedis } from './redis-server.mjs'

const SLOTS = 16_384
const SHARDS = 3
const SETTINGS = ['cluster-enabled yes', 'cluster-node-timeout 5000', 'cluster-require-full-coverage no']

const firstSlotOf = (shard) => Math.floor((SLOTS * shard) / SHARDS)

/** `shard` is any whole number, and selects the primary that a failover replaces. */
export async function openCluster({ waitReplicas, shard = 0 }) {
  const names = Array.from({ length: 2 * SHARDS }, (_, index) => `n${index}`)
  const servers = await Promise.all(names.map((name) => startRedis(name, { settings: SETTINGS })))
  const [primaries, replicas] = [servers.slice(0, SHARDS), servers.slice(SHARDS)]
  for (const [index, server] of primaries.entries()) {
    await server.call('CLUSTER', 'ADDSLOTSRANGE', firstSlotOf(index), firstSlotOf(index + 1) - 1)
    await server.call('CLUSTER', 'SET-CONFIG-EPOCH', index + 1)
  }
  for (const [index, server] of servers.entries())
    for (const { address } of servers.slice(index + 1)) await server.call('CLUSTER', 'MEET', address, PORT)
  await Promise.all(
    replicas.map(async (server, index) => {
      const id = await primaries[index].call('CLUSTER', 'MYID')
      await prepared(`${server.name} knows its primary`, () => server.call('CLUSTER', 'REPLICATE', id))
      await replicates(server, primaries[index])
    }),
  )
  for (const server of servers)
    await prepared(`${server.name} knows the Cluster`, async () => {
      const [info, nodes] = await Promise.all([server.call('CLUSTER', 'INFO'), server.call('CLUSTER', 'NODES')])
      return info.includes('cluster_state:ok') && nodes.match(/slave/g).length === SHARDS
    })

  const [primary, replica] = [primaries[shard % SHARDS], replicas[shard % SHARDS]]
  return {
    url: redisUrl('+cluster', names, { waitReplicas }),
    servers,
    primary,
    replicas: [replica],
    isSharded: true,
    async switchOver() {
      await replica.call('CLUSTER', 'FAILOVER')
      await demoted(primary)
    },
    replacePrimary: () => prepared(`${replica.name} is a primary`, () => isPrimary(replica)),
    retirePrimary: () => demoted(primary),
  }
}
