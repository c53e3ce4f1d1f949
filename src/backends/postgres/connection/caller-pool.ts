/**
 * A caller's own pool in the place of a URL. Its connections are borrowed for one statement or transaction at a time and given back;
 * it is never ended, and nothing is set on its connections that would outlast a statement.
 */
import type { Pool, PoolClient } from 'pg'
import { invalidArgument } from '../../../core/errors.ts'
import type { Deadlines } from '../../../core/time/deadlines.ts'
import { passwordIn, type ReadLogin } from '../../shared/login.ts'
import { Borrowing, type ClientSource } from './client-source.ts'
import { addressOf, DEFAULT_PORT, DEFAULT_SCHEMA, type PoolLocation, schemaProblem, type Target } from './location.ts'
import type { PoolOptions } from './pool-options.ts'
import type { DriverTls } from './tls.ts'
import { isPostgresUrl, parseTarget } from './url.ts'
import type { Wiring } from './wiring.ts'

const OPTIONS = new Set(['schema', 'pooler', 'listen', 'notify', 'migrate'])

/** Told apart by shape, since it may come from another copy of pg. */
export function isPostgresPool(value: unknown): value is Pool {
  if (typeof value !== 'object' || value === null) return false
  const { connect, query, totalCount, idleCount, options } = value as Readonly<Record<string, unknown>>
  if (typeof connect !== 'function' || typeof query !== 'function') return false
  return typeof totalCount === 'number' && typeof idleCount === 'number' && typeof options === 'object'
}

/** Throws INVALID_ARGUMENT or INVALID_URL. */
export function locationOfPool(pool: Pool, options: PoolOptions = {}): PoolLocation {
  for (const name of Object.keys(options))
    if (!OPTIONS.has(name)) throw invalidArgument(name, `no such option; known are ${[...OPTIONS].sort().join(', ')}`)
  const { schema = DEFAULT_SCHEMA, pooler, listen, notify = true, migrate = true } = options
  const problem = schemaProblem(schema)
  if (problem !== null) throw invalidArgument('schema', problem)
  if (pooler !== undefined && pooler !== 'transaction') throw invalidArgument('pooler', "expected 'transaction'")
  for (const [name, value] of Object.entries({ notify, migrate }))
    if (typeof value !== 'boolean') throw invalidArgument(name, 'expected true or false')
  if (listen !== undefined && listen !== false && !isPostgresUrl(listen))
    throw invalidArgument('listen', 'expected a postgres:// URL, or false')
  return {
    kind: 'pool',
    pool,
    schema,
    isPooled: pooler !== undefined,
    isMigrating: migrate,
    isNotifying: notify,
    listen: listen === undefined ? undefined : listen === false ? null : parseTarget(listen),
  }
}

/** As messages name it. A connection string is not read: it may be anything that the driver takes. */
function serverOfPool({ options }: Pool): string {
  const { host, port, database } = options
  if (typeof host !== 'string' || host === '') return 'the given pool'
  return `${addressOf({ host, port: Number(port ?? DEFAULT_PORT) })}${database === undefined ? '' : `, database ${database}`}`
}

/** What the files of a URL would say; a pool has it in its own options. */
const NO_FILES = { rootFile: undefined, certificateFile: undefined, keyFile: undefined }

export interface PoolTarget {
  readonly target: Target
  readonly tls: DriverTls | null
}

/**
 * Where the pool's connections go, in plain data, so that another thread can go there too. null: a function is in it, or something
 * that only the driver understands.
 */
export function targetOfPool({ options }: Pool): PoolTarget | null {
  const { connectionString, host, port, user, password, database, ssl, stream, Client, application_name } = options
  if (stream !== undefined || Client !== undefined) return null
  const startup = options.options ? { options: options.options } : {}
  if (connectionString !== undefined) {
    const isPlain = ssl === undefined && isPostgresUrl(connectionString)
    const found = isPlain ? targetOfUrl(connectionString) : null
    // As in the driver, the connection string overrides the pool's own fields.
    return found && { ...found, target: { ...startup, ...found.target } }
  }
  // Then the driver would ask the environment how to encrypt.
  if (ssl === undefined && process.env.PGSSLMODE !== undefined) return null
  if (host === undefined && process.env.PGHOST !== undefined) return null
  const tls = typeof ssl === 'object' ? { ...ssl, ...(ssl.key === undefined ? {} : { key: ssl.key }) } : (ssl ?? false)
  const target = {
    endpoints: [{ host: host ?? 'localhost', port: Number(port ?? DEFAULT_PORT) }],
    ...{ database, user, password: typeof password === 'function' ? undefined : password },
    tls: { mode: 'disable', ...NO_FILES },
    applicationName: application_name ?? 'holdfast',
    ...startup,
  } as const
  return { target, tls }
}

/** The password as the pool has it now, which may be a token of minutes. undefined: none is in its options, or it stands in their URL. */
export function loginOfPool({ options }: Pool): ReadLogin | undefined {
  if (options.connectionString !== undefined || options.password === undefined) return undefined
  return async () => ({ username: options.user, password: await passwordIn(options.password) })
}

function targetOfUrl(url: string): PoolTarget | null {
  try {
    return { target: parseTarget(url), tls: null }
  } catch {
    return null
  }
}

type ErrorListener = (error: Error) => void

/** One listener on each pool for all stores over it: Node takes the eleventh for a leak. */
class IdleErrors {
  private static readonly byPool = new WeakMap<Pool, IdleErrors>()
  private readonly pool: Pool
  private readonly listeners = new Set<ErrorListener>()
  private readonly tell: ErrorListener = (error) => {
    for (const listener of [...this.listeners]) listener(error)
  }

  private constructor(pool: Pool) {
    this.pool = pool
  }

  static of(pool: Pool): IdleErrors {
    const known = IdleErrors.byPool.get(pool) ?? new IdleErrors(pool)
    IdleErrors.byPool.set(pool, known)
    return known
  }

  add(listener: ErrorListener): void {
    if (this.listeners.size === 0) this.pool.on('error', this.tell)
    this.listeners.add(listener)
  }

  delete(listener: ErrorListener): void {
    if (this.listeners.delete(listener) && this.listeners.size === 0) this.pool.removeListener('error', this.tell)
  }
}

export class CallerPool implements ClientSource {
  readonly server: string
  readonly isRefusingSettings = false
  readonly hasSettings = false
  private readonly pool: Pool
  private readonly borrowing: Borrowing
  private readonly listeners = new Set<ErrorListener>()

  constructor(pool: Pool, wiring: Wiring, deadlines: Deadlines) {
    this.pool = pool
    this.server = serverOfPool(pool)
    this.borrowing = new Borrowing(pool, this.server, wiring, deadlines)
  }

  onIdleError(listener: ErrorListener): void {
    IdleErrors.of(this.pool).add(listener)
    this.listeners.add(listener)
  }

  connect(): Promise<PoolClient> {
    return this.borrowing.take()
  }

  /** Where the next connection goes is the pool's business. */
  passOn(): void {}

  async close(): Promise<void> {
    this.borrowing.close()
    for (const listener of this.listeners) IdleErrors.of(this.pool).delete(listener)
    this.listeners.clear()
  }
}
