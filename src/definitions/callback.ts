/** The public types of callbacks: signed URLs at which an external service answers a job. */
import type { Duration } from '../core/time/duration.ts'

/** The `callbacks` option of `connect`. */
export interface CallbackSettings {
  /** The public URL at which `callbackHandler` is mounted, such as `https://example.com/callbacks`. */
  readonly baseUrl: string | URL
  /**
   * A random string of at least 32 characters that signs the URLs. To rotate it, pass an array: the first secret signs
   * new URLs, and every secret is accepted.
   */
  readonly secret: string | readonly string[]
}

/** Options of `ctx.callback`. */
export interface CallbackOptions {
  /** How long the URL is valid, counted from its creation, or the time at which it expires. At most 10 years. */
  readonly timeout: Duration | Date
}

/** The result of `ctx.callback`. */
export interface Callback<Body = unknown> {
  /** The URL to give to the service. It is the same in every run. Anyone who knows it can answer the callback. */
  readonly url: string
  /** Suspends the job until the request arrives. Returns its body, `null` if it is empty, or `undefined` on timeout. */
  readonly result: () => Promise<Body | undefined>
}
