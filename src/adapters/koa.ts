/**
 * `holdfast/koa`: mounts the dashboard as Koa middleware. Requests for other paths go to the next middleware. Under
 * `koa-mount`, `basePath` is detected automatically.
 *
 * `app.use(dashboard(hf, { basePath: '/jobs', authorize }))`
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { callHandler, disconnectSignal, send } from './http-exchange.ts'
import { type HasDashboard, type MountOptions, mount, originOf } from './mount.ts'

export type { MountOptions } from './mount.ts'

/** The parts of a Koa `Context` that the adapter uses. */
export interface KoaContext {
  readonly req: IncomingMessage
  readonly res: ServerResponse
  readonly originalUrl: string
  readonly protocol: string
  readonly host: string
  readonly request: object
  /** Authentication middleware commonly stores the current user here. */
  readonly state: Readonly<Record<string, unknown>>
  status: number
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
    const body: unknown = Reflect.get(context.request, 'body')
    // Do not use `context.origin`: in Koa 3 it is the Origin header of the request, which would match itself.
    const handler = handlerFor({ incoming: context, basePath, origin: originOf(`${protocol}://${host}`) })
    const response = await callHandler(handler, req, { signal, fields: { originalUrl, body } })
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
