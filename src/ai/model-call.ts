/** Runs one call of a model as a step, and emits its answer. A failed or truncated answer gets no checkpoint. */
import { isHoldfastError } from '../core/errors.ts'
import type { StepInfo } from '../definitions/step.ts'
import { type ModelCheckpoint, NEW_PROMPT } from '../steps/model-steps.ts'
import type { AgentRun, CallScope } from './agent-run.ts'
import { toModelError } from './errors.ts'
import {
  type CallOptions,
  eitherSignal,
  finishReasonOf,
  isLocalToolCall,
  type Model,
  type Part,
  partsOf,
} from './sdk.ts'
import { digestOf, modelStepName, userMessageDigest } from './step-names.ts'
import { appendJoined, errorChunk, outputChunk, toUiChunks } from './ui-chunks.ts'

export interface ModelSettings {
  readonly run: AgentRun
  readonly model: Model
  readonly name: string | undefined
  readonly emits: boolean
}

/** Calls the provider. The parts of a complete answer include one of the type `finish`. */
type Ask = (options: CallOptions & { readonly abortSignal: AbortSignal }) => AsyncIterable<Part>

export class ModelCall {
  readonly #settings: ModelSettings
  readonly #options: CallOptions
  readonly #scope: CallScope
  readonly #emits: boolean
  #providerError: Error | undefined

  constructor(settings: ModelSettings, options: CallOptions) {
    this.#settings = settings
    this.#options = options
    this.#scope = settings.run.scope
    this.#emits = settings.emits && this.#scope.key === null
  }

  /** Returns the parts of the answer, from the checkpoint if there is one. */
  async run(kind: 'stream' | 'generate', ask: Ask): Promise<readonly Part[]> {
    const { run, name, model } = this.#settings
    const { failedCalls, names, key } = this.#scope
    run.modelUse = 'called'
    run.requireNotFailed()
    const base = modelStepName(this.#options.prompt, name) + (kind === 'stream' ? '' : ':generate')
    // The caller may not have noticed that a stream failed, so only a shared name makes another model its fallback.
    const onlyModel = kind === 'stream' && name === undefined && [model.provider, model.modelId]
    const request = digestOf(base, this.#options.prompt, onlyModel)
    const failedIndex = failedCalls.findIndex((call) => call.request === request)
    const step = (failedIndex < 0 ? undefined : failedCalls.splice(failedIndex, 1)[0]?.step) ?? names.next(base)
    try {
      return await (key === null ? this.#runStep(step, request, ask) : this.#collect(ask, run.ctx.signal))
    } catch (error) {
      if (this.#providerError === undefined || isHoldfastError(error) || run.ctx.signal.aborted) throw run.fail(error)
      failedCalls.push({ request, step, swallowed: kind === 'stream' ? this.#providerError : undefined })
      throw error
    }
  }

  async #runStep(step: string, request: string, ask: Ask): Promise<readonly Part[]> {
    const { run, model } = this.#settings
    const digest = digestOf(request, model.provider, model.modelId)
    const message = userMessageDigest(this.#options.prompt)
    const answer = async ({
      signal,
    }: StepInfo): Promise<ModelCheckpoint & { digest: string; parts: readonly Part[] }> => {
      run.unrecordedCalls.add(step)
      const parts = await this.#collect(ask, signal)
      return { digest, parts, ...this.#recordOtherCalls(step) }
    }
    const options = run.answeredMessages.has(message) ? {} : NEW_PROMPT
    const stored = await run.call(step, (ctx) => ctx.step(step, answer, options))
    run.answeredMessages.add(message)
    this.#scope.names.verify(step, digest, stored.digest)
    this.#trackToolCalls(stored.parts)
    return stored.parts.map(restoreUrl)
  }

  /** The worker reads only the checkpoints of unnamed calls. */
  #recordOtherCalls(step: string): ModelCheckpoint {
    const { run, name } = this.#settings
    run.unrecordedCalls.delete(step)
    if (name !== undefined || run.unrecordedCalls.size === 0) return {}
    const alongside = [...run.unrecordedCalls]
    run.unrecordedCalls.clear()
    return { alongside }
  }

  async #collect(ask: Ask, signal: AbortSignal): Promise<readonly Part[]> {
    const parts: Part[] = []
    try {
      for await (const part of ask({
        ...this.#options,
        abortSignal: eitherSignal(signal, this.#options.abortSignal),
      })) {
        if (part.type === 'raw' || part.type === 'ping') continue
        if (this.#emits) await this.#emit(part, parts.length === 0)
        appendJoined(parts, part)
      }
      requireComplete(parts, this.#settings.model)
      return parts
    } catch (error) {
      this.#providerError = toModelError(error)
      throw this.#providerError
    }
  }

  async #emit(part: Part, isFirst: boolean): Promise<void> {
    const { ctx, tools } = this.#settings.run
    const opening = isFirst ? [...this.#unreportedResults(), { type: 'start-step' }] : []
    for (const chunk of [...opening, ...toUiChunks(part, tools)]) await ctx.emit(chunk)
  }

  get #toolResults(): readonly Part[] {
    const message = this.#options.prompt.findLast(({ role }) => role === 'tool')
    return message === undefined ? [] : partsOf(message).filter(({ type }) => type === 'tool-result')
  }

  /** Only the prompt has the result of a call that no durable tool has run, such as a call with an invalid input. */
  #unreportedResults(): readonly Part[] {
    return this.#toolResults.flatMap(({ toolCallId = '', output }) => {
      const call = this.#settings.run.toolCalls.get(toolCallId)
      if (call === undefined || call.state === 'started') return []
      const { type, value, reason } = Object(output)
      return /^error|denied$/.test(type)
        ? errorChunk(toolCallId, value ?? reason ?? type)
        : outputChunk(toolCallId, value)
    })
  }

  #trackToolCalls(parts: readonly Part[]): void {
    const { run } = this.#settings
    const toolCalls = this.#emits ? run.toolCalls : run.hiddenToolCalls
    for (const { toolCallId = '' } of this.#toolResults) {
      run.toolCalls.delete(toolCallId)
      run.hiddenToolCalls.delete(toolCallId)
    }
    const reason = finishReasonOf(parts.findLast(({ type }) => type === 'finish'))
    // The SDK runs no tool of an answer that was cut off.
    if (reason !== 'tool-calls' && reason !== 'stop') return
    for (const { toolCallId = '', toolName = '' } of parts.filter(isLocalToolCall))
      toolCalls.set(toolCallId, { toolName, state: 'announced' })
  }
}

/** If a connection closes early, providers add a `finish` part themselves, with neither a reason nor an output count. */
function requireComplete(parts: readonly Part[], { modelId }: Model): void {
  const finish = parts.findLast(({ type }) => type === 'finish')
  const { unified = 'other', raw } = Object(finish?.finishReason)
  if (unified === 'error') throw new Error(`the model '${modelId}' ended its answer with an error: ${raw ?? 'unknown'}`)
  if (unified === 'other' && !raw && !Object(finish?.usage).outputTokens?.total)
    throw new Error(`the answer of the model '${modelId}' was truncated: it has no finish reason`)
}

/** A URL is stored as text. */
function restoreUrl(part: Part): Part {
  const { type, url } = Object(part.data)
  return type === 'url' ? { ...part, data: { type, url: new URL(url) } } : part
}
