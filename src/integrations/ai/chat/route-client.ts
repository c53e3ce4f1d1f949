/** The page's HTTP requests. This file runs in the browser. */

import type { Unset } from '../../../core/options/unset.ts'
import type { Part } from '../sdk.ts'
import { CHANGED, type Revision } from './protocol.ts'

const BACKOFF_MS = 100
const BACKOFF_MS_MAX = 5_000
/** A 500 can be a bug in the route, which the page should report. Other outages are retried until they end. */
const INTERNAL_ERRORS_MAX = 5
/** A refusal can last, for example after a logout. */
const REFUSED_BACKOFF_MS_MAX = 60_000
/** After a change of network, a connection can stay open and deliver nothing. The route sends a keep-alive every 15 s. */
const SILENCE_MS_MAX = 40_000
/** The runtimes' messages for a `fetch` without a network. */
const NETWORK_ERROR = /failed to fetch|fetch failed|load failed|network ?(?:error|request failed)/i

/** The options of `connectChat()` that apply to its requests. */
export interface ChatRequestOptions {
  /** The URL of the `chatRoute`. Default `/api/chat`. */
  readonly api?: string | Unset
  /** The headers of each request, or a function that returns them. */
  readonly headers?:
    | Record<string, string>
    | (() => Record<string, string> | PromiseLike<Record<string, string>>)
    | Unset
  /** Fields that the handler receives as `body`, together with the `body` option of `sendMessage`. */
  readonly body?: object | Unset
  /**
   * Keeps a connection open between answers, so that the page shows the messages of the server and of other tabs. By
   * default, it stays open only while a call waits for a server approval or for another tab.
   */
  readonly live?: boolean | Unset
  /** Replaces the global `fetch`, for example to set `credentials`. */
  readonly fetch?: ((url: string, init: RequestInit) => Promise<Response>) | Unset
}

/** `crypto.randomUUID` is missing on pages without HTTPS. */
export const randomId = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(4)), (number) => number.toString(36)).join('')

export async function backOff(failures: number, signal: AbortSignal, msMax = BACKOFF_MS_MAX): Promise<void> {
  signal.throwIfAborted()
  if (failures === 0) return
  await new Promise<void>((resolve) => {
    const wake = (): void => {
      clearTimeout(timer)
      signal.removeEventListener('abort', wake)
      resolve()
    }
    const timer = setTimeout(wake, Math.min(msMax, BACKOFF_MS * 2 ** failures) * (0.5 + Math.random() / 2))
    signal.addEventListener('abort', wake)
  })
  signal.throwIfAborted()
}

/** Ends without an error if the connection is lost. */
export async function* readEvents({ body }: Response, signal: AbortSignal): AsyncGenerator<Part, undefined> {
  const reader = body?.pipeThrough(new TextDecoderStream(), { signal }).getReader()
  let rest = ''
  for (;;) {
    const timer = setTimeout(() => reader?.cancel().catch(() => undefined), SILENCE_MS_MAX)
    const next = await reader?.read().catch(() => undefined)
    clearTimeout(timer)
    signal.throwIfAborted()
    if (next?.value === undefined) return
    const lines = next.value.split('\n')
    lines[0] = rest + lines[0]
    rest = lines.pop() ?? ''
    for (const line of lines) if (line.startsWith('data: {')) yield JSON.parse(line.slice('data: '.length))
  }
}

export class RouteClient {
  /** The `headers` of the latest call of the chat, which its reconnections need too. */
  callHeaders: RequestInit['headers']
  #lastWrite: Promise<unknown> = Promise.resolve()

  constructor(
    private readonly id: string,
    private readonly options: ChatRequestOptions,
  ) {}

  /** A write is never aborted in flight, and later requests wait for it, so that a stop cannot overtake its question. */
  request(method: 'GET' | 'POST' | 'DELETE', signal: AbortSignal, body?: object): Promise<Response> {
    const init = { method, ...(method === 'GET' && { signal }), ...(body && { body: JSON.stringify(body) }) }
    const response = this.#lastWrite.then(() => this.#retry(init, signal))
    if (method !== 'GET') this.#lastWrite = response.catch(() => undefined)
    return response
  }

  /** Resolves when the history no longer has this version. The user sees no error of this wait, so it never gives up. */
  async untilChanged({ version, isUnstored }: Revision, signal: AbortSignal): Promise<void> {
    const query = `&known-version=${version ?? ''}${version === undefined || isUnstored ? '' : '&stored'}`
    for (let failures = 0, refusals = 0; ; failures++) {
      await backOff(failures, signal)
      const response = await this.#retry({ method: 'GET', signal }, signal, query).catch(() => null)
      refusals = response === null ? refusals + 1 : 0
      if (response === null) await backOff(refusals, signal, REFUSED_BACKOFF_MS_MAX)
      else for await (const { type } of readEvents(response, signal)) if (type === CHANGED) return
    }
  }

  async #retry(init: RequestInit, signal: AbortSignal, query = ''): Promise<Response> {
    const { api = '/api/chat' } = this.options
    const url = `${api}${api.includes('?') ? '&' : '?'}id=${encodeURIComponent(this.id)}${query}`
    for (let failures = 1, internalErrors = 0; ; failures++) {
      const response = await this.#send(url, init)
      if (response !== null) {
        const { ok, status, headers } = response
        if (status === 204 || (ok && headers.get('content-type')?.startsWith('text/event-stream'))) return response
        const text = await response.text().catch(() => '')
        const message = ok ? `${api} did not respond like a chatRoute. Check the api option` : text
        if (status < 500 || (status === 500 && ++internalErrors === INTERNAL_ERRORS_MAX))
          throw Object.assign(new Error(message || `${api} responded with ${status}`), { statusCode: status })
      }
      await backOff(failures, signal)
    }
  }

  /** Returns null without a network, which also fails a `headers` function that fetches a token. */
  async #send(url: string, init: RequestInit): Promise<Response | null> {
    const { fetch: send = fetch } = this.options
    try {
      return await send(url, { ...init, headers: await this.#headers() }).catch(() => null)
    } catch (error) {
      if (NETWORK_ERROR.test(String(error))) return null
      throw error
    }
  }

  async #headers(): Promise<Headers> {
    const { headers: shared } = this.options
    const headers = new Headers(typeof shared === 'function' ? await shared() : shared)
    for (const [name, value] of new Headers(this.callHeaders)) headers.set(name, value)
    headers.set('content-type', 'application/json')
    return headers
  }
}
