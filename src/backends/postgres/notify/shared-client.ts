/**
 * Shares one LISTEN connection among all stores that use the same pool. Each store has its own channel and sees what
 * looks like its own client. If a store leaves with a query unanswered, the connection is presumed dead and is
 * destroyed, and the other stores reconnect.
 */
import { EventEmitter } from 'node:events'
import type { Client } from 'pg'
import { dropConnection, resetConnection } from '../connection/driver-socket.ts'
import { quoted } from '../statement.ts'
import type { ListeningClient } from './listener.ts'

/** One physical connection and the stores that use it. */
class PhysicalConnection {
  readonly members = new Set<SharedClient>()
  readonly connected: Promise<unknown>
  private lastQuery: Promise<unknown> = Promise.resolve()

  constructor(readonly client: Client) {
    this.connected = client.connect()
  }

  /** The channels that at least one store needs. */
  get channels(): ReadonlySet<string> {
    return new Set([...this.members].flatMap((member) => member.channels))
  }

  /** Runs queries one at a time, as the driver requires. */
  query(text: string, values?: unknown[]): Promise<{ readonly rowCount: number | null }> {
    const result = this.lastQuery.then(() => this.client.query(text, values))
    this.lastQuery = result.catch(() => {})
    return result
  }
}

export class SharedConnection {
  private physical: PhysicalConnection | null = null

  constructor(private readonly makeClient: () => Client) {}

  client(channel: string): ListeningClient {
    return new SharedClient(channel, () => this.current())
  }

  private current(): PhysicalConnection {
    if (this.physical !== null) return this.physical
    const client = this.makeClient()
    const physical = new PhysicalConnection(client)
    this.physical = physical
    const ended = (): void => {
      if (this.physical === physical) this.physical = null
      for (const member of [...physical.members]) member.ended()
    }
    client.on('error', () => {})
    client.once('end', ended)
    // The error itself reaches callers through `connect`.
    physical.connected.catch(ended)
    client.on('notification', (message) => {
      for (const member of physical.members) member.emit('notification', message)
    })
    return physical
  }
}

class SharedClient extends EventEmitter implements ListeningClient {
  private physical: PhysicalConnection | null = null
  private pendingCalls = 0
  private partitionChannels: ReadonlySet<string> = new Set()

  constructor(
    private readonly channel: string,
    private readonly findPhysical: () => PhysicalConnection,
  ) {
    super()
  }

  async connect(): Promise<void> {
    const physical = this.findPhysical()
    this.physical = physical
    physical.members.add(this)
    await this.trackPending(physical.connected)
  }

  query(text: string, values?: unknown[]): Promise<{ readonly rowCount: number | null }> {
    if (this.physical === null) return Promise.reject(new Error('the connection has ended'))
    return this.trackPending(this.physical.query(text, values))
  }

  shareChannels(channels: ReadonlySet<string>): ReadonlySet<string> {
    this.partitionChannels = channels
    return this.physical?.channels ?? channels
  }

  get channels(): readonly string[] {
    return [this.channel, ...this.partitionChannels]
  }

  /** A failed call stays counted, so `end` destroys the connection after a failure too. */
  private async trackPending<T>(work: Promise<T>): Promise<T> {
    this.pendingCalls += 1
    const result = await work
    this.pendingCalls -= 1
    return result
  }

  ended(): void {
    const { physical } = this
    this.physical = null
    if (physical?.members.delete(this) === true) this.emit('end')
  }

  reset(): void {
    if (this.physical === null) return
    resetConnection(this.physical.client)
    dropConnection(this.physical.client)
  }

  /** Leaves the shared connection. */
  async end(): Promise<void> {
    const { physical, channels, pendingCalls } = this
    this.ended()
    if (physical === null) return
    const needed = physical.channels
    const unused = channels.filter((channel) => !needed.has(channel))
    if (physical.members.size === 0 || pendingCalls > 0) dropConnection(physical.client)
    else if (unused.length > 0)
      physical.query(unused.map((channel) => `UNLISTEN ${quoted(channel)}`).join(';')).catch(() => {})
  }
}
