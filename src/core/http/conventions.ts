/**
 * The HTTP conventions that the server adapters share with the client and the dashboard: for live output streams, and
 * for a request that the application's body parser has already read.
 */

/** Marks a response that a server can end at any time, because the viewer reconnects and continues where it was. */
export const RESUMABLE_HEADER = 'x-holdfast-resumable'

export const NO_STORE = { 'cache-control': 'no-store, no-transform' }

export const EVENT_STREAM_HEADERS = {
  ...NO_STORE,
  'content-type': 'text/event-stream; charset=utf-8',
  'x-accel-buffering': 'no',
  // A viewer that reconnected on the same connection would keep a closing server open.
  connection: 'close',
  [RESUMABLE_HEADER]: '1',
}

/** Proxies commonly close a connection that has been idle for 30 or 60 s. */
export const KEEP_ALIVE_MS = 15_000

export const COMMENT = ':\n\n'

/** An empty stream, after which an EventSource reconnects. An error status would stop it permanently. */
export const reconnectResponse = (): Response => new Response(COMMENT, { headers: EVENT_STREAM_HEADERS })

/**
 * An adapter sets this request header to a `BodyForm` if the framework had already read the body, so that the adapter
 * had to rebuild it. Forging the header gains a client nothing: it only makes the checks of its own body stricter.
 */
export const BODY_FORM_HEADER = 'x-holdfast-body'

/**
 * `decoded`: the body was rebuilt from text, in which invalid bytes have been replaced. `parsed`: it was rebuilt from a
 * value, in which numbers have also been rounded. Both are sent as UTF-8, whatever the request's charset was.
 * `lost`: the framework has read a chunked body and retained nothing, which would otherwise look like an empty body.
 */
export type BodyForm = 'decoded' | 'parsed' | 'lost'
