/** The path at which a browser reaches the dashboard. It differs from `basePath` if a proxy strips a prefix. */

const PLAIN_PATH = /^(?:\/[\w.~%-]+)*\/?$/
const DOT_SEGMENT = /\/(?:\.|%2e){1,2}(?:\/|$)/i
const PREFIX_CHARS_MAX = 256

/** A plain path needs no escaping in HTML and cannot name another host. */
export const isPlainPath = (text: string): boolean => PLAIN_PATH.test(text)

export const isUnder = (path: string, base: string): boolean => path === base || path.startsWith(`${base}/`)

export function resolvePublicPath(request: Request, basePath: string): string {
  const prefix = forwardedPrefix(request.headers)
  // In both cases `basePath` is the public path already: it includes the prefix, or the proxy has stripped all of it.
  if (isUnder(basePath, prefix) || !isUnder(new URL(request.url).pathname, basePath)) return basePath
  return prefix + basePath
}

/**
 * Any client can send this header, so an invalid value is ignored. A valid one changes only the links in the response
 * to that client, which is never cached. It has no effect on routing or access. Chained proxies send a list.
 */
function forwardedPrefix(headers: Headers): string {
  const header = headers.get('x-forwarded-prefix') ?? ''
  if (header.length > PREFIX_CHARS_MAX) return ''
  const prefixes = header.split(',').map((prefix) => prefix.trim())
  if (!prefixes.every((prefix) => isPlainPath(prefix) && !DOT_SEGMENT.test(prefix))) return ''
  return prefixes.map((prefix) => prefix.replace(/\/$/, '')).join('')
}
