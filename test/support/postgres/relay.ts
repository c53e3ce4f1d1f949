/** A loopback relay that records how clients close their connections, and that can forget them as a NAT does. */
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { onTestFinished } from 'vitest'

export interface Flow {
  /** How the client has ended the connection. */
  ending: 'close' | 'reset' | null
  isForgotten: boolean
}

export interface Relay {
  readonly port: number
  readonly flows: readonly Flow[]
  /** Drops all further data of the open connections. New connections work. */
  forget(): void
}

/** The relay closes after the test. `rewrite` can change what a client sends. */
export async function startRelay(upstream: number, rewrite = (request: Buffer): Buffer => request): Promise<Relay> {
  const flows: Flow[] = []
  const sockets: Socket[] = []
  const listener = createServer({ noDelay: true }, (client) => {
    const server = connect({ port: upstream, host: '127.0.0.1', noDelay: true })
    const flow: Flow = { ending: null, isForgotten: false }
    flows.push(flow)
    sockets.push(client, server)
    client.on('data', (request) => flow.isForgotten || server.write(rewrite(request)))
    server.on('data', (reply) => flow.isForgotten || client.write(reply))
    client.on('end', () => Object.assign(flow, { ending: flow.ending ?? 'close' }))
    client.on('error', () => Object.assign(flow, { ending: flow.ending ?? 'reset' }))
    client.on('close', () => server.destroy())
    server.on('error', () => {}).on('close', () => flow.isForgotten || client.end())
  })
  await new Promise<void>((resolve) => listener.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => {
    listener.close()
    for (const socket of sockets) socket.destroy()
  })
  const forget = (): void => {
    for (const flow of flows) flow.isForgotten = true
  }
  return { port: (listener.address() as AddressInfo).port, flows, forget }
}
