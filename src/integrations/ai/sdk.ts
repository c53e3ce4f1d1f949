/** The parts of the AI SDK's interfaces that the adapter reads. Versions 6 and 7 agree on them. */

/** A part of a prompt or of a model's answer, or a chunk of a UI message stream. */
export interface Part {
  readonly type: string
  readonly id?: string
  readonly delta?: string
  readonly toolCallId?: string
  readonly toolName?: string
  readonly approvalId?: string
  readonly [field: string]: unknown
}

export interface PromptMessage {
  readonly role: string
  readonly content: string | readonly Part[]
}

export interface CallOptions {
  readonly prompt: readonly PromptMessage[]
  readonly tools?: readonly { readonly name: string }[] | undefined
  readonly toolChoice?: { readonly type: string; readonly toolName?: string } | undefined
  readonly responseFormat?: { readonly type: string } | undefined
  readonly abortSignal?: AbortSignal | undefined
}

export interface GenerateResult {
  readonly content: readonly Part[]
  readonly request?: unknown
  readonly response?: Readonly<Record<string, unknown>>
  readonly [field: string]: unknown
}

export interface Model {
  readonly specificationVersion: string
  readonly provider: string
  readonly modelId: string
  doGenerate(options: CallOptions): PromiseLike<GenerateResult>
  doStream(options: CallOptions): PromiseLike<{ readonly stream: ReadableStream<Part> }>
}

export interface ExecuteOptions {
  readonly toolCallId: string
  readonly abortSignal?: AbortSignal | undefined
}

export interface Tool {
  readonly type?: string
  readonly description?: unknown
  readonly title?: string
  readonly metadata?: unknown
  readonly needsApproval?: unknown
  execute?(input: unknown, options: ExecuteOptions): unknown
  onInputAvailable?(options: ExecuteOptions): unknown
}

export interface UiMessage {
  readonly id: string
  readonly role: string
  readonly parts: readonly Part[]
}

export const partsOf = ({ content }: PromptMessage): readonly Part[] => (typeof content === 'string' ? [] : content)

export const finishReasonOf = (finish: Part | undefined): string | undefined => Object(finish?.finishReason).unified

export const isLocalToolCall = (part: Part): boolean => part.type === 'tool-call' && part.providerExecuted !== true
