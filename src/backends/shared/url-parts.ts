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
export function splitUrl(rest: string): UrlParts {
  if (rest.includes('#')) throw refuseUrl("'#' must be written %23")
  const question = rest.indexOf('?')
  const before = question === -1 ? rest : rest.slice(0, question)
  const slash = before.indexOf('/', before.lastIndexOf('@') + 1)
  const authority = slash === -1 ? before : before.slice(0, slash)
  const at = authority.lastIndexOf('@')
  return {
    userinfo: at === -1 ? undefined : authority.slice(0, at),
    hosts: authority.slice(at + 1),
    path: slash === -1 ? '' : before.slice(slash + 1),
    query: question === -1 ? '' : rest.slice(question + 1),
  }
}

export function decodeUrlPart(text: string, part: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    throw refuseUrl(`${part} contains a '%' that is not a valid escape; write it as %25`)
  }
}
