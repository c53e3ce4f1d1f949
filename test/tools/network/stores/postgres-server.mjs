// One PostgreSQL server on its own host, optionally with PgBouncer.
import { once } from 'node:events'
import { appendFileSync, chownSync, writeFileSync } from 'node:fs'
import pg from 'pg'
import { program, unprivileged } from '../../../../bench/postgres.mjs'
import { Host, SUBNET } from '../hosts/hosts.mjs'
import { prepared } from '../wait.mjs'
import { CERTIFICATE, KEY } from './certificate.mjs'

export const PORT = 5432
export const POOLER_PORT = 6432
const TLS_SETTINGS = ['ssl=on', `ssl_cert_file=${CERTIFICATE}`, `ssl_key_file=${KEY}`]
/** Behind a pooler, only the pooler can notice that a client has vanished. */
const POOLER_KEEP_ALIVE = ['tcp_keepidle = 10', 'tcp_keepintvl = 5', 'tcp_keepcnt = 4', 'tcp_user_timeout = 30000']

function asPostgres(...command) {
  const { uid, gid } = unprivileged()
  return ['setpriv', `--reuid=${uid}`, `--regid=${gid}`, '--clear-groups', 'env', 'LC_ALL=C.UTF-8', ...command]
}

async function query(host, port, text) {
  const client = new pg.Client({ host: host.address, port, user: 'postgres', database: 'postgres', ssl: false })
  client.on('error', () => {})
  await client.connect()
  return (await client.query(text).finally(() => client.end())).rows
}

async function startPooler(host) {
  const lines = [
    '[databases]',
    `postgres = host=127.0.0.1 port=${PORT} user=postgres`,
    '[pgbouncer]',
    ...['listen_addr = *', `listen_port = ${POOLER_PORT}`, 'unix_socket_dir =', 'auth_type = any'],
    ...['pool_mode = transaction', 'server_login_retry = 1', ...POOLER_KEEP_ALIVE],
  ]
  writeFileSync(`${host.folder}/pgbouncer.ini`, `${lines.join('\n')}\n`)
  host.start(asPostgres('pgbouncer', 'pgbouncer.ini'))
  await prepared(`PgBouncer has started on ${host.name}`, () => query(host, POOLER_PORT, 'SELECT 1'))
}

/** Returns the host, with the functions `query`, `stop` and `restartAsStandby`. With `primary`, it is a standby. */
export async function startPostgres(name, { primary, hasTls, hasPooler }) {
  const host = await Host.create(name)
  const data = `${host.folder}/data`
  const { uid, gid } = unprivileged()
  for (const path of [host.folder, ...(hasTls ? [KEY] : [])]) chownSync(path, uid, gid)
  const creation = primary
    ? [program('pg_basebackup'), '-h', primary.address, '--write-recovery-conf', '--checkpoint=fast']
    : [program('initdb'), '--auth=trust', '--encoding=UTF8']
  await host.run(asPostgres(...creation, '-D', data, '-U', 'postgres', '--no-sync'))
  appendFileSync(`${data}/pg_hba.conf`, `host all,replication all ${SUBNET} trust\n`)

  const settings = ['listen_addresses=*', 'unix_socket_directories=', ...(hasTls ? TLS_SETTINGS : [])]
  let server
  async function boot(...more) {
    server = host.start(
      asPostgres(program('postgres'), '-D', data, ...[...settings, ...more].map((each) => `--${each}`)),
    )
    await prepared(`${name} has started`, () => host.query('SELECT 1'))
  }
  host.query = (text) => query(host, PORT, text)
  /** A fast shutdown, which sends all commits to the standby first. */
  host.stop = () => {
    server.kill('SIGINT')
    return once(server, 'exit')
  }
  host.restartAsStandby = ({ address }) => {
    writeFileSync(`${data}/standby.signal`, '')
    return boot(`primary_conninfo=host=${address} user=postgres`)
  }
  await boot()
  if (hasPooler) await startPooler(host)
  return host
}
