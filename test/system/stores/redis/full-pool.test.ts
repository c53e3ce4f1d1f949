/** Tests that connections to Redis need no thread of libuv's pool, for every topology and with host names. */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { onTestFinished, test } from 'vitest'
import { temporaryFolder, worksWithFullPool } from '../../../support/full-pool-scene.ts'
import { buildPreload } from '../../../support/preload.ts'
import { freePort } from '../../../support/servers/free-port.ts'
import { RedisCluster } from '../../../support/servers/redis-cluster.ts'
import { RedisServer, type RedisServerOptions } from '../../../support/servers/redis-server.ts'

async function start(options?: RedisServerOptions): Promise<RedisServer> {
  const server = await RedisServer.start(options)
  onTestFinished(() => server.stop())
  return server
}

async function cut(...servers: readonly RedisServer[]): Promise<void> {
  for (const server of servers)
    for (const type of ['normal', 'pubsub']) await server.command('CLIENT', 'KILL', 'TYPE', type)
}

test('a worker reconnects over TLS', async () => {
  const folder = temporaryFolder()
  const [key, cert] = [join(folder, 'key.pem'), join(folder, 'cert.pem')]
  const request = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost'.split(' ')
  execFileSync('openssl', [...request, '-keyout', key, '-out', cert], { stdio: 'ignore' })
  const port = await freePort()
  const server = await start({
    config: [`tls-port ${port}`, `tls-cert-file ${cert}`, `tls-key-file ${key}`, 'tls-auth-clients no'],
  })
  await worksWithFullPool({ url: `rediss://localhost:${port}?ca=${encodeURIComponent(cert)}`, cut: () => cut(server) })
})

test('a worker reconnects through a Sentinel that announces a host name', async () => {
  const primary = await start()
  const settings = ['resolve-hostnames yes', 'announce-hostnames yes', `monitor main localhost ${primary.port} 1`]
  const sentinel = await start({ config: settings.map((line) => `sentinel ${line}`), args: ['--sentinel'] })
  await worksWithFullPool({ url: `redis+sentinel://localhost:${sentinel.port}/main`, cut: () => cut(primary) })
})

test('a worker reconnects to a Cluster that announces host names', async () => {
  const config = ['cluster-announce-hostname localhost', 'cluster-preferred-endpoint-type hostname']
  const cluster = await RedisCluster.start({ masters: 1, replicas: 0, config })
  onTestFinished(() => cluster.stop())
  const url = `redis+cluster://localhost:${cluster.nodes[0]?.port}`
  await worksWithFullPool({ url, cut: () => cut(...cluster.nodes) })
})

test('a worker follows a changed DNS record', async () => {
  const server = await start({ config: ['bind 127.0.0.1 127.0.0.2'] })
  const record = join(temporaryFolder(), 'address')
  writeFileSync(record, '127.0.0.2')
  const library = await buildPreload(new URL('../../../support/hosts/hosts.c', import.meta.url))
  await worksWithFullPool({
    url: `redis://store.test:${server.port}`,
    ownUrl: server.url,
    env: { LD_PRELOAD: library, HOLDFAST_TEST_ADDRESS: record },
    cut: async () => {
      writeFileSync(record, '127.0.0.1')
      await server.command('CONFIG', 'SET', 'bind', '127.0.0.1')
      await cut(server)
    },
  })
})
