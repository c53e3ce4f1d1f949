/** Reads and validates the body of a POST. */

import { invalidArgument } from '../../../core/errors.ts'
import { Refusal } from '../../../core/http/refusal.ts'
import { withBody } from '../../../core/http/request-body.ts'
import type { UiMessage } from '../sdk.ts'
import { isQuestionPart, parseId, parseList } from './messages.ts'
import type { ClaimRequest, PageChanges, TurnRequest } from './protocol.ts'

export async function withTurnRequest(
  request: Request,
  bytesMax: number,
  use: (sent: TurnRequest | ClaimRequest) => Promise<Response>,
): Promise<Response> {
  // Another website cannot send this type with the user's cookies, unless CORS allows it.
  if (!/^application\/json\s*(?:;|$)/i.test(request.headers.get('content-type') ?? ''))
    throw new Refusal(415, 'expected the content type application/json')
  if (request.bodyUsed) throw invalidArgument('request', 'its body has already been read. Read request.clone() instead')
  return await withBody(request, { bytesMax, option: 'payloadBytesMax' }, (body) =>
    use(parseRequest(body.parseJson().value)),
  )
}

function parseRequest(json: unknown): TurnRequest | ClaimRequest {
  if (json === undefined) throw invalidArgument('body', 'expected JSON. Use connectChat from holdfast/chat on the page')
  const { turn, message, after, body, version, changes, hasOwnHistory, claim, page } = Object(json)
  if (claim !== undefined) return { claim: Object(claim), page: parseId(page, 'page') }
  return {
    message: parseMessage(message, 'message'),
    turn: parseId(turn, 'turn'),
    after,
    body: typeof body === 'object' ? { ...body } : {},
    version,
    changes: parseChanges(Object(changes)),
    hasOwnHistory: hasOwnHistory === true,
  }
}

/** An id that is not stored is harmless, and the page may have given any id to a message of its own. */
const parseChanges = ({ remove, edited, results = [] }: Readonly<Record<string, unknown>>): PageChanges => ({
  remove: parseList(remove, 'changes.remove', (id) => (typeof id === 'string' ? id : '')),
  edited: parseList(edited, 'changes.edited', (each, field) => parseMessage({ ...Object(each), role: 'user' }, field)),
  results: parseList(results, 'changes.results', Object),
})

function parseMessage(message: unknown, field: string): UiMessage {
  const { id, role, parts, metadata } = Object(message)
  if ((role !== 'user' && role !== 'assistant') || !Array.isArray(parts) || parts.length === 0)
    throw invalidArgument(field, 'expected a user or assistant message with parts, as connectChat sends it')
  if (role === 'user' && !parts.map(Object).every(isQuestionPart))
    throw invalidArgument(
      `${field}.parts`,
      'expected texts, data parts, and files with a mediaType and an absolute url',
    )
  return { id: parseId(id, `${field}.id`), role, parts: parts.map(Object), ...(metadata !== undefined && { metadata }) }
}
