/** `holdfast dashboard` serves the dashboard until it receives a signal. The printed link contains an access key. */
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createKey, exchangeKey, hasKeyCookie, matchesKey } from '../../core/http/access-key.ts'
import type { DashboardHandler, Holdfast } from '../../index.ts'
import { toNodeHandler } from '../../integrations/adapters/node.ts'
import { type Command, type CommandContext, userName, withStore } from '../command.ts'
import { textFlag, UsageError } from '../input/arguments.ts'
import { metricsAddress, portFlag, tryListen, withMetrics } from '../metrics-server.ts'
import { withSignals } from '../signals.ts'

const DEFAULT_PORT = 3_003
/** How many consecutive ports are tried when `--port` is not set. */
const PORTS_TRIED = 20
const TOKEN_CHARS_MIN = 16
const LOOPBACK = /^(?:localhost|127\.[\d.]+|::1)$/
const MISSING_KEY_MESSAGE =
  'Open the link printed by holdfast dashboard, including its ?key=. The key changes at every start.\n'

export const dashboardCommand: Command = {
  name: 'dashboard',
  usage: 'dashboard [--port 3003] [--host 127.0.0.1] [--allow-enqueue] [--metrics-port N] [--metrics-host HOST]',
  summary: 'serve the web dashboard',
  options: {
    port: { type: 'string', meaning: `default: ${DEFAULT_PORT} or the next free port; 0 picks any free port` },
    host: { type: 'string', meaning: 'address to listen on; default 127.0.0.1' },
    'allow-enqueue': {
      type: 'boolean',
      meaning: 'accept jobs over HTTP, with HOLDFAST_ENQUEUE_TOKEN or a printed token',
    },
    'metrics-port': { type: 'string', meaning: 'serve Prometheus metrics, including the findings, on this port' },
    'metrics-host': { type: 'string', meaning: 'the address to serve metrics on; default 127.0.0.1' },
  },
  async run(context) {
    const port = portFlag(context.flags, 'port')
    const address = metricsAddress(context.flags)
    const work = (store: Holdfast): Promise<void> =>
      withSignals(({ first }) => withMetrics({ context, store, address }, () => serve(context, store, port, first)))
    return withStore(context, work, { connect: { findingsGauge: address !== null } })
  },
}

async function serve(
  context: CommandContext,
  store: Holdfast,
  port: number | undefined,
  stopped: Promise<unknown>,
): Promise<void> {
  const token = enqueueToken(context)
  const host = textFlag(context.flags, 'host') ?? '127.0.0.1'
  const key = createKey()
  const server = createServer()
  try {
    const ports = port === undefined ? Array.from({ length: PORTS_TRIED }, (_, index) => DEFAULT_PORT + index) : [port]
    const boundPort = await listen(server, host, ports)
    const name = userName() ?? 'somebody'
    const dashboard = store.dashboard({
      authorize: (request) => {
        if (token !== null && hasToken(request, token.value)) return { name: 'enqueue token', can: ['enqueue'] }
        return hasKeyCookie(request, key) ? { name, can: 'all' } : null
      },
    })
    server.on('request', toNodeHandler(withKey(dashboard, key)))
    // The first request loads the dashboard code. Make it now so that the user does not wait for it.
    await dashboard(new Request('http://localhost/'))
    const url = `http://${host.includes(':') ? `[${host}]` : host}:${boundPort}/?key=${key}`
    if (!LOOPBACK.test(host))
      context.warn(`--host ${host}: traffic is not encrypted; put a TLS proxy in front of the dashboard`)
    const printedToken = token?.isGenerated === true ? token.value : null
    context.output.link({ url, ...(printedToken !== null && { enqueueToken: printedToken }) }, () => {
      if (printedToken !== null) context.output.line(`Bearer token for POST /api/jobs: ${printedToken}`)
      context.output.line({ text: 'Anyone with this link has full access. Press Ctrl-C to stop.', style: 'dim' })
    })
    await stopped
  } finally {
    server.close()
    server.closeAllConnections()
  }
}

/** Returns the bearer token of producers, or null without `--allow-enqueue`. */
function enqueueToken({
  flags,
  env,
}: CommandContext): { readonly value: string; readonly isGenerated: boolean } | null {
  if (flags['allow-enqueue'] !== true) return null
  const value = env.HOLDFAST_ENQUEUE_TOKEN ?? ''
  if (value === '') return { value: createKey(), isGenerated: true }
  if (value.length >= TOKEN_CHARS_MIN && /^[!-~]+$/.test(value)) return { value, isGenerated: false }
  throw new UsageError(
    `HOLDFAST_ENQUEUE_TOKEN: expected at least ${TOKEN_CHARS_MIN} ASCII characters without spaces; create a token with openssl rand -hex 24`,
  )
}

const hasToken = ({ headers }: Request, token: string): boolean =>
  matchesKey(/^bearer (.+)$/i.exec(headers.get('authorization') ?? '')?.[1] ?? null, token)

/** Listens on the first free port of the list and returns it. */
async function listen(server: Server, host: string, [port = 0, ...fallbackPorts]: readonly number[]): Promise<number> {
  const listenError = await tryListen(server, { host, port })
  if (listenError === null) return (server.address() as AddressInfo).port
  if (listenError.code === 'EADDRINUSE' && fallbackPorts.length > 0) return listen(server, host, fallbackPorts)
  if (listenError.code === 'EADDRINUSE')
    throw new UsageError(`--port: ${port} is already in use; choose another port, or 0 for any free one`)
  throw new UsageError(`--port, --host: cannot listen on ${host}:${port}: ${listenError.message}`)
}

function withKey(dashboard: DashboardHandler, key: string): DashboardHandler {
  return async (request, from) => {
    const response = exchangeKey(request, key) ?? (await dashboard(request, from))
    // The default 403 text tells the user to sign in to the application, but there is no application here.
    const isDenied = response.status === 403 && response.headers.get('content-type')?.startsWith('text/plain')
    return isDenied ? new Response(MISSING_KEY_MESSAGE, response) : response
  }
}
