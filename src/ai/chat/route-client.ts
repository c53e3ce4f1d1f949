/** The page's HTTP requests. This file runs in the browser. */
import type { Part } from '../sdk.ts'

const BACKOFF_MS = 100
const BACKOFF_MS_MAX = 5_000
/** A 500 can be a bug in the route, which the page should report. Other outages are retried until they end. */
const INTERNAL_ERRORS_MAX = 5

/** The options of `connectChat()` that apply to its requests. */
export interface ChatRequestOptions {
  /** The URL of the `chatRoute`. Default `/api/chat`. */
  readonly api?: string
  /** The headers of each request, or a function that returns them. */
  readonly headers?: Record<string, string> | (() => Record<string, string> | PromiseLike<Record<string, string>>)
  /** Fields that the handler receives as `body`, together with the `body` option of `sendMessage`. */
  readonly body?: object
  /** Replaces the global `fetch`, for example to set `credentials`. */
  readonly fetch?: (url: string, init: RequestInit) => Promise<Response>
}

export async function backOff(failures: number, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted()
  if (failures === 0) return
  await new Promise<void>((resolve) => {
    const wake = (): void => {
      clearTimeout(timer)
      signal.removeEventListener('abort', wake)
      resolve()
    }
    const timer = setTimeout(wake, Math.min(BACKOFF_MS_MAX, BACKOFF_MS * 2 ** failures) * (0.5 + Math.random() / 2))
    signal.addEventListener('abort', wake)
  })
  signal.throwIfAborted()
}

/** Ends without an error if the connection is lost. */
export async function* readEvents({ body }: Response, signal: AbortSignal): AsyncGenerator<Part, undefined> {
  const reader = body?.pipeThrough(new TextDecoderStream(), { signal }).getReader()
  let rest = ''
  for (;;) {
    const next = await reader?.read().catch(() => undefined)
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

  async #retry(init: RequestInit, signal: AbortSignal): Promise<Response> {
    const { api = '/api/chat', fetch: send = fetch } = this.options
    const url = `${api}${api.includes('?') ? '&' : '?'}id=${encodeURIComponent(this.id)}`
    for (let failures = 1, internalErrors = 0; ; failures++) {
      const response = await send(url, { ...init, headers: await this.#headers() }).catch(() => null)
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

  async #headers(): Promise<Headers> {
    const { headers: shared } = this.options
    const headers = new Headers(typeof shared === 'function' ? await shared() : shared)
    for (const [name, value] of new Headers(this.callHeaders)) headers.set(name, value)
    headers.set('content-type', 'application/json')
    return headers
  }
}
