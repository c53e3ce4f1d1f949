/**
 * The changes to a chat's history, as pure and idempotent functions. The worker stores their results. The route applies
 * them to the jobs that still wait, so a page sees the same history during a backlog.
 */
import { isDeepStrictEqual } from 'node:util'
import type { UiMessage } from '../sdk.ts'
import { closeAnswer, hasContent, isToolCall } from './close-answer.ts'
import { withPageResults, withResponses } from './page-responses.ts'
import { isAwaited, type PageChanges } from './protocol.ts'
import { type ChatState, lastAnswerOf, openApprovals, versionOf, type Write } from './state.ts'

const TURNS_MAX = 100

/** `message` is a question, or the page's approvals and tool results for the last answer. */
export interface Ask {
  readonly turn: string
  readonly at: number
  readonly message: UiMessage
  readonly changes?: PageChanges
}

export interface Stop {
  readonly turn: string
  readonly partial?: UiMessage | undefined
  readonly hasFailed?: boolean
  /** Marks the copy of a stop that does not call `onFinish`. */
  readonly isBackup?: boolean
  /** A claim is sent as the stop of no turn. */
  readonly claim?: ChatState['claim']
}

export const withTurn = (state: ChatState, turn: string): ChatState => ({
  ...state,
  turns: [...state.turns, turn].slice(-TURNS_MAX),
})

export const closeAll = ({ approvals }: ChatState, messages: readonly UiMessage[]): readonly UiMessage[] =>
  messages.map((message) => closeAnswer(message, (call) => isAwaited(approvals, message, call))).filter(hasContent)

/** The SDK rejects a history with an empty message. */
export function withAnswer(state: ChatState, answer: UiMessage | undefined): ChatState {
  if (answer === undefined || !hasContent(answer)) return state
  return { ...state, messages: [...(lastAnswerOf(state) ? state.messages.slice(0, -1) : state.messages), answer] }
}

const withOpenApprovals = (state: ChatState): ChatState =>
  state.approvals === undefined ? state : { ...state, approvals: openApprovals(state) }

/** Applies the deferred writes, and removes the message of a follow-up that has stayed empty. */
export function endTurn({ deferred = [], ...earlier }: ChatState): ChatState {
  const messages = earlier.messages.filter((message) => message.id !== earlier.open?.turn || hasContent(message))
  return withOpenApprovals(deferred.reduce<ChatState>(withWrite, { ...earlier, messages, open: null }))
}

/** Applies the deferred results for the last time, because the next answer can reuse the ids of their calls. */
export function withDeferredResults(state: ChatState): ChatState {
  if (state.deferred === undefined) return state
  const messages = state.deferred.reduce(withResults, state.messages)
  return withOpenApprovals({ ...state, messages, deferred: state.deferred.map(({ decided: _, ...write }) => write) })
}

/** Drops the backups of the open turn, which would replace its answer. */
export const withoutBackups = (state: ChatState): ChatState =>
  state.deferred ? { ...state, deferred: state.deferred.filter((write) => write.backupOf !== state.open?.turn) } : state

export function applyStop(earlier: ChatState, stop: Stop): ChatState {
  const { turn, partial = lastAnswerOf(earlier), hasFailed, claim } = stop
  if (claim !== undefined) return earlier.claim?.calls === claim.calls ? earlier : { ...earlier, claim }
  if (earlier.open?.turn !== turn) return earlier
  const hasNewParts = Number(partial?.parts.length) > Number(lastAnswerOf(earlier)?.parts.length)
  const state = hasNewParts ? withoutBackups(earlier) : earlier
  const [answer] = closeAll(state, partial ? [partial] : [])
  const { replaced } = earlier.open
  if (replaced === undefined || (answer !== undefined && !hasFailed)) return endTurn(withAnswer(state, answer))
  // The old answer returns. The tools that the failed regeneration has called must stay on record too.
  const { messages } = answer?.parts.some(isToolCall) ? withAnswer(state, answer) : state
  return endTurn({ ...state, messages: messages.toSpliced(state.messages.length, 0, ...closeAll(state, replaced)) })
}

/** Returns the same state if the write is a duplicate, or if its version is out of date. */
export function applyWrite(state: ChatState, write: Write): ChatState {
  const { turn, version } = write
  const isStale = version !== undefined && (state.open !== null || version !== versionOf(state))
  if (isStale || state.turns.includes(turn) || isObsoleteBackup(state, write)) return state
  const accepted = { ...withTurn(state, turn), deferred: [...(state.deferred ?? []), write] }
  // A result shows at once. It is deferred too, because a stop can bring an older copy of its message.
  return state.open === null ? endTurn(accepted) : { ...accepted, messages: withResults(state.messages, write) }
}

