/** A proxy that tells when a PostgreSQL server has answered every request and delivered every notification. */
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { setImmediate } from 'node:timers/promises'

const HOST = '127.0.0.1'
const SYNC = Buffer.from('S\0\0\0\x04', 'latin1')
/** A reply needs this many turns of the event loop at most to reach its client and cause the next request. */
const QUIET_TURNS = 10

/** Returns a function that splits a stream into messages. Only the startup message has no type, and gets `\0`. */
function messageReader(onMessage: (type: string, message: Buffer) => void): (chunk: Buffer) => void {
  let rest: Buffer = Buffer.alloc(0)
  return (chunk) => {
    rest = Buffer.concat([rest, chunk])
    while (rest.length >= 5) {
      const length = rest[0] === 0 ? rest.readInt32BE(0) : 1 + rest.readInt32BE(1)
      if (rest.length < length) return
      onMessage(rest.toString('latin1', 0, 1), rest.subarray(0, length))
      rest = rest.subarray(length)
    }
  }
}

interface Session {
  readonly server: Socket
  /** Who sent each request that still lacks its ReadyForQuery, oldest first. */
  readonly unanswered: ('client' | 'proxy')[]
  isListening: boolean
}

export class SettlingProxy {
  readonly #sessions = new Set<Session>()
  readonly #listener = createServer({ noDelay: true }, (client) => this.#forward(client))
  readonly #upstream: URL
  #hasNotified = false
  #hasTraffic = false
  #onTraffic = (): void => {}

  private constructor(url: string) {
    this.#upstream = new URL(url)
  }

  static async start(url: string): Promise<SettlingProxy> {
    const proxy = new SettlingProxy(url)
    await once(proxy.#listener.listen(0, HOST), 'listening')
    return proxy
  }

  get url(): string {
    const url = new URL(this.#upstream)
    url.port = String((this.#listener.address() as AddressInfo).port)
    return url.href
  }

  /** True if anything was sent since the last `settle`. */
  get hasTraffic(): boolean {
    return this.#hasTraffic
  }

  /** Resolves once the clients in this process and the server have nothing more to say to each other. */
  async settle(): Promise<void> {
    for (let quietTurns = 0; quietTurns < QUIET_TURNS; quietTurns = this.#hasTraffic ? 0 : quietTurns + 1) {
      this.#hasTraffic = false
      if ([...this.#sessions].some(({ unanswered }) => unanswered.length > 0))
        await new Promise<void>((resolve) => {
          this.#onTraffic = resolve
        })
      else if (this.#hasNotified) this.#flushNotifications()
      else await setImmediate()
    }
  }

  close(): void {
    this.#listener.close()
    for (const { server } of this.#sessions) server.destroy()
  }

  /** A session sends its pending notifications before it answers a Sync. */
  #flushNotifications(): void {
    this.#hasNotified = false
    for (const { server, unanswered, isListening } of this.#sessions) {
      if (!isListening) continue
      unanswered.push('proxy')
      server.write(SYNC)
    }
  }

  #recordTraffic(): void {
    this.#hasTraffic = true
    this.#onTraffic()
  }

  #forward(client: Socket): void {
    const server = connect({ host: HOST, port: Number(this.#upstream.port), noDelay: true })
    const session: Session = { server, unanswered: [], isListening: false }
    const notifyingStatements = new Set<string | undefined>()
    const readRequests = messageReader((type, message) => {
      // Parse (P) starts with the statement's name and text. Bind (B) names a portal, and then the statement.
      const [first = '', second = ''] = message.toString('latin1', 5).split('\0', 2)
      if (type === 'P' && second.includes('pg_notify')) notifyingStatements.add(first)
      if (type === 'B' && notifyingStatements.has(second)) this.#hasNotified = true
      if (type === 'Q' && first.includes('LISTEN')) session.isListening = true
      if ('\0QS'.includes(type)) session.unanswered.push('client')
    })
    const readReplies = messageReader((type, message) => {
      if (type !== 'Z' || session.unanswered.shift() === 'client') client.write(message)
    })
    client.on('data', (chunk: Buffer) => {
      readRequests(chunk)
      server.write(chunk)
      this.#recordTraffic()
    })
    server.on('data', (chunk: Buffer) => {
      client.cork()
      readReplies(chunk)
      client.uncork()
      this.#recordTraffic()
    })
    const end = (): void => {
      client.destroy()
      server.destroy()
      this.#sessions.delete(session)
      this.#recordTraffic()
    }
    for (const socket of [client, server]) socket.on('error', end).on('close', end)
    this.#sessions.add(session)
    this.#recordTraffic()
  }
}
