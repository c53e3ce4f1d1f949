/** A real PgBouncer in front of a test server. Every client gets the superuser's sessions. */
import { chown, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { retryUntil } from '../event.ts'
import type { Stage } from '../stage.ts'
import { freePort } from './free-port.ts'
import { SUPERUSER, serverAccount } from './postgres-cluster.ts'
import { launchLocally, ServerFolder } from './server-process.ts'
import { findService } from './services.ts'

export async function startPgBouncer(
  stage: Stage,
  server: { readonly port: number },
  mode: 'transaction' | 'session',
): Promise<{ readonly port: number; readonly version: string }> {
  const { program } = await findService('pgbouncer')
  const [folder, port] = await Promise.all([ServerFolder.make('pgbouncer'), freePort()])
  stage.defer(() => folder.remove())
  const [config, logPath] = [join(folder.path, 'pgbouncer.ini'), join(folder.path, 'log')]
  const lines = [
    '[databases]',
    `postgres = host=127.0.0.1 port=${server.port} user=${SUPERUSER}`,
    '[pgbouncer]',
    'listen_addr = 127.0.0.1',
    `listen_port = ${port}`,
    'unix_socket_dir =',
    'auth_type = any',
    `pool_mode = ${mode}`,
    // Hands each transaction another server connection, which exposes any reliance on session state.
    'server_round_robin = 1',
  ]
  await writeFile(config, `${lines.join('\n')}\n`)
  // PgBouncer refuses to run as root.
  const account = await serverAccount()
  await chown(folder.path, account.uid, account.gid)
  await launchLocally({ program, args: [config], folder, logPath, env: {}, account })
  const started = async () => /process up: (PgBouncer [\d.]+)/.exec(await readFile(logPath, 'utf8'))?.[1]
  return { port, version: await retryUntil(started, 'PgBouncer starts') }
}
