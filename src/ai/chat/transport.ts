/**
 * The transport of the SDK's chat. This file runs in the browser. No chunk can remove the text of a crashed run in both
 * SDK versions. After an interruption, the transport therefore ends the SDK's request, sets the stored history, and
 * starts a request that streams the answer from its beginning.
 */
import type { Part, UiMessage } from '../sdk.ts'
import { COMPLETE, type HistoryEvent, type TurnRequest } from './protocol.ts'
import { backOff, type RouteClient, readEvents } from './route-client.ts'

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
}

export interface PageOptions {
  readonly body?: object
  onFinish?(event: object): void
  onToolCall?(event: object): unknown
}

interface Snapshot {
  readonly history: HistoryEvent
  readonly events: Events
  readonly signal: AbortSignal
}

export class ChatTransport {
  #connection = new AbortController()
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
  ) {}

  async sendMessages(
    call: CallOptions & { readonly messages: readonly UiMessage[]; readonly metadata?: unknown },
  ): Promise<ReadableStream<Part>> {
    const { messages, metadata, headers, body } = call
    if (this.#ownStreams.delete(Object(metadata))) return metadata as ReadableStream<Part>
    const signal = this.#connect({ headers, body })
    const last = messages.at(-1) as UiMessage
    const request: TurnRequest = {
      turn: Array.from(crypto.getRandomValues(new Uint32Array(4)), (number) => number.toString(36)).join(''),
      message: last.role === 'assistant' ? { ...last, parts: last.parts.map(toResponse) } : last,
      after: messages.at(-2)?.id,
      body: { ...this.options.body, ...body },
    }
    return this.#toStream(readEvents(await this.client.request('POST', signal, request), signal), signal)
  }

  resume(call: CallOptions = this.#call): Promise<void> {
    return this.#reload(this.#connect(call), undefined)
  }

  stop(): Promise<void> {
    const signal = this.#connect(this.#call)
    return this.#reload(signal, this.client.request('DELETE', signal))
  }

  disconnect(): void {
    this.#connection.abort()
    this.#next = null
  }

  /** The SDK calls this at the end of each request. The page's own callback does not see an interruption. */
  onFinish(event: object): void {
    const next = this.#next
    this.#next = null
    if (next === null) this.options.onFinish?.(event)
    else this.#continuation = Promise.resolve().then(() => this.#show(next, event))
  }

  /** Resolves when the requests that continue an interrupted one have ended. */
  async settled(): Promise<void> {
    for (let awaited = null; awaited !== this.#continuation; await awaited) awaited = this.#continuation
  }

  #connect(call: CallOptions): AbortSignal {
    this.disconnect()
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
    const { messages, isAnswering, errorText } = history
    this.chat().messages = messages
    if (isAnswering) return await this.#play(this.#toStream(events, signal))
    if (errorText !== undefined) return await this.#showError(new Error(errorText))
    this.chat().clearError()
    const message = messages.at(-1)
    if (interrupted !== null) this.options.onFinish?.({ ...interrupted, message, messages, isAbort: false })
    // The page has missed the chunks of these calls, or has lost their results in a reload.
    for (const part of message?.parts ?? [])
      if (part.state === 'input-available' && !part.providerExecuted)
        await this.options.onToolCall?.({ toolCall: toToolCall(part) })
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
      const { value } = await events.next()
      signal.throwIfAborted()
      if (value !== undefined) return value.type === COMPLETE ? controller.close() : controller.enqueue(value)
      if (Date.now() - connectedAt > STABLE_MS) this.#reconnects = 0
      this.#next = await this.#load(signal)
      // With this name, the SDK reports no error and sends no automatic request.
      throw Object.assign(new Error('The answer was interrupted.'), { name: 'AbortError' })
    }
    const cancel = (): void => (signal.aborted ? undefined : connection.abort())
    return new ReadableStream({ pull, cancel }, { highWaterMark: 0 })
  }
}

/** The route has the answer's texts, files and inputs. */
const toResponse = ({ type, toolCallId, state, approval, output, errorText }: Part): Part =>
  toolCallId === undefined ? { type } : { type, toolCallId, state, approval, output, errorText }

const toToolCall = ({ type, toolCallId, toolName = type.slice('tool-'.length), input }: Part): object => ({
  toolCallId,
  toolName,
  input,
  dynamic: type === 'dynamic-tool',
})
