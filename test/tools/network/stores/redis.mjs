// A Redis server behind the name `store`. An operator can move the name to its replica.
import { pointName } from '../hosts/hosts.mjs'
import { createCertificate } from './certificate.mjs'
import { demoted, redisUrl, startRedis, startReplica } from './redis-server.mjs'

export async function openRedis({ hasTls, hasReplica }) {
  if (hasTls) await createCertificate(['store'])
  const primary = await startRedis('a', { hasTls })
  const replica = hasReplica ? await startReplica('b', primary, { hasTls }) : null
  pointName('store', primary)
  return {
    url: redisUrl('', ['store'], { hasTls }),
    servers: replica ? [primary, replica] : [primary],
    primary,
    async switchOver() {
      await primary.call('FAILOVER')
      await demoted(primary)
      pointName('store', replica)
    },
    async replacePrimary() {
      await replica.call('REPLICAOF', 'NO', 'ONE')
      pointName('store', replica)
    },
  }
}
