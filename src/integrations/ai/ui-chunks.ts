/** Converts the parts of a model's answer to the chunks of the UI message stream protocol, which a job emits. */
import { finishReasonOf, type Part, type Tool } from './sdk.ts'

/** Without undefined fields, a chunk is stored as plain JSON. */
const chunk = (type: string, fields: object): Part => ({
  type,
  ...Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)),
})

export const outputChunk = (toolCallId: string, output: unknown): Part =>
  chunk('tool-output-available', { toolCallId, output: output ?? null })

export const errorChunk = (toolCallId: string, error: unknown): Part =>
  chunk('tool-output-error', {
    toolCallId,
    errorText: typeof error === 'string' ? error : JSON.stringify(error ?? null),
  })

/** Accepts the parts of a stream and those of a complete answer. */
export function toUiChunks(part: Part, tools: ReadonlyMap<string, Tool>): readonly Part[] {
  const { type, id = '0', delta, providerMetadata, mediaType, citations } = part
  if (/^(?:text|reasoning)-(?:start|delta|end)$/.test(type))
    return [chunk(type, { id, delta, citations, providerMetadata })]
  switch (type) {
    case 'text':
    case 'reasoning':
      return [
        chunk(`${type}-start`, { id }),
        chunk(`${type}-delta`, { id, delta: part.text }),
        chunk(`${type}-end`, { id, citations, providerMetadata }),
      ]
    case 'file':
    case 'reasoning-file':
      return [chunk(type, { mediaType, url: fileUrlOf(part), providerMetadata })]
    case 'source': {
      const { url, title, filename } = part
      return [chunk(`source-${part.sourceType}`, { sourceId: id, url, title, filename, mediaType, providerMetadata })]
    }
    case 'custom':
      return [chunk(type, { kind: part.kind, providerMetadata })]
    case 'finish':
      return [chunk('finish-step', { finishReason: finishReasonOf(part) })]
    default:
      return toToolChunks(part, tools.get(part.toolName ?? ''))
  }
}

function toToolChunks(part: Part, tool: Tool | undefined): readonly Part[] {
  const { type, id = '', toolCallId = id, toolName, providerExecuted, providerMetadata } = part
  const common = { toolCallId, providerExecuted, providerMetadata, dynamic: tool?.type === 'dynamic' || part.dynamic }
  const call = { ...common, toolName, title: tool?.title ?? part.title, toolMetadata: tool?.metadata }
  switch (type) {
    case 'tool-input-start':
      return [chunk(type, { ...call, inputEncoding: part.inputEncoding })]
    case 'tool-input-delta':
      return [chunk(type, { toolCallId, inputTextDelta: part.delta })]
    case 'tool-call':
      return [chunk('tool-input-available', { ...call, input: parseInput(String(part.input)) })]
    case 'tool-approval-request':
      return [chunk(type, { toolCallId, approvalId: part.approvalId })]
    case 'tool-result': {
      const result = (part.isError === true ? errorChunk : outputChunk)(toolCallId, part.result)
      return [chunk(result.type, { ...result, ...common, providerExecuted: true, preliminary: part.preliminary })]
    }
    default:
      return []
  }
}

/** The SDK reports invalid JSON to the model, so it is no error here. */
function parseInput(text: string): unknown {
  try {
    return JSON.parse(text.trim() || '{}')
  } catch {
    return text
  }
}

/** Version 7 wraps the data of a file in an object, which may have a URL instead. */
function fileUrlOf(file: Part): string {
  const { url, data = file.data } = Object(file.data)
  if (url !== undefined) return String(url)
  return `data:${file.mediaType};base64,${typeof data === 'string' ? data : Buffer.from(data).toString('base64')}`
}

/** Appends a part, and joins it with the previous one if both are deltas of the same text. */
export function appendJoined(parts: Part[], part: Part): void {
  const last = parts.at(-1)
  const isContinued = last?.type === part.type && last.id === part.id && part.providerMetadata === undefined
  if (isContinued && part.delta !== undefined) parts[parts.length - 1] = { ...last, delta: last.delta + part.delta }
  else parts.push(part)
}
