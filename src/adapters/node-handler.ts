/** A function from web requests to responses as a handler of `node:http`, and of whatever takes such. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { callHandler, disconnectSignal, send, type WebHandler } from './http-exchange.ts'

export type { WebHandler } from './http-exchange.ts'

/** Such as `createServer(toNodeHandler(hf.dashboard()))`. */
export function toNodeHandler(handler: WebHandler): (incoming: IncomingMessage, outgoing: ServerResponse) => void {
  return (incoming, outgoing) => {
    answer(handler, incoming, outgoing).catch(() => {
      if (outgoing.headersSent) outgoing.destroy()
      else outgoing.writeHead(500).end()
    })
  }
}

async function answer(handler: WebHandler, incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
  const signal = disconnectSignal(outgoing)
  await send(await callHandler(handler, incoming, { signal }), outgoing, signal)
  // What nobody read of the body would stand before the next request on this connection.
  incoming.resume()
}
