/**
 * `holdfast/hono`: mounts the dashboard in Hono.
 *
 * `app.all('/jobs/*', dashboard(hf, { authorize: (_, c) => (c.get('user')?.isAdmin ? 'act' : null) }))`
 */
import { BODY_FORM_HEADER, type BodyForm } from '../../core/http/conventions.ts'
import { type AppValue, beforeWildcard, type HasDashboard, type MountOptions, mount } from './mount.ts'

export type { MountOptions } from './mount.ts'

/** The parts of a Hono `Context` that the adapter uses. */
export interface HonoContext {
  /** Hono's request object. */
  readonly req: {
    /** The Fetch API request. */
    readonly raw: Request
    /** The path of the request. */
    readonly path: string
    /** The pattern of the matched route, such as `/jobs/*`. */
    readonly routePath: string
    /** Returns the body, even if earlier middleware has read it. */
    text(): Promise<string>
    /** Returns the same body as bytes. */
    arrayBuffer?(): Promise<ArrayBuffer>
  }
  /** The bindings of the runtime. The adapter uses them to detect whether it may compress responses. */
  readonly env: unknown
  /** Reads a context variable, such as the user that authentication middleware has set. */
  get(key: string): AppValue
}

/**
 * Returns a Hono handler for the dashboard. To serve Hono on Node, use `@hono/node-server`, or
 * `createServer(toNodeHandler(app.fetch))` with `toNodeHandler` from `holdfast/node`.
 */
export function dashboard<Context extends HonoContext = HonoContext>(
  hf: HasDashboard,
  options: MountOptions<Context> = {},
): (context: Context) => Promise<Response> {
  const handlerFor = mount(hf, options)
  return async (context) => {
    const { raw, path, routePath } = context.req
    const basePath = beforeWildcard(path, routePath)
    const request = raw.bodyUsed ? await readAgain(context.req) : raw
    return handlerFor({ incoming: context, basePath })(request, { compress: writesToSocket(context.env) })
  }
}

/** Rebuilds a request whose body earlier middleware has consumed. Hono caches the body. */
async function readAgain(request: HonoContext['req']): Promise<Request> {
  const { url, method, signal } = request.raw
  // Older versions of Hono cache the result of `json()` in place of the text.
  const { bodyCache } = request as { readonly bodyCache?: { readonly json?: unknown } }
  const form: BodyForm = bodyCache?.json === undefined ? 'decoded' : 'parsed'
  const headers = new Headers(request.raw.headers)
  headers.set(BODY_FORM_HEADER, form)
  // Bytes stay outside the heap until the body reader has checked their size.
  return new Request(url, { method, headers, signal, body: await (request.arrayBuffer?.() ?? request.text()) })
}

/** True under `@hono/node-server` and `toNodeHandler`. Elsewhere, such as in Next.js, Content-Encoding may be dropped. */
function writesToSocket(env: unknown): boolean {
  const { outgoing, compress } = (env ?? {}) as { outgoing?: unknown; compress?: unknown }
  return outgoing !== undefined || compress === true
}
