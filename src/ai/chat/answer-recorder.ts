/** Reads the SDK's own UI message stream in the worker. It emits each chunk for the page, and builds the message. */
import { AsyncResource } from 'node:async_hooks'
import { isDeepStrictEqual } from 'node:util'
import { PREVIEW } from '../../core/live-output.ts'
import type { JobContext } from '../../definitions/job-context.ts'
import { AgentRun } from '../agent-run.ts'
import { DeltaBuffer } from '../deltas.ts'
import { toJson } from '../event-stream.ts'
import type { Part, UiMessage } from '../sdk.ts'
import { appendChunk, isTransient, RUN_END, RUN_START, toMessage } from './chunks.ts'

/** OpenAI repeats the metadata of a text in each delta, where it is many times larger than the token. */
function withoutRepeatedMetadata(chunk: Part, previous: Part | undefined): Part {
  const { providerMetadata, ...rest } = chunk
  const isContinued = chunk.delta !== undefined && previous?.type === chunk.type && previous.id === chunk.id
  return isContinued && isDeepStrictEqual(providerMetadata, previous.providerMetadata) ? rest : chunk
}

export class AnswerRecorder {
  readonly run: AgentRun
  readonly #chunks: Part[] = []
  /** The tool calls that the page has, and that have no result yet. */
  readonly #openCalls = new Set<string | undefined>()
  /** Preliminary outputs that have overtaken their tool call in the SDK's stream. */
  readonly #earlyOutputs = new Map<string | undefined, Part>()
  /** Bound to the handler's async context, so that no chunk belongs to the step of a tool. */
  readonly #preview = new DeltaBuffer(AsyncResource.bind((chunk: Part) => this.ctx.emit({ [PREVIEW]: chunk })))
  readonly #emit = (chunk: Part): Promise<void> => this.#preview.add(chunk)
  #messageId: unknown

  constructor(
    private readonly ctx: JobContext<unknown>,
    private readonly continued: UiMessage | undefined,
  ) {
    // The chunks that durable models and tools emit have not passed the SDK's options, so they must not be stored.
    const emit = (chunk: Part): Promise<void> => this.#addPreliminary(chunk)
    this.run = AgentRun.of(new Proxy(ctx, { get: (_, name) => (name === 'emit' ? emit : Reflect.get(ctx, name)) }))
    for (const { state, type, toolCallId = '', toolName = type.slice('tool-'.length) } of continued?.parts ?? []) {
      if (state !== 'approval-responded') continue
      this.#openCalls.add(toolCallId)
      this.run.toolCalls.set(toolCallId, { toolName, state: 'started', input: undefined, agentSignal: undefined })
    }
  }

  async record(stream: ReadableStream<unknown>): Promise<UiMessage | undefined> {
    await this.#emit({ type: RUN_START })
    // A cancellation would call the SDK's `onFinish` with the partial answer of an attempt that is retried.
    for await (const value of stream.values({ preventCancel: true })) {
      this.ctx.signal.throwIfAborted()
      const chunk: Part = JSON.parse(toJson(value))
      // The SDK reports an error that fails the attempt, such as a snooze, as the result of its tool.
      if (chunk.type === 'tool-output-error') this.run.requireNotFailed()
      if (chunk.type === 'tool-approval-request' && !chunk.isAutomatic) await this.#storeRequest(chunk)
      await this.#add(chunk)
      if (chunk.type === 'error')
        throw this.run.fail(this.run.scope.swallowed ?? new Error(`the chat's stream reported: ${chunk.errorText}`))
    }
    await this.#emit({ type: RUN_END })
    return await toMessage(this.#chunks, this.continued)
  }

  async #storeRequest({ toolCallId = '' }: Part): Promise<void> {
    const call = this.run.findToolCall(toolCallId)
    if (call !== undefined && !call.isDecided) await this.run.requestStores.get(call.toolName)?.(toolCallId)
  }

  async #add(original: Part): Promise<void> {
    const { type, toolCallId, messageId } = original
    if (type === 'start') this.#messageId = this.continued?.id ?? messageId ?? this.#messageId ?? this.ctx.jobId
    else if (this.#messageId === undefined && !isTransient(original)) await this.#add({ type: 'start' })
    const chunk =
      type === 'start'
        ? { ...original, messageId: this.#messageId }
        : withoutRepeatedMetadata(original, this.#chunks.at(-1))
    if (!isTransient(chunk)) appendChunk(this.#chunks, chunk)
    if (type.startsWith('tool-output-') && !chunk.preliminary) this.#openCalls.delete(toolCallId)
    await this.#emit(chunk)
    if (type !== 'tool-input-available') return
    this.#openCalls.add(toolCallId)
    const early = this.#earlyOutputs.get(toolCallId)
    if (this.#earlyOutputs.delete(toolCallId)) await this.#emit(early as Part)
  }

  /** A durable tool gives the SDK only its final output. */
  async #addPreliminary(chunk: Part): Promise<void> {
    if (!chunk.preliminary || chunk.providerExecuted) return
    if (this.#openCalls.has(chunk.toolCallId)) await this.#emit(chunk)
    else this.#earlyOutputs.set(chunk.toolCallId, chunk)
  }
}
