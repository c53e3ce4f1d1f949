/**
 * Decides the TLS settings of a URL. Each setting comes from the URL, or else from its libpq variable. A setting that
 * Holdfast cannot obey as libpq does is replaced by a stricter one, never by a weaker one.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { refuseUrl } from '../../shared/url-parts.ts'
import { type Endpoint, isSocket, type SslMode, type Tls } from './location.ts'

/** Each parameter and its variable. `sslaccept` is Prisma's, and has none. */
const VARIABLES = {
  channel_binding: 'PGCHANNELBINDING',
  gssencmode: 'PGGSSENCMODE',
  sslaccept: null,
  sslcert: 'PGSSLCERT',
  sslkey: 'PGSSLKEY',
  sslmode: 'PGSSLMODE',
  sslnegotiation: 'PGSSLNEGOTIATION',
  sslrootcert: 'PGSSLROOTCERT',
} as const

type Name = keyof typeof VARIABLES
export const TLS_PARAMETERS = Object.keys(VARIABLES) as readonly Name[]

const CHOICES: Readonly<Partial<Record<Name, readonly string[]>>> = {
  channel_binding: ['disable', 'prefer', 'require'],
  gssencmode: ['disable', 'prefer', 'require'],
  sslaccept: ['accept_invalid_certs', 'strict'],
  sslmode: ['disable', 'allow', 'prefer', 'require', 'no-verify', 'verify-ca', 'verify-full'],
  sslnegotiation: ['postgres', 'direct'],
}

/** These settings ask for an authenticated server, which Holdfast provides with `verify-full`. */
const STRICT: readonly (readonly [Name, string])[] = [
  ['channel_binding', 'require'],
  ['gssencmode', 'require'],
  ['sslaccept', 'strict'],
  ['sslrootcert', 'system'],
]
const FILES: readonly Name[] = ['sslrootcert', 'sslcert', 'sslkey']
const NO_TLS: Tls = { mode: 'disable', rootFile: undefined, certificateFile: undefined, keyFile: undefined }

type Settings = ReadonlyMap<string, string>

/** Returns the settings, and the variables and default files that have contributed to them. */
export function readTls(
  url: Settings,
  endpoints: readonly Endpoint[],
): { readonly tls: Tls; readonly variables: readonly string[] } {
  checkUrl(url, endpoints)
  const isOff = url.get('sslmode') === 'disable' || endpoints.every(isSocket)
  const inherited = isOff ? new Map<Name, string>() : readVariables(url)
  const settings = new Map([...inherited, ...url])
  const tls = isOff ? NO_TLS : combine(settings)
  const variables = [...inherited.keys()].flatMap((name) => VARIABLES[name] ?? [])
  const rootFile = tls.mode === 'require' && settings.get('sslmode') === 'require' ? homeRootFile() : undefined
  if (rootFile !== undefined)
    return { tls: { ...tls, mode: 'verify-ca', rootFile }, variables: [...variables, rootFile] }
  if (tls.mode !== 'disable') return { tls, variables }
  const file = FILES.find((name) => url.has(name))
  if (file !== undefined) throw refuseUrl(`${file} needs sslmode require, verify-ca or verify-full`)
  return { tls, variables: [] }
}

/** libpq's default root certificate. If the file exists, `sslmode=require` checks the authority. */
function homeRootFile(): string | undefined {
  const isWindows = process.platform === 'win32'
  const home = isWindows ? process.env.APPDATA : process.env.HOME
  const path = home && join(home, isWindows ? 'postgresql' : '.postgresql', 'root.crt')
  return path && existsSync(path) ? path : undefined
}

function checkUrl(url: Settings, endpoints: readonly Endpoint[]): void {
  for (const name of TLS_PARAMETERS) checkValue(name, url.get(name), name)
  const mode = url.get('sslmode')
  if (mode === 'allow' || mode === 'prefer')
    throw refuseUrl(
      `sslmode=${mode} would fall back to an unencrypted connection; choose disable, require or verify-full`,
    )
  if (mode !== undefined && mode !== 'disable' && endpoints.some(isSocket))
    throw refuseUrl('a Unix socket does not support TLS; remove sslmode')
  const demand = [...url].find(([name, value]) => name in CHOICES && (value === 'require' || value === 'direct'))
  if (mode === 'disable' && demand !== undefined)
    throw refuseUrl(`${demand.join('=')} needs TLS, but sslmode is disable; remove one of them`)
}

function checkValue(name: Name, value: string | undefined, source: string): void {
  const choices = CHOICES[name]
  if (choices === undefined && value === '') throw refuseUrl(`${source} must be the path of a file`)
  if (choices !== undefined && value !== undefined && !choices.includes(value))
    throw refuseUrl(`${source} must be one of ${choices.join(', ')}`)
}

/** Returns the settings that the URL omits and the environment has. An empty variable counts as unset. */
function readVariables(url: Settings): Map<Name, string> {
  const settings = new Map<Name, string>()
  for (const name of TLS_PARAMETERS) {
    const variable = VARIABLES[name]
    const value = variable === null || url.has(name) ? undefined : process.env[variable]
    if (!value) continue
    checkValue(name, value, `the environment variable ${variable}`)
    settings.set(name, value)
  }
  // libpq has no `no-verify`, so its root certificate is not meant for that mode.
  if ((url.get('sslmode') ?? settings.get('sslmode')) === 'no-verify') settings.delete('sslrootcert')
  // libpq finds the other half of a client certificate in the home directory, where Holdfast does not look for it.
  const pair = ['sslcert', 'sslkey'] as const
  if (!pair.every((name) => url.has(name) || settings.has(name))) for (const name of pair) settings.delete(name)
  return settings
}

function combine(settings: Settings): Tls {
  const root = settings.get('sslrootcert')
  const rootFile = root === 'system' ? undefined : root
  const isDirect = settings.get('sslnegotiation') === 'direct'
  const isStrict = STRICT.some(([name, value]) => settings.get(name) === value)
  const mode = isStrict ? 'verify-full' : modeOf(settings.get('sslmode'), rootFile !== undefined, isDirect)
  if (mode === 'disable') return NO_TLS
  const certificateFile = settings.get('sslcert')
  const keyFile = settings.get('sslkey')
  if ((certificateFile === undefined) !== (keyFile === undefined))
    throw refuseUrl('sslcert and sslkey must be set together')
  return { mode, rootFile, certificateFile, keyFile, ...(isDirect && { isDirect }) }
}

function modeOf(sslmode: string | undefined, hasRootFile: boolean, isDirect: boolean): SslMode {
  switch (sslmode) {
    case 'require':
    case 'no-verify':
      // As in libpq, a root certificate upgrades `require` to `verify-ca`.
      return hasRootFile ? 'verify-ca' : 'require'
    case 'verify-ca':
      // Anyone can get a certificate from a public authority, so only the host name identifies the server.
      return hasRootFile ? 'verify-ca' : 'verify-full'
    case 'verify-full':
      return sslmode
    default:
      return isDirect ? 'verify-full' : 'disable'
  }
}
