/**
 * `holdfast/koa`: mounts the dashboard as Koa middleware. Requests for other paths go to the next middleware. Under
 * `koa-mount`, `basePath` is detected automatically.
 *
 * `app.use(dashboard(hf, { basePath: '/jobs', authorize }))`
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { callHandler, disconnectSignal, type FrameworkFields, send } from './http-exchange.ts'
import { type AppValue, type HasDashboard, type MountOptions, mount, originOf } from './mount.ts'

export type { MountOptions } from './mount.ts'

/** The parts of a Koa `Context` that the adapter uses. */
export interface KoaContext {
  /** The underlying `node:http` request. */
  readonly req: IncomingMessage
  /** The underlying `node:http` response. */
  readonly res: ServerResponse
  /** The URL before a mount path was removed. */
  readonly originalUrl: string
  /**
   * `http` or `https`, as the framework reports it. The adapter combines it with `host` to determine the dashboard's
   * origin.
   */
  readonly protocol: string
  /** The host name and port, as the framework reports them. */
  readonly host: string
  /** Koa's request object. The adapter uses its `body` if a body parser has set it. */
  readonly request: object
  /** Authentication middleware commonly stores the current user here. */
  readonly state: Readonly<Record<string, AppValue>>
  /** The adapter sets the response status here, so that earlier middleware can read it. */
  status: number
  /** The adapter sets this to false, because it writes the response itself. */
  respond?: boolean
}

export function dashboard<Context extends KoaContext = KoaContext>(
  hf: HasDashboard,
  options: MountOptions<Context> = {},
): (context: Context, next: () => Promise<unknown>) => Promise<void> {
  const handlerFor = mount(hf, options)
  return async (context, next) => {
    const { req, res, originalUrl, protocol, host } = context
    const mountPath: unknown = Reflect.get(context, 'mountPath')
    const basePath = options.basePath ?? (typeof mountPath === 'string' ? mountPath : '')
    if (!isBelow(originalUrl, basePath)) {
      await next()
      return
    }
    const signal = disconnectSignal(res)
    const { body, rawBody } = context.request as FrameworkFields
    // Do not use `context.origin`: in Koa 3 it is the Origin header of the request, which would match itself.
    const handler = handlerFor({ incoming: context, basePath, origin: originOf(`${protocol}://${host}`) })
    const response = await callHandler(handler, req, { signal, fields: { originalUrl, body, rawBody } })
    // Send the response directly, because Koa would log an error whenever a client disconnects. The status is still set
    // for outer middleware.
    context.respond = false
    context.status = response.status
    await send(response, res, signal).catch(() => res.destroy())
    req.resume()
  }
}

function isBelow(url: string, basePath: string): boolean {
  const base = basePath.replace(/\/$/, '')
  return url.startsWith(base) && /^(?:$|[/?#])/.test(url.slice(base.length))
}
