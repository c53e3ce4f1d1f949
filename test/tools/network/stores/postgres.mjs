// A PostgreSQL primary, optionally with a standby. Clients find the primary by the name `store`, which a failover moves,
// or by a list of both hosts.
import { pointName } from '../hosts/hosts.mjs'
import { vanish } from '../hosts/packets.mjs'
import { prepared } from '../wait.mjs'
import { CERTIFICATE, createCertificate } from './certificate.mjs'
import { POOLER_PORT, PORT, startPostgres } from './postgres-server.mjs'

async function replicateSynchronously(primary) {
  await primary.query("ALTER SYSTEM SET synchronous_standby_names = '*'")
  await primary.query('SELECT pg_reload_conf()')
  const synchronous = "SELECT FROM pg_stat_replication WHERE sync_state = 'sync'"
  await prepared('the standby is synchronous', async () => (await primary.query(synchronous)).length > 0)
}

export async function openPostgres({ standby: replication, listsHosts, hasTls, hasPooler }) {
  if (hasTls) await createCertificate(['store', 'a', 'b'])
  const primary = await startPostgres('a', { hasTls, hasPooler })
  const standby = replication ? await startPostgres('b', { primary, hasTls, hasPooler }) : null
  if (replication === 'synchronous') await replicateSynchronously(primary)
  pointName('store', primary)

  const tls = hasTls ? ['sslmode=verify-full', `sslrootcert=${CERTIFICATE}`] : []
  const urlOf = (names, query) =>
    `postgres://postgres@${names.map((name) => `${name}:${hasPooler ? POOLER_PORT : PORT}`)}/postgres?${query.join('&')}`
  let current = primary
  async function replacePrimary() {
    await standby.query('SELECT pg_promote()')
    pointName('store', standby)
    current = standby
  }
  return {
    url: urlOf(listsHosts ? ['a', 'b'] : ['store'], [...tls, ...(hasPooler ? ['pooler=transaction'] : [])]),
    /** The URL of the application's own pool. `pg` accepts no list of hosts. */
    poolUrl: urlOf(['store'], tls),
    servers: standby ? [primary, standby] : [primary],
    primary,
    replicas: [standby],
    query: (text) => current.query(text),
    async switchOver() {
      await primary.stop()
      await replacePrimary()
      await primary.restartAsStandby(standby)
    },
    replacePrimary,
    // PostgreSQL never demotes itself, so the operator turns the old primary off.
    retirePrimary: () => vanish(primary),
  }
}
