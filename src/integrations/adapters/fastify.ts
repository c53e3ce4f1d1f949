/**
 * `holdfast/fastify`: mounts the dashboard as a Fastify plugin. The application's hooks also run for its routes.
 *
 * `app.register(dashboard(hf, { authorize }), { prefix: '/jobs' })`
 */
import type { IncomingMessage } from 'node:http'
import { type FastifyOutgoing, sendReply } from './http-exchange.ts'
import { type AppValue, type HasDashboard, type MountOptions, mount, originOf } from './mount.ts'

export type { MountOptions } from './mount.ts'

/** The parts of a `FastifyRequest` that the adapter uses. */
export interface FastifyIncoming {
  /** The underlying `node:http` request. */
  readonly raw: IncomingMessage
  /**
   * `http` or `https`, as the framework reports it. The adapter combines it with `host` to determine the dashboard's
   * origin.
   */
  readonly protocol: string
  /** The host name and port, as the framework reports them. */
  readonly host: string
  /** Authentication plugins commonly store the current user here. */
  readonly user?: AppValue
  /** Session middleware commonly stores the session here. Only your `authorize` function reads it. */
  readonly session?: AppValue
}

/** The parts of a `FastifyInstance` that the adapter uses. */
interface Scope<Incoming> {
  /** The prefix under which the plugin is registered. It becomes the `basePath`. */
  readonly prefix: string
  removeAllContentTypeParsers(): unknown
  addContentTypeParser(type: string, options: object, parser: (...args: never) => Promise<null>): unknown
  all(path: string, handler: (request: Incoming, reply: FastifyOutgoing) => Promise<unknown>): unknown
}

/** Matches the dashboard's own body limit, so that Fastify's lower default does not apply. */
const BODY_BYTES_MAX = 16 * 1024 * 1024

export function dashboard<Incoming extends FastifyIncoming = FastifyIncoming>(
  hf: HasDashboard,
  options: MountOptions<Incoming> = {},
): (scope: Scope<Incoming>) => Promise<void> {
  const handlerFor = mount(hf, options)
  return async (scope) => {
    // The dashboard parses request bodies itself. Removing the parsers affects only this plugin's scope.
    scope.removeAllContentTypeParsers()
    scope.addContentTypeParser('*', { bodyLimit: BODY_BYTES_MAX }, async () => null)
    for (const path of ['/', '/*'])
      scope.all(path, async (incoming, reply) => {
        const origin = originOf(`${incoming.protocol}://${incoming.host}`)
        const handler = handlerFor({ incoming, basePath: scope.prefix, origin })
        return sendReply(handler, incoming.raw, reply)
      })
  }
}
