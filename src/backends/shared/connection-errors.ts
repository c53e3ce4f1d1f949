/** The connection errors that PostgreSQL and Redis have in common. */
import { HoldfastError } from '../../core/errors.ts'

/** The ways in which a server's TLS certificate can fail verification. Retrying does not fix any of them. */
export type CertificateProblem = 'name' | 'date' | 'authority'

const DATE_ERROR_CODES: ReadonlySet<string> = new Set(['CERT_HAS_EXPIRED', 'CERT_NOT_YET_VALID'])

/** Classifies an error by its Node.js TLS code. Returns null if it is not a certificate error. */
export function certificateProblem(error: Error): CertificateProblem | null {
  const code = 'code' in error ? String(error.code) : ''
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return 'name'
  if (DATE_ERROR_CODES.has(code)) return 'date'
  return /^(?:ERR_TLS_CERT|CERT_|DEPTH_ZERO|SELF_SIGNED|UNABLE_TO_)/.test(code) ? 'authority' : null
}

/** The error for a server that is reachable but unusable with its current version or configuration. */
export function unsupported(code: string, message: string, server: string): HoldfastError {
  return new HoldfastError('UNSUPPORTED', message, { details: { outcome: 'refused', code, server } })
}

/** The error for a connection that could not be opened in time. `lastError` is the error of the last attempt. */
export function connectTimeout(timeoutMs: number, lastError: Error): HoldfastError {
  return new HoldfastError('STORE_UNAVAILABLE', `no connection within ${timeoutMs} ms: ${lastError.message}`, {
    details: { ...(lastError instanceof HoldfastError ? lastError.details : {}), outcome: 'notDone' },
    cause: lastError,
  })
}
