/** Serves the live output of a job as Server-Sent Events. */
import type { TimerHandle, Timers } from '../../core/clock.ts'
import { invalidArgument, isHoldfastError } from '../../core/errors.ts'
import {
  COMMENT,
  EVENT_STREAM_HEADERS,
  KEEP_ALIVE_MS,
  NO_STORE,
  reconnectResponse,
} from '../../core/http/conventions.ts'
import type { JobId } from '../../core/job.ts'
import { refuseUnknown, show } from '../../core/options/config.ts'
import { toJson } from '../../core/values/json-value.ts'
import { isJobId } from '../jobs/job-id.ts'
import { parseCursor } from './cursor.ts'
import type { OutputReader } from './output-reader.ts'
import { type OutputEntry, Watch, type WatchOptions } from './output-watch.ts'
import type { WatchEnd } from './watched-job.ts'

const OPTIONS = new Set(['withdrawals'])
/** The id of the final event. An EventSource reconnects when a stream ends, and then sends this id. */
const END_ID = 'end'
/** The events that are available at once share a write of about this length. */
const WRITE_LENGTH = 32 * 1024
/** The conventional status for a request that the client has cancelled. */
const CLIENT_CLOSED = 499
/** How long the response waits for a store that neither answers nor fails, to choose its status. */
const STATUS_WAIT_MS = 1_000
const OUTAGE_CHECK_MS = 50

/** The parts of a web `Request` that `watchResponse()` reads. */
export interface WatchRequest {
  /** The request's headers. */
  readonly headers: { get(name: string): string | null }
  /** Aborts when the viewer disconnects. */
  readonly signal?: AbortSignal | undefined
}

export async function eventStreamResponse(
  reader: OutputReader,
  id: JobId,
  request: WatchRequest,
  options: Pick<WatchOptions, 'withdrawals'>,
): Promise<Response> {
  refuseUnknown(options, OPTIONS, 'options')
  if (typeof request?.headers?.get !== 'function')
    throw invalidArgument(
      'request',
      `expected a web Request; got ${show(request)}. With node:http or Express, use toNodeHandler from holdfast/node`,
    )
  const { signal } = request
  const lastEventId = request.headers.get('last-event-id') || null
  if (lastEventId === END_ID) return plainResponse(204, null)
  if (!isJobId(id)) return jobNotFound()
  let watch: Watch | undefined
  try {
    const position = parseCursor(lastEventId)
    // The viewer's last entry is read again, because the next event depends on its attempt.
    const after = String(Math.max(0, position - 1))
    watch = new Watch(reader, { id, mayAppear: false, wasSeen: false }, { ...options, after, signal })
    const verified = watch.verify(position)
    await waitUnlessUnavailable(verified, reader)
    const source = new EventWriter(
      { watch, verified, namesSteps: options.withdrawals === true },
      lastEventId,
      request,
      reader.options.timers,
    )
    return new Response(new ReadableStream(source, { highWaterMark: 0 }), { headers: EVENT_STREAM_HEADERS })
  } catch (error) {
    await watch?.return()
    if (signal?.aborted === true) return plainResponse(CLIENT_CLOSED, null)
    if (isHoldfastError(error) && error.code === 'JOB_NOT_FOUND') return jobNotFound()
    if (isHoldfastError(error) && error.code === 'CLOSED') return reconnectResponse()
    if (isInvalidCursor(error)) return plainResponse(400, 'Last-Event-ID is not the id of an event of this job.')
    throw error
  }
}

/** Stops waiting during a store outage. A proxy that gets no headers responds with 504, which stops an EventSource. */
function waitUnlessUnavailable(read: Promise<void>, { options }: OutputReader): Promise<void> {
  const { backend, clock, timers } = options
  const waitUntil = clock.monotonic() + STATUS_WAIT_MS
  let timer: TimerHandle = null
  const unavailable = new Promise<void>((resolve) => {
    const check = (): void => {
      if (backend.contact('job.liveOutput').failuresInARow > 0 || clock.monotonic() >= waitUntil) resolve()
      else timer = timers.set(check, OUTAGE_CHECK_MS)
    }
    timer = timers.set(check, OUTAGE_CHECK_MS)
  })
  return Promise.race([read, unavailable]).finally(() => timers.clear(timer))
}

const isInvalidCursor = (error: unknown): boolean => isHoldfastError(error) && error.details.field === 'after'

