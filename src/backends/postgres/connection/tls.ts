/** Reads the TLS files named in a URL and builds the driver's `ssl` option. */
import { readFile } from 'node:fs/promises'
import type { ClientConfig } from 'pg'
import { HoldfastError } from '../../../core/errors.ts'
import type { Tls } from './location.ts'

/** `false` disables TLS. With undefined, the driver would read the setting from the environment. */
export type DriverTls = Exclude<ClientConfig['ssl'], undefined>

export async function driverTls({ mode, rootFile, certificateFile, keyFile }: Tls): Promise<DriverTls> {
  if (mode === 'disable') return false
  const [ca, cert, key] = await Promise.all([
    read('sslrootcert', rootFile),
    read('sslcert', certificateFile),
    read('sslkey', keyFile),
  ])
  return {
    ...(ca === undefined ? {} : { ca }),
    ...(cert === undefined || key === undefined ? {} : { cert, key }),
    rejectUnauthorized: mode !== 'require',
    ...(mode === 'verify-full' ? {} : { checkServerIdentity: () => undefined }),
  }
}

async function read(parameter: string, path: string | undefined): Promise<Buffer | undefined> {
  if (path === undefined) return undefined
  try {
    return await readFile(path)
  } catch (cause) {
    const message = `url: cannot read the file given in parameter ${parameter}`
    throw new HoldfastError('INVALID_URL', message, { details: { field: 'url' }, cause })
  }
}
