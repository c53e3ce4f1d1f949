/** The ways in which a server's TLS certificate can fail verification. Retrying does not fix any of them. */
export type CertificateProblem = 'name' | 'date' | 'authority'

const OF_DATE: ReadonlySet<string> = new Set(['CERT_HAS_EXPIRED', 'CERT_NOT_YET_VALID'])

/** Classifies an error by its Node.js TLS code. Returns null if it is not a certificate error. */
export function certificateProblem(error: Error): CertificateProblem | null {
  const code = 'code' in error ? String(error.code) : ''
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return 'name'
  if (OF_DATE.has(code)) return 'date'
  return /^(?:ERR_TLS_CERT|CERT_|DEPTH_ZERO|SELF_SIGNED|UNABLE_TO_)/.test(code) ? 'authority' : null
}
