/**
 * Answers requests of the dashboard: who asks, then the data API below `api/`, the files of the page below `assets/`, and the page itself for every
 * other address, since it has a router of its own. Loaded with the first request.
 */

import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import { currentName, withCurrentParams } from '../../core/lane-aliases.ts'
import type { Logger } from '../../core/telemetry.ts'
import { accessOf, requireOwnPage } from './access.ts'
import { boardOf } from './cache.ts'
import type { Served } from './client.ts'
import type { Access, Asked, Routes } from './context.ts'
import { firstData } from './first-data.ts'
import { Requests } from './idempotent-requests.ts'
import { JOB_ROUTES } from './jobs/job-routes.ts'
import type { DashboardSettings } from './options.ts'
import { overviewRoutes } from './overview/overview.ts'
import { fileOf, pageAt } from './page-files.ts'
import { isUnder, publicPathOf } from './public-path.ts'
import { queueRoutes } from './queues/queue-routes.ts'
import { refusal, refusalFor, reply } from './reply.ts'
import { Router } from './router.ts'
import { scheduleRoutes } from './schedules/schedule-routes.ts'
import { SESSION_ROUTES, sessionOf } from './session-routes.ts'
import { forgetPages } from './shared-pages.ts'
import { streamRoutes } from './streams/stream-routes.ts'

export interface Mounted {
  readonly settings: DashboardSettings
  /** Of whoever asks; null: not known. */
  readonly address: string | null
  /** The caller sends the response as it is, so the body may be compressed. */
  readonly compress: boolean
}

/** An input may have 1 MiB, unless the client says otherwise, and grows a little in JSON. */
const BODY_BYTES_MAX = 16 * 1024 * 1024
/** A job input has at most 64 levels, and a Map takes three levels in JSON. */
const BODY_DEPTH_MAX = 256
const HEALTH_EVERY_MS = 1_000

export class DashboardServer {
  readonly #served: Served
  readonly #logger: Logger
  readonly #router: Router
  #asked: { readonly at: number; readonly health: ReturnType<Served['health']> }

  constructor(served: Served, logger: Logger) {
    this.#served = served
    this.#logger = logger
    this.#asked = { at: Number.NEGATIVE_INFINITY, health: Promise.resolve({ ok: false }) }
    this.#router = new Router(routesOf(served))
  }

  async answer(request: Request, mounted: Mounted): Promise<Response> {
    try {
      const response = await this.#answer(request, mounted)
      return request.method === 'HEAD' ? new Response(null, response) : response
    } catch (error) {
      if (!(error instanceof HoldfastError) || error.category === 'internal')
        this.#logger.error({ err: toFailure(error) }, 'a request of the dashboard failed')
      return refusal(error)
    }
  }

  async #answer(request: Request, { settings, address, compress }: Mounted): Promise<Response> {
    const parts = withCurrentRoute(partsOf(request.url, settings.basePath))
    const [first, ...rest] = parts
    const isRead = request.method === 'GET' || request.method === 'HEAD'
    if (first === 'health' && rest.length === 0 && isRead) return this.#health()
    const access = await accessOf(request, settings, address).catch((error: unknown) => {
      this.#logger.error({ err: toFailure(error) }, 'the authorize function of the dashboard failed; nobody is let in')
      return undefined
    })
    if (access === undefined) return refusalFor(request, UNDECIDED)
    if (access === null) return refusalFor(request, settings.authorize === null ? STRANGER : NOBODY)
    if (first === 'api') return this.#call(request, { settings, access, parts: rest })
    if (!isRead) return refusal(invalidArgument('method', `expected GET; got ${request.method}`), 405)
    if (first === 'assets') {
      const gzip = compress && /\bgzip\b/.test(request.headers.get('accept-encoding') ?? '')
      return fileOf(rest.join('/'), { gzip }) ?? refusal(invalidArgument('path', 'there is no such file'), 404)
    }
    const session = sessionOf({ served: this.#served, access, traceUrl: settings.traceUrl })
    const publicPath = settings.publicPath ?? publicPathOf(request, settings.basePath)
    return pageAt(publicPath, session, firstData(parts, withCurrentParams(new URL(request.url).searchParams)))
  }

  /** Anybody may ask, as often as they like: the store is not asked for each. */
  async #health(): Promise<Response> {
    const now = this.#served.now()
    if (now - this.#asked.at >= HEALTH_EVERY_MS || now < this.#asked.at)
      this.#asked = { at: now, health: this.#served.health() }
    const { ok } = await this.#asked.health
    return reply({ ok }, ok ? 200 : 503)
  }

  async #call(request: Request, { settings, access, parts }: Call): Promise<Response> {
    const method = request.method === 'HEAD' ? 'GET' : request.method
    const found = this.#router.find(method, parts)
    if (!('route' in found)) {
      const problem = invalidArgument('path', `there is no ${method} ${parts.join('/')} in the data API`)
      return refusal(problem, found.length === 0 ? 404 : 405)
    }
    if (method !== 'GET') requireOwnPage(request, settings.origin)
    const asked = {
      ...{ served: this.#served, access, params: found.params },
      query: withCurrentParams(new URL(request.url).searchParams),
      body: method === 'GET' ? null : await bodyOf(request),
      redact: this.#redact(settings),
      told: this.#told(settings, access),
      traceUrl: settings.traceUrl,
    }
    const value = await found.route(asked)
    if (method !== 'GET') forgetPages(this.#served)
    return value instanceof Response ? value : reply(value)
  }

  #redact({ redact }: DashboardSettings): Asked['redact'] {
    if (redact === null) return (value) => value
    return (value, about) => {
      try {
        return redact(value, about)
      } catch (error) {
        this.#logger.error({ err: toFailure(error) }, 'the redact function failed; nothing of the value is shown')
        return '(hidden)'
      }
    }
  }

  #told({ onAction }: DashboardSettings, { name }: Access): Asked['told'] {
    return (action) => {
      this.#logger.info({ ...action, by: name }, 'somebody acted in the dashboard')
      try {
        onAction?.({ ...action, by: name })
      } catch (error) {
        this.#logger.error({ err: toFailure(error) }, 'the onAction function failed')
      }
    }
  }
}

