/** Uses the socket of a `pg` client. The socket is private to the driver, and the native driver has none. */
import { resetSocket } from '../../shared/reset-socket.ts'

interface DriverClient {
  readonly connection?: { readonly stream?: { readonly bytesRead?: unknown; readonly destroy?: unknown } }
  end(): Promise<void>
}

/** Without a socket, a large reply does not extend its timeout. */
export function bytesReadBy(client: object): number {
  const bytes = (client as DriverClient).connection?.stream?.bytesRead
  return typeof bytes === 'number' ? bytes : 0
}

/** Closes the connection without waiting for the server. Without a socket, the driver closes it gracefully. */
export function dropConnection(client: DriverClient): void {
  const stream = client.connection?.stream
  if (typeof stream?.destroy === 'function') stream.destroy()
  else client.end().catch(() => {})
}

/**
 * Discards what the connection has not delivered yet. After an ordinary close, the kernel keeps retransmitting a
 * request, which can then run long after its timeout. Does nothing if the socket cannot be reset.
 */
export function resetConnection(client: DriverClient): void {
  resetSocket(client.connection?.stream)
}
