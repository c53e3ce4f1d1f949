/**
 * A private PostgreSQL server on a free port, in its own folder. It exits with the test process. `stop` removes the
 * folder, while a kill, shutdown or restart keeps the folder, port and settings. A start takes about half a second, so
 * a test file shares one server and gives each test its own database or schema.
 */

import { randomBytes } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Client, type ClientConfig } from 'pg'
import { eventually, retryUntil, within } from '../event.ts'
import { StartupError } from '../startup-error.ts'
import { RECOVERY_MS } from '../wait.ts'
import { launchInContainer } from './container.ts'
import { freePort } from './free-port.ts'
import {
  admit,
  CLEANUP_COMMAND,
  type ClusterFiles,
  makeCluster,
  readableEnvironment,
  runTool,
  type Settings,
  SUPERUSER,
  serverAccount,
} from './postgres-cluster.ts'
import { launchLocally, ServerFolder, type ServerProcess } from './server-process.ts'
import { service } from './services.ts'

export interface PostgresServerOptions {
  /** The superuser's SCRAM password. By default all connections are trusted. */
  readonly password?: string
  /** Enables TLS with a self-signed certificate for `localhost`. Off by default. */
  readonly tls?: 'offered' | 'required'
  /** Settings for postgresql.conf, such as `{ max_connections: 5 }`. */
  readonly settings?: Settings
  /** The environment of a test clock, a power cut, or both. */
  readonly env?: Readonly<Record<string, string>>
  /** Starts as a hot standby of this server, and inherits its settings. */
  readonly standbyOf?: PostgresServer
}

export interface PostgresAddress {
  readonly database?: string
  /** The port of a proxy in front of the server. */
  readonly port?: number
  readonly user?: string
  readonly password?: string
  /** Query string parameters. */
  readonly parameters?: Readonly<Record<string, string>>
}

/** `fast` aborts transactions and writes a checkpoint. `immediate` leaves recovery to the next start. */
export type Shutdown = 'fast' | 'immediate'

const SIGNALS = { fast: 'SIGINT', immediate: 'SIGQUIT' } as const
const QUERY_MS = 10_000
const PORT_TRIES = 5

/** These settings keep everything inside the folder: no Unix socket and no named shared memory. */
const SETTINGS = {
  listen_addresses: '127.0.0.1',
  unix_socket_directories: '',
  dynamic_shared_memory_type: 'mmap',
  timezone: 'UTC',
  log_timezone: 'UTC',
} as const

export class PostgresServer {
  readonly port: number
  readonly #options: PostgresServerOptions
  readonly #files: ClusterFiles
  readonly #folder: ServerFolder
  #isPasswordAsked = false
  #process: ServerProcess | null = null

  private constructor(folder: ServerFolder, files: ClusterFiles, options: PostgresServerOptions) {
    this.port = Number(files.settings.port)
    this.#folder = folder
    this.#files = files
    this.#options = options
  }

  /** Starts a server and resolves once it answers. */
  static async start(options: PostgresServerOptions = {}): Promise<PostgresServer> {
    for (let attempt = 1; ; attempt += 1) {
      const server = await PostgresServer.#prepare(options)
      try {
        await makeCluster(server.#files)
        await server.#launch()
        await server.#setPassword()
        return server
      } catch (error) {
        const wasTaken = (await server.log()).includes('Address already in use')
        await server.stop()
        if (!wasTaken || attempt === PORT_TRIES) throw new StartupError('PostgreSQL', error)
      }
    }
  }

  static async #prepare(options: PostgresServerOptions): Promise<PostgresServer> {
    const { tls = 'none', settings } = options
    const place = await service('postgres')
    const folder = await ServerFolder.make('postgres', place.kind === 'local' ? CLEANUP_COMMAND : '')
    const files: ClusterFiles = {
      folder: folder.path,
      place,
      account: await serverAccount(),
      settings: { ...SETTINGS, port: await freePort(), ssl: tls !== 'none', ...settings },
      tls,
      primaryUrl: options.standbyOf?.url,
    }
    return new PostgresServer(folder, files, options)
  }

  /** The superuser's URL for the `postgres` database. */
  get url(): string {
    return this.urlOf()
  }