/** The entry in `turns` for a follow-up whose partial answer no stop has stored. */
const lostAnswer = (turn: string): string => `lost ${turn}`

function isObsoleteBackup({ turns, messages }: ChatState, { backupOf, followsUp, decided }: Write): boolean {
  if (backupOf === undefined) return false
  const isStored = followsUp === undefined ? turns.includes(backupOf) : !turns.includes(lostAnswer(backupOf))
  return isStored || !messages.some(({ id }) => id === (followsUp ?? decided?.messageId))
}

function withWrite(state: ChatState, write: Write): ChatState {
  const { messages: base = state.messages, remove, append = [], continuation } = write
  const removed = new Set(remove)
  const messages = withResults(base, write).filter(({ id }) => !removed.has(id))
  const positions = new Map(messages.map(({ id }, index) => [id, index]))
  for (const message of append) messages[positions.get(message.id) ?? messages.length] = message
  // Only the last answer can be continued.
  return { ...state, ...continuation, messages: [...closeAll(state, messages.slice(0, -1)), ...messages.slice(-1)] }
}

const withResults = (messages: readonly UiMessage[], { decided }: Write): readonly UiMessage[] =>
  messages.map((message) => withResult(message, decided))

function withResult(message: UiMessage, decided: Write['decided']): UiMessage {
  if (decided?.messageId !== message.id) return message
  const address = [{ messageId: message.id, toolCallId: String(decided.call.toolCallId) }]
  const parts = [decided.call, ...(decided.added ?? [])]
  return { ...message, parts: message.parts.flatMap((part) => (isAwaited(address, message, part) ? parts : part)) }
}

/** A message with a known id is an edit or a regeneration. It replaces the later messages that a page may remove. */
export function replacedBy({ messages }: ChatState, message: UiMessage): readonly UiMessage[] {
  const index = messages.findLastIndex(({ id }) => id === message.id)
  return index < 0 ? [] : messages.slice(index + 1).filter(({ role }) => role !== 'system')
}

export const isEdit = ({ messages }: ChatState, { id, role, parts }: UiMessage): boolean =>
  role === 'user' && messages.some((stored) => stored.id === id && !isDeepStrictEqual(stored.parts, parts))

/** A stored question without `changes` removes the messages that it replaces. */
const removedIds = (state: ChatState, { message, changes }: Ask): ReadonlySet<string> =>
  new Set(changes?.remove ?? (message.role === 'user' ? replacedBy(state, message).map(({ id }) => id) : []))

export function removesApproval(state: ChatState, ask: Ask): boolean {
  const removed = removedIds(state, ask)
  return state.approvals?.some(({ messageId }) => removed.has(messageId)) === true
}

/** Ends a turn that has no stop. Only a new question brings back the messages that the turn was to replace. */
function stopUnseen(earlier: ChatState, question: UiMessage): ChatState {
  const { turn = '', followUps } = earlier.open ?? {}
  const state = followUps?.some((each) => each.turn === turn) ? withTurn(earlier, lostAnswer(turn)) : earlier
  const isKnown = state.messages.some(({ id }) => id === question.id)
  return isKnown ? endTurn(state) : applyStop(state, { turn })
}

/** Returns the same state if the request is a duplicate, or would change messages that its page has not seen. */
export function applyAsk(earlier: ChatState, ask: Ask): ChatState {
  const { turn, at, message, changes } = ask
  const isQuestion = message.role === 'user'
  if (earlier.turns.includes(turn)) return earlier
  const state = isQuestion && earlier.open !== null ? stopUnseen(earlier, message) : earlier
  const removed = removedIds(state, ask)
  const replaced = replacedBy(state, message)
  const changesRole = state.messages.some(({ id, role }) => id === message.id && role !== message.role)
  if (changesRole || removesApproval(state, ask) || !replaced.every(({ id }) => removed.has(id))) return earlier
  const edited = new Map(changes?.edited.map((question) => [question.id, question]))
  const kept = withPageResults(state, changes?.results)
    .filter(({ id, role }) => role === 'system' || !(removed.has(id) || (isQuestion && id === message.id)))
    .map((stored) => (stored.role === 'user' && edited.get(stored.id)) || stored)
  const messages = isQuestion
    ? [...closeAll(state, kept), message]
    : withResponses({ ...state, messages: kept }, message, at)
  if (messages === null) return earlier
  const isRegeneration = replaced.length > 0 && !isEdit(state, message)
  return { ...withTurn(state, turn), messages, open: { turn, at, ...(isRegeneration && { replaced }) } }
}
