// Starts the worker, the library's page and the dashboard in one process.
// Run: node examples/media-library/server.mjs, then open the link.
import './requirements.mjs'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { dashboard, toNodeHandler } from 'holdfast/node'
import { behindLogin } from '../admin-login.mjs'
import { workerOptions } from './jobs.mjs'
import { hf, recover } from './library.mjs'
import { route } from './routes.mjs'

await recover()

const admin = behindLogin(dashboard(hf, { basePath: '/dashboard', authorize: () => 'act' }))
const library = toNodeHandler(route)
const server = createServer((request, response) =>
  (request.url.startsWith('/dashboard') ? admin : library)(request, response),
)
await once(server.listen(Number(process.env.PORT ?? 3000), '127.0.0.1'), 'listening')
const url = `http://127.0.0.1:${server.address().port}/`

for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => {
    server.close().closeAllConnections()
    // Jobs that are still running at the deadline are released without using an attempt.
    return hf.close({ deadline: '5s' })
  })

try {
  // With this short lease, jobs continue within seconds after `kill -9`. The default of 30 s suits production.
  await hf.worker({ ...workerOptions, lease: '5s', reap: '1s' })
  console.log(`Open ${url} (process ${process.pid}, CPU budget ${workerOptions.resources.cpu})`)
} catch (error) {
  // CLOSED means that a signal arrived while the worker was starting.
  if (error.code !== 'CLOSED') throw error
}
