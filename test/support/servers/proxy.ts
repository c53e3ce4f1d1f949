/**
 * A loopback proxy that injects network faults between a client and a server. Once it drops bytes, that connection
 * stays silent in that direction until it is closed. New connections are unaffected.
 */
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { SeededRandom } from '../simulation/random.ts'

/** Selects the requests that a fault applies to, and how many times. By default it applies to all. */
export interface FaultAim {
  /** Called for every chunk from a client. A client that awaits its replies sends one request per chunk. */
  readonly when?: (request: Buffer) => boolean
  readonly times?: number
}

export type Fault =
  | { readonly mode: 'pass' }
  /** Connections stay open and nothing comes through, either way. */
  | { readonly mode: 'blackhole' }
  /** Nothing comes through, either way, until the next fault is set; then it does, late. */
  | { readonly mode: 'stall' }
  /** The server never sees the request. */
  | ({ readonly mode: 'dropRequests' } & FaultAim)
  /** The server executes the request, and the reply is dropped. */
  | ({ readonly mode: 'dropReplies' } & FaultAim)
  /** The server executes the request. When the reply arrives (or satisfies `until`), the client sees a reset. */
  | ({ readonly mode: 'cutReply'; readonly until?: (reply: Buffer) => boolean } & FaultAim)
  /** The server has got it, and the client sees a reset at once. */
  | ({ readonly mode: 'cutRequest' } & FaultAim)
  /** From that request on, `bytes` bytes of one side pass. Then the client sees a reset and the server a close. */
  | ({ readonly mode: 'cutAfter'; readonly side: 'requests' | 'replies'; readonly bytes: number } & FaultAim)
  /** New connections are reset. Open ones are unaffected. */
  | { readonly mode: 'refuse' }
  /** After the next reply the client sees the end of the connection. */
  | { readonly mode: 'halfClose' }
  | { readonly mode: 'slow'; readonly bytesPerSecond: number }
  | { readonly mode: 'delay'; readonly ms: number; readonly jitterMs?: number }
  /** Alternates between up and down, each for 0.5 to 1.5 times its duration. While down, connections are reset. */
  | { readonly mode: 'flapping'; readonly upMs: number; readonly downMs: number }

/** Faults that take no parameters. */
export type PlainFault = Exclude<Fault['mode'], 'slow' | 'delay' | 'flapping' | 'cutAfter'>

export interface ProxyCounters {
  accepted: number
  refused: number
  /** The number of chunks sent by clients and by servers. */
  requests: number
  replies: number
  /** The bytes sent by servers. */
  replyBytes: number
  droppedRequests: number
  droppedReplies: number
  cut: number
}

export interface ProxyOptions {
  /** The port of the server, on loopback. */
  readonly upstream: number
  readonly seed?: number
}

interface Link {
  readonly client: Socket
  readonly server: Socket
  /** How further replies are handled. */
  replies: 'pass' | 'drop' | 'cut'
  /** The part received so far of the reply that will be cut. */
  reply: Buffer
  areRequestsLost: boolean
  /** The number of bytes that may still pass. */
  rest: { readonly side: 'requests' | 'replies'; bytes: number } | null
  readonly toServer: Way
  readonly toClient: Way
}

/**
 * The delayed chunks in order, with null for the end. Equal timers may fire in any order, so each sends the first
 * chunk.
 */
interface Way {
  readonly held: (Buffer | null)[]
  /** The send time of the last chunk, which later chunks must not precede. */
  until: number
}

export class FaultProxy {
  readonly counters: ProxyCounters = {
    accepted: 0,
    refused: 0,
    requests: 0,
    replies: 0,
    replyBytes: 0,
    droppedRequests: 0,
    droppedReplies: 0,
    cut: 0,
  }
  readonly #server: Server
  #upstream: number
  readonly #random: SeededRandom
  readonly #links = new Set<Link>()
  #fault: Fault = { mode: 'pass' }
  #hits = 0
  #isDown = false
  #flap: NodeJS.Timeout | undefined

