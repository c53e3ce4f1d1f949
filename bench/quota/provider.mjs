// The server that enforces the quota. It has its own process, so that enqueueing the backlog cannot delay its timestamps.
import { createServer } from 'node:http'

const [limit, per] = process.argv.slice(2).map(Number)
const accepted = []
process.on('disconnect', () => process.exit())

const server = createServer((request, response) => {
  const at = performance.now()
  const isRefused = accepted.length >= limit && at - accepted.at(-limit) < per
  if (!isRefused) accepted.push(at)
  response.writeHead(isRefused ? 429 : 200).end()
  process.send({ path: request.url, at, isRefused })
})
server.listen(0, '127.0.0.1', () => process.send(server.address().port))