const plainResponse = (status: number, text: string | null): Response =>
  new Response(text, { status, headers: NO_STORE })

const jobNotFound = (): Response => plainResponse(404, 'The job does not exist.')

interface OpenedWatch {
  readonly watch: Watch
  /** The check of the job and the cursor. It is still pending if the store is unavailable. */
  readonly verified: Promise<void>
  readonly namesSteps: boolean
}

/** Reads the watch only when the connection asks for more, so a slow connection buffers nothing here. */
class EventWriter {
  readonly #watch: Watch
  readonly #verified: Promise<void>
  readonly #lastEventId: string | null
  /** The whole request is kept, because its signal stops following the connection once it is garbage-collected. */
  readonly #request: WatchRequest
  readonly #timers: Timers
  readonly #namesSteps: boolean
  /** Undefined until this connection has sent a `step` event. */
  #step: string | null | undefined
  #attempt: number | null = null
  #keepAliveTimer: TimerHandle = null
  #isCancelled = false

  constructor(
    { watch, verified, namesSteps }: OpenedWatch,
    lastEventId: string | null,
    request: WatchRequest,
    timers: Timers,
  ) {
    this.#watch = watch
    this.#namesSteps = namesSteps
    this.#verified = verified
    verified.catch(() => watch.return())
    this.#lastEventId = lastEventId
    this.#request = request
    this.#timers = timers
  }

  /** Many servers send the headers only with the first bytes of the body. */
  start(controller: ReadableStreamDefaultController<Uint8Array>): void {
    controller.enqueue(Buffer.from(COMMENT))
  }

  async pull(controller: ReadableStreamDefaultController<Uint8Array>): Promise<void> {
    this.#keepAlive(controller)
    const { text, isLast } = await this.#nextEvents().finally(() => this.#timers.clear(this.#keepAliveTimer))
    if (this.#isCancelled) return
    if (text !== '') controller.enqueue(Buffer.from(text))
    if (isLast) controller.close()
  }

  async cancel(): Promise<void> {
    this.#isCancelled = true
    await this.#watch.return()
  }

  #keepAlive(controller: ReadableStreamDefaultController<Uint8Array>): void {
    const sendComment = (): void => {
      if (controller.desiredSize === 0) controller.enqueue(Buffer.from(COMMENT))
      this.#keepAlive(controller)
    }
    this.#keepAliveTimer = this.#timers.set(sendComment, KEEP_ALIVE_MS, true)
  }

  async #nextEvents(): Promise<{ readonly text: string; readonly isLast: boolean }> {
    let text = ''
    try {
      await this.#verified
      while (text === '' || (this.#watch.hasEntry && text.length < WRITE_LENGTH)) {
        const next = await this.#watch.next()
        if (next.done === true) return { text: text + endEvent(this.#watch.state), isLast: true }
        text += this.#format(next.value)
      }
      return { text, isLast: false }
    } catch (error) {
      const code = isHoldfastError(error) ? error.code : null
      if (code === 'JOB_NOT_FOUND') return { text: text + endEvent('removed'), isLast: true }
      // Without a final event the viewer reconnects, and reaches another server if this one is shutting down.
      if (code === 'CLOSED' || this.#request.signal?.aborted === true) return { text, isLast: true }
      // The status has been sent, so the viewer gets its 400 when it reconnects.
      if (isInvalidCursor(error)) return { text, isLast: true }
      throw error
    }
  }

  /** JSON text has no line breaks, so a value cannot end its event. */
  #format({ value, cursor, attempt, step, withdrawn }: OutputEntry): string {
    const isNewAttempt = attempt !== this.#attempt
    this.#attempt = attempt
    if (cursor === this.#lastEventId) return ''
    const attemptEvent = isNewAttempt ? `event: attempt\ndata: {"attempt":${attempt}}\n\n` : ''
    if (withdrawn !== undefined)
      return `${attemptEvent}event: withdraw\nid: ${cursor}\ndata: ${toJson({ withdrawn })}\n\n`
    return `${attemptEvent}${this.#stepEvent(step ?? null)}id: ${cursor}\ndata: ${toJson(value)}\n\n`
  }

  #stepEvent(step: string | null): string {
    if (!this.#namesSteps || step === this.#step) return ''
    this.#step = step
    return `event: step\ndata: ${toJson({ step })}\n\n`
  }
}

const endEvent = (state: WatchEnd | null): string => `event: end\nid: ${END_ID}\ndata: ${toJson({ state })}\n\n`
