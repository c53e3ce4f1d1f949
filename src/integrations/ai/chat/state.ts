/** The stored state of a chat. */
import { hash } from 'node:crypto'
import type { Part, UiMessage } from '../sdk.ts'
import { type CallAddress, isAwaited } from './protocol.ts'
import type { StoredContexts } from './tool-contexts.ts'

/** The data that the next job needs to continue the last answer. */
export interface Continuation {
  /** The time at which the approval of each tool call in the last message times out. */
  readonly deadlines: readonly (readonly [toolCallId: string, at: number])[]
  readonly contexts?: StoredContexts
  /** The names of the tools that the worker runs. A page cannot supply their results. */
  readonly serverTools?: readonly string[]
}

export interface Asker {
  readonly body: Readonly<Record<string, unknown>>
  readonly user: unknown
}

/** A call that waits for a decision from the server's side. Its part stays in the state `input-available`. */
export interface ServerApproval extends CallAddress, Asker {
  readonly id: string
  /** The SDK's own `approval` field, which the page does not receive until the call is decided. */
  readonly request: object
  readonly contexts: StoredContexts
}

/** The turn in which the model continues after the result of this call. */
export interface FollowUp extends CallAddress {
  readonly turn: string
  readonly contexts: StoredContexts
  /** Set if `turn` is the job of a decision. A replay of that job answers the turn. */
  readonly approval?: Asker & { readonly id: string }
}

interface OpenTurn {
  readonly turn: string
  readonly at: number
  /** The messages that a regeneration replaces. */
  readonly replaced?: readonly UiMessage[]
  /** The follow-ups whose jobs have not finished, which may include this turn. A stop or a question drops them. */
  readonly followUps?: readonly FollowUp[]
}

/** A change that does not come from a page. */
export interface Write {
  readonly turn: string
  readonly version?: string | undefined
  readonly messages?: readonly UiMessage[] | undefined
  readonly remove?: readonly string[] | undefined
  readonly append?: readonly UiMessage[] | undefined
  /** The result of a call that has waited for a server approval, and the parts to insert after it. */
  readonly decided?: { readonly messageId: string; readonly call: Part; readonly added?: readonly Part[] }
  /** The job that has made this backup. The write applies only if that job has not completed. */
  readonly backupOf?: string
  /**
   * The message with the call, in the backup of a follow-up. `backupOf` is then its turn, and the write applies only if
   * a question has ended that turn without a stop.
   */
  readonly followsUp?: string
  /**
   * Opens a follow-up, unless the history no longer has the version `from`. In the first backup of a decision, the
   * follow-up is the rest of that job, which the route predicts.
   */
  readonly opens?: { readonly followUp: FollowUp; readonly from?: string; readonly at: number }
  readonly continuation?: Continuation
}

export interface ChatState extends Continuation {
  readonly messages: readonly UiMessage[]
  /** The ids of the latest turns and writes. They detect a repeated request even if its jobs are no longer retained. */
  readonly turns: readonly string[]
  /** The turn whose answer is not stored yet. */
  readonly open: OpenTurn | null
  /** The writes that wait for the end of the open turn. */
  readonly deferred?: readonly Write[]
  readonly approvals?: readonly ServerApproval[]
  /** The page that runs the page tools of the last answer. `calls` is a digest of its calls. */
  readonly claim?: { readonly calls: string; readonly page: string }
}

export const newChat = (): ChatState => ({ messages: [], turns: [], open: null, deadlines: [] })

export const isNew = ({ turns, messages }: ChatState): boolean => turns.length + messages.length === 0

/** A counter would start over after a deletion. */
export const versionOf = ({ messages }: Pick<ChatState, 'messages'>): string =>
  hash('sha256', JSON.stringify(messages), 'base64url')

/** Returns the last message if it is an answer, which the next answer continues. */
export const lastAnswerOf = ({ messages }: ChatState): UiMessage | undefined =>
  messages.at(-1)?.role === 'assistant' ? messages.at(-1) : undefined

/** Omits the approvals whose calls are finished or removed. */
export const openApprovals = ({ approvals = [], messages }: ChatState): readonly ServerApproval[] =>
  approvals.filter((approval) =>
    messages.some((message) => message.parts.some((part) => isAwaited([approval], message, part))),
  )

export const awaitedCalls = (state: ChatState): readonly CallAddress[] =>
  openApprovals(state).map(({ messageId, toolCallId }) => ({ messageId, toolCallId }))
