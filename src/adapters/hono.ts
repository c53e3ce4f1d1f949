/** `holdfast/hono`: `app.all('/jobs/*', dashboard(hf, { authorize: (_, c) => (c.get('user')?.isAdmin ? 'act' : null) }))`. */
import { beforeWildcard, type HasDashboard, type MountOptions, mount } from './mount.ts'

export type { MountOptions } from './mount.ts'

/** Of a `Context` of Hono, what is needed here. */
export interface HonoContext {
  readonly req: {
    readonly raw: Request
    readonly path: string
    /** Of the route that this answers, such as `/jobs/*`. */
    readonly routePath: string
    text(): Promise<string>
  }
  readonly env: unknown
  /** Where the login of the application leaves who asks. */
  get(key: string): unknown
}

export function dashboard<Context extends HonoContext = HonoContext>(
  hf: HasDashboard,
  options: MountOptions<Context> = {},
): (context: Context) => Promise<Response> {
  const at = mount(hf, options)
  return async (context) => {
    const { raw, path, routePath } = context.req
    const basePath = beforeWildcard(path, routePath)
    const request = raw.bodyUsed ? await readAgain(context.req) : raw
    return at({ incoming: context, basePath })(request, {
      address: addressIn(context.env),
      compress: writesToSocket(context.env),
    })
  }
}

/** What a handler before has read is kept by Hono. */
async function readAgain(request: HonoContext['req']): Promise<Request> {
  const { url, method, headers, signal } = request.raw
  return new Request(url, { method, headers, signal, body: await request.text() })
}

/** Where `@hono/node-server` leaves it. */
function addressIn(env: unknown): string | undefined {
  const { incoming } = (env ?? {}) as { incoming?: { socket?: { remoteAddress?: string } } }
  return incoming?.socket?.remoteAddress
}

/** True under `@hono/node-server` and `toNodeHandler`. Elsewhere, such as in Next.js, Content-Encoding may be dropped. */
function writesToSocket(env: unknown): boolean {
  const { outgoing, compress } = (env ?? {}) as { outgoing?: unknown; compress?: unknown }
  return outgoing !== undefined || compress === true
}
