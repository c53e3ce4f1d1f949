/**
 * A session pooler with one server connection per client. It accepts every client and silently drops startup settings.
 */
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'

const KEPT: ReadonlySet<string> = new Set(['user', 'database', 'application_name', 'client_encoding'])

export interface SessionPooler {
  readonly port: number
  close(): Promise<void>
}

export async function startSessionPooler(upstream: number): Promise<SessionPooler> {
  const sockets = new Set<Socket>()
  const server = createServer({ noDelay: true }, (client) => {
    const behind = connect({ port: upstream, host: '127.0.0.1', noDelay: true })
    for (const socket of [client, behind]) {
      sockets.add(socket)
      socket.on('error', () => socket.destroy())
    }
    client.once('data', (first) => {
      behind.write(withoutSettings(first))
      client.pipe(behind).pipe(client)
    })
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return {
    port: (server.address() as AddressInfo).port,
    close: () => {
      for (const socket of sockets) socket.destroy()
      return new Promise((resolve) => server.close(() => resolve()))
    },
  }
}

/** A startup packet has a length, a version, and NUL-terminated name-value pairs. */
function withoutSettings(startup: Buffer): Buffer {
  const words = startup.toString('utf8', 8).split('\0')
  const pairs = words.flatMap((name, index) =>
    index % 2 === 0 && KEPT.has(name) ? [`${name}\0${words[index + 1] ?? ''}\0`] : [],
  )
  const rest = Buffer.from(`${pairs.join('')}\0`)
  const head = Buffer.from(startup.subarray(0, 8))
  head.writeUInt32BE(head.length + rest.length)
  return Buffer.concat([head, rest])
}
