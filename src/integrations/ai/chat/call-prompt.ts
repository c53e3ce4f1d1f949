/** The prompt that continues a chat at one of its tool calls. */
import type { Part, UiMessage } from '../sdk.ts'
import { hasContent, stepsOf } from './close-answer.ts'
import { closeAll, endTurn } from './history.ts'
import { type CallAddress, hasResult, isAwaited } from './protocol.ts'
import type { ChatState } from './state.ts'

export interface CallPrompt {
  readonly earlier: readonly UiMessage[]
  /** The last message of the prompt, which has the call. */
  readonly continued: UiMessage
  /** The index of the call in the parts of `continued`. */
  readonly position: number
  /** True if the chat ends with the model call that has made this call. */
  readonly isLatest: boolean
}

/**
 * The SDK runs only an approved call at the end of the prompt, and providers expect a question before it. If the chat
 * has moved on, the prompt therefore repeats the question, and then has the model call that asked.
 */
function promptFor(state: ChatState, isCall: (message: UiMessage, part: Part) => boolean): CallPrompt | undefined {
  const settled = endTurn(state)
  const messages = closeAll(settled, settled.messages)
  const index = messages.findLastIndex((each) => each.parts.some((part) => isCall(each, part)))
  const message = messages[index]
  if (message === undefined) return undefined
  const positionIn = (parts: readonly Part[]): number => parts.findLastIndex((part) => isCall(message, part))
  const steps = stepsOf(message)
  const step = steps.findLast((parts) => positionIn(parts) >= 0) ?? []
  if (message === messages.at(-1) && step === steps.at(-1))
    return { earlier: messages.slice(0, -1), continued: message, position: positionIn(message.parts), isLatest: true }
  const question = messages.slice(0, index).findLast(({ role }) => role === 'user')
  const repeated = question ? [{ ...question, id: `${question.id}-repeated` }] : []
  const rest = { ...message, parts: steps.filter((each) => each !== step).flat() }
  const earlier = [...messages.with(index, rest).filter(hasContent), ...repeated]
  return { earlier, continued: { ...message, parts: step }, position: positionIn(step), isLatest: false }
}

/** Returns undefined if the call no longer waits. */
export const promptForWaitingCall = (state: ChatState, address: CallAddress): CallPrompt | undefined =>
  promptFor(state, (message, part) => isAwaited([address], message, part))

/** Returns undefined if the call has been removed. */
export const promptForResult = (state: ChatState, { messageId, toolCallId }: CallAddress): CallPrompt | undefined =>
  promptFor(state, ({ id }, part) => id === messageId && part.toolCallId === toolCallId && hasResult(part))
