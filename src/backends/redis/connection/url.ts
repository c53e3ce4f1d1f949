/**
 * Parses `redis://`, `redis+sentinel://` and `redis+cluster://` URLs, and their `rediss` forms for TLS. Throws
 * INVALID_URL. The message never repeats the URL, because it may contain a password.
 */
import { HOST_DURABILITIES, type HostDurability } from '../../shared/host-durability.ts'
import { decodeUrlPart, refuseUrl, splitUrl } from '../../shared/url-parts.ts'
import { MAXMEMORY_FORMAT, parseMaxmemory, REPLICAS_MAX } from './client-options.ts'
import type { DriverOptions, Endpoint, RedisLocation, Topology } from './location.ts'

const SERVER_PORT = 6379
const SENTINEL_PORT = 26_379
const DATABASES_MAX = 65_536

const SCHEMES: Readonly<Record<string, { readonly topology: Topology; readonly isTls: boolean }>> = {
  redis: { topology: 'single', isTls: false },
  rediss: { topology: 'single', isTls: true },
  'redis+sentinel': { topology: 'sentinel', isTls: false },
  'rediss+sentinel': { topology: 'sentinel', isTls: true },
  'redis+cluster': { topology: 'cluster', isTls: false },
  'rediss+cluster': { topology: 'cluster', isTls: true },
}

/** The `valkey` schemes are aliases of the `redis` schemes. */
const VALKEY = /^valkey(?=s?(?:\+|$))/

export function isRedisUrl(url: unknown): boolean {
  return typeof url === 'string' && Object.hasOwn(SCHEMES, schemeOf(url))
}

