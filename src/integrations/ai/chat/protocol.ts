/**
 * What the page and the route send each other. Every request has the chat's id in the `id` parameter.
 *
 * - GET streams a `HistoryEvent`, and then the chunks of the open answer.
 * - GET with a `known-version` parameter sends `CHANGED` once the history has another version. The parameter `stored`
 *   says that the page has a stored history, so that a missing one has been deleted.
 * - POST takes a `TurnRequest`, and streams the chunks of its answer. It responds with 204 if the page is out of date,
 *   or with 409 if the page must also show why its message was refused.
 * - POST with a `ClaimRequest` responds with 204 to the one page that may run the page tools, and with 409 to others.
 * - DELETE stops the open answer.
 *
 * A complete answer ends with `COMPLETE`. After any other end, the page starts again with GET. This one rule covers a
 * lost connection, a crashed worker, a cancellation and a dead letter.
 */
import type { Part, UiMessage } from '../sdk.ts'

/** These two events have the fields of `Revision`. `ACCEPTED` precedes the answer to a POST. */
export const ACCEPTED = 'accepted'
export const COMPLETE = 'complete'
export const CHANGED = 'changed'

export const NOT_IMPORTED =
  'The page has messages of a chat that Holdfast does not know. Import them with the load option of defineChat.'

export interface CallAddress {
  readonly messageId: string
  readonly toolCallId: string
}

export const isAwaited = (calls: readonly CallAddress[] | undefined, { id }: UiMessage, part: Part): boolean =>
  part.state === 'input-available' &&
  calls?.some(({ messageId, toolCallId }) => messageId === id && toolCallId === part.toolCallId) === true

export type Revision = {
  readonly version?: string | undefined
  /** The calls that wait for a server approval. */
  readonly awaited?: readonly CallAddress[] | undefined
  /** True if the server is about to add an answer that it does not stream. */
  readonly expectsChange?: boolean | undefined
  /** True if the chat is empty or comes from `load`, and the store has no history of it. */
  readonly isUnstored?: boolean | undefined
}

export type PageResult = Part & { readonly messageId: string }

/** The changes that a page has made to the messages that it had received. */
export interface PageChanges {
  readonly remove: readonly string[]
  /** Earlier questions with new parts. */
  readonly edited: readonly UiMessage[]
  /** The results of page tools that were not sent before this question. */
  readonly results?: readonly PageResult[]
}

export interface TurnRequest {
  /** The same in each retry of the request. */
  readonly turn: string
  readonly message: UiMessage
  /** The id of the message before it on the page. */
  readonly after: unknown
  readonly body: Readonly<Record<string, unknown>>
  readonly version?: unknown
  readonly changes: PageChanges
  /** True if the page shows a conversation that it has not received from the route. */
  readonly hasOwnHistory?: boolean
}

export interface ClaimRequest {
  /** One of the open calls. */
  readonly claim: CallAddress
  readonly page: string
}

export type HistoryEvent = Revision & {
  readonly type: 'history'
  readonly messages: readonly UiMessage[]
  readonly isAnswering: boolean
  readonly isNew?: boolean
  /** Set if the last answer has failed. */
  readonly errorText?: string | undefined
}

export const hasResult = ({ state }: Part): boolean => String(state).startsWith('output-')
