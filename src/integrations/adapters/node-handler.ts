/** Adapts a Fetch API handler to `node:http` and compatible servers. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Server } from 'node:net'
import { isHoldfastError } from '../../core/errors.ts'
import { RESUMABLE_HEADER, reconnectResponse } from '../../core/http/conventions.ts'
import { callHandler, disconnectSignal, send, type WebHandler } from './http-exchange.ts'

/** A server emits no event when it starts to close. */
const CLOSE_CHECK_MS = 500

export type { WebHandler } from './http-exchange.ts'

/** Returns a `node:http` request listener: `createServer(toNodeHandler(hf.dashboard({ authorize })))`. */
export function toNodeHandler(
  handler: (...args: Parameters<WebHandler>) => Response | Promise<Response>,
): (incoming: IncomingMessage, outgoing: ServerResponse) => void {
  // Hono's `app.fetch` can return its response synchronously.
  const asyncHandler: WebHandler = async (request, from) => {
    try {
      return await handler(request, from)
    } catch (error) {
      if (shouldReconnect(request, error)) return reconnectResponse()
      throw error
    }
  }
  return (incoming, outgoing) => {
    respond(asyncHandler, incoming, outgoing).catch(() => {
      if (outgoing.headersSent) outgoing.destroy()
      else outgoing.writeHead(500).end()
    })
  }
}

/** True if a viewer's route has failed because of a shutdown or an outage, for example in its access check. */
const shouldReconnect = ({ method, headers }: Request, error: unknown): boolean =>
  method === 'GET' &&
  headers.get('accept') === 'text/event-stream' &&
  isHoldfastError(error) &&
  (error.code === 'CLOSED' || error.category === 'unavailable')

async function respond(handler: WebHandler, incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
  const controller = new AbortController()
  const signal = disconnectSignal(outgoing, controller)
  const response = await callHandler(handler, incoming, { signal })
  if (response.headers.has(RESUMABLE_HEADER)) endWithServer(incoming, outgoing, controller)
  await send(response, outgoing, signal)
  // Unread body bytes would block the next request on this connection.
  incoming.resume()
}

/**
 * Ends a live output stream when its server closes. `server.close()` would otherwise wait until the job finishes.
 * Aborts `request` when the server closes, and drops a viewer that has not read the rest by the next check.
 */
function endWithServer({ socket }: IncomingMessage, outgoing: ServerResponse, request: AbortController): void {
  const { server } = socket as { readonly server?: Partial<Server> }
  if (server === undefined || request.signal.aborted) return
  const timer = setInterval(() => {
    if (request.signal.aborted) outgoing.destroy()
    // A server that only receives its sockets from another server never listens, and counts no connections.
    else if (server?.listening === false) server.getConnections?.((_, count) => count > 0 && request.abort())
  }, CLOSE_CHECK_MS)
  timer.unref?.()
  outgoing.once('close', () => clearInterval(timer))
}
