/**
 * Reads the connection settings of an application's pool for the lease thread. They come from a client that never
 * connects, so the driver itself combines the options, the connection string and the environment.
 */
import { Client, type ClientConfig, type Pool } from 'pg'
import { type ReadLogin, resolvePassword } from '../../shared/login.ts'
import { uncloneableOption } from '../../shared/uncloneable-option.ts'
import { lastLoginOf } from './last-login.ts'
import type { Target } from './location.ts'
import type { DriverTls } from './tls.ts'

/** The driver's resolved settings. It also passes this object to a password function. */
interface ConnectionParameters {
  readonly host: string
  readonly port: number
  readonly user?: string
  readonly database?: string
  readonly password?: unknown
  readonly ssl?: DriverTls
  readonly sslnegotiation?: 'postgres' | 'direct'
  readonly options?: string
  readonly application_name: string
}

export interface PoolTarget {
  readonly target: Target
  readonly tls: DriverTls
  /** Whether the connection string turns off the check of the certificate's host name. */
  readonly skipsHostCheck: boolean
}

/** A pool has its TLS certificates in its own options, so there are no files to read. */
const NO_TLS = { mode: 'disable', rootFile: undefined, certificateFile: undefined, keyFile: undefined } as const

/** Uses the pool's own class, because another copy of pg has its own `defaults`. */
function parametersOf(pool: Pool, config: ClientConfig): ConnectionParameters {
  const { Client: PoolClient = Client } = pool as { Client?: typeof Client }
  const read = (client: object): ConnectionParameters | undefined =>
    (client as { connectionParameters?: ConnectionParameters }).connectionParameters
  return read(new PoolClient(config)) ?? (read(new Client(config)) as ConnectionParameters)
}

/** Returns the settings as plain data, or the name of the option that prevents this. */
export function readPoolTarget(pool: Pool): PoolTarget | string {
  const { options } = pool
  if (options.stream !== undefined) return 'stream'
  if (options.Client !== undefined) return 'Client'
  // A connection string is the only source of the name if there is one.
  const name = (options.connectionString === undefined && options.application_name) || 'holdfast'
  let parameters: ConnectionParameters
  try {
    // The pool makes `password` non-enumerable.
    parameters = parametersOf(pool, { ...options, password: options.password, application_name: name })
  } catch {
    return 'connectionString'
  }
  const { host, port, user, database, password, ssl = false, sslnegotiation } = parameters
  // For `verify-ca` in a connection string, the driver adds a function that accepts every host name.
  const skipsHostCheck = typeof ssl === 'object' && ssl !== options.ssl && isFromUrl(ssl, options)
  const tls = typeof ssl === 'object' && ssl !== null ? plainTls(ssl, skipsHostCheck) : (ssl ?? false)
  const option = uncloneableOption({ ssl: tls })
  if (option !== null) return option
  const { enableChannelBinding } = options as { enableChannelBinding?: boolean }
  const target: Target = {
    endpoints: [{ host, port }],
    database,
    user,
    password: typeof password === 'string' ? password : undefined,
    tls: NO_TLS,
    applicationName: parameters.application_name,
    ...(parameters.options ? { options: parameters.options } : {}),
    handshake: { ...(sslnegotiation && { sslnegotiation }), ...(enableChannelBinding && { enableChannelBinding }) },
  }
  return { target, tls, skipsHostCheck }
}

type TlsOptions = Exclude<DriverTls, boolean>

function isFromUrl(ssl: TlsOptions | null, { connectionString = '' }: ClientConfig): boolean {
  return ssl?.checkServerIdentity !== undefined && /[?&]sslmode=/.test(connectionString)
}

function plainTls(ssl: TlsOptions, skipsHostCheck: boolean): TlsOptions {
  // The driver makes `key` non-enumerable.
  const tls = { ...ssl, ...(ssl.key === undefined ? {} : { key: ssl.key }) }
  if (skipsHostCheck) delete tls.checkServerIdentity
  return tls
}

/** Returns a function that reads the pool's current user and password, which may be a short-lived token. */
export function loginOfPool(pool: Pool): ReadLogin {
  return async (isEarly) => {
    const last = isEarly ? lastLoginOf(pool) : undefined
    if (last !== undefined) return last
    const parameters = parametersOf(pool, pool.options)
    return { username: parameters.user, password: await resolvePassword(parameters.password, parameters) }
  }
}
