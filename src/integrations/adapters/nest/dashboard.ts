/** The dashboard adapter for Nest, on the Express and Fastify platforms. */
import type { ServerResponse } from 'node:http'
import type { FastifyIncoming } from '../fastify.ts'
import { type FastifyOutgoing, sendReply } from '../http-exchange.ts'
import {
  beforeWildcard,
  connectStyle,
  type HasDashboard,
  type MountedRequest,
  type MountOptions,
  mount,
  originOf,
  pathOf,
} from '../mount.ts'

/** A Fastify 4 request has no `host`. Its `hostname` includes the port. */
type PlatformRequest = MountedRequest | Omit<FastifyIncoming, 'host'>

/** The fields of a Fastify request that has passed through Nest's router. */
interface RoutedRequest extends Omit<FastifyIncoming, 'host'> {
  readonly host?: string
  readonly hostname: string
  readonly originalUrl: string
  readonly body?: unknown
  readonly rawBody?: unknown
  readonly routeOptions: { readonly url: string }
}

/**
 * Returns a request handler for the dashboard. Call it from a controller method with `@Req()` and `@Res()` to put the
 * dashboard behind guards, or pass it to `app.use('/jobs', …)`. The application's body size limit also applies to the
 * dashboard.
 */
export function dashboard<Incoming extends PlatformRequest = MountedRequest>(
  hf: HasDashboard,
  options: MountOptions<Incoming> = {},
): (incoming: Incoming, outgoing: ServerResponse | FastifyOutgoing) => void {
  const respond = connectStyle(hf, options as MountOptions<Incoming & MountedRequest>)
  const handlerFor = mount(hf, options)
  return (incoming, outgoing) => {
    if ('writeHead' in outgoing) return respond(incoming as Incoming & MountedRequest, outgoing)
    const { raw, protocol, host, hostname, originalUrl, body, rawBody, routeOptions } = incoming as Incoming &
      RoutedRequest
    const basePath = beforeWildcard(pathOf(originalUrl), routeOptions.url)
    const handler = handlerFor({ incoming, basePath, origin: originOf(`${protocol}://${host ?? hostname}`) })
    sendReply(handler, raw, outgoing, { originalUrl, body, rawBody }).catch(() => outgoing.raw.destroy())
  }
}
