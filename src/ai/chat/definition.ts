/** `defineChat`. A chat is an entity whose state is its history, so no job repeats the earlier messages. */
import { invalidArgument } from '../../core/errors.ts'
import { refuseUnknown, show } from '../../core/options/config.ts'
import { defineEntity, type EntityDefinition, type EntityOptions } from '../../definitions/entity.ts'
import type { Ask, ChatState, Stop } from './history.ts'

const OPTIONS = new Set(['queue', 'retry', 'timeout', 'maxCrashes', 'lease', 'idle', 'concurrencyKey', 'onDead'])

/** Options of `defineChat()`. They have the same meaning as in `defineEntity()`. */
export type ChatOptions = Pick<
  EntityOptions,
  'queue' | 'retry' | 'timeout' | 'maxCrashes' | 'lease' | 'idle' | 'concurrencyKey' | 'onDead'
>

/** A chat definition. Pass it to `hf.entity()` to read or delete a history. Only `chatRoute` sends it messages. */
export type ChatDefinition<Message = unknown> = EntityDefinition<{ readonly messages: Message[] }, Record<never, never>>

/**
 * A cancelled or dead-lettered job changes no state. A turn therefore has two jobs: `ask` stores the page's message,
 * and `answer` runs the agent. If `answer` does not complete, `stop` stores the part that the page has seen.
 */
export interface ChatMessages {
  readonly ask: Ask
  readonly answer: { readonly turn: string; readonly body: Readonly<Record<string, unknown>>; readonly user: unknown }
  readonly stop: Stop
}

export type ChatEntity = EntityDefinition<ChatState, ChatMessages>

/** Defines a kind of chat, which `chatRoute` and `handleChat` share. `Message` is your `UIMessage` type. */
export function defineChat<Message = unknown>(name: string, options: ChatOptions = {}): ChatDefinition<Message> {
  refuseUnknown(options, OPTIONS, `defineChat('${name}')`)
  const initial = (): ChatState => ({ messages: [], turns: [], open: null, deadlines: [] })
  return defineEntity(name, { ...options, initial, messages: { ask: null, answer: null, stop: null } }) as never
}

export function requireChat(value: unknown): ChatEntity {
  if (Object(value).messages?.answer === null) return value as ChatEntity
  throw invalidArgument('chat', `expected a definition from defineChat(); got ${show(value)}`)
}
