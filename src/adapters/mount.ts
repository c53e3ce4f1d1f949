/**
 * What all adapters share: the dashboard below the path at which a framework has mounted it, for those whom the application lets in. `authorize` is given
 * the framework's own request too, on which the login of the application has left who asks.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { DashboardAccess, DashboardOptions, Holdfast } from '../index.ts'
import { toNodeHandler } from './node-handler.ts'

/** Options of `hf.dashboard`; `basePath` need only be said where the framework does not know it. */
export interface MountOptions<Incoming> extends Omit<DashboardOptions, 'authorize'> {
  /** Who may see and do what, asked for each request, which comes as the web and as the framework has it. Without it only this machine is answered. */
  readonly authorize?: (request: Request, incoming: Incoming) => DashboardAccess | Promise<DashboardAccess>
}

export type HasDashboard = Pick<Holdfast, 'dashboard'>

/** What a framework knows of a request. */
export interface Asked<Incoming> {
  readonly incoming: Incoming
  readonly basePath: string
  /** What browsers call the server, as far as the framework trusts a proxy to say so. */
  readonly origin?: string | undefined
}

/** Gives the dashboard for one request. Throws at once for options that are wrong. */
export function mount<Incoming>(
  hf: HasDashboard,
  options: MountOptions<Incoming>,
): (asked: Asked<Incoming>) => ReturnType<Holdfast['dashboard']> {
  const { authorize, ...others } = options
  const toOptions = ({ incoming, basePath, origin }: Partial<Asked<Incoming>>): DashboardOptions => ({
    ...(basePath !== undefined && { basePath }),
    ...(origin !== undefined && { origin }),
    ...others,
    ...(basePath !== undefined && isPrefixed(basePath, others.basePath) && { basePath }),
    ...(authorize !== undefined && { authorize: (request) => authorize(request, incoming as Incoming) }),
  })
  if (authorize !== undefined && typeof authorize !== 'function') hf.dashboard({ authorize })
  hf.dashboard(toOptions({}))
  return (asked) => hf.dashboard(toOptions(asked))
}

/** True if the framework has put a prefix before the configured path, as `setGlobalPrefix` does in Nest. */
function isPrefixed(mounted: string, configured = ''): boolean {
  const path = configured.replace(/\/$/, '')
  return path !== '' && mounted.endsWith(path) && !mounted.startsWith(`${path}/`)
}

/** A request as Connect, Express and what follows them pass it on: `url` begins where the handler was mounted. */
export interface MountedRequest extends IncomingMessage {
  readonly originalUrl?: string
  readonly protocol?: string
  readonly host?: string
  /** Where logins leave who asks. */
  readonly user?: unknown
  readonly session?: unknown
}

/** A handler for `app.use(path, …)`, for a route, and for `createServer`. */
export function connectStyle<Incoming extends MountedRequest>(
  hf: HasDashboard,
  options: MountOptions<Incoming>,
): (incoming: Incoming, outgoing: ServerResponse) => void {
  const at = mount(hf, options)
  return (incoming, outgoing) => {
    const { protocol } = incoming
    const host = hostOf(incoming)
    const origin = protocol === undefined || host === undefined ? undefined : originOf(`${protocol}://${host}`)
    // `req.route` can be left over from an earlier handler, so it is used only to extend a configured `basePath`.
    const routed = options.basePath === undefined ? undefined : routedAt(incoming)
    const handler = at({ incoming, basePath: routed ?? mountedAt(incoming), origin })
    toNodeHandler(handler)(incoming, outgoing)
  }
}

/** The fields that Express adds to a request. They are not in `MountedRequest`, so that any version of its types fits. */
interface ExpressFields {
  readonly app?: { get?(setting: string): unknown }
  readonly baseUrl?: string
  readonly route?: { readonly path?: unknown }
}

/** Computes `req.host` as Express 5 does. In Express 4 that property lacks the port and prints a deprecation warning. */
function hostOf(incoming: MountedRequest): string | undefined {
  const { app, headers, socket } = incoming as MountedRequest & ExpressFields
  const trusts = app?.get?.('trust proxy fn')
  if (typeof trusts !== 'function') return incoming.host
  const forwarded = headers['x-forwarded-host']
  const isTrusted = typeof forwarded === 'string' && forwarded !== '' && trusts(socket.remoteAddress, 0)
  return isTrusted ? forwarded.split(',', 1)[0]?.trim() : headers.host
}

/** The part of `path` that matched the segments before the wildcard of `route`, such as `/jobs/*` or `/jobs{/*rest}`. */
export function beforeWildcard(path: string, route: string): string {
  const depth = route.replace(/\{?\/?\{?\*.*$|\/$/, '').split('/').length
  return path.split('/').slice(0, depth).join('/')
}

/** undefined: it is none. */
export const originOf = (url: string): string | undefined => (URL.canParse(url) ? new URL(url).origin : undefined)

const pathOf = (url: string): string => url.replace(/[?#].*$/s, '')

/** The path of the Express route that matched, such as that of a Nest controller. */
function routedAt(incoming: MountedRequest): string | undefined {
  const { url = '/', baseUrl = '', route } = incoming as MountedRequest & ExpressFields
  return typeof route?.path === 'string' ? baseUrl + beforeWildcard(pathOf(url), route.path) : undefined
}

function mountedAt({ originalUrl, url = '/' }: MountedRequest): string {
  const whole = pathOf(originalUrl ?? url)
  const rest = pathOf(url)
  return whole.endsWith(rest) ? whole.slice(0, whole.length - rest.length) : whole
}
