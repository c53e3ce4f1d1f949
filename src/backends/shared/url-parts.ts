/** URL parsing that all server backends share. Errors never repeat the URL, because it may contain a password. */
import { HoldfastError } from '../../core/errors.ts'

export function refuseUrl(problem: string, cause?: unknown): HoldfastError {
  return new HoldfastError('INVALID_URL', `url: ${problem}`, { details: { field: 'url' }, cause })
}

export interface UrlParts {
  readonly userinfo: string | undefined
  readonly hosts: string
  readonly path: string
  readonly query: string
}

/**
 * Splits the text after `://`. A password may contain any character except `?` and `#`. As in other lenient parsers,
 * the last `@` separates the credentials from the hosts.
 */
export function splitUrl(text: string): UrlParts {
  if (text.includes('#')) throw refuseUrl("'#' must be written %23")
  const queryIndex = text.indexOf('?')
  const beforeQuery = queryIndex === -1 ? text : text.slice(0, queryIndex)
  const pathIndex = beforeQuery.indexOf('/', beforeQuery.lastIndexOf('@') + 1)
  const authority = pathIndex === -1 ? beforeQuery : beforeQuery.slice(0, pathIndex)
  const atSignIndex = authority.lastIndexOf('@')
  return {
    userinfo: atSignIndex === -1 ? undefined : authority.slice(0, atSignIndex),
    hosts: authority.slice(atSignIndex + 1),
    path: pathIndex === -1 ? '' : beforeQuery.slice(pathIndex + 1),
    query: queryIndex === -1 ? '' : text.slice(queryIndex + 1),
  }
}

export function decodeUrlPart(text: string, part: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    throw refuseUrl(`${part} contains a '%' that is not a valid escape; write it as %25`)
  }
}
