/**
 * A random key that opens a page without a login. The first request has the key in its URL. The response moves it into
 * a cookie, so that browser history and shared links do not grant access.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto'

export const createKey = (): string => randomBytes(24).toString('base64url')

/** Compares in constant time. `key` must be ASCII. */
export const matchesKey = (rawValue: string | null, key: string): boolean =>
  rawValue !== null &&
  Buffer.byteLength(rawValue) === key.length &&
  timingSafeEqual(Buffer.from(rawValue), Buffer.from(key))

/** Browsers send a cookie to every port of a host, so each port gets its own name. */
const cookieName = ({ port }: URL): string => `holdfast-${port}`

/** Pages at nested paths have cookies of the same name, so any of them may hold the key. */
export function hasKeyCookie({ url, headers }: Request, key: string): boolean {
  const prefix = `${cookieName(new URL(url))}=`
  const cookies = (headers.get('cookie') ?? '').split(/; */)
  return cookies.some((cookie) => cookie.startsWith(prefix) && matchesKey(cookie.slice(prefix.length), key))
}

/**
 * Returns a response that sets the cookie for `path`, and redirects to the same URL without the key. Returns null if the
 * URL does not have the key.
 */
export function exchangeKey(request: Request, key: string, path = '/'): Response | null {
  const url = new URL(request.url)
  // Some pages have a `key` parameter of their own.
  if (!url.searchParams.getAll('key').some((value) => matchesKey(value, key))) return null
  url.searchParams.delete('key', key)
  // If a proxy has stripped a prefix, only the browser knows the whole path. A bare query string keeps that path.
  const isStripped = request.headers.has('x-forwarded-prefix') || !url.pathname.startsWith(path)
  const isSecure = url.protocol === 'https:' || request.headers.get('x-forwarded-proto') === 'https'
  const headers = {
    location: isStripped ? `?${url.searchParams}` : url.pathname.replace(/^\/+/, '/') + url.search,
    'set-cookie': `${cookieName(url)}=${key}; HttpOnly; SameSite=Strict; Path=${path}${isSecure ? '; Secure' : ''}`,
    'cache-control': 'no-store',
    'referrer-policy': 'no-referrer',
  }
  return new Response(null, { status: 303, headers })
}
