// The self-signed certificate that all servers of a case use for TLS.
import { chmodSync } from 'node:fs'
import { ADDRESSES, run } from '../hosts/hosts.mjs'

export const CERTIFICATE = '/run/certificate.pem'
export const KEY = '/run/key.pem'

/** The certificate is valid for these names, and for every address, because Sentinels report addresses. */
export async function createCertificate(names) {
  const subjects = [...names.map((name) => `DNS:${name}`), ...ADDRESSES.map((address) => `IP:${address}`)]
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 1 -subj /CN=holdfast'
  const output = ['-addext', `subjectAltName=${subjects}`, '-keyout', KEY, '-out', CERTIFICATE]
  await run('openssl', [...request.split(' '), ...output])
  chmodSync(KEY, 0o600)
}
