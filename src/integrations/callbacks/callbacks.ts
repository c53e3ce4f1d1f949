/** The `holdfast/callbacks` entry point: the HTTP handler for the URLs that `ctx.callback` creates. */
import { encodeValue } from '../../backends/codec.ts'
import type { Holdfast } from '../../client/client.ts'
import { clientInternals } from '../../client/client-internals.ts'
import { invalidArgument, isHoldfastError } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import { BODY_FORM_HEADER, NO_STORE } from '../../core/http/conventions.ts'
import { Refusal } from '../../core/http/refusal.ts'
import { type RequestBody, withBody } from '../../core/http/request-body.ts'
import type { JobId, Payload } from '../../core/job.ts'
import { refuseUnknown } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { requireCallbackUrls, type SignedCallback } from '../../rules/steps/callback-urls.ts'
import type { Engine } from '../../worker/engine.ts'
import { parseBody } from './body.ts'
import { Delivery, type DeliveryOutcome } from './delivery.ts'

/** A request to a valid callback URL. */
export interface IncomingCallback {
  /** The id of the job that created the URL. */
  readonly jobId: JobId
  /** The name that the job passed to `ctx.callback`. */
  readonly name: string
  /** The request, for its headers and URL. Its body has already been read. */
  readonly request: Request
  /** The body before it is parsed. */
  readonly bytes: Uint8Array
}

/** Options of `callbackHandler`. The hooks run in this order. If a hook throws, the status is 500. */
export interface CallbackHandlerOptions<Body = unknown> {
  /** Checks the sender's own signature. Unless it returns true, the status is 401. */
  readonly verify?: ((incoming: IncomingCallback) => boolean | Promise<boolean>) | Unset
  /**
   * Returns the value for the job, for example from the query or a header. By default, the body is parsed by its content
   * type. JSON becomes its value, with oversized integers as strings. A form becomes an object, with repeated fields as
   * arrays and files as `{ name, type, bytes }`. Text and XML become a string, an empty body `null`, and anything else
   * a `Buffer`. The charset is the declared one, or UTF-8. A body that does not fit it gets 400.
   */
  readonly parse?: ((incoming: IncomingCallback) => Body | Promise<Body>) | Unset
  /** Return false to ignore a request, such as a progress report. The status is 200, and the job keeps waiting. */
  readonly filter?: ((body: Body, incoming: IncomingCallback) => boolean | Promise<boolean>) | Unset
  /** The methods that answer a callback. Default: POST, PUT and PATCH. Link scanners send GET requests. */
  readonly methods?: readonly ('POST' | 'PUT' | 'PATCH' | 'GET')[] | Unset
}

const HOOKS = ['verify', 'parse', 'filter'] as const
const OPTIONS = new Set([...HOOKS, 'methods'])
const DEFAULT_METHODS: readonly string[] = ['POST', 'PUT', 'PATCH']
const RETRY_AFTER_SECONDS = '10'

const REFUSALS: Readonly<Record<Exclude<DeliveryOutcome, 'received'>, readonly [status: number, message: string]>> = {
  conflict: [
    409,
    'the callback was already answered with another body. Use the filter option to ignore progress reports',
  ],
  gone: [410, 'the job no longer waits for this callback'],
  dead: [503, 'the job is dead-lettered. It can receive the callback after a redrive, or a replay with resume'],
  full: [503, 'the job has too many unconsumed signals. Try again later'],
}

/**
 * Returns the Fetch API handler for the URLs of `ctx.callback`. Mount it for every path below `callbacks.baseUrl`. The
 * process needs no worker. Throws INVALID_ARGUMENT if the client lacks the `callbacks` option. The handler reads
 * only the last segment of the path, so a proxy can change the prefix, and a service can add a query.
 *
 * | Status | Meaning |
 * |---|---|
 * | 200 `received` | The job has this body, from this request or an earlier one |
 * | 200 `ignored`, 200 `ready` | The filter returned false, or the request was a probe: HEAD, or GET without a query |
 * | 400, 405, 415 | The body is malformed, the method is not accepted, or the compression is not gzip |
 * | 401, 403 | `verify` refused the request, or the URL's signature is wrong |
 * | 409 | The callback was already answered with another body |
 * | 410 | The URL has expired, the wait has ended, or the job has finished without an answer or was deleted |
 * | 413 | The body exceeds `bodyBytesMax` or another limit |
 * | 500 | A hook threw, or a body parser has consumed the body |
 * | 503 | The server is busy, the store is unavailable, or the job is dead-lettered or has 1,000 unread signals |
 */
