// Serves the page, its API and the dashboard, and keeps a worker process running.
// Run: node examples/ai-pipeline/server.mjs, then open the link.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { build } from 'esbuild'
import { dashboard, toNodeHandler } from 'holdfast/node'
import { behindLogin } from '../admin-login.mjs'
import { hf } from './entities.mjs'
import { route } from './routes.mjs'

const pathOf = (name) => join(import.meta.dirname, name)
const [html, css] = ['index.html', 'page.css'].map((name) => readFileSync(pathOf(name)))
const bundling = { bundle: true, minify: true, format: 'esm', jsx: 'automatic', write: false }
const [script] = (await build({ entryPoints: [pathOf('page.jsx')], ...bundling })).outputFiles

const serveDashboard = behindLogin(dashboard(hf, { basePath: '/dashboard', authorize: () => 'act' }))
const serveApi = toNodeHandler(route)
const server = createServer((request, response) => {
  if (request.url.startsWith('/dashboard')) serveDashboard(request, response)
  else if (request.url.startsWith('/api/')) serveApi(request, response)
  else if (request.url === '/page.js') response.setHeader('content-type', 'text/javascript').end(script.contents)
  else if (request.url === '/page.css') response.setHeader('content-type', 'text/css').end(css)
  else response.setHeader('content-type', 'text/html').end(html)
})
await once(server.listen(Number(process.env.PORT ?? 3000), '127.0.0.1'), 'listening')

let worker
function startWorker() {
  worker = fork(pathOf('agent.mjs')).once('exit', (_, signal) => signal === 'SIGKILL' && startWorker())
}
startWorker()

async function stop() {
  worker.kill()
  server.close()
  server.closeAllConnections()
  await hf.close()
}
process.once('SIGINT', stop)
process.once('SIGTERM', stop)
console.log(`Open http://127.0.0.1:${server.address().port}/`)
