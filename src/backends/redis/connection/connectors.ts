/** Makes ioredis resolve host names with `lookupHost`. The driver has no such option for connections without TLS. */
import { createConnection, type Socket } from 'node:net'
import { type ConnectionOptions, connect as connectWithTls } from 'node:tls'
import { AbstractConnector, type RedisOptions, SentinelConnector } from 'ioredis'
import { lookupHost } from '../../shared/host-lookup.ts'

type Connector = NonNullable<RedisOptions['Connector']>

export function connectorOf({ sentinels, path }: RedisOptions): Pick<RedisOptions, 'Connector'> {
  if (sentinels !== undefined) return { Connector: PrimaryConnector as Connector }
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

/**
 * The private methods of the driver that open a connection to a Sentinel, and return the address of the primary. Without
 * them, the driver resolves host names itself.
 */
interface SentinelInternals {
  connectToSentinel?(endpoint: unknown, options?: unknown, ...rest: unknown[]): unknown
  resolveMaster?(...args: unknown[]): unknown
}

const isPlain = (value: unknown): value is object => value?.constructor === Object

/** Connects to the primary that the Sentinels report. Both can have host names. */
class PrimaryConnector extends SentinelConnector {
  constructor(options: RedisOptions) {
    super(options)
    const internals = this as unknown as SentinelInternals
    const { connectToSentinel, resolveMaster } = internals
    if (typeof connectToSentinel !== 'function' || typeof resolveMaster !== 'function') return
    internals.connectToSentinel = (endpoint, more = {}, ...rest) =>
      connectToSentinel.call(this, endpoint, isPlain(more) ? { ...more, Connector: HostConnector } : more, ...rest)
    // The driver passes this address to the socket as its options.
    internals.resolveMaster = async (...args) => {
      const address = await resolveMaster.apply(this, args)
      return isPlain(address) ? { ...address, lookup: lookupHost } : address
    }
  }
}
