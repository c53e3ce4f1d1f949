/** Adapts a Fetch API handler to `node:http` and compatible servers. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { callHandler, disconnectSignal, send, type WebHandler } from './http-exchange.ts'

export type { WebHandler } from './http-exchange.ts'

/** Returns a `node:http` request listener: `createServer(toNodeHandler(hf.dashboard()))`. */
export function toNodeHandler(
  handler: (...args: Parameters<WebHandler>) => Response | Promise<Response>,
): (incoming: IncomingMessage, outgoing: ServerResponse) => void {
  // Hono's `app.fetch` can return its response synchronously.
  const asyncHandler: WebHandler = async (request, from) => handler(request, from)
  return (incoming, outgoing) => {
    respond(asyncHandler, incoming, outgoing).catch(() => {
      if (outgoing.headersSent) outgoing.destroy()
      else outgoing.writeHead(500).end()
    })
  }
}

async function respond(handler: WebHandler, incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
  const signal = disconnectSignal(outgoing)
  await send(await callHandler(handler, incoming, { signal }), outgoing, signal)
  // Unread body bytes would block the next request on this connection.
  incoming.resume()
}
