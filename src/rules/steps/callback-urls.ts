/** Signs and verifies callback URLs. External services store these URLs, so their format must stay readable. */
import { createHmac, timingSafeEqual } from 'node:crypto'
import { invalidArgument } from '../../core/errors.ts'
import { refuseUnknown } from '../../core/options/config.ts'
import type { CallbackSettings } from '../../definitions/callback.ts'
import type { CallbackAddress } from './markers.ts'

export interface SignedCallback extends CallbackAddress {
  /** The expiry in epoch milliseconds. */
  readonly until: number
}

const SETTINGS = new Set(['baseUrl', 'secret'])
const SECRET_CHARS_MIN = 32
/** Rejects placeholders such as one repeated character. Random hexadecimal text has more. */
const DISTINCT_CHARS_MIN = 6
const SIGNATURE_CHARS = 32
/** Only the last path segment counts, because a proxy may change the host and the path before it. */
const TOKEN = /\/([\w-]{1,2000})([0-9a-f]{32})\/?$/

/** The fields are private, so that logging a client or a worker does not reveal the secrets. */
export class CallbackUrls {
  readonly #baseUrl: string
  readonly #secrets: readonly string[]
  readonly #namespace: string

  constructor(settings: CallbackSettings, namespace: string) {
    refuseUnknown(settings, SETTINGS, 'callbacks')
    this.#baseUrl = parseBaseUrl(settings.baseUrl)
    this.#secrets = parseSecrets(settings.secret)
    this.#namespace = namespace
  }

  create({ jobId, name, until }: SignedCallback): string {
    const content = Buffer.from(JSON.stringify([jobId, name, until])).toString('base64url')
    return `${this.#baseUrl}/${content}${this.#sign(content, this.#secrets[0] as string)}`
  }

  /** Returns null unless one of the secrets has signed the URL for this namespace. */
  verify({ pathname }: URL): SignedCallback | null {
    const [, content, signature] = TOKEN.exec(pathname) ?? []
    if (content === undefined || signature === undefined) return null
    const hasSigned = (secret: string): boolean =>
      timingSafeEqual(Buffer.from(this.#sign(content, secret)), Buffer.from(signature))
    if (!this.#secrets.some(hasSigned)) return null
    const [jobId, name, until] = JSON.parse(Buffer.from(content, 'base64url').toString()) as [string, string, number]
    return { jobId, name, until }
  }

  /** Signs the encoded text, because several base64 texts can decode to the same bytes. */
  #sign(content: string, secret: string): string {
    const hmac = createHmac('sha256', secret).update(`holdfast callback 1\n${this.#namespace}\n${content}`)
    return hmac.digest('hex').slice(0, SIGNATURE_CHARS)
  }
}

export function requireCallbackUrls(urls: CallbackUrls | null): CallbackUrls {
  if (urls !== null) return urls
  throw invalidArgument('callbacks', 'not configured. Pass { callbacks: { baseUrl, secret } } to connect()')
}

/** The error omits the value, which may contain a password. */
function parseBaseUrl(value: unknown): string {
  const text = value instanceof URL ? value.href : value
  const href = typeof text === 'string' && URL.canParse(text) ? new URL(text).href : ''
  if (/^https?:[^?#]+$/.test(href)) return href.replace(/\/$/, '')
  throw invalidArgument(
    'callbacks.baseUrl',
    "expected an http or https URL without a query or fragment, such as 'https://example.com/callbacks'",
  )
}

const isStrong = (secret: unknown): secret is string =>
  typeof secret === 'string' && secret.length >= SECRET_CHARS_MIN && new Set(secret).size >= DISTINCT_CHARS_MIN

function parseSecrets(value: unknown): readonly string[] {
  const secrets: unknown[] = Array.isArray(value) ? [...value] : [value]
  if (secrets.length > 0 && secrets.every(isStrong)) return secrets
  throw invalidArgument(
    'callbacks.secret',
    `expected a random string of at least ${SECRET_CHARS_MIN} characters, or an array of them. Create one with \`openssl rand -hex 32\``,
  )
}