/** The whole data API. */
export function routesOf(served: Served): Routes {
  const board = boardOf(served)
  const requests = new Requests()
  return {
    ...SESSION_ROUTES,
    ...overviewRoutes(board),
    ...queueRoutes(board, requests),
    ...scheduleRoutes(board, requests),
    ...streamRoutes(served),
    ...JOB_ROUTES,
  }
}

interface Call {
  readonly settings: DashboardSettings
  readonly access: Access
  /** Of the path below `api/`. */
  readonly parts: readonly string[]
}

const STRANGER = new HoldfastError(
  'FORBIDDEN',
  "you may not see this dashboard; without 'authorize' in its options only this machine may, by a name such as localhost",
)
const NOBODY = new HoldfastError(
  'FORBIDDEN',
  'you may not see this dashboard: sign in to the application that it belongs to, with an account that may, and load this page again',
)

const UNDECIDED = new HoldfastError('INTERNAL', 'who may see this dashboard could not be told; the log says why')

/** Replaces the deprecated route `lanes`, of the page or the data API. A queue that is named `lanes` keeps its name. */
function withCurrentRoute(parts: readonly string[]): readonly string[] {
  const at = parts[0] === 'api' ? 1 : 0
  return parts.map((part, index) => (index === at ? currentName(part) : part))
}

/** The path below `basePath`, decoded; a proxy may have taken that away already. */
function partsOf(url: string, basePath: string): readonly string[] {
  const { pathname } = new URL(url)
  const path = isUnder(pathname, basePath) ? pathname.slice(basePath.length) : pathname
  try {
    return path
      .replace(/^\/|\/$/g, '')
      .split('/')
      .map(decodeURIComponent)
  } catch {
    throw invalidArgument('path', 'it is not encoded as an address is')
  }
}

async function bodyOf(request: Request): Promise<Readonly<Record<string, unknown>>> {
  const text = await textOf(request)
  if (text === '') return {}
  if (!/^application\/json\b/i.test(request.headers.get('content-type') ?? ''))
    throw invalidArgument('content-type', 'expected application/json')
  requireShallow(text)
  const value = parseJson(text)
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw invalidArgument('body', 'expected an object')
  return value as Readonly<Record<string, unknown>>
}

/** Routes walk the body recursively, so deep nesting would overflow the stack. Checked before parsing, to save memory. */
function requireShallow(json: string): void {
  let depth = 0
  let isInString = false
  for (let index = 0; index < json.length; index += 1) {
    const char = json[index]
    if (char === '\\') index += 1
    else if (char === '"') isInString = !isInString
    else if (!isInString && (char === '[' || char === '{')) depth += 1
    else if (!isInString && (char === ']' || char === '}')) depth -= 1
    if (depth > BODY_DEPTH_MAX)
      throw invalidArgument('body', `it is nested deeper than ${BODY_DEPTH_MAX} levels; send a flatter value`)
  }
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw invalidArgument('body', 'it is no valid JSON')
  }
}

async function textOf({ body }: Request): Promise<string> {
  if (body === null) return ''
  const decoder = new TextDecoder()
  let bytes = 0
  let text = ''
  for await (const chunk of body) {
    bytes += chunk.byteLength
    if (bytes > BODY_BYTES_MAX)
      throw new HoldfastError('PAYLOAD_TOO_LARGE', `the body has more than ${BODY_BYTES_MAX} bytes`)
    text += decoder.decode(chunk, { stream: true })
  }
  return text + decoder.decode()
}
