// Configures SeaweedFS, the S3 server of the tests and benchmarks, and its clients. Both use only loopback.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { install } from './conda.mjs'

const HOST = '127.0.0.1'
const SECRET = 'test-secret'
const USERS = {
  admin: ['Admin'],
  app: ['Read', 'Write', 'List'],
  'no-write': ['Read', 'List'],
  'no-read': ['Write', 'List'],
  'no-list': ['Read', 'Write'],
}

/** A shell command to run in the folder after the server has exited. No flag moves these sockets out of /tmp. */
export const CLEANUP = 'xargs rm -f <sockets'

/** Returns a command to run in `folder`. Each service also listens 10,000 above the port from `freePort`. */
export async function serverCommand(folder, freePort) {
  const program = install('seaweedfs=4.18')
  const identities = Object.entries(USERS).map(([name, actions]) => ({
    name,
    actions,
    credentials: [{ accessKey: name, secretKey: SECRET }],
  }))
  writeFileSync(join(folder, 'users.json'), JSON.stringify({ identities }))
  // By default, the first bucket takes seven of the server's eight volumes.
  writeFileSync(join(folder, 'master.toml'), '[master.volume_growth]\ncopy_1 = 1\n')
  const ports = new Set()
  while (ports.size < 4) ports.add(await freePort())
  const [port, master, volume, filer] = ports
  const flags = {
    dir: folder,
    ip: HOST,
    'ip.bind': HOST,
    'master.port': master,
    'master.peers': 'none',
    'master.telemetry': false,
    'volume.port': volume,
    'volume.minFreeSpace': 0,
    'filer.port': filer,
    'filer.localSocket': join(folder, 'filer.sock'),
    s3: true,
    's3.port': port,
    's3.port.iceberg': 0,
    's3.localSocket': join(folder, 's3.sock'),
    's3.config': join(folder, 'users.json'),
  }
  const sockets = Object.entries({ s3: port, master, volume, filer }).map(
    ([service, base]) => `/tmp/seaweedfs-${service}-grpc-${base + 10_000}.sock`,
  )
  writeFileSync(join(folder, 'sockets'), sockets.join('\n'))
  const args = Object.entries(flags).map(([name, value]) => `-${name}=${value}`)
  return { program, args: ['-logtostderr', 'server', ...args], port }
}

/** Sets everything that the SDK would otherwise look up in the environment or at a metadata address. */
export const clientOptions = (port, user = 'app') => ({
  endpoint: `http://${HOST}:${port}`,
  forcePathStyle: true,
  region: 'us-east-1',
  defaultsMode: 'legacy',
  credentials: { accessKeyId: user, secretAccessKey: SECRET },
})
