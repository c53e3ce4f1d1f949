/** `chatHistory`, with which server code reads and changes a chat. */
import { randomUUID } from 'node:crypto'
import type { Holdfast } from '../../../client/client.ts'
import { HoldfastError, invalidArgument } from '../../../core/errors.ts'
import type { JobId } from '../../../core/job.ts'
import { refuseUnknown } from '../../../core/options/config.ts'
import type { Unset } from '../../../core/options/unset.ts'
import { hasContent } from './close-answer.ts'
import { type ChatDefinition, requireChat } from './definition.ts'
import { applyWrite } from './history.ts'
import { parseId, parseList, parseServerMessages } from './messages.ts'
import type { ChatApprovalRequest } from './server-approval.ts'
import { refuseOverfull, refuseOversized } from './size-limit.ts'
import { type ChatState, versionOf, type Write } from './state.ts'
import { isAnswering, StoredChat } from './stored-chat.ts'

const FIELDS = new Set(['version', 'messages', 'remove', 'append'])

/** The result of `history.read()`. */
export interface ChatSnapshot<Message = unknown> {
  /** The history as a page would load it, without an answer that is still running. */
  readonly messages: Message[]
  /** Changes whenever the messages change. */
  readonly version: string
  /** The calls that wait for a server approval. Pass `jobId` and `id` to `answerApproval`. */
  readonly approvals: readonly (ChatApprovalRequest & { readonly jobId: JobId })[]
}

/** The argument of `history.write()`. Its fields are applied together, in this order. */
export interface ChatChange<Message = unknown> {
  /** The version from `read()`. The write rejects with INVALID_STATE if the chat has changed since, or is answering. */
  readonly version?: string | Unset
  /** Replaces the whole history. It requires `version`. */
  readonly messages?: readonly Message[] | Unset
  /** The ids of the messages to remove. Unknown ids are ignored. */
  readonly remove?: readonly string[] | Unset
  /** Messages to add at the end. A message with a known id replaces the stored one, so a retry adds nothing. */
  readonly append?: readonly Message[] | Unset
}

/** The history of one chat, as returned by `chatHistory()`. Its methods need no worker. */
export interface ChatHistory<Message = unknown> {
  /** Reads the history, including the changes that still wait for a worker. */
  read(): Promise<ChatSnapshot<Message>>
  /** Stores a change, which applies after any running answer. It starts no answer, and is not passed to `onFinish`. */
  write(change: ChatChange<Message>): Promise<void>
}

/** Returns the history of a chat, without calling the store. The chat need not exist yet. */
export function chatHistory<Message>(
  hf: Holdfast,
  chat: ChatDefinition<Message>,
  chatId: string,
): ChatHistory<Message> {
  const stored = new StoredChat(hf, requireChat(chat), chatId)
  return {
    async read() {
      const { shown } = await stored.readOrLoad()
      const approvals = shown.approvals?.length ? await stored.readApprovals(shown) : []
      // The message of a follow-up is empty while its answer is running.
      const messages = structuredClone(shown.messages.filter(hasContent)) as Message[]
      return { messages, version: versionOf(shown), approvals }
    },
    write: (change) => write(stored, change),
  }
}

function parseChange(change: ChatChange, state: ChatState, payloadBytesMax: number): Write {
  refuseUnknown(change, FIELDS, 'change')
  const { version, messages, remove = [], append = [] } = change
  if (messages !== undefined && version === undefined)
    throw invalidArgument('version', 'is required with messages, so that no turn is lost. Pass the version from read()')
  // The other two fields can remove or replace any of `messages`.
  refuseOverfull(remove?.length || append?.length ? append : messages, payloadBytesMax)
  // Parsing copies the messages.
  for (const list of [messages, append]) refuseOversized(list, payloadBytesMax)
  return {
    turn: randomUUID(),
    ...(version !== undefined && { version: parseId(version, 'version') }),
    ...(messages !== undefined && { messages: parseServerMessages(messages, 'messages', state) }),
    remove: parseList(remove, 'remove', parseId),
    append: parseServerMessages(append, 'append', state),
  }
}

async function write(chat: StoredChat, change: ChatChange): Promise<void> {
  const view = await chat.readOrLoad()
  const parsed = parseChange(change, view.shown, chat.payloadBytesMax)
  const requireApplied = ({ turns }: ChatState): void => {
    if (turns.includes(parsed.turn)) return
    const problem = 'version: the chat has changed since it was read, or is answering. Read it again, and retry'
    throw new HoldfastError('INVALID_STATE', problem, { details: { field: 'version' } })
  }
  const expected = applyWrite(view.shown, parsed)
  requireApplied(expected)
  if (parsed.messages?.length || parsed.append?.length) chat.requireRoom(expected)
  if (view.imported !== undefined) {
    // The loaded chat may fit only after this change, so one job stores both.
    await chat.send('write', { ...view.imported, messages: expected.messages })
    const { turns } = (await chat.read()).state
    // Otherwise another request has imported the chat first.
    return turns.includes(view.imported.turn) ? undefined : await write(chat, change)
  }
  // A failed turn would defer the write until the next question.
  if (!isAnswering(view)) await chat.settle(view)
  await chat.send('write', parsed)
  // The order of the chat's jobs decides between concurrent writes.
  if (parsed.version !== undefined) requireApplied((await chat.read()).state)
}
