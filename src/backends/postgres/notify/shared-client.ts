/**
 * Shares one LISTEN connection among all stores that use the same pool. Each store has its own channel and sees what
 * looks like its own client. If a store leaves with a query unanswered, the connection is presumed dead and is
 * destroyed, and the other stores reconnect.
 */
import { EventEmitter } from 'node:events'
import type { Client } from 'pg'
import { quoted } from '../statement.ts'
import type { ListeningClient } from './listener.ts'

/** One physical connection and the stores that use it. */
class Line {
  readonly client: Client
  readonly members = new Set<SharedClient>()
  readonly connected: Promise<unknown>
  private last: Promise<unknown> = Promise.resolve()

  constructor(client: Client) {
    this.client = client
    this.connected = client.connect()
  }

  /** Runs queries one at a time, as the driver requires. */
  query(text: string, values?: unknown[]): Promise<{ readonly rowCount: number | null }> {
    const answer = this.last.then(() => this.client.query(text, values))
    this.last = answer.catch(() => {})
    return answer
  }
}

export class SharedConnection {
  private readonly makeClient: () => Client
  private line: Line | null = null

  constructor(makeClient: () => Client) {
    this.makeClient = makeClient
  }

  client(channel: string): ListeningClient {
    return new SharedClient(channel, () => this.current())
  }

  private current(): Line {
    if (this.line !== null) return this.line
    const client = this.makeClient()
    const line = new Line(client)
    this.line = line
    const ended = (): void => {
      if (this.line === line) this.line = null
      for (const member of [...line.members]) member.ended()
    }
    client.on('error', () => {})
    client.once('end', ended)
    // The error itself reaches callers through `connect`.
    line.connected.catch(ended)
    client.on('notification', (message) => {
      for (const member of line.members) member.emit('notification', message)
    })
    return line
  }
}

class SharedClient extends EventEmitter implements ListeningClient {
  readonly connection = { stream: { destroy: (): void => this.leave() } }
  private readonly channel: string
  private readonly findLine: () => Line
  private line: Line | null = null
  private unanswered = 0

  constructor(channel: string, findLine: () => Line) {
    super()
    this.channel = channel
    this.findLine = findLine
  }

  async connect(): Promise<void> {
    const line = this.findLine()
    this.line = line
    line.members.add(this)
    await this.answered(line.connected)
  }

  query(text: string, values?: unknown[]): Promise<{ readonly rowCount: number | null }> {
    if (this.line === null) return Promise.reject(new Error('the connection has ended'))
    return this.answered(this.line.query(text, values))
  }

  private async answered<T>(work: Promise<T>): Promise<T> {
    this.unanswered += 1
    const answer = await work
    this.unanswered -= 1
    return answer
  }

  ended(): void {
    const { line } = this
    this.line = null
    if (line?.members.delete(this) === true) this.emit('end')
  }

  private leave(): void {
    const { line, channel, unanswered } = this
    this.ended()
    if (line === null) return
    if (line.members.size === 0 || unanswered > 0) line.client.connection.stream.destroy()
    else if (![...line.members].some((member) => member.channel === channel))
      line.query(`UNLISTEN ${quoted(channel)}`).catch(() => {})
  }
}
