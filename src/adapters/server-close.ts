/** Ends a live output stream when its server closes. `server.close()` would otherwise wait until the job finishes. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Server } from 'node:net'

/** A server emits no event when it starts to close. */
const CHECK_EVERY_MS = 500

/** Aborts `request` when the server closes, and drops a viewer that has not read the rest by the next check. */
export function endWithServer({ socket }: IncomingMessage, outgoing: ServerResponse, request: AbortController): void {
  const { server } = socket as { readonly server?: Partial<Server> }
  if (server === undefined || request.signal.aborted) return
  const timer = setInterval(() => {
    if (request.signal.aborted) outgoing.destroy()
    // A server that only receives its sockets from another server never listens, and counts no connections.
    else if (server?.listening === false) server.getConnections?.((_, count) => count > 0 && request.abort())
  }, CHECK_EVERY_MS)
  timer.unref?.()
  outgoing.once('close', () => clearInterval(timer))
}
