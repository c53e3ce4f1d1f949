// Starts the worker, the web page and the dashboard in one process.
// Run: node examples/ai-pipeline/server.mjs, then open the link.
import { once } from 'node:events'
import { mkdir } from 'node:fs/promises'
import { createServer } from 'node:http'
import { connect } from 'holdfast'
import { dashboard, toNodeHandler } from 'holdfast/node'
import { DATA_FOLDER } from './drafts.mjs'
import { handlers } from './pipeline.mjs'
import { route } from './routes.mjs'

await mkdir(DATA_FOLDER, { recursive: true })
const hf = await connect(`sqlite:${DATA_FOLDER}/jobs.db`)
// With this short lease, a story continues within seconds after `kill -9`. The default of 30 s suits production.
await hf.worker({ handlers, concurrency: 8, lease: '2s', reap: '500ms' })

const serveDashboard = dashboard(hf, { basePath: '/dashboard' })
const serveApp = toNodeHandler((request) => route(hf, request))
const server = createServer((request, response) =>
  (request.url.startsWith('/dashboard') ? serveDashboard : serveApp)(request, response),
)
await once(server.listen(Number(process.env.PORT ?? 3000), '127.0.0.1'), 'listening')

async function stop() {
  server.close()
  // Event streams stay open until their job finishes. Browsers reconnect to them after the restart.
  server.closeAllConnections()
  await hf.close({ deadline: '1s' })
}
process.once('SIGINT', stop)
process.once('SIGTERM', stop)
console.log(`Open http://127.0.0.1:${server.address().port}/ (process ${process.pid})`)
