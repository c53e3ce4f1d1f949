/** Sends the response of a Fetch API handler through a Fastify reply. */
import type { IncomingMessage, OutgoingHttpHeader, ServerResponse } from 'node:http'
import { Readable } from 'node:stream'
import { callHandler, disconnectSignal, type FrameworkFields, headersOf, type WebHandler } from './http-exchange.ts'

/** The parts of a `FastifyReply` that the adapters use. */
export interface FastifyOutgoing {
  /** The underlying `node:http` response. */
  readonly raw: ServerResponse
  code(status: number): unknown
  getHeader(name: string): OutgoingHttpHeader | undefined
  headers(headers: Record<string, string | string[]>): unknown
  send(payload?: unknown): unknown
}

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
