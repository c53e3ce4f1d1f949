/** Validates messages before they are stored. An invalid message would fail every later answer of its chat. */
import { isDeepStrictEqual } from 'node:util'
import { invalidArgument } from '../../../core/errors.ts'
import { parseShortText, show } from '../../../core/options/config.ts'
import { toJson } from '../event-stream.ts'
import type { Part, UiMessage } from '../sdk.ts'
import { closeAll } from './history.ts'
import { type ChatState, newChat } from './state.ts'

const ID_BYTES_MAX = 128

function isValidPart({ type, text, mediaType, url, toolCallId, state }: Part): boolean {
  if (typeof type !== 'string') return false
  if (type === 'file') return typeof mediaType === 'string' && typeof url === 'string' && URL.canParse(url)
  if (type === 'text' || type === 'reasoning') return typeof text === 'string'
  return !/^tool-|^dynamic-tool$/.test(type) || (typeof toolCallId === 'string' && typeof state === 'string')
}

export const isQuestionPart = (part: Part): boolean => isValidPart(part) && /^(?:text$|file$|data-)/.test(part.type)

export const parseId = (id: unknown, field: string): string => parseShortText(id, field, ID_BYTES_MAX)

export function parseList<Item>(value: unknown, field: string, parse: (item: unknown, field: string) => Item): Item[] {
  if (!Array.isArray(value)) throw invalidArgument(field, `expected an array; got ${show(value)}`)
  return Array.from(value, (item, index) => parse(item, `${field}[${index}]`))
}

function parseMessage(value: unknown, field: string): UiMessage {
  const { id, role, parts } = Object(value)
  if (!['system', 'user', 'assistant'].includes(role) || !Array.isArray(parts))
    throw invalidArgument(field, 'expected a UIMessage with an id, parts, and the role system, user or assistant')
  parseId(id, `${field}.id`)
  const invalid = parts.findIndex((part) => !isValidPart(Object(part)))
  if (invalid >= 0)
    throw invalidArgument(
      `${field}.parts[${invalid}]`,
      'expected a part of AI SDK 6 or 7. A file needs an absolute url',
    )
  try {
    return JSON.parse(toJson(value))
  } catch {
    throw invalidArgument(field, 'expected a message that can be converted to JSON')
  }
}

/** Without `generateMessageId`, the SDK saves every answer with an empty id. A new id must be the same in each load. */
export function parseLoadedMessages(value: unknown): readonly UiMessage[] {
  const ids = new Set<unknown>()
  const messages = parseList(value, 'load()', (item) => Object(item)).map((message, index) => {
    const id = message.id && !ids.has(message.id) ? message.id : `imported-${index}`
    ids.add(id)
    return { ...message, id }
  })
  return parseServerMessages(messages, 'load()', newChat())
}

/** Closes the open tool calls of new messages. Nothing says whose they are, so a page must not answer them. */
export function parseServerMessages(value: unknown, field: string, state: ChatState): readonly UiMessage[] {
  const messages = parseList(value, field, parseMessage)
  const ids = new Set<string>()
  for (const { id } of messages) {
    if (ids.has(id)) throw invalidArgument(field, `two messages have the id ${show(id)}. Give each its own id`)
    ids.add(id)
  }
  const last = state.messages.at(-1)
  return messages.flatMap((message) => (isDeepStrictEqual(message, last) ? message : closeAll(state, [message])))
}
