/** The HTTP conventions of live output streams, which the client shares with the server adapters. */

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

export const COMMENT = ':\n\n'

/** An empty stream, after which an EventSource reconnects. An error status would stop it permanently. */
export const reconnectResponse = (): Response => new Response(COMMENT, { headers: EVENT_STREAM_HEADERS })
