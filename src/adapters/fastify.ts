/** `holdfast/fastify`: `app.register(dashboard(hf, { authorize }), { prefix: '/jobs' })`, behind the hooks that the application has around it. */
import type { IncomingMessage, OutgoingHttpHeader, ServerResponse } from 'node:http'
import { Readable } from 'node:stream'
import { callHandler, disconnectSignal, headersOf } from './http-exchange.ts'
import { type HasDashboard, type MountOptions, mount, originOf } from './mount.ts'

export type { MountOptions } from './mount.ts'

/** Of a `FastifyRequest`, what is needed here. */
export interface FastifyIncoming {
  readonly raw: IncomingMessage
  readonly protocol: string
  readonly host: string
  /** Where logins leave who asks. */
  readonly user?: unknown
  readonly session?: unknown
}

interface FastifyOutgoing {
  readonly raw: ServerResponse
  code(status: number): unknown
  getHeader(name: string): OutgoingHttpHeader | undefined
  headers(headers: Record<string, string | string[]>): unknown
  send(payload?: unknown): unknown
}

/** Of a `FastifyInstance`. */
interface Scope<Incoming> {
  readonly prefix: string
  removeAllContentTypeParsers(): unknown
  addContentTypeParser(type: string, options: object, parser: (...given: never) => Promise<null>): unknown
  all(path: string, handler: (request: Incoming, reply: FastifyOutgoing) => Promise<unknown>): unknown
}

/** The dashboard has its own limit, which is not higher. */
const BODY_BYTES_MAX = 16 * 1024 * 1024

export function dashboard<Incoming extends FastifyIncoming = FastifyIncoming>(
  hf: HasDashboard,
  options: MountOptions<Incoming> = {},
): (scope: Scope<Incoming>) => Promise<void> {
  const at = mount(hf, options)
  return async (scope) => {
    // Here alone: the dashboard reads bodies itself.
    scope.removeAllContentTypeParsers()
    scope.addContentTypeParser('*', { bodyLimit: BODY_BYTES_MAX }, async () => null)
    for (const path of ['/', '/*'])
      scope.all(path, async (incoming, reply) => {
        const origin = originOf(`${incoming.protocol}://${incoming.host}`)
        const handler = at({ incoming, basePath: scope.prefix, origin })
        const response = await callHandler(handler, incoming.raw, { signal: disconnectSignal(reply.raw) })
        // Unread body bytes would block the next request on this connection.
        incoming.raw.resume()
        // Sending through `reply` keeps the headers that hooks have set, and runs `onSend` hooks.
        reply.code(response.status)
        reply.headers(headersOf(response, reply.getHeader('vary')))
        return reply.send(response.body === null ? undefined : Readable.fromWeb(response.body))
      })
  }
}
