/** Reads and validates the body of a POST. An invalid question would fail every later answer of its chat. */
import { readBody } from '../../callbacks/body.ts'
import { Refusal } from '../../callbacks/refusal.ts'
import { invalidArgument } from '../../core/errors.ts'
import { parseShortText } from '../../core/options/config.ts'
import type { Part } from '../sdk.ts'
import type { TurnRequest } from './protocol.ts'

const ID_BYTES_MAX = 128

function isQuestionPart({ type, text, mediaType, url }: Part): boolean {
  if (type === 'file') return typeof mediaType === 'string' && typeof url === 'string' && URL.canParse(url)
  return type === 'text' ? typeof text === 'string' : typeof type === 'string' && type.startsWith('data-')
}

function parseJson(bytes: Buffer): unknown {
  try {
    return JSON.parse(bytes.toString())
  } catch {
    throw invalidArgument('body', 'expected JSON. Use connectChat from holdfast/chat on the page')
  }
}

export async function readTurnRequest(request: Request, bytesMax: number): Promise<TurnRequest> {
  // Another website cannot send this type with the user's cookies, unless CORS allows it.
  if (!/^application\/json\s*(?:;|$)/i.test(request.headers.get('content-type') ?? ''))
    throw new Refusal(415, 'expected the content type application/json')
  if (request.bodyUsed) throw invalidArgument('request', 'its body has already been read. Read request.clone() instead')
  const { turn, message, after, body } = Object(parseJson(await readBody(request, bytesMax)))
  const { id, role, parts, metadata } = Object(message)
  if ((role !== 'user' && role !== 'assistant') || !Array.isArray(parts) || parts.length === 0)
    throw invalidArgument('message', 'expected a user or assistant message with parts, as connectChat sends it')
  if (role === 'user' && !parts.map(Object).every(isQuestionPart))
    throw invalidArgument('message.parts', 'expected texts, data parts, and files with a mediaType and an absolute url')
  return {
    turn: parseShortText(turn, 'turn', ID_BYTES_MAX),
    message: {
      id: parseShortText(id, 'message.id', ID_BYTES_MAX),
      role,
      parts: parts.map(Object),
      ...(metadata !== undefined && { metadata }),
    },
    after,
    body: typeof body === 'object' ? { ...body } : {},
  }
}
