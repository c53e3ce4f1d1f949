/**
 * The transport of the SDK's chat. This file runs in the browser. No chunk can remove the text of a crashed run in both
 * SDK versions. After an interruption, the transport therefore ends the SDK's request, sets the stored history, and
 * starts a request that streams the answer from its beginning.
 */
import type { Part, UiMessage } from '../sdk.ts'
import { PageHistory } from './page-history.ts'
import { PageTools } from './page-tools.ts'
import { ACCEPTED, COMPLETE, type HistoryEvent, NOT_IMPORTED, type Revision, type TurnRequest } from './protocol.ts'
import { backOff, type RouteClient, randomId, readEvents } from './route-client.ts'
import { UnsentResponses } from './unsent-responses.ts'

/** A connection that has lasted this long resets the backoff. */
const STABLE_MS = 5_000

type Events = AsyncIterator<Part, undefined>

export interface CallOptions {
  readonly headers?: RequestInit['headers']
  readonly body?: object | undefined
}

export interface SdkChat {
  messages: readonly UiMessage[]
  clearError(): void
  /** SDK 7 pauses its `experimental_queue` after an interruption, and has no public way to continue it. */
  isQueuePaused?: boolean | undefined
  settleQueue?(): Promise<void>
}

export interface PageOptions {
  readonly body?: object | undefined
  readonly live?: boolean | undefined
  onFinish?(event: object): void
  onToolCall?(event: object): unknown
}

interface Snapshot {
  readonly history: HistoryEvent
  readonly events: Events
  readonly signal: AbortSignal
}

export class ChatTransport {
  readonly history = new PageHistory()
  readonly tools: PageTools
  readonly unsent = new UnsentResponses(() => this.chat().messages.at(-1))
  #connection = new AbortController()
  /** Ends the retries of writes. They outlast a connection, or a reload during an outage would drop a question. */
  #writes = new AbortController()
  #call: CallOptions = {}
  /** Applied once the SDK has ended the interrupted request. */
  #next: Snapshot | null = null
  #reconnects = 0
  /** The streams of the requests that this transport starts itself. The SDK passes them back as `metadata`. */
  readonly #ownStreams = new WeakSet<object>()
  #continuation: Promise<void> | null = null

  constructor(
    private readonly client: RouteClient,
    private readonly options: PageOptions,
    private readonly chat: () => SdkChat,
    private readonly startRequest: (call: CallOptions & { readonly metadata: unknown }) => Promise<void>,
  ) {
    this.tools = new PageTools(client, options)
  }

  async sendMessages(
    call: CallOptions & { readonly messages: readonly UiMessage[]; readonly metadata?: unknown },
  ): Promise<ReadableStream<Part>> {
    const { metadata, headers, body } = call
    const messages = [...call.messages]
    if (this.#ownStreams.delete(Object(metadata))) return metadata as ReadableStream<Part>
    const signal = this.#connect({ headers, body })
    const last = messages.at(-1) as UiMessage
    const request: TurnRequest = {
      turn: randomId(),
      message: last.role === 'assistant' ? { ...last, parts: last.parts.map(toResponse) } : last,
      after: messages.at(-2)?.id,
      body: { ...this.options.body, ...body },
      version: this.history.versionToSend(messages),
      changes: { ...this.history.changesToSend(messages), results: this.unsent.resultsIn(messages) },
      hasOwnHistory: this.history.isOwn(messages),
    }
    this.tools.isAsker = true
    this.unsent.stopRepeating()
    try {
      const response = await this.client.request('POST', this.#writes.signal, request)
      this.unsent.forgetResults()
      this.history.confirm(messages)
      return this.#toStream(readEvents(response, signal), signal)
    } catch (error) {
      // An oversized result must not block every later question.
      if (Object(error).statusCode === 413) this.unsent.forgetResults()
      if (Object(error).statusCode !== 409) {
        this.#awaitChange(signal)
        throw error
      }
      this.history.reset(messages)
      throw await this.#interrupt(signal, Object(error).message)
    }
  }

  resume(call: CallOptions = this.#call): Promise<void> {
    this.history.reset(this.chat().messages)
    return this.#reload(this.#connect(call), undefined)
  }

  stop(): Promise<void> {
    this.close()
    this.unsent.stopRepeating()
    const signal = this.#connect(this.#call)
    return this.#reload(signal, this.client.request('DELETE', this.#writes.signal))
  }

  /** The `dispose()` of SDK 7 calls this too. */
  close(): void {
    this.#writes.abort()
    this.#writes = new AbortController()
    this.#disconnect()
  }

  #disconnect(): void {
    this.#connection.abort()
    this.#next = null
  }

  /** The SDK calls this at the end of each request. The page's own callback does not see an interruption. */
  onFinish(event: object): void {
    this.#seeAnswer()
    const next = this.#next
    this.#next = null
    if (next === null) this.options.onFinish?.(event)
    else
      this.#continuation = this.#continue(next, event).catch((error: unknown) =>
        next.signal.aborted ? undefined : this.#showError(error),
      )
  }