  private constructor({ upstream, seed = 1 }: ProxyOptions) {
    this.#upstream = upstream
    this.#random = new SeededRandom(seed)
    this.#server = createServer({ noDelay: true, allowHalfOpen: true }, (client) => this.#accept(client))
  }

  static async start(options: ProxyOptions): Promise<FaultProxy> {
    const proxy = new FaultProxy(options)
    await new Promise<void>((resolve, reject) => {
      proxy.#server.once('error', reject)
      proxy.#server.listen(0, '127.0.0.1', resolve)
    })
    return proxy
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port
  }

  get url(): string {
    return `redis://127.0.0.1:${this.port}`
  }

  /** The number of open connections. */
  get connections(): number {
    return this.#links.size
  }

  /** Sets the fault for both open and new connections. */
  set(fault: Fault | PlainFault): void {
    clearTimeout(this.#flap)
    this.#fault = typeof fault === 'string' ? { mode: fault } : fault
    this.#hits = 0
    this.#isDown = false
    const isStalled = this.#fault.mode === 'stall'
    for (const { client, server } of this.#links) {
      for (const socket of [client, server]) {
        if (isStalled) socket.pause()
        else socket.resume()
      }
    }
    for (const link of this.#links) this.#sweep(link)
    if (this.#fault.mode === 'flapping') this.#turn(this.#fault)
  }

  /** New connections go to another server. */
  retarget({ port }: { readonly port: number }): void {
    this.#upstream = port
  }

  /** Resets every open connection. */
  reset(): void {
    for (const { client } of this.#links) client.resetAndDestroy()
  }

  async close(): Promise<void> {
    clearTimeout(this.#flap)
    const closed = new Promise<void>((resolve) => {
      this.#server.close(() => resolve())
    })
    for (const { client, server } of this.#links) {
      client.destroy()
      server.destroy()
    }
    await closed
  }

  #turn(fault: Fault & { readonly mode: 'flapping' }): void {
    const nextMs = (this.#isDown ? fault.downMs : fault.upMs) * (0.5 + this.#random.next())
    this.#flap = setTimeout(() => {
      this.#isDown = !this.#isDown
      if (this.#isDown) this.reset()
      this.#turn(fault)
    }, nextMs)
    this.#flap.unref()
  }

  #accept(client: Socket): void {
    client.on('error', () => {}) // The close handler below notifies the other side.
    if (this.#fault.mode === 'refuse' || this.#isDown) {
      this.counters.refused += 1
      client.resetAndDestroy()
      return
    }
    this.counters.accepted += 1
    const server = connect({ port: this.#upstream, host: '127.0.0.1', noDelay: true, allowHalfOpen: true })
    server.on('error', () => {
      if (this.#fault.mode !== 'blackhole') client.resetAndDestroy()
    })
    const link: Link = {
      client,
      server,
      replies: 'pass',
      reply: Buffer.alloc(0),
      areRequestsLost: false,
      rest: null,
      toServer: { held: [], until: 0 },
      toClient: { held: [], until: 0 },
    }
    this.#links.add(link)
    client.on('data', (piece) => this.#request(link, piece))
    server.on('data', (piece) => this.#reply(link, piece))
    client.on('end', () => this.#end(server, link.toServer))
    server.on('end', () => this.#end(client, link.toClient))
    client.on('close', () => this.#sweep(link))
    server.on('close', () => this.#sweep(link))
    if (this.#fault.mode === 'stall') {
      client.pause()
      server.pause()
    }
  }

  #request(link: Link, piece: Buffer): void {
    this.counters.requests += 1
    const fault = this.#fault
    if (fault.mode === 'blackhole' || (fault.mode === 'dropRequests' && this.#isHit(fault, piece)))
      link.areRequestsLost = true
    if (link.areRequestsLost) {
      this.counters.droppedRequests += 1
      return
    }
    if (fault.mode === 'dropReplies' && this.#isHit(fault, piece)) link.replies = 'drop'
    if (fault.mode === 'cutReply' && this.#isHit(fault, piece)) link.replies = 'cut'
    if (fault.mode === 'cutAfter' && link.rest === null && this.#isHit(fault, piece))
      link.rest = { side: fault.side, bytes: fault.bytes }
    if (fault.mode === 'cutRequest' && this.#isHit(fault, piece)) this.#cutBehind(link, link.server, piece)
    else if (link.rest?.side === 'requests') this.#passRest(link, link.server, piece)
    else this.#forward(link.server, piece, link.toServer)
  }

  #reply(link: Link, piece: Buffer): void {
    this.counters.replies += 1
    this.counters.replyBytes += piece.length
    const fault = this.#fault
    const { mode } = fault
    if (mode === 'blackhole') link.replies = 'drop'
    if (link.replies === 'drop') {
      this.counters.droppedReplies += 1
    } else if (link.replies === 'cut') {
      link.reply = Buffer.concat([link.reply, piece])
      if (mode === 'cutReply' && fault.until?.(link.reply) === false) return
      this.counters.cut += 1
      link.client.resetAndDestroy()
    } else if (link.rest?.side === 'replies') {
      this.#passRest(link, link.client, piece)
    } else if (mode === 'halfClose') {
      link.client.end(piece)
    } else {
      this.#forward(link.client, piece, link.toClient)
    }
  }

  #passRest(link: Link, to: Socket, piece: Buffer): void {
    if (link.rest === null) return
    const passing = piece.subarray(0, link.rest.bytes)
    link.rest.bytes -= passing.length
    if (link.rest.bytes > 0) to.write(passing)
    else this.#cutBehind(link, to, passing)
  }

  /** Resets only after the bytes are flushed, because a reset discards unsent data. */
  #cutBehind({ client }: Link, to: Socket, last: Buffer): void {
    this.counters.cut += 1
    to.write(last, () => client.resetAndDestroy())
  }

  /** Ends one side after its delayed chunks. A blackhole drops the end too. */
  #end(to: Socket, way: Way): void {
    if (this.#fault.mode === 'blackhole') return
    if (way.held.length === 0) to.end()
    else this.#hold(to, null, way)
  }

  /** Closes the other side when one side closes, except in a blackhole. */
  #sweep(link: Link): void {
    const { client, server } = link
    if (client.destroyed && server.destroyed) this.#links.delete(link)
    if (this.#fault.mode === 'blackhole') return
    if (client.destroyed || server.destroyed) {
      client.destroy()
      server.destroy()
      return
    }
    if (client.readableEnded) this.#end(server, link.toServer)
    if (server.readableEnded) this.#end(client, link.toClient)
  }

  #isHit({ when, times = Number.POSITIVE_INFINITY }: FaultAim, request: Buffer): boolean {
    if (this.#hits >= times || when?.(request) === false) return false
    this.#hits += 1
    return true
  }

  /** Writes now or later. */
  #forward(to: Socket, piece: Buffer, way: Way): void {
    const fault = this.#fault
    const now = performance.now()
    let at = now
    if (fault.mode === 'slow') at = Math.max(way.until, now) + (piece.length * 1000) / fault.bytesPerSecond
    if (fault.mode === 'delay') at = now + fault.ms + this.#random.next() * (fault.jitterMs ?? 0)
    way.until = Math.max(at, way.until)
    if (way.until <= now && way.held.length === 0) to.write(piece)
    else this.#hold(to, piece, way)
  }

  #hold(to: Socket, what: Buffer | null, { held, until }: Way): void {
    held.push(what)
    setTimeout(() => {
      const next = held.shift()
      if (next === null) to.end()
      else if (next !== undefined && to.writable) to.write(next)
    }, until - performance.now())
  }
}
