/**
 * `holdfast dashboard` serves the dashboard until it receives a signal. The printed link contains an access key. The
 * first request moves the key into a cookie and removes it from the URL, so that browser history and shared links do
 * not grant access.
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

const DEFAULT_PORT = 3_003
/** How many consecutive ports are tried when `--port` is not set. */
const PORTS_TRIED = 20
const LOOPBACK = /^(?:localhost|127\.[\d.]+|::1)$/
const MISSING_KEY_MESSAGE =
  'Open the link printed by holdfast dashboard, including its ?key=. The key changes at every start.\n'

export const dashboardCommand: Command = {
  name: 'dashboard',
  usage: 'dashboard [--port 3003] [--host 127.0.0.1]',
  summary: 'serve the web dashboard',
  options: {
    port: { type: 'string', meaning: `default: ${DEFAULT_PORT} or the next free port; 0 picks any free port` },
    host: { type: 'string', meaning: 'address to listen on; default 127.0.0.1' },
  },
  async run(context) {
    const port = portFlag(context.flags, 'port')
    return withStore(context, (store) => serveDashboard(context, store, port))
  },
}

async function serveDashboard(context: CommandContext, store: Holdfast, port: number | undefined): Promise<ExitCode> {
  const signals = catchSignals()
  const host = textFlag(context.flags, 'host') ?? '127.0.0.1'
  const key = randomBytes(24).toString('base64url')
  const server = createServer()
  try {
    const ports = port === undefined ? Array.from({ length: PORTS_TRIED }, (_, index) => DEFAULT_PORT + index) : [port]
    const boundPort = await listen(server, host, ports)
    const cookie = `holdfast-${boundPort}`
    const name = userName() ?? 'somebody'
    const dashboard = store.dashboard({
      authorize: ({ headers }) => (matchesKey(readCookie(headers, cookie), key) ? { name, can: 'all' } : null),
    })
    server.on('request', toNodeHandler(withKey(dashboard, { key, cookie })))
    // The first request loads the dashboard code. Make it now so that the user does not wait for it.
    await dashboard(new Request('http://localhost/'))
    const url = `http://${host.includes(':') ? `[${host}]` : host}:${boundPort}/?key=${key}`
    if (!LOOPBACK.test(host))
      context.warn(`--host ${host}: traffic is not encrypted; put a TLS proxy in front of the dashboard`)
    context.output.result({ url }, () => {
      context.output.line(url)
      context.output.line({ text: 'Anyone with this link has full access. Press Ctrl-C to stop.', style: 'dim' })
    })
    await signals.first
    return 0
  } finally {
    server.close()
    server.closeAllConnections()
    signals.release()
  }
}

/** Listens on the first free port of the list and returns it. */
async function listen(server: Server, host: string, [port = 0, ...fallbackPorts]: readonly number[]): Promise<number> {
  const listenError = await new Promise<NodeJS.ErrnoException | null>((resolve) => {
    server.once('error', resolve).listen(port, host, () => {
      server.off('error', resolve)
      resolve(null)
    })
  })
  if (listenError === null) return (server.address() as AddressInfo).port
  if (listenError.code === 'EADDRINUSE' && fallbackPorts.length > 0) return listen(server, host, fallbackPorts)
  if (listenError.code === 'EADDRINUSE')
    throw new UsageError(`--port: ${port} is already in use; choose another port, or 0 for any free one`)
  throw new UsageError(`--port, --host: cannot listen on ${host}:${port}: ${listenError.message}`)
}

/** Handles a request with the key in its URL: sets the cookie and redirects to the same URL without the key. */
function withKey(
  dashboard: DashboardHandler,
  { key, cookie }: { readonly key: string; readonly cookie: string },
): DashboardHandler {
  return async (request, from) => {
    const url = new URL(request.url)
    if (!matchesKey(url.searchParams.get('key'), key)) {
      const response = await dashboard(request, from)
      // The default 403 text tells the user to sign in to the application, but there is no application here.
      const isDenied = response.status === 403 && response.headers.get('content-type')?.startsWith('text/plain')
      return isDenied ? new Response(MISSING_KEY_MESSAGE, response) : response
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

const readCookie = (headers: Headers, name: string): string | null =>
  (headers.get('cookie') ?? '')
    .split(/; */)
    .find((entry) => entry.startsWith(`${name}=`))
    ?.slice(name.length + 1) ?? null

const matchesKey = (rawValue: string | null, key: string): boolean =>
  rawValue !== null &&
  rawValue.length === key.length &&
  timingSafeEqual(Buffer.from(rawValue.padEnd(key.length)), Buffer.from(key))