export function callbackHandler<Body = unknown>(
  hf: Holdfast,
  options: CallbackHandlerOptions<Body> = {},
): (request: Request) => Promise<Response> {
  if (typeof hf?.signal !== 'function') throw invalidArgument('hf', 'expected the client from `await connect()`')
  checkOptions(options)
  const { engine } = clientInternals(hf)
  const urls = requireCallbackUrls(engine.callbackUrls)
  const methods = options.methods ?? DEFAULT_METHODS
  const limit = { bytesMax: engine.bodyBytesMax, option: 'bodyBytesMax' }
  return async (request) => {
    if (typeof request?.headers?.get !== 'function')
      throw invalidArgument('request', "expected a Fetch API Request. Use toNodeHandler() from 'holdfast/node'")
    const url = new URL(request.url)
    const callback = urls.verify(url)
    if (callback === null) return respond(request, 403, 'the callback URL is not valid')
    try {
      if (engine.clock.now() > callback.until) throw new Refusal(410, 'the callback URL has expired')
      if (methods.includes(request.method))
        return respond(
          request,
          200,
          await withBody(request, limit, (sent) => receive(request, sent, callback, options, engine)),
        )
      // A GET with a query may carry a result, which must not look delivered.
      if (request.method === 'HEAD' || (request.method === 'GET' && url.search === ''))
        return respond(request, 200, 'ready')
      throw new Refusal(405, `expected the method ${methods.join(', ')}. See the methods option`)
    } catch (error) {
      const { status, message } = reportRefusal(error, callback, url, engine)
      const response = respond(request, status, message)
      if (status === 405) response.headers.set('allow', methods.join(', '))
      if (status === 503) response.headers.set('retry-after', RETRY_AFTER_SECONDS)
      return response
    }
  }
}

function checkOptions<Body>(options: CallbackHandlerOptions<Body>): void {
  refuseUnknown(options, OPTIONS, 'options')
  for (const hook of HOOKS)
    if (options[hook] !== undefined && typeof options[hook] !== 'function')
      throw invalidArgument(hook, 'expected a function')
  const { methods = DEFAULT_METHODS } = options
  const isKnown = (method: string): boolean => method === 'GET' || DEFAULT_METHODS.includes(method)
  if (!Array.isArray(methods) || methods.length === 0 || !methods.every(isKnown))
    throw invalidArgument('methods', "expected an array with one or more of 'POST', 'PUT', 'PATCH' and 'GET'")
}

async function receive<Body>(
  request: Request,
  sent: RequestBody,
  { jobId, name }: SignedCallback,
  { verify, parse, filter }: CallbackHandlerOptions<Body>,
  { backend, payloadBytesMax }: Engine,
): Promise<'received' | 'ignored'> {
  const incoming: IncomingCallback = { jobId, name, request, bytes: sent.bytes }
  if (verify !== undefined && (await verify(incoming)) !== true) {
    const advice = request.headers.has(BODY_FORM_HEADER) ? '. Mount callbackHandler before the body parser' : ''
    throw new Refusal(401, `the request could not be verified${advice}`)
  }
  const body = (await (parse === undefined ? parseBody(sent, request.headers) : parse(incoming))) as Body
  const isWanted = filter === undefined || (await filter(body, incoming))
  // A forgotten `return` would otherwise discard every callback with a success status.
  if (typeof isWanted !== 'boolean') throw invalidArgument('filter', 'must return true or false')
  if (!isWanted) return 'ignored'
  const delivery = new Delivery(backend, { jobId, name }, encodeBody(body, payloadBytesMax))
  const outcome = await delivery.send().catch((cause: unknown) => {
    throw Object.assign(new Refusal(503, 'the store is unavailable. Try again later'), { cause })
  })
  if (outcome !== 'received') throw new Refusal(...REFUSALS[outcome])
  return outcome
}

function encodeBody(body: unknown, limit: number): Payload {
  try {
    return encodeValue(body ?? null, 'body', limit)
  } catch (error) {
    throw isHoldfastError(error) ? new Refusal(error.code === 'PAYLOAD_TOO_LARGE' ? 413 : 400, error.message) : error
  }
}

/** Logs the refusal, because otherwise only the sender would know why the job times out. */
function reportRefusal(error: unknown, { jobId, name }: SignedCallback, url: URL, { warn }: Engine): Refusal {
  const refusal = error instanceof Refusal ? error : new Refusal(500, 'the request could not be processed')
  const cause = refusal === error ? refusal.cause : error
  // The error of a hook may quote the URL.
  const err = cause === undefined ? undefined : toFailure(cause).message.replaceAll(url.pathname, '/…')
  warn({ code: 'CALLBACK_REFUSED', job_id: jobId, step: name, status: refusal.status, err }, refusal.message)
  return refusal
}

const respond = ({ method }: Request, status: number, text: string): Response =>
  new Response(method === 'HEAD' ? null : text, {
    status,
    headers: { ...NO_STORE, 'content-type': 'text/plain; charset=utf-8' },
  })
