// Starts the worker, the shop's page and the dashboard in one process.
// Run: node examples/order-machine/server.mjs, then open the link.
import { createServer } from 'node:http'
import { connect } from 'holdfast'
import { dashboard, toNodeHandler } from 'holdfast/node'
import { handleMachine } from 'holdfast/xstate'
import { behindLogin } from '../admin-login.mjs'
import { order } from './order.mjs'
import { route } from './routes.mjs'
import { serviceHandlers } from './services.mjs'

const hf = await connect('sqlite:./order-machine.db')
// With this short lease, an order continues within seconds after `kill -9`. The default of 30 s suits production.
await hf.worker({ handlers: [handleMachine(order), ...serviceHandlers], concurrency: 8, lease: '2s', reap: '500ms' })

const admin = behindLogin(dashboard(hf, { basePath: '/dashboard', authorize: () => 'act' }))
const shop = toNodeHandler((request) => route(hf, request))
const server = createServer((request, response) =>
  (request.url.startsWith('/dashboard') ? admin : shop)(request, response),
)
server.listen(Number(process.env.PORT ?? 3000), '127.0.0.1', () =>
  console.log(`Open http://127.0.0.1:${server.address().port}/ (process ${process.pid})`),
)

for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => {
    server.close().closeAllConnections()
    return hf.close({ deadline: '1s' })
  })
