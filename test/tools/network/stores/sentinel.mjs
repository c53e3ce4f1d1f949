// A Redis primary with replicas and three Sentinels.
import { prepared } from '../wait.mjs'
import { createCertificate } from './certificate.mjs'
import { demoted, PORT, redisUrl, startRedis, startReplica } from './redis-server.mjs'

const NAMES = ['s1', 's2', 's3']

export async function openSentinel({ hasTls, waitReplicas = 0 }) {
  if (hasTls) await createCertificate(NAMES)
  const primary = await startRedis('a', { hasTls })
  // After a failover, the new primary must still have enough replicas to wait for.
  const replicaNames = ['b', 'c'].slice(0, waitReplicas + 1)
  const replicas = await Promise.all(replicaNames.map((name) => startReplica(name, primary, { hasTls })))
  const settings = [
    `sentinel monitor main ${primary.address} ${PORT} 2`,
    'sentinel down-after-milliseconds main 5000',
    'sentinel failover-timeout main 10000',
  ]
  const sentinels = await Promise.all(NAMES.map((name) => startRedis(name, { hasTls, isSentinel: true, settings })))
  for (const sentinel of sentinels)
    await prepared(`${sentinel.name} knows all servers`, async () =>
      (await sentinel.call('INFO', 'sentinel')).includes(`slaves=${replicas.length},sentinels=3`),
    )

  const hasSwitched = async (sentinel) =>
    (await sentinel.call('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'main'))[0] !== primary.address
  /** Resolves when these Sentinels name another primary. */
  const replacePrimary = (asked = sentinels) =>
    prepared('the Sentinels have switched', async () => (await Promise.all(asked.map(hasSwitched))).every(Boolean))
  async function startSwitchOver() {
    await prepared('a Sentinel starts the failover', () => sentinels[0].call('SENTINEL', 'FAILOVER', 'main'))
    await replacePrimary()
  }
  return {
    url: redisUrl('+sentinel', NAMES, { hasTls, waitReplicas, path: '/main' }),
    servers: [primary, ...replicas, ...sentinels],
    primary,
    replicas,
    sentinels,
    startSwitchOver,
    switchOver: () => startSwitchOver().then(() => demoted(primary)),
    replacePrimary,
    retirePrimary: () => demoted(primary),
  }
}
