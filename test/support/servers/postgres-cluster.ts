/**
 * Prepares the data directory of a private PostgreSQL server. initdb runs once and its result is cached in
 * `node_modules/.cache`, because copying is ten times faster. If the tests run as root, initdb and the server use
 * another account, which also owns the files.
 */
import { execFile } from 'node:child_process'
import { createHash, randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { appendFile, copyFile, mkdir, rename, rm, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { runInContainer } from './container.ts'
import { type Account, isOther } from './server-process.ts'
import type { Place } from './services.ts'

/** The only role, a superuser. */
export const SUPERUSER = 'holdfast'

export type Settings = Readonly<Record<string, string | number | boolean>>

export interface ClusterFiles {
  readonly folder: string
  readonly place: Place
  readonly account: Account
  readonly settings: Settings
  readonly tls: 'none' | 'offered' | 'required'
  /** If set, the data directory is a base backup of this server, and starts as its standby. */
  readonly primaryUrl: string | undefined
}

/** Removes the shared memory segment that a killed local server leaves behind. Run it in the server's folder. */
export const CLEANUP_COMMAND = `
  if [ -f data/postmaster.pid ]; then
    { for n in 1 2 3 4 5 6; do read -r line; done; read -r key id; } <data/postmaster.pid
    [ -z "$id" ] || ipcrm -m "$id"
  fi`

const CACHE = fileURLToPath(new URL('../../../node_modules/.cache/holdfast-test/', import.meta.url))
const INITDB_OPTIONS = ['-U', SUPERUSER, '-E', 'UTF8', '--locale=C', '--auth=trust', '-N'] as const
const STANDBY_OPTIONS = ['--write-recovery-conf', '--checkpoint=fast', '--no-sync', '--no-manifest'] as const
const NO_ACCOUNT_ID = 65_534

const run = promisify(execFile)

/** The account that runs the tests, or an unprivileged one instead of root. */
export async function serverAccount(): Promise<Account> {
  const [uid, gid] = [process.getuid?.() ?? -1, process.getgid?.() ?? -1]
  if (uid !== 0) return { uid, gid }
  for (const name of ['postgres', 'nobody']) {
    try {
      const [user, group] = await Promise.all(['-u', '-g'].map((what) => run('id', [what, name])))
      return { uid: Number(user?.stdout), gid: Number(group?.stdout) }
    } catch {
      // This system has no such account.
    }
  }
  return { uid: NO_ACCOUNT_ID, gid: NO_ACCOUNT_ID }
}

/** Creates and configures `data` in the folder. No password is required yet. */
export async function makeCluster(files: ClusterFiles): Promise<void> {
  const { folder, account, settings, tls, primaryUrl } = files
  await give(folder, account)
  const data = join(folder, 'data')
  if (primaryUrl === undefined) await copyOrMake(files)
  else await runTool(files, 'pg_basebackup', [...STANDBY_OPTIONS, '-d', primaryUrl, '-D', data])
  const lines = Object.entries(settings).map(([name, value]) => `${name} = '${String(value).replaceAll("'", "''")}'`)
  await appendFile(join(data, 'postgresql.conf'), `${lines.join('\n')}\n`)
  if (tls !== 'none') await makeCertificate(data)
  await admit(files, 'trust')
  await give(folder, account)
}

/** Sets the authentication method, effective at the next start or reload. */
export async function admit({ folder, tls }: Pick<ClusterFiles, 'folder' | 'tls'>, method: string): Promise<void> {
  const kind = tls === 'required' ? 'hostssl' : 'host'
  const lines = ['all', 'replication'].map((database) => `${kind} ${database} all 127.0.0.1/32 ${method}\n`)
  await writeFile(join(folder, 'data', 'pg_hba.conf'), lines.join(''))
}

/** Puts the preloaded libraries where the server's account can read them. */
export async function readableEnvironment(
  { folder, account }: Pick<ClusterFiles, 'folder' | 'account'>,
  env: Readonly<Record<string, string>>,
): Promise<Record<string, string>> {
  if (!isOther(account) || env.LD_PRELOAD === undefined) return { ...env }
  const copies = env.LD_PRELOAD.split(':').map(async (library) => {
    const copy = join(folder, basename(library))
    await copyFile(library, copy)
    return copy
  })
  return { ...env, LD_PRELOAD: (await Promise.all(copies)).join(':') }
}

async function copyOrMake(files: ClusterFiles): Promise<void> {
  const data = join(files.folder, 'data')
  const template = join(CACHE, `postgres-${await fingerprint(files.place)}`)
  if (existsSync(template)) {
    await run('cp', ['-R', template, data])
    return
  }
  await runTool(files, 'initdb', [...INITDB_OPTIONS, '-D', data])
  await keep(data, template).catch(() => {}) // The cache belongs to another user, so initdb runs every time.
}

async function keep(data: string, template: string): Promise<void> {
  await mkdir(CACHE, { recursive: true })
  const copy = `${template}.${randomUUID()}`
  try {
    await run('cp', ['-R', data, copy])
    await run('sync') // The template outlives a machine crash, so it must be complete before the rename.
    await rename(copy, template)
  } finally {
    await rm(copy, { recursive: true, force: true }) // Another process was faster.
  }
}

/** A hash of everything that affects initdb's output and who can read it. */
async function fingerprint(place: Place): Promise<string> {
  const version = place.kind === 'local' ? (await run(place.program, ['--version'])).stdout : place.image
  const facts = [version, process.arch, process.getuid?.(), ...INITDB_OPTIONS].join(' ')
  return createHash('sha256').update(facts).digest('hex').slice(0, 16)
}

/** Runs a program of the server's installation, in the server's folder and with its account. */
export async function runTool(files: ClusterFiles, tool: string, args: readonly string[]): Promise<void> {
  const { folder, place, account } = files
  const program = place.program.replace(/postgres$/, tool)
  if (place.kind === 'local') await run(program, args, { cwd: folder, ...(isOther(account) ? account : {}) })
  else await runInContainer(place.image, { program, args, folder, env: {}, account })
}

/** Creates a self-signed certificate for `localhost`. */
async function makeCertificate(data: string): Promise<void> {
  await run('openssl', [
    ...['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-days', '1'],
    ...['-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost'],
    ...['-keyout', join(data, 'server.key'), '-out', join(data, 'server.crt')],
  ])
}

async function give(folder: string, account: Account): Promise<void> {
  if (isOther(account)) await run('chown', ['-R', `${account.uid}:${account.gid}`, folder])
}
