/** A full pooler. It rejects a given number of connections with Supavisor's error, and forwards later ones. */
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'

/** An error of the protocol as poolers write it: severity, code and message, without a routine. */
function refusal(message: string): Buffer {
  const fields = Buffer.from(`SFATAL\0VFATAL\0CXX000\0M${message}\0\0`)
  const head = Buffer.alloc(5)
  head.write('E')
  head.writeInt32BE(fields.length + 4, 1)
  return Buffer.concat([head, fields])
}

export class FullPooler {
  /** How many connections are still to be refused. */
  left: number
  readonly #server: Server
  readonly #sockets = new Set<Socket>()

  private constructor(upstream: number, refusals: number) {
    this.left = refusals
    this.#server = createServer((client) => this.#accept(client, upstream))
  }

  static async start(upstream: number, refusals: number): Promise<FullPooler> {
    const pooler = new FullPooler(upstream, refusals)
    await new Promise<void>((resolve) => {
      pooler.#server.listen(0, '127.0.0.1', resolve)
    })
    return pooler
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy()
    await new Promise((resolve) => {
      this.#server.close(resolve)
    })
  }

  #accept(client: Socket, upstream: number): void {
    this.#keep(client)
    if (this.left > 0) {
      this.left -= 1
      client.once('data', () => client.end(refusal('Max client connections reached')))
      return
    }
    const server = connect(upstream, '127.0.0.1')
    this.#keep(server)
    client.pipe(server).pipe(client)
  }

  #keep(socket: Socket): void {
    this.#sockets.add(socket)
    // Closing either side closes the other.
    socket.on('error', () => socket.destroy())
    socket.on('close', () => this.#sockets.delete(socket))
  }
}
