/** Makes ioredis resolve host names with `lookupHost`. The driver has no such option for connections without TLS. */
import { createConnection, type Socket } from 'node:net'
import { type ConnectionOptions, connect as connectWithTls } from 'node:tls'
import { AbstractConnector, type RedisOptions } from 'ioredis'
import { lookupHost } from '../../shared/host-lookup.ts'

type Connector = NonNullable<RedisOptions['Connector']>

export function connectorOf({ path }: RedisOptions): Pick<RedisOptions, 'Connector'> {
  return path ? {} : { Connector: HostConnector as Connector }
}

/** Connects to one host and port. */
class HostConnector extends AbstractConnector {
  #socket: Socket | undefined

  constructor(private readonly options: RedisOptions) {
    super(options.disconnectTimeout ?? 0)
  }

  async connect(): Promise<Socket> {
    const { host, port = 6379, family, tls } = this.options
    const address = { host, port, family, lookup: lookupHost }
    this.connecting = true
    this.stream = tls ? connectWithTls({ ...address, ...(tls as ConnectionOptions) }) : createConnection(address)
    this.#socket = this.stream
    // The driver adds its own listener later, and then reads `firstError`.
    return this.stream.once('error', (error) => {
      this.firstError = error
    })
  }

  /** The base class finds the socket in its protected `stream`. A dropped connection must close even if that changes. */
  override disconnect(): void {
    super.disconnect()
    if (this.#socket?.writableEnded === false) this.#socket.destroy()
  }
}
