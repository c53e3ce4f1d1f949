/**
 * `holdfast dashboard`: shows the store in a browser until it is told to stop. The printed link holds a key, which becomes a cookie and leaves the
 * address, so that neither history nor a shared link lets others in.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { toNodeHandler } from '../../adapters/node.ts'
import type { DashboardHandler, Holdfast } from '../../index.ts'
import { type Command, type CommandContext, type ExitCode, withStore } from '../command.ts'
import { textFlag, UsageError } from '../input/arguments.ts'
import { portFlag } from '../metrics-server.ts'
import { catchSignals } from '../signals.ts'
import { userName } from '../user-name.ts'

const PORT = 3_003
/** Without `--port` the next ones are tried. */
const PORTS = 20
const LOOPBACK = /^(?:localhost|127\.[\d.]+|::1)$/
const NO_KEY = 'Open the link that holdfast dashboard has printed, with its ?key=. Each start prints a new one.\n'

export const dashboardCommand: Command = {
  name: 'dashboard',
  usage: 'dashboard [--port 3003] [--host 127.0.0.1]',
  summary: 'show queues, jobs and dead letters in a browser',
  options: {
    port: { type: 'string', meaning: `default: ${PORT}, or the next that is free; 0 takes any` },
    host: { type: 'string', meaning: 'the address to listen on; default: only this machine' },
  },
  words: [0, 0],
  async run(context) {
    const port = portFlag(context.flags, 'port')
    return withStore(context, (store) => show(context, store, port))
  },
}

async function show(context: CommandContext, store: Holdfast, port: number | undefined): Promise<ExitCode> {
  const signals = catchSignals()
  const host = textFlag(context.flags, 'host') ?? '127.0.0.1'
  const key = randomBytes(24).toString('base64url')
  const server = createServer()
  try {
    const ports = port === undefined ? Array.from({ length: PORTS }, (_, index) => PORT + index) : [port]
    const taken = await listen(server, host, ports)
    const cookie = `holdfast-${taken}`
    const name = userName() ?? 'somebody'
    const dashboard = store.dashboard({
      authorize: ({ headers }) => (isKey(cookieOf(headers, cookie), key) ? { name, can: 'all' } : null),
    })
    server.on('request', toNodeHandler(withKey(dashboard, { key, cookie })))
    // The first request loads the dashboard: whoever opens the link need not wait for that.
    await dashboard(new Request('http://localhost/'))
    const url = `http://${host.includes(':') ? `[${host}]` : host}:${taken}/?key=${key}`
    if (!LOOPBACK.test(host))
      context.warn(`--host ${host}: others in the network can read what is sent; put a proxy with TLS before it`)
    context.output.result({ url }, () => {
      context.output.line(url)
      context.output.line({ text: 'the link lets in whoever has it; Ctrl-C ends the dashboard', style: 'dim' })
    })
    await signals.first
    return 0
  } finally {
    server.close()
    server.closeAllConnections()
    signals.release()
  }
}

/** Gives the port. */
async function listen(server: Server, host: string, [port = 0, ...others]: readonly number[]): Promise<number> {
  const problem = await new Promise<NodeJS.ErrnoException | null>((resolve) => {
    server.once('error', resolve).listen(port, host, () => {
      server.off('error', resolve)
      resolve(null)
    })
  })
  if (problem === null) return (server.address() as AddressInfo).port
  if (problem.code === 'EADDRINUSE' && others.length > 0) return listen(server, host, others)
  if (problem.code === 'EADDRINUSE')
    throw new UsageError(`--port: ${port} is taken by another program; give another one, or 0 for any`)
  throw new UsageError(`--port, --host: cannot listen on ${host}:${port}: ${problem.message}`)
}

/** A request with the key in its address gets the cookie, and the address without it. */
function withKey(
  dashboard: DashboardHandler,
  { key, cookie }: { readonly key: string; readonly cookie: string },
): DashboardHandler {
  return async (request, from) => {
    const url = new URL(request.url)
    if (!isKey(url.searchParams.get('key'), key)) {
      const response = await dashboard(request, from)
      // In a browser it would say to sign in to an application, and there is none.
      const isShutOut = response.status === 403 && response.headers.get('content-type')?.startsWith('text/plain')
      return isShutOut ? new Response(NO_KEY, response) : response
    }
    url.searchParams.delete('key')
    // If a proxy has stripped a prefix, only the browser knows the whole path. A bare query string keeps that path.
    const location = request.headers.has('x-forwarded-prefix')
      ? `?${url.searchParams}`
      : url.pathname.replace(/^\/+/, '/') + url.search
    const headers = {
      location,
      'set-cookie': `${cookie}=${key}; HttpOnly; SameSite=Strict; Path=/`,
      'cache-control': 'no-store',
      'referrer-policy': 'no-referrer',
    }
    return new Response(null, { status: 303, headers })
  }
}

const cookieOf = (headers: Headers, name: string): string | null =>
  (headers.get('cookie') ?? '')
    .split(/; */)
    .find((each) => each.startsWith(`${name}=`))
    ?.slice(name.length + 1) ?? null

const isKey = (given: string | null, key: string): boolean =>
  given !== null &&
  given.length === key.length &&
  timingSafeEqual(Buffer.from(given.padEnd(key.length)), Buffer.from(key))
