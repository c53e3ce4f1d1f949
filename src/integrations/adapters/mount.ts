/**
 * The code that all framework adapters share. It derives `basePath` and `origin` from each request, and passes the
 * framework's own request object to `authorize`, which can read the current user from it.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Unset } from '../../core/options/unset.ts'
import type { DashboardAccess, DashboardOptions, Holdfast } from '../../index.ts'
import { toNodeHandler } from './node-handler.ts'

/** The options of `hf.dashboard`. `basePath` is needed only if the framework does not report the mount path. */
export interface MountOptions<Incoming> extends Omit<DashboardOptions, 'authorize'> {
  /**
   * Returns the permissions for a request. It receives both the web `Request` and the framework's request object. If
   * omitted, the dashboard needs a random key, which it prints only on a terminal.
   */
  readonly authorize?: ((request: Request, incoming: Incoming) => DashboardAccess | Promise<DashboardAccess>) | Unset
}

/** A value that the application's middleware has stored. To check its type, annotate the parameter of `authorize`. */
// biome-ignore lint/suspicious/noExplicitAny: with `unknown`, `req.user?.isAdmin` would not compile
export type AppValue = any

export type HasDashboard = Pick<Holdfast, 'dashboard'>

/** What the framework reports about a request. */
export interface RequestInfo<Incoming> {
  readonly incoming: Incoming
  readonly basePath: string
  /** The server's public origin. It reflects proxy headers only if the framework trusts the proxy. */
  readonly origin?: string | undefined
}

/** Returns a function that creates the dashboard handler for one request. Invalid options throw immediately. */
export function mount<Incoming>(
  hf: HasDashboard,
  options: MountOptions<Incoming>,
): (info: RequestInfo<Incoming>) => ReturnType<Holdfast['dashboard']> {
  const { authorize, ...dashboardOptions } = options
  const toOptions = ({ incoming, basePath, origin }: Partial<RequestInfo<Incoming>>): DashboardOptions => ({
    ...dashboardOptions,
    ...(options.basePath === undefined && { basePath }),
    ...(options.origin === undefined && { origin }),
    ...(basePath !== undefined && isPrefixed(basePath, dashboardOptions.basePath) && { basePath }),
    ...(authorize !== undefined && { authorize: (request) => authorize(request, incoming as Incoming) }),
  })
  // These two calls only validate the options.
  if (authorize !== undefined && typeof authorize !== 'function') hf.dashboard({ authorize })
  hf.dashboard(toOptions({}))
  return (info) => hf.dashboard(toOptions(info))
}

/** True if the framework has put a prefix before the configured path, as `setGlobalPrefix` does in Nest. */
function isPrefixed(mounted: string, configured = ''): boolean {
  const path = configured.replace(/\/$/, '')
  return path !== '' && mounted.endsWith(path) && !mounted.startsWith(`${path}/`)
}

/** A Connect or Express request. Its `url` is relative to the mount path. */
export interface MountedRequest extends IncomingMessage {
  /** The URL before the mount path was removed. */
  readonly originalUrl?: string | undefined
  /**
   * `http` or `https`, as the framework reports it. The adapter combines it with `host` to determine the dashboard's
   * origin.
   */
  readonly protocol?: string | undefined
  /** The host name and port, as the framework reports them. */
  readonly host?: string | undefined
  /** Authentication middleware commonly stores the current user here. */
  readonly user?: AppValue
  /** Session middleware commonly stores the session here. Only your `authorize` function reads it. */
  readonly session?: AppValue
}

/** Returns a handler for `app.use(path, …)`, for a route, or for `createServer`. */
export function connectStyle<Incoming extends MountedRequest>(
  hf: HasDashboard,
  options: MountOptions<Incoming>,
): (incoming: Incoming, outgoing: ServerResponse) => void {
  const handlerFor = mount(hf, options)
  return (incoming, outgoing) => {
    const { protocol } = incoming
    const host = hostOf(incoming)
    const origin = protocol === undefined || host === undefined ? undefined : originOf(`${protocol}://${host}`)
    // `req.route` can be left over from an earlier handler, so it is used only to extend a configured `basePath`.
    const routed = options.basePath === undefined ? undefined : routePathOf(incoming)
    const handler = handlerFor({ incoming, basePath: routed ?? mountPathOf(incoming), origin })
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
  const isTrustedProxy = app?.get?.('trust proxy fn')
  if (typeof isTrustedProxy !== 'function') return incoming.host
  const forwarded = headers['x-forwarded-host']
  const isTrusted = typeof forwarded === 'string' && forwarded !== '' && isTrustedProxy(socket.remoteAddress, 0)
  return isTrusted ? forwarded.split(',', 1)[0]?.trim() : headers.host
}

/** The part of `path` that matched the segments before the wildcard of `route`, such as `/jobs/*` or `/jobs{/*rest}`. */
export function beforeWildcard(path: string, route: string): string {
  const depth = route.replace(/\{?\/?\{?\*.*$|\/$/, '').split('/').length
  return path.split('/').slice(0, depth).join('/')
}

/** Returns undefined if `url` is invalid. */
export const originOf = (url: string): string | undefined => (URL.canParse(url) ? new URL(url).origin : undefined)

export const pathOf = (url: string): string => url.replace(/[?#].*$/s, '')

/** The path of the Express route that matched, such as that of a Nest controller. */
function routePathOf(incoming: MountedRequest): string | undefined {
  const { url = '/', baseUrl = '', route } = incoming as MountedRequest & ExpressFields
  return typeof route?.path === 'string' ? baseUrl + beforeWildcard(pathOf(url), route.path) : undefined
}

function mountPathOf({ originalUrl, url = '/' }: MountedRequest): string {
  const fullPath = pathOf(originalUrl ?? url)
  const relativePath = pathOf(url)
  return fullPath.endsWith(relativePath) ? fullPath.slice(0, fullPath.length - relativePath.length) : fullPath
}