  /** Resolves when the requests that continue an interrupted one have ended. */
  async settled(): Promise<void> {
    for (let awaited = null; awaited !== this.#continuation; await awaited) awaited = this.#continuation
  }

  async #continue(next: Snapshot, interrupted: object): Promise<void> {
    const chat = this.chat()
    const { isQueuePaused } = chat
    // The SDK ends its request first.
    await Promise.resolve()
    if (isQueuePaused === false) chat.isQueuePaused = false
    await this.#show(next, interrupted)
    if (!next.signal.aborted) await chat.settleQueue?.()
  }

  #connect(call: CallOptions): AbortSignal {
    this.#disconnect()
    this.#connection = new AbortController()
    this.#call = call
    this.#reconnects = 0
    this.client.callHeaders = call.headers
    return this.#connection.signal
  }

  async #reload(signal: AbortSignal, write: Promise<unknown> | undefined): Promise<void> {
    try {
      await write
      await this.#show(await this.#load(signal), null)
    } catch (error) {
      if (!signal.aborted) await this.#showError(error)
    }
    await this.settled()
  }

  async #load(signal: AbortSignal): Promise<Snapshot> {
    for (;;) {
      await backOff(this.#reconnects++, signal)
      const events = readEvents(await this.client.request('GET', signal), signal)
      const { value } = await events.next()
      if (value !== undefined) return { history: value as HistoryEvent, events, signal }
    }
  }

  async #show({ history, events, signal }: Snapshot, interrupted: object | null): Promise<void> {
    if (signal.aborted) return
    const { isAnswering, isNew, errorText } = history
    const shown = this.chat().messages
    if (isNew && this.history.isOwn(shown)) return await this.#showError(new Error(NOT_IMPORTED))
    const messages = this.history
      .load(history, shown)
      .map((each) => this.unsent.withResults(each, shown.at(-1), history))
    this.chat().messages = messages
    this.tools.discardHeld()
    if (isAnswering) return await this.#play(this.#toStream(events, signal))
    if (errorText !== undefined) await this.#showError(new Error(errorText))
    else {
      this.chat().clearError()
      if (interrupted !== null)
        this.options.onFinish?.({ ...interrupted, message: messages.at(-1), messages, isAbort: false })
    }
    await this.#afterAnswer(signal)
  }

  /** The page can remove an answer only once the SDK has shown it. */
  #seeAnswer(): void {
    this.history.see(
      this.chat()
        .messages.slice(-1)
        .filter(({ role }) => role === 'assistant'),
    )
  }

  async #afterAnswer(signal: AbortSignal): Promise<void> {
    if (!signal.aborted) await this.unsent.repeat()
    const hasRun = await this.tools.run(this.chat().messages.at(-1), this.history.revision, signal)
    if (signal.aborted) return
    this.tools.isAsker = false
    this.#awaitChange(signal, !hasRun)
  }

  /** Reloads in the background. The page's next request ends the wait, and reports any lasting refusal itself. */
  #awaitChange(signal: AbortSignal, isExpected = false): void {
    const { revision } = this.history
    const { awaited = [], expectsChange } = revision
    if (!isExpected && !expectsChange && !this.options.live && awaited.length === 0) return
    this.client
      .untilChanged(revision, signal)
      .then(() => (signal.aborted ? undefined : this.#reload(this.#connect(this.#call), undefined)))
      .catch(() => undefined)
  }

  /** Loads the history, and returns the error that ends the SDK's request. */
  async #interrupt(signal: AbortSignal, refusal?: string): Promise<Error> {
    const next = await this.#load(signal)
    const history = refusal ? { ...next.history, isAnswering: false, errorText: refusal } : next.history
    this.#next = { ...next, history }
    // With this name, the SDK reports no error and sends no automatic request.
    return Object.assign(new Error('The answer was interrupted.'), { name: 'AbortError' })
  }

  #showError(error: unknown): Promise<void> {
    return this.#play(new ReadableStream({ start: (controller) => controller.error(error) }))
  }

  #play(stream: ReadableStream<Part>): Promise<void> {
    this.#ownStreams.add(stream)
    return this.startRequest({ ...this.#call, metadata: stream })
  }

  #toStream(events: Events, signal: AbortSignal): ReadableStream<Part> {
    const connection = this.#connection
    const connectedAt = Date.now()
    const pull = async (controller: ReadableStreamDefaultController<Part>): Promise<void> => {
      this.#seeAnswer()
      const { value } = await events.next()
      signal.throwIfAborted()
      if (value === undefined) {
        if (Date.now() - connectedAt > STABLE_MS) this.#reconnects = 0
        throw await this.#interrupt(signal)
      }
      if (value.type !== ACCEPTED && value.type !== COMPLETE) return controller.enqueue(value)
      this.history.revision = value as Revision
      if (value.type === ACCEPTED) return await pull(controller)
      // The SDK must have applied the last chunks before the page answers their calls.
      if (this.options.onToolCall || !this.unsent.isEmpty) await new Promise((resolve) => setTimeout(resolve))
      await this.#afterAnswer(signal)
      controller.close()
    }
    const cancel = (): void => (signal.aborted ? undefined : connection.abort())
    return new ReadableStream({ pull, cancel }, { highWaterMark: 0 })
  }
}

/** The route has the answer's texts, files and inputs. */
const toResponse = ({ type, toolCallId, state, approval, output, errorText }: Part): Part =>
  toolCallId === undefined ? { type } : { type, toolCallId, state, approval, output, errorText }
