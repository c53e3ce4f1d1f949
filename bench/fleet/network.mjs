// The network between a fleet and its store: a proxy for each server, which counts calls and bytes and adds the
// round-trip time. Counting on the wire treats every library alike.
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'

const HOST = '127.0.0.1'

/** A Redis command is an array header, followed by strings that each have a length header. */
function redisFrame(buffer, at, previous) {
  const end = buffer.indexOf('\n', at)
  if (end === -1) return null
  const header = buffer.toString('latin1', at, end + 1)
  const isCall = header[0] === '*'
  // EVAL sends the text of a script once, and later calls send only its digest.
  const isEval = /^eval\r$/i.test(buffer.toString('latin1', end + 1, end + 6))
  return {
    isCall,
    isEval,
    isSetup: previous?.isEval,
    length: header.length + (isCall ? 0 : Number(header.slice(1)) + '\r\n'.length),
  }
}

/** Query (Q) and Execute (E) messages run SQL. Only a startup message has no type, and begins with a zero byte. */
function postgresFrame(buffer, at) {
  if (buffer.length < at + 5) return null
  if (buffer[at] === 0) return { isCall: false, length: buffer.readInt32BE(at) }
  const [type, length] = [String.fromCharCode(buffer[at]), 1 + buffer.readInt32BE(at + 1)]
  if (type !== 'P') return { isCall: 'QE'.includes(type), length }
  // A Parse (P) message with a name prepares a statement for the life of its connection.
  return buffer.length < at + 6 ? null : { isSetup: buffer[at + 5] !== 0, length }
}

/** Returns a function that adds the next chunk that a client sends to `totals`. A chunk can end anywhere. */
function requestCounter(url, totals) {
  const frameAt = url.startsWith('redis') ? redisFrame : postgresFrame
  let partialHeader = Buffer.alloc(0)
  let at = 0
  let previous
  return (chunk) => {
    const buffer = partialHeader.length === 0 ? chunk : Buffer.concat([partialHeader, chunk])
    for (let frame = frameAt(buffer, at, previous); frame !== null; frame = frameAt(buffer, at, frame)) {
      previous = frame
      if (frame.isCall) totals.calls += 1
      if (!frame.isSetup) totals.bytes += frame.length
      at += frame.length
    }
    partialHeader = buffer.subarray(at)
    at = Math.max(0, at - buffer.length)
  }
}

/** Cluster clients connect to the ports that the nodes announce, so each node must announce its proxy. */
async function announce(nodes, ports) {
  await Promise.all(nodes.map((node, index) => node.command('CONFIG', 'SET', 'cluster-announce-port', ports[index])))
  const isKnownTo = async (node) =>
    (await node.command('CLUSTER', 'SLOTS')).every(([, , [, port]]) => ports.includes(port))
  for (const node of nodes) while (!(await isKnownTo(node))) await sleep(50)
}

export class Network {
  calls = 0
  bytes = 0
  connections = 0
  /** The added milliseconds. Lowering them while clients are connected would reorder their requests. */
  rtt = 0
  #proxies = []

  /** Clients connect to the `url` of the result. */
  static async open(server, rtt = 0) {
    const network = new Network()
    network.rtt = rtt
    const ports = await Promise.all((server.nodes ?? [server]).map(({ url }) => network.#listen(url)))
    if (server.nodes !== undefined) await announce(server.nodes, ports)
    network.url = server.url.replace(/127\.0\.0\.1:\d+/g, () => `${HOST}:${ports.shift()}`)
    return network
  }

  async #listen(url) {
    const proxy = createServer({ noDelay: true }, (client) => this.#forward(client, url)).listen(0, HOST)
    this.#proxies.push(proxy)
    await once(proxy, 'listening')
    return proxy.address().port
  }

  #forward(client, url) {
    const store = connect({ host: HOST, port: Number(new URL(url).port), noDelay: true })
    const countRequests = requestCounter(url, this)
    const afterDelay = (action) => (this.rtt === 0 ? action() : setTimeout(action, this.rtt))
    this.connections += 1
    client.on('data', (chunk) => {
      countRequests(chunk)
      afterDelay(() => store.write(chunk))
    })
    client.on('close', () => {
      this.connections -= 1
      afterDelay(() => store.destroy())
    })
    store.pipe(client)
    store.on('data', (chunk) => {
      this.bytes += chunk.length
    })
    for (const socket of [client, store]) socket.on('error', () => client.destroy())
  }

  close() {
    for (const proxy of this.#proxies) proxy.close()
  }
}
