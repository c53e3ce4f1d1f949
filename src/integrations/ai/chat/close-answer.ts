/** Makes an unfinished answer valid as a prompt: providers reject a tool call that has no result. */
import type { Part, UiMessage } from '../sdk.ts'

/** A model repeats a call that has plainly failed, which could pay a refund twice. */
export const UNKNOWN_OUTCOME =
  'The answer was stopped. The outcome is unknown: the tool may have taken effect. Check before calling it again.'

export const isToolCall = ({ toolCallId }: Part): boolean => toolCallId !== undefined
export const toolNameOf = ({ type, toolName }: Part): string => toolName ?? type.slice('tool-'.length)
export const isStepStart = ({ type }: Part): boolean => type === 'step-start'
export const hasContent = ({ parts }: UiMessage): boolean => !parts.every(isStepStart)

const isCutOff = ({ state, providerExecuted, preliminary }: Part): boolean =>
  state === 'streaming' ||
  state === 'input-streaming' ||
  (providerExecuted === true && (state === 'input-available' || preliminary === true))

/** Groups the parts by the model call that has produced them. */
export function stepsOf({ parts }: UiMessage): readonly (readonly Part[])[] {
  const steps: Part[][] = []
  for (const part of parts) {
    if (isStepStart(part) || steps.length === 0) steps.push([])
    steps.at(-1)?.push(part)
  }
  return steps
}

export function closeAnswer(answer: UiMessage, staysOpen: (call: Part) => boolean): UiMessage {
  if (answer.role !== 'assistant') return answer
  const parts = stepsOf(answer)
    .flatMap((step) => (step.some(isCutOff) ? closeStep(step) : step))
    .map((part) => (isToolCall(part) && !staysOpen(part) ? closeToolCall(part) : part))
  return { ...answer, parts }
}

function closeStep(step: readonly Part[]): readonly Part[] {
  const parts = step.flatMap(withoutProviderItems)
  return parts.every(isStepStart) ? [] : parts
}

/** A provider drops reasoning that has no metadata. Anthropic's provider for SDK 6 then sends an empty, invalid message. */
export function withoutLoneReasoning(message: UiMessage): UiMessage {
  const isSent = ({ type, providerMetadata }: Part): boolean =>
    type === 'reasoning' ? providerMetadata !== undefined : !/^(?:step-start$|source-|data-)/.test(type)
  const parts = stepsOf(message).flatMap((step) =>
    step.some(isSent) ? step : step.filter(({ type }) => type !== 'reasoning'),
  )
  return parts.length === 0 ? message : { ...message, parts }
}

/** The metadata and the provider's own calls refer to items of a response that the provider has not stored. */
function withoutProviderItems(part: Part): readonly Part[] {
  const { type, text, state, providerExecuted } = part
  // Anthropic rejects a text that has only whitespace.
  if (String(text).trim() === '' || type === 'custom' || state === 'input-streaming') return []
  if (text !== undefined) return [{ type, text, state: 'done' }]
  // A search leaves no trace. The tool of an MCP server can have effects, so it stays as an ordinary call.
  if (providerExecuted && type !== 'dynamic-tool') return []
  const { providerExecuted: _flag, callProviderMetadata: _call, resultProviderMetadata: _result, ...plain } = part
  return [providerExecuted ? { ...plain, toolName: toolNameOf(part).replace(/[^\w-]/g, '_') } : plain]
}

function closeToolCall(call: Part): Part {
  const { state, preliminary, output: _output, ...fields } = call
  if (state === 'approval-requested') {
    const approval = { ...Object(call.approval), approved: false, reason: 'The user did not answer.' }
    return { ...fields, state: 'output-denied', approval }
  }
  // A provider needs only the response to an approval of its own tool.
  if (call.providerExecuted || (String(state).startsWith('output-') && !preliminary)) return call
  if (Object(call.approval).approved === false) return { ...fields, state: 'output-denied' }
  return { ...fields, state: 'output-error', errorText: UNKNOWN_OUTCOME }
}
