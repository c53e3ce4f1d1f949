/** Reads the TLS files of a connection and builds the driver's `ssl` option. */
import { readFileSync } from 'node:fs'
import type { ClientConfig } from 'pg'
import { HoldfastError } from '../../../core/errors.ts'
import type { Tls } from './location.ts'

/** `false` disables TLS. With undefined, the driver would read the setting from the environment. */
export type DriverTls = Exclude<ClientConfig['ssl'], undefined>

export function driverTls({ mode, rootFile, certificateFile, keyFile }: Tls): DriverTls {
  if (mode === 'disable') return false
  const ca = read('sslrootcert', rootFile)
  const cert = read('sslcert', certificateFile)
  const key = read('sslkey', keyFile)
  return {
    ...(ca === undefined ? {} : { ca }),
    ...(cert === undefined || key === undefined ? {} : { cert, key }),
    rejectUnauthorized: mode !== 'require',
    ...(mode === 'verify-full' ? {} : { checkServerIdentity: () => undefined }),
  }
}

function read(parameter: string, path: string | undefined): Buffer | undefined {
  if (path === undefined) return undefined
  try {
    // An asynchronous read would wait for libuv's thread pool, which handlers can fill.
    return readFileSync(path)
  } catch (cause) {
    const message = `url: cannot read the file given in ${parameter}`
    throw new HoldfastError('INVALID_URL', message, { details: { field: 'url' }, cause })
  }
}
