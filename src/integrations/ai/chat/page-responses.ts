/** Adds a page's approvals and tool results to the last answer. */
import type { Part, UiMessage } from '../sdk.ts'
import { isToolCall, toolNameOf } from './close-answer.ts'
import { isAwaited, type PageResult } from './protocol.ts'
import { type ChatState, lastAnswerOf } from './state.ts'

const isServerCall = ({ serverTools, approvals }: ChatState, answer: UiMessage, call: Part): boolean =>
  serverTools?.includes(toolNameOf(call)) || isAwaited(approvals, answer, call)

/** Ignores a result that no open call of a page tool matches, because its question must still be answered. */
export function withPageResults(state: ChatState, results: readonly PageResult[] = []): readonly UiMessage[] {
  const last = lastAnswerOf(state)
  if (last === undefined || results.length === 0) return state.messages
  const parts = last.parts.map((call) => {
    if (call.state !== 'input-available' || isServerCall(state, last, call)) return call
    const result = results.find(({ messageId, toolCallId }) => messageId === last.id && toolCallId === call.toolCallId)
    return result === undefined ? call : withResponse(call, result, false)
  })
  return state.messages.with(-1, { ...last, parts })
}

/** Returns null if the responses do not match the stored answer. `at` is the time of the request. */
export function withResponses(state: ChatState, message: UiMessage, at: number): readonly UiMessage[] | null {
  const last = lastAnswerOf(state)
  if (state.open !== null || last?.id !== message.id) return null
  const calls = last.parts.filter(isToolCall)
  const sent = message.parts.filter(isToolCall)
  if (calls.length !== sent.length) return null
  const deadlines = new Map(state.deadlines)
  const parts = [...last.parts]
  for (const [index, call] of calls.entries()) {
    const response = sent[index] as Part
    // The server has decided this call since the page received it.
    if (response.state === 'input-available' && call.approval && String(call.state).startsWith('output-')) continue
    const merged = withResponse(call, response, at > (deadlines.get(call.toolCallId ?? '') ?? at))
    if (isServerCall(state, last, call) && merged !== call && merged.state !== 'approval-responded') return null
    if (merged.toolCallId !== response.toolCallId || merged.state !== response.state) return null
    parts[parts.indexOf(call)] = merged
  }
  // Without a new response, only a page that has the whole answer can continue it.
  const isUnchanged = parts.every((part, index) => part === last.parts[index])
  if (isUnchanged && parts.length !== message.parts.length) return null
  return state.messages.with(-1, { ...last, parts })
}

/** Takes only the fields that the stored call waits for, so a page cannot change an input or approve in advance. */
function withResponse(call: Part, { state, approval, output = null, errorText }: Part, isLate: boolean): Part {
  const { id, approved, reason } = Object(approval)
  if (call.state === 'approval-requested' && state === 'approval-responded' && id === Object(call.approval).id) {
    const answer = isLate
      ? { approved: false, reason: 'The approval timed out.' }
      : { approved: approved === true, ...(typeof reason === 'string' && { reason }) }
    return { ...call, state, approval: { ...Object(call.approval), ...answer } }
  }
  const isApproved = call.state === 'approval-responded' && Object(call.approval).approved
  if (call.providerExecuted || !(call.state === 'input-available' || isApproved)) return call
  if (state === 'output-error') return { ...call, state, errorText: String(errorText) }
  return state === 'output-available' ? { ...call, state, output } : call
}
