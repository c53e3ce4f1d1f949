// One Redis server or Sentinel on its own host.
import { readFileSync, writeFileSync } from 'node:fs'
import { Redis } from 'ioredis'
import { Host } from '../hosts/hosts.mjs'
import { prepared } from '../wait.mjs'
import { CERTIFICATE, KEY } from './certificate.mjs'

export const PORT = 6379
const DATA_SETTINGS = ['save ""', 'appendonly yes', 'repl-diskless-sync-delay 0']
const TLS_SETTINGS = [
  'port 0',
  `tls-port ${PORT}`,
  `tls-cert-file ${CERTIFICATE}`,
  `tls-key-file ${KEY}`,
  `tls-ca-cert-file ${CERTIFICATE}`,
  'tls-auth-clients no',
  'tls-replication yes',
]

/** Returns the host, with a function `call` that sends a command to its server. */
export async function startRedis(name, { hasTls, isSentinel, settings = [] } = {}) {
  const host = await Host.create(name)
  const listening = hasTls ? TLS_SETTINGS : [`port ${PORT}`]
  const lines = ['protected-mode no', ...listening, ...(isSentinel ? [] : DATA_SETTINGS), ...settings]
  writeFileSync(`${host.folder}/redis.conf`, `${lines.join('\n')}\n`)
  host.start(['redis-server', `${host.folder}/redis.conf`, ...(isSentinel ? ['--sentinel'] : [])])
  const tls = hasTls ? { ca: readFileSync(CERTIFICATE) } : undefined
  const retryStrategy = () => (host.isGone ? null : 100)
  const client = new Redis({ host: host.address, port: PORT, tls, protocol: 2, enableReadyCheck: false, retryStrategy })
  client.on('error', () => {})
  host.call = (...command) => client.call(...command)
  await prepared(`${name} has started`, () => host.call('PING'))
  return host
}

export const isPrimary = async (server) => (await server.call('ROLE'))[0] === 'master'

/** A primary streams to a new replica only after its first acknowledgement, so this waits for an offset. */
export const replicates = (replica, primary) =>
  prepared(`${replica.name} replicates ${primary.name}`, async () => {
    await primary.call('PUBLISH', 'replication', 'probe')
    const online = new RegExp(`ip=${replica.address},.*state=online,offset=[1-9]`)
    return online.test(await primary.call('INFO', 'replication'))
  })

export async function startReplica(name, primary, options) {
  const replica = await startRedis(name, { ...options, settings: [`replicaof ${primary.address} ${PORT}`] })
  await replicates(replica, primary)
  return replica
}

export const demoted = (server) => prepared(`${server.name} is a replica`, async () => !(await isPrimary(server)))

export function redisUrl(topology, hosts, { hasTls, waitReplicas, path = '' }) {
  const query = [...(hasTls ? [`ca=${CERTIFICATE}`] : []), ...(waitReplicas ? [`waitReplicas=${waitReplicas}`] : [])]
  const endpoints = hosts.map((name) => `${name}:${PORT}`)
  return `${hasTls ? 'rediss' : 'redis'}${topology}://${endpoints}${path}?${query.join('&')}`
}
