/** Uses the socket of a `pg` client. The socket is private to the driver, and the native driver has none. */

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
