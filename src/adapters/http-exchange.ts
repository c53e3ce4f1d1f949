/** Requests and responses of `node:http` as those of the web, and back. */
import { once } from 'node:events'
import type { IncomingMessage, OutgoingHttpHeader, ServerResponse } from 'node:http'

export type WebHandler = (
  request: Request,
  from: { readonly address: string | undefined; readonly compress?: boolean },
) => Promise<Response>

/** Returns a signal that fires if the client disconnects before the response is complete. */
export function disconnectSignal(outgoing: ServerResponse): AbortSignal {
  const controller = new AbortController()
  outgoing.once('close', () => {
    if (!outgoing.writableFinished) controller.abort()
  })
  return controller.signal
}

/** Calls `handler`. Returns a 400 response if the URL or a header is invalid, or a parsed body is too deep to serialize. */
export async function callHandler(
  handler: WebHandler,
  incoming: IncomingMessage,
  { signal, passed }: { readonly signal: AbortSignal; readonly passed?: Passed },
): Promise<Response> {
  let request: Request
  try {
    request = toRequest(incoming, signal, passed)
  } catch {
    return new Response(null, { status: 400 })
  }
  return handler(request, { address: incoming.socket.remoteAddress, compress: true })
}

/** The signal fires when whoever asked has gone. Throws a TypeError where the address or a header is none. */
function toRequest(incoming: IncomingMessage & Passed, signal: AbortSignal, passed: Passed = incoming): Request {
  const { method = 'GET', headers, socket } = incoming
  const { originalUrl: url = incoming.url ?? '/', body: parsed } = passed
  const scheme = 'encrypted' in socket && socket.encrypted === true ? 'https' : 'http'
  const host = headers[':authority'] ?? headers.host ?? 'localhost'
  // A proxy is asked with a whole URL.
  const path = url.startsWith('/') ? url : `/${url.replace(/^\w+:\/\/[^/]*\/?/, '')}`
  const named = Object.entries(headers).flatMap(([name, value]) =>
    name.startsWith(':') || value === undefined ? [] : [[name, [value].flat().join(', ')] as [string, string]],
  )
  const hasBody = method !== 'GET' && method !== 'HEAD'
  return new Request(`${scheme}://${String(host)}${path}`, {
    ...{ method, headers: named, signal },
    ...(hasBody && { body: isRead(incoming, parsed) ? written(parsed) : bodyOf(incoming), duplex: 'half' }),
  })
}

/** What frameworks add: the address before they cut it where a handler is mounted, and what a parser has made of the body. */
interface Passed {
  readonly originalUrl?: string
  readonly body?: unknown
}

const isRead = ({ readableEnded }: IncomingMessage, parsed: unknown): boolean => readableEnded && parsed !== undefined

const written = (parsed: unknown): string | Uint8Array<ArrayBuffer> =>
  typeof parsed === 'string' || parsed instanceof Uint8Array
    ? (parsed as string | Uint8Array<ArrayBuffer>)
    : JSON.stringify(parsed)

/** Whoever stops to read leaves the connection as it is, since the response still has to go over it. */
function bodyOf(incoming: IncomingMessage): ReadableStream<Uint8Array> {
  const chunks = incoming.iterator({ destroyOnReturn: false })
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await chunks.next()
      if (done === true) controller.close()
      else controller.enqueue(value)
    },
    async cancel() {
      await chunks.return?.()
    },
  })
}

/** The headers of `response`. `vary` is the value that the application has set already, for example for CORS. */
export function headersOf(response: Response, vary: OutgoingHttpHeader | undefined): Record<string, string | string[]> {
  const headers: Record<string, string | string[]> = Object.fromEntries(response.headers)
  if (headers['set-cookie'] !== undefined) headers['set-cookie'] = response.headers.getSetCookie()
  if (headers.vary !== undefined && vary !== undefined) headers.vary = [vary, headers.vary].flat().join(', ')
  return headers
}

/** Writes as fast as the other side reads, and ends early when it has gone. */
export async function send(response: Response, outgoing: ServerResponse, gone: AbortSignal): Promise<void> {
  outgoing.writeHead(response.status, headersOf(response, outgoing.getHeader('vary')))
  for await (const chunk of response.body ?? []) {
    if (gone.aborted) return
    if (!outgoing.write(chunk)) await once(outgoing, 'drain', { signal: gone })
  }
  outgoing.end()
}
