/** Ports for test servers. Both a port and its Cluster bus port (10000 higher) are below the ephemeral port range. */
import { randomInt } from 'node:crypto'
import { createServer } from 'node:net'

const FIRST = 7000
const LAST = 16_999
const TRIES = 50

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer()
    server.once('error', () => resolve(false))
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => server.close(() => resolve(true)))
  })
}

/** Returns a port that is free, as is the port 10000 above it. Retry if another process takes it first. */
export async function freePort(): Promise<number> {
  for (let attempt = 0; attempt < TRIES; attempt += 1) {
    const port = randomInt(FIRST, LAST + 1)
    if ((await isFree(port)) && (await isFree(port + 10_000))) return port
  }
  throw new Error(`no free port from ${FIRST} to ${LAST} after ${TRIES} tries`)
}
