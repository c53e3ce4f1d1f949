/**
 * What the page and the route send each other. Every request has the chat's id in the `id` parameter.
 *
 * - GET streams a `HistoryEvent`, and then the chunks of the open answer.
 * - POST takes a `TurnRequest`, and streams the chunks of its answer. It responds with 204 if the page is out of date.
 * - DELETE stops the open answer.
 *
 * A complete answer ends with `COMPLETE`. After any other end, the page starts again with GET. This one rule covers a
 * lost connection, a crashed worker, a cancellation and a dead letter.
 */
import type { UiMessage } from '../sdk.ts'

export const COMPLETE = 'complete'

export interface TurnRequest {
  /** The same in each retry of the request. */
  readonly turn: string
  readonly message: UiMessage
  /** The id of the message before it on the page. */
  readonly after: unknown
  readonly body: Readonly<Record<string, unknown>>
}

export type HistoryEvent = {
  readonly type: 'history'
  readonly messages: readonly UiMessage[]
  readonly isAnswering: boolean
  /** Set if the last answer has failed. */
  readonly errorText?: string
}
