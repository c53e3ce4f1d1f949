/** Recognizes the objects of HTTP clients, so that a response can be stored without the credentials of its request. */
import { SECRET_HEADERS } from './secret-text.ts'
import { isPlainObject } from './type-checks.ts'

const REQUEST_KEY = /^_?(config|options|req|request(_?(config|options|init))?)$/i
const SECRET_KEY = /^(auth|authorization|credentials|password)$|(token|secret|api_?key)$/i
const SECRET_HEADER_NAME = new RegExp(`^(?:x-(?:.*-)?)?(?:${SECRET_HEADERS})$`, 'i')
/** Among headers, a name that only resembles a secret one is left out too. */
const SECRET_HEADER = new RegExp(`authorization|cookie|(?:${SECRET_HEADERS}|apikey|token|secret)$`, 'i')
const FETCH_FIELDS = ['ok', 'status', 'statusText', 'redirected', 'headers']
const NODE_FIELDS = ['ok', 'statusCode', 'statusMessage', 'headers', 'body']

/** Tags identify the classes of every copy of undici, and do not make Node load its own. */
const hasTag = (value: object, tag: string): boolean => Object.prototype.toString.call(value) === `[object ${tag}]`

export const isHeaders = (value: object): boolean => hasTag(value, 'Headers') || hasTag(value, 'AxiosHeaders')

/** True for a request, its configuration, a client's settings, or a header such as `set-cookie`. */
export function holdsCredentials(ownerKey: string, key: string, value: unknown): boolean {
  if (/^request_?headers$/i.test(key) || (/headers?$/i.test(ownerKey) && SECRET_HEADER.test(key))) return true
  if (typeof value !== 'object' || value === null || ownerKey === 'data') return false
  if (!(REQUEST_KEY.test(key) || key === 'client') || Array.isArray(value)) return false
  return 'pipe' in value || mayBeSecret(value, 'headers') || hasSecretKey(value)
}

/** True for a secret that `holdsCredentials` misses if headers or a request are logged by themselves, or renamed. */
export function isLooseCredential(owner: object, key: string, value: unknown): boolean {
  if (key === 'rawHeaders' || key === '_header') return true
  if (SECRET_HEADER_NAME.test(key)) return typeof value === 'string' || Array.isArray(value)
  return SECRET_KEY.test(key) && Object.hasOwn(owner, 'headers') && mayBeSecret(owner, key)
}

/** False for a flag, an unset field or a count of tokens. A getter is not called, so its value may be a secret. */
function mayBeSecret(owner: object, key: string): boolean {
  const property = Object.getOwnPropertyDescriptor(owner, key)
  if (property === undefined || !('value' in property)) return key in owner
  const value: unknown = property.value
  return typeof value === 'number' ? !/token$/i.test(key) : typeof (value ?? false) !== 'boolean'
}

const hasSecretKey = (value: object): boolean =>
  Object.keys(value).some((key) => SECRET_KEY.test(key) && mayBeSecret(value, key))

/** True for an object such as a session, which has both a secret and a method. */
export const isSession = (value: object): boolean =>
  hasSecretKey(value) &&
  Object.values(Object.getOwnPropertyDescriptors(value)).some((each) => typeof each.value === 'function')

/** Returns the data that the getters of a response or of its headers expose, or null for any other object. */
export function httpFieldsOf(value: object): Record<string, unknown> | null {
  if (isPlainObject(value)) return null
  if (isHeaders(value)) return Object.fromEntries([...(value as Headers)].filter(([name]) => !SECRET_HEADER.test(name)))
  const isNodeResponse = 'rawHeaders' in value && typeof Reflect.get(value, 'statusCode') === 'number'
  if (!isNodeResponse && !hasTag(value, 'Response')) return null
  const keys = (isNodeResponse ? NODE_FIELDS : FETCH_FIELDS).filter((key) => key in value)
  return Object.fromEntries(keys.map((key) => [key, Reflect.get(value, key)]))
}
