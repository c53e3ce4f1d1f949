/** `defineChat`. A chat is an entity whose state is its history, so no job repeats the earlier messages. */
import { invalidArgument } from '../../../core/errors.ts'
import { refuseUnknown, show } from '../../../core/options/config.ts'
import type { Unset } from '../../../core/options/unset.ts'
import { defineEntity, type EntityDefinition, type EntityOptions, parseFunction } from '../../../definitions/entity.ts'
import type { TaskResult } from '../../../rules/entities/exchange.ts'
import type { Ask, Stop } from './history.ts'
import { type Asker, type ChatState, newChat, type Write } from './state.ts'

const OPTIONS = new Set([
  'queue',
  'retry',
  'timeout',
  'maxCrashes',
  'lease',
  'idle',
  'concurrencyKey',
  'onDead',
  'load',
])

/** Options of `defineChat()`. Except for `load`, they have the same meaning as in `defineEntity()`. */
export type ChatOptions<Message = unknown> = Pick<
  EntityOptions,
  'queue' | 'retry' | 'timeout' | 'maxCrashes' | 'lease' | 'idle' | 'concurrencyKey' | 'onDead'
> & {
  /**
   * Returns your own copy of a chat that Holdfast does not know, or nothing for a new chat. `chatRoute` and
   * `chatHistory` call it until the first question or write has stored the chat.
   */
  readonly load?:
    | ((chatId: string) => PromiseLike<readonly Message[] | null | undefined> | readonly Message[] | null | undefined)
    | Unset
}

/** A chat definition. Pass it to `chatHistory()` to read or change a history, and to `hf.entity()` to delete one. */
export type ChatDefinition<Message = unknown> = EntityDefinition<{ readonly messages: Message[] }, Record<never, never>>

/**
 * A cancelled or dead-lettered job changes no state. A turn therefore has two jobs: `ask` stores the page's message,
 * and `answer` runs the agent. If `answer` does not complete, `stop` stores the part that the page has seen.
 */
export interface ChatMessages {
  readonly ask: Ask
  readonly answer: Asker & { readonly turn: string }
  readonly stop: Stop
  readonly write: Write
  readonly approval: TaskResult
}

export type ChatEntity = EntityDefinition<ChatState, ChatMessages> & { readonly chat: Pick<ChatOptions, 'load'> }

/** Defines a kind of chat, which `chatRoute` and `handleChat` share. `Message` is your `UIMessage` type. */
export function defineChat<Message = unknown>(
  name: string,
  options: ChatOptions<Message> = {},
): ChatDefinition<Message> {
  refuseUnknown(options, OPTIONS, `defineChat('${name}')`)
  const { load, ...entityOptions } = options
  if (load !== undefined) parseFunction(load, 'load', '(chatId) => db.messagesOf(chatId)')
  const messages = { ask: null, answer: null, stop: null, write: null, approval: null }
  const entity = defineEntity(name, { ...entityOptions, initial: newChat, messages })
  return Object.freeze({ ...entity, chat: { load } }) as never
}

export function requireChat(value: unknown): ChatEntity {
  if ('chat' in Object(value)) return value as ChatEntity
  throw invalidArgument('chat', `expected a definition from defineChat(); got ${show(value)}`)
}