function schemeOf(url: string): string {
  return (/^([a-z+]+):\/\//i.exec(url)?.[1] ?? '').toLowerCase().replace(VALKEY, 'redis')
}

export function parseRedisUrl(url: string): RedisLocation {
  const scheme = SCHEMES[schemeOf(url)]
  if (scheme === undefined) throw refuseUrl(`expected one of ${Object.keys(SCHEMES).join('://, ')}://`)
  const { topology, isTls } = scheme
  const { userinfo, hosts, path, query } = splitUrl(url.slice(url.indexOf('://') + 3))
  const { name, database } = readPath(topology, path.replace(/(?<=.)\/$/, ''))
  const { servername, family, sentinelLogin, ...parameters } = readQuery(query, topology, isTls)
  const tls = servername === undefined ? {} : { servername }
  if (topology === 'single' && hosts.includes(','))
    throw refuseUrl('several hosts need redis+cluster:// or redis+sentinel://')
  return {
    topology,
    endpoints: hosts.split(',').map((host) => readHost(host, topology === 'sentinel' ? SENTINEL_PORT : SERVER_PORT)),
    ...readUserinfo(userinfo),
    database,
    driver: {
      ...(isTls ? { tls } : {}),
      ...(family === undefined ? {} : { family }),
      ...(isTls && topology === 'sentinel' ? { sentinelTLS: {}, enableTLSForSentinelMode: true } : {}),
      ...(name === undefined ? {} : { name }),
      ...sentinelLogin,
    },
    ...parameters,
  }
}

function readUserinfo(userinfo: string | undefined): Pick<RedisLocation, 'username' | 'password'> {
  if (userinfo === undefined) return { username: undefined, password: undefined }
  const colon = userinfo.indexOf(':')
  const user = decodeUrlPart(colon === -1 ? userinfo : userinfo.slice(0, colon), 'the user')
  const password = colon === -1 ? '' : decodeUrlPart(userinfo.slice(colon + 1), 'the password')
  // Some hosts put the default user in the URL even when there is no password.
  if (password === '' && (user === '' || user === 'default')) return { username: undefined, password: undefined }
  if (password === '') throw refuseUrl('a user needs a password: user:password@, or :password@ for the default user')
  return { username: user === '' ? undefined : user, password }
}

function readHost(text: string, defaultPort: number): Endpoint {
  const match = /^(?:\[([0-9a-fA-F:.%]+)\]|([^:[\]\s]*))(?::(\d+))?$/.exec(text)
  const host = match?.[1] ?? match?.[2] ?? ''
  if (match === null || host === '') throw refuseUrl('expected host, host:port or [IPv6]:port, separated by commas')
  const port = match[3] === undefined ? defaultPort : Number(match[3])
  if (port < 1 || port > 65_535) throw refuseUrl('a port must be from 1 to 65535')
  return { host, port }
}

function readPath(topology: Topology, path: string): { readonly name: string | undefined; readonly database: number } {
  if (topology !== 'sentinel') return { name: undefined, database: readDatabase(path, topology) }
  const [name = '', database = '', ...more] = path.split('/')
  if (name === '' || more.length > 0) throw refuseUrl('a Sentinel URL must end in /MASTERNAME or /MASTERNAME/DATABASE')
  return { name: decodeUrlPart(name, 'the name of the primary'), database: readDatabase(database, topology) }
}

function readDatabase(text: string, topology: Topology): number {
  if (text === '') return 0
  const database = /^\d{1,5}$/.test(text) ? Number(text) : DATABASES_MAX
  if (database >= DATABASES_MAX) throw refuseUrl('the database must be a number such as /0')
  if (topology === 'cluster' && database !== 0) throw refuseUrl('a Cluster has database 0 only')
  return database
}

interface Parameters
  extends Pick<
    RedisLocation,
    'caFile' | 'waitReplicas' | 'allowEviction' | 'durability' | 'maxmemoryBytes' | 'archiveLargeJobs'
  > {
  readonly servername: string | undefined
  readonly family: number | undefined
  readonly sentinelLogin: DriverOptions
}

function readQuery(query: string, topology: Topology, isTls: boolean): Parameters {
  const parameters = new URLSearchParams(query)
  const validNames = [
    'waitReplicas',
    'allowEviction',
    'durability',
    'family',
    ...(isTls ? ['ca', 'servername'] : []),
    'maxmemory',
    'archiveLargeJobs',
    ...(topology === 'sentinel' ? ['sentinelUsername', 'sentinelPassword'] : []),
  ]
  let followsPassword = false
  for (const name of parameters.keys()) {
    if (!validNames.includes(name) && followsPassword)
      throw refuseUrl(`unknown parameter after sentinelPassword; write '&' as %26, or use ${validNames.join(', ')}`)
    followsPassword ||= name === 'sentinelPassword'
    // Text that does not look like a parameter may be part of a password, so the error must not quote it.
    if (!validNames.includes(name) && (!/^\w{1,40}$/.test(name) || query.includes('@')))
      throw refuseUrl("invalid query parameters; write a '?' in the user or password as %3F")
    if (!validNames.includes(name))
      throw refuseUrl(`unknown parameter '${name}'; valid options: ${validNames.join(', ')}`)
    if (parameters.getAll(name).length > 1) throw refuseUrl(`parameter '${name}' is given twice`)
  }
  const replicas = parameters.get('waitReplicas') ?? '0'
  if (!/^\d{1,3}$/.test(replicas) || Number(replicas) > REPLICAS_MAX) throw refuseUrl('waitReplicas must be 0 to 100')
  const durability = parameters.get('durability')
  if (durability !== null && !isHostDurability(durability))
    throw refuseUrl(`durability must be one of ${HOST_DURABILITIES.join(', ')}`)
  const family = parameters.get('family')
  if (family !== null && !/^[046]$/.test(family)) throw refuseUrl('family must be 4, 6, or 0 for either')
  const limit = parseMaxmemory(parameters.get('maxmemory') ?? undefined)
  if (limit === null) throw refuseUrl(`maxmemory must be ${MAXMEMORY_FORMAT}`)
  return {
    ...limit,
    caFile: nonEmptyParameter(parameters, 'ca', 'the path of a file'),
    waitReplicas: Number(replicas),
    allowEviction: booleanParameter(parameters, 'allowEviction', false),
    ...(booleanParameter(parameters, 'archiveLargeJobs', true) ? {} : { archiveLargeJobs: false }),
    ...(durability === null ? {} : { durability }),
    servername: nonEmptyParameter(parameters, 'servername', 'the host name in the certificate'),
    family: family === null ? undefined : Number(family),
    sentinelLogin: readSentinelLogin(query),
  }
}

/** Decodes the values like the user and password before the `@`, so that a `+` does not become a space. */
function readSentinelLogin(query: string): DriverOptions {
  const [sentinelUsername, sentinelPassword] = ['sentinelUsername', 'sentinelPassword'].map((name) =>
    decodeUrlPart(new RegExp(`(?:^|&)${name}=([^&]*)`).exec(query)?.[1] ?? '', name),
  )
  if (sentinelUsername && !sentinelPassword) throw refuseUrl('sentinelUsername needs a sentinelPassword')
  return { ...(sentinelUsername && { sentinelUsername }), ...(sentinelPassword && { sentinelPassword }) }
}

const isHostDurability = (word: string): word is HostDurability =>
  HOST_DURABILITIES.some((durability) => durability === word)

function booleanParameter(parameters: URLSearchParams, name: string, fallback: boolean): boolean {
  const value = parameters.get(name) ?? String(fallback)
  if (value !== 'true' && value !== 'false') throw refuseUrl(`${name} must be true or false`)
  return value === 'true'
}

function nonEmptyParameter(parameters: URLSearchParams, name: string, subject: string): string | undefined {
  const value = parameters.get(name) ?? undefined
  if (value === '') throw refuseUrl(`${name} must be ${subject}`)
  return value
}
