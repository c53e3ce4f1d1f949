/**
 * The changes to a chat's history, as pure and idempotent functions. The worker stores their results. The route applies
 * them to the jobs that still wait, so a page sees the same history during a backlog.
 */
import type { Part, UiMessage } from '../sdk.ts'
import type { StoredContexts } from './tool-contexts.ts'

const TURNS_MAX = 100
const STOPPED = 'The answer was stopped.'

export interface ChatState {
  readonly messages: readonly UiMessage[]
  /** The ids of the latest turns. They detect a repeated request even if its jobs are no longer retained. */
  readonly turns: readonly string[]
  /** The turn whose answer is not stored yet. */
  readonly open: { readonly turn: string; readonly at: number } | null
  /** The time at which the approval of each tool call in the last message times out. */
  readonly deadlines: readonly (readonly [toolCallId: string, at: number])[]
  readonly contexts?: StoredContexts
}

/** `message` is a question, or the page's approvals and tool results for the last answer. */
export interface Ask {
  readonly turn: string
  readonly at: number
  readonly message: UiMessage
}

export interface Stop {
  readonly turn: string
  readonly partial: UiMessage | undefined
}

/** Returns the last message if it is an answer, which the next answer continues. */
export const lastAnswerOf = ({ messages }: ChatState): UiMessage | undefined =>
  messages.at(-1)?.role === 'assistant' ? messages.at(-1) : undefined

/** Ends the open turn. The SDK rejects a history with an empty message. */
export function applyAnswer(state: ChatState, answer: UiMessage | undefined): ChatState {
  if (!answer?.parts.some(({ type }) => type !== 'step-start')) return { ...state, open: null }
  const earlier = lastAnswerOf(state) ? state.messages.slice(0, -1) : state.messages
  return { ...state, open: null, messages: [...earlier, answer] }
}

export function applyStop(state: ChatState, { turn, partial = lastAnswerOf(state) }: Stop): ChatState {
  return state.open?.turn === turn ? applyAnswer(state, partial && closeAnswer(partial)) : state
}

/** Returns the same state if the request is a duplicate, or answers a message that has changed since. */
export function applyAsk(state: ChatState, ask: Ask): ChatState {
  const { turn, at, message } = ask
  if (state.turns.includes(turn)) return state
  const messages = message.role === 'user' ? withQuestion(state, message) : withResponses(state, ask)
  if (messages === null) return state
  return { ...state, messages, turns: [...state.turns, turn].slice(-TURNS_MAX), open: { turn, at } }
}

/** A question with a known id is an edit or a regeneration, and replaces everything after it. */
function withQuestion(state: ChatState, question: UiMessage): readonly UiMessage[] {
  const last = lastAnswerOf(state)
  const { messages } = applyAnswer(state, last && closeAnswer(last))
  const index = messages.findIndex(({ id }) => id === question.id)
  return [...(index < 0 ? messages : messages.slice(0, index)), question]
}

function withResponses(state: ChatState, { message, at }: Ask): readonly UiMessage[] | null {
  const last = lastAnswerOf(state)
  if (state.open !== null || last?.id !== message.id) return null
  const calls = last.parts.filter(isToolCall)
  const sent = message.parts.filter(isToolCall)
  if (calls.length !== sent.length) return null
  const deadlines = new Map(state.deadlines)
  const parts = [...last.parts]
  for (const [index, call] of calls.entries()) {
    const response = sent[index] as Part
    const merged = withResponse(call, response, at > (deadlines.get(call.toolCallId ?? '') ?? at))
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

const isToolCall = ({ toolCallId }: Part): boolean => toolCallId !== undefined
const isStreaming = ({ state }: Part): boolean => state === 'streaming' || state === 'input-streaming'

/** Makes an unfinished answer valid as a prompt: providers reject a tool call that has no result. */
function closeAnswer(answer: UiMessage): UiMessage {
  const lastCall = answer.parts.findLastIndex(({ type }) => type === 'step-start')
  const isCutOff = answer.parts.slice(lastCall + 1).some(isStreaming)
  const parts = answer.parts.flatMap((part, index) => {
    if (isToolCall(part)) return closeToolCall(part)
    if (!isCutOff || index < lastCall || part.text === undefined) return part
    // The metadata refers to items of a response that the provider has not stored.
    return part.text === '' ? [] : { type: part.type, text: part.text, state: 'done' }
  })
  return { ...answer, parts }
}

function closeToolCall(call: Part): readonly Part[] {
  const { state, preliminary, output: _output, ...fields } = call
  if (state === 'input-streaming') return []
  if (state === 'approval-requested') {
    const approval = { ...Object(call.approval), approved: false, reason: 'The user did not answer.' }
    return [{ ...fields, state: 'output-denied', approval }]
  }
  // A provider can deliver the result of its own tool in a later answer.
  if (call.providerExecuted || (String(state).startsWith('output-') && !preliminary)) return [call]
  if (Object(call.approval).approved === false) return [{ ...fields, state: 'output-denied' }]
  return [{ ...fields, state: 'output-error', errorText: STOPPED }]
}
