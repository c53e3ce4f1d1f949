/** Converts between `node:http` requests and responses and their Fetch API counterparts. */

import { once } from 'node:events'
import type { IncomingMessage, OutgoingHttpHeader, ServerResponse } from 'node:http'
import { Readable } from 'node:stream'
import { JSON_INPUT_BYTES_MAX } from '../../core/heap.ts'
import { BODY_FORM_HEADER, type BodyForm } from '../../core/http/conventions.ts'
import { scanJson } from '../../core/values/json-text.ts'

export type WebHandler = (
  request: Request,
  from: { readonly address: string | undefined; readonly compress?: boolean },
) => Promise<Response>

/** Returns a signal that fires if the client disconnects before the response is complete. */
export function disconnectSignal(outgoing: ServerResponse, controller = new AbortController()): AbortSignal {
  outgoing.once('close', () => {
    if (!outgoing.writableFinished) controller.abort()
  })
  return controller.signal
}

/** Calls `handler`. Returns a 400 response if the URL or a header is invalid, or a parsed body is too deep to serialize. */
export async function callHandler(
  handler: WebHandler,
  incoming: IncomingMessage,
  { signal, fields }: { readonly signal: AbortSignal; readonly fields?: FrameworkFields },
): Promise<Response> {
  let request: Request
  try {
    request = toRequest(incoming, signal, fields)
  } catch {
    return new Response(null, { status: 400 })
  }
  return handler(request, { address: incoming.socket.remoteAddress, compress: true })
}

/**
 * Builds a `Request` whose signal aborts when the client disconnects. Throws a TypeError if the URL or a header is
 * invalid.
 */
function toRequest(
  incoming: IncomingMessage & FrameworkFields,
  signal: AbortSignal,
  fields: FrameworkFields = incoming,
): Request {
  const { method = 'GET', headers, socket } = incoming
  const { originalUrl: url = incoming.url ?? '/', body: parsed, rawBody } = fields
  const scheme = 'encrypted' in socket && socket.encrypted === true ? 'https' : 'http'
  const host = headers[':authority'] ?? headers.host ?? 'localhost'
  // Requests that are sent to a proxy carry an absolute URL instead of a path.
  const path = url.startsWith('/') ? url : `/${url.replace(/^\w+:\/\/[^/]*\/?/, '')}`
  const headerPairs = Object.entries(headers).flatMap(([name, value]) =>
    name.startsWith(':') || value === undefined ? [] : [[name, [value].flat().join(', ')] as [string, string]],
  )
  const hasBody = method !== 'GET' && method !== 'HEAD'
  const rebuilt = hasBody && wasBodyParsed(incoming, parsed) ? rebuildBody(parsed, rawBody) : null
  const requestHeaders = new Headers(headerPairs)
  if (rebuilt?.form) requestHeaders.set(BODY_FORM_HEADER, rebuilt.form)
  if (incoming.readableEnded && headers['transfer-encoding'] !== undefined) {
    // A chunked body declares no length, so only the stream knows whether it was empty.
    if (incoming.readableDidRead === false) requestHeaders.set('content-length', '0')
    else if (rebuilt === null) requestHeaders.set(BODY_FORM_HEADER, 'lost' satisfies BodyForm)
  }
  return new Request(`${scheme}://${String(host)}${path}`, {
    ...{ method, headers: requestHeaders, signal },
    ...(hasBody && { body: rebuilt?.content ?? bodyOf(incoming), duplex: 'half' }),
  })
}

/** Fields that frameworks add to a request: the URL before the mount path was stripped, and the parsed body. */
export interface FrameworkFields {
  readonly originalUrl?: string
  readonly body?: unknown
  /** The body before it was parsed. Koa's parsers set it, and so does Nest's `rawBody` option. */
  readonly rawBody?: unknown
}

const wasBodyParsed = ({ readableEnded }: IncomingMessage, parsed: unknown): boolean =>
  readableEnded && parsed !== undefined

/** Cancelling the stream does not destroy the socket, because the response still has to be sent on it. */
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

/** Streams the response with backpressure, and stops if the client disconnects. */
export async function send(response: Response, outgoing: ServerResponse, disconnected: AbortSignal): Promise<void> {
  const headers = headersOf(response, outgoing.getHeader('vary'))
  // HTTP/2 forbids this header.
  if (outgoing.req?.httpVersionMajor > 1) delete headers.connection
  outgoing.writeHead(response.status, headers)
  for await (const chunk of response.body ?? []) {
    if (disconnected.aborted) break
    if (!outgoing.write(chunk)) await once(outgoing, 'drain', { signal: disconnected })
  }
  outgoing.end()
}

/** The parts of a `FastifyReply` that the adapters use. */
export interface FastifyOutgoing {
  /** The underlying `node:http` response. */
  readonly raw: ServerResponse
  code(status: number): unknown
  getHeader(name: string): OutgoingHttpHeader | undefined
  headers(headers: Record<string, string | string[]>): unknown
  send(payload?: unknown): unknown
}

/** Calls `handler`, and sends its response through a Fastify reply. */
export async function sendReply(
  handler: WebHandler,
  incoming: IncomingMessage,
  reply: FastifyOutgoing,
  fields: FrameworkFields = incoming as FrameworkFields,
): Promise<unknown> {
  const response = await callHandler(handler, incoming, { signal: disconnectSignal(reply.raw), fields })
  // Unread body bytes would block the next request on this connection.
  incoming.resume()
  // Sending through `reply` keeps the headers that hooks have set, and runs `onSend` hooks.
  reply.code(response.status)
  reply.headers(headersOf(response, reply.getHeader('vary')))
  return reply.send(response.body === null ? undefined : Readable.fromWeb(response.body))
}

interface RebuiltBody {
  readonly content: string | Uint8Array<ArrayBuffer>
  /** Null if the content is the bytes that the client sent. */
  readonly form: BodyForm | null
}

/** Rebuilds the body of a request that a framework has already read, from the most exact form that it has retained. */
function rebuildBody(parsed: unknown, rawBody: unknown): RebuiltBody {
  const unparsed = asUnparsed(parsed)
  if (unparsed !== null) return unparsed
  const json = serialize(parsed)
  const raw = asUnparsed(rawBody)
  // Middleware may have changed the parsed body on purpose, for example to set the tenant.
  return raw !== null && parsesTo(raw.content, json) ? raw : { content: json, form: 'parsed' }
}

function asUnparsed(body: unknown): RebuiltBody | null {
  if (typeof body === 'string') return { content: body, form: 'decoded' }
  return ArrayBuffer.isView(body) ? { content: body as Uint8Array<ArrayBuffer>, form: null } : null
}

/** JSON would turn a number that has overflowed into null, which the dashboard could not tell from a real null. */
const serialize = (value: unknown): string =>
  JSON.stringify(value, (_, item) => (item === Infinity || item === -Infinity ? Number.MAX_VALUE : item))

/** False for a body that is too large to parse a second time. */
function parsesTo(content: RebuiltBody['content'], json: string): boolean {
  if (content.length > JSON_INPUT_BYTES_MAX) return false
  try {
    const text = typeof content === 'string' ? content : new TextDecoder().decode(content)
    if (text === json) return true
    const { exceeded } = scanJson(text, { depth: Infinity, heapBytes: JSON_INPUT_BYTES_MAX })
    return exceeded === null && serialize(JSON.parse(text)) === json
  } catch {
    return false
  }
}