  urlOf(address: PostgresAddress = {}): string {
    const { database = 'postgres', port = this.port, user = SUPERUSER, parameters = {} } = address
    const { password = this.#options.password } = address
    // The certificate is good for this name only.
    const host = this.#options.tls === undefined ? '127.0.0.1' : 'localhost'
    const secret = password === undefined ? '' : `:${encodeURIComponent(password)}`
    const query = new URLSearchParams(parameters).toString()
    return `postgres://${user}${secret}@${host}:${port}/${database}${query === '' ? '' : `?${query}`}`
  }

  /** Where its files are. */
  get folder(): string {
    return this.#folder.path
  }

  /** The certificate to trust when TLS is enabled. */
  get certificatePath(): string {
    return join(this.folder, 'data', 'server.crt')
  }

  /** The pid of the postmaster, or null if it is not running. */
  get pid(): number | null {
    return this.#process === null || this.#process.hasExited ? null : this.#process.pid
  }

  /** Opens a superuser connection that the caller must close. If it is killed, the next query fails. */
  async connect(config: ClientConfig = {}): Promise<Client> {
    const { password } = this.#options
    const client = new Client({
      host: '127.0.0.1',
      port: this.port,
      user: SUPERUSER,
      database: 'postgres',
      connectionTimeoutMillis: QUERY_MS,
      ...(this.#isPasswordAsked ? { password } : {}),
      ...(this.#options.tls === 'required' ? { ssl: await this.#trust() } : {}),
      ...config,
    })
    client.on('error', () => {})
    await client.connect()
    return client
  }

  /** Runs one query on a new connection, so that it works across restarts. */
  async query<Row = Record<string, unknown>>(
    text: string,
    values: readonly unknown[] = [],
    config: ClientConfig = {},
  ): Promise<Row[]> {
    const client = await this.connect({ query_timeout: QUERY_MS, ...config })
    try {
      return (await client.query(text, [...values])).rows as Row[]
    } finally {
      await client.end().catch(() => {})
    }
  }

  /** Creates an empty database and returns its name. */
  async createDatabase(): Promise<string> {
    const name = `test_${randomBytes(6).toString('hex')}`
    await this.query(`CREATE DATABASE ${name}`)
    return name
  }

  /** Runs a client program such as `pg_dump`. Relative paths are in the server's folder. */
  runTool(tool: string, args: readonly string[]): Promise<void> {
    return runTool(this.#files, tool, args)
  }

  /** Ends it and removes its folder. */
  async stop(): Promise<void> {
    await this.kill()
    await this.#folder.remove()
  }

  /** Sends SIGKILL to all its processes. Unwritten data is lost, but the OS page cache is not. */
  async kill(): Promise<void> {
    await this.#process?.signalAll('SIGKILL')
    await this.#process?.exited
  }

  /** Sends SIGKILL to one backend (see `pg_backend_pid()`). The server then ends all others and recovers. */
  async killBackend(pid: number): Promise<void> {
    if (this.#process === null) throw new Error('the server does not run')
    await this.#process.signalChild(pid, 'SIGKILL')
  }

  /** Freezes all its processes: connections stay open and nothing answers. */
  async pause(): Promise<void> {
    await this.#process?.signalAll('SIGSTOP')
  }

  async resume(): Promise<void> {
    await this.#process?.signalAll('SIGCONT')
  }

  /** Shuts the server down and keeps its files for a restart. */
  async shutDown(how: Shutdown = 'fast'): Promise<void> {
    await this.resume()
    await this.#process?.signal(SIGNALS[how])
    await within(this.#process?.exited ?? Promise.resolve(), `the end of PostgreSQL on port ${this.port}`, {
      idleMs: RECOVERY_MS,
    })
  }

  /** Stops the server if it is running, and starts it on the same port and files. */
  async restart(how: Shutdown = 'fast'): Promise<void> {
    await this.shutDown(how)
    await this.#launch()
  }

  /** The server log of all starts. */
  log(): Promise<string> {
    return readFile(this.#logPath, 'utf8').catch(() => '')
  }

  get #logPath(): string {
    return join(this.folder, 'postgres.log')
  }

  async #trust(): Promise<ClientConfig['ssl']> {
    return { ca: await readFile(this.certificatePath, 'utf8'), servername: 'localhost' }
  }

  async #launch(): Promise<void> {
    const { place, account, folder } = this.#files
    const launch = place.kind === 'local' ? launchLocally : launchInContainer(place.image)
    const env = await readableEnvironment(this.#files, this.#options.env ?? {})
    const launched = await launch({
      program: place.program,
      args: ['-D', join(folder, 'data')],
      folder: this.#folder,
      logPath: this.#logPath,
      env: { LC_ALL: 'C', ...env },
      account,
    })
    this.#process = launched
    const hasStarted = async () => (await this.#answers()) || launched.hasExited
    const options = { progress: () => this.log(), idleMs: RECOVERY_MS }
    await eventually(hasStarted, `a reply of postgres on port ${this.port}`, options)
    // The reply may have come from another server that took the port.
    if (launched.hasExited) throw new Error(`postgres ended:\n${await this.log()}`)
  }

  async #answers(): Promise<boolean> {
    try {
      await this.query('SELECT 1')
      return true
    } catch {
      return false
    }
  }

  /** Sets the password while connections are trusted, and requires it afterwards. */
  async #setPassword(): Promise<void> {
    const { password } = this.#options
    if (password === undefined) return
    await this.query(`ALTER ROLE ${SUPERUSER} PASSWORD '${password.replaceAll("'", "''")}'`)
    await admit(this.#files, 'scram-sha-256')
    await this.query('SELECT pg_reload_conf()')
    await retryUntil(async () => {
      const isRefused = await this.query('SELECT 1').then(
        () => false,
        () => true,
      )
      return isRefused || undefined
    }, 'the question for the password')
    this.#isPasswordAsked = true
  }
}
