/** `chatRoute`, the web server's side of a chat. */
import { isDeepStrictEqual } from 'node:util'
import { encodeValue } from '../../backends/codec.ts'
import { Refusal } from '../../callbacks/refusal.ts'
import type { Holdfast } from '../../client/client.ts'
import { clientInternals } from '../../client/client-internals.ts'
import { isHoldfastError } from '../../core/errors.ts'
import { EVENT_STREAM_HEADERS } from '../../core/http.ts'
import type { JobId } from '../../core/job.ts'
import { LIMITS, parseShortText, refuseUnknown } from '../../core/options/config.ts'
import { parseFunction } from '../../definitions/entity.ts'
import { refuseMethod, requireRequest, respond, toEvent, toEventStream } from '../event-stream.ts'
import type { Part } from '../sdk.ts'
import { followAnswer } from './answer-feed.ts'
import { type ChatDefinition, requireChat } from './definition.ts'
import { applyAsk, applyStop, type ChatState } from './history.ts'
import type { HistoryEvent } from './protocol.ts'
import { isAnswering, StoredChat } from './stored-chat.ts'
import { readTurnRequest } from './turn-request.ts'

const OPTIONS = new Set(['authorize'])
const STATUSES: Readonly<Record<string, number>> = {
  INVALID_ARGUMENT: 400,
  INVALID_PAYLOAD: 400,
  PAYLOAD_TOO_LARGE: 413,
}
/** The rest of the payload limit is reserved for the answer. */
const HISTORY_SHARE = 0.75

/** `true` or `{ user }` allows a request, and the handler receives `user`. A `Response` is sent. Anything else is a 403. */
export type ChatAccess = boolean | { readonly user: NonNullable<unknown> } | Response | null | undefined

/** Options of `chatRoute()`. */
export interface ChatRouteOptions {
  /** Decides whether a request may use the chat. It runs before the body or the store is read. */
  readonly authorize: (request: Request, chatId: string) => ChatAccess | PromiseLike<ChatAccess>
}

/**
 * Returns the Fetch API handler for `connectChat`. Mount it on one path for GET, POST and DELETE. It loads the history,
 * starts, resumes and stops answers, and delivers approvals. A new question stops the open answer of its chat.
 */
export function chatRoute(
  hf: Holdfast,
  chat: ChatDefinition,
  options: ChatRouteOptions,
): (request: Request) => Promise<Response> {
  const entity = requireChat(chat)
  const authorize = parseFunction(options?.authorize, 'authorize', '(request, chatId) => isOwner(request, chatId)')
  refuseUnknown(options, OPTIONS, 'options')
  const serve = async (request: Request): Promise<Response> => {
    const id = parseShortText(new URL(request.url).searchParams.get('id'), 'id', LIMITS.concurrencyKeyBytes)
    const access = await authorize(request, id)
    if (access instanceof Response) return access
    const { user } = Object(access)
    if (access !== true && !user) return respond(403, 'Access is denied.')
    const stored = new StoredChat(hf, entity, id)
    if (request.method === 'GET') return await resume(stored, request)
    if (request.method === 'POST') return await startTurn(stored, request, user)
    await stored.stop(await stored.read())
    return respond(204, null)
  }
  return async (request) => {
    requireRequest(request)
    return refuseMethod(request) ?? (await serve(request).catch(toResponse))
  }
}

function toResponse(error: unknown): Response {
  if (error instanceof Refusal) return respond(error.status, error.message)
  if (!isHoldfastError(error)) throw error
  const status = STATUSES[error.code]
  if (status !== undefined) return respond(status, error.message)
  if (error.retryable || error.code === 'CLOSED') return respond(503, 'The chat is unavailable.')
  throw error
}

async function resume(chat: StoredChat, request: Request): Promise<Response> {
  const view = await chat.read()
  const { state, job } = view
  let history: HistoryEvent = { type: 'history', messages: state.messages, isAnswering: isAnswering(view) }
  if (job !== undefined && history.isAnswering) return await streamAnswer(chat, job.id, request, [history])
  if (state.open !== null) {
    // The turn stays open, so a replay of the dead letter can still answer it.
    const { stop, errorText } = await chat.readUnfinished(view)
    history = {
      ...history,
      messages: applyStop(state, stop).messages,
      ...(job?.state !== 'cancelled' && { errorText }),
    }
  }
  return new Response(toEvent(history), { headers: EVENT_STREAM_HEADERS })
}

async function startTurn(chat: StoredChat, request: Request, user: unknown): Promise<Response> {
  const { payloadBytesMax, clock } = clientInternals(chat.hf).engine
  const { turn, message, after, body } = await readTurnRequest(request, payloadBytesMax)
  const ask = { turn, message, at: clock.now() }
  const answer = { turn, body, user }
  encodeValue(answer, 'user', payloadBytesMax)
  const view = await chat.read()
  if (view.state.turns.includes(turn)) {
    // The first request may have failed between its two sends.
    if (view.state.open?.turn === turn && view.job === undefined) await chat.send('answer', answer)
    return respond(204, null)
  }
  const isQuestion = message.role === 'user'
  // Another tab has answered the same approval.
  if (!isQuestion && isAnswering(view)) return respond(204, null)
  requireRoom(applyAsk(view.state, ask), Math.floor(HISTORY_SHARE * payloadBytesMax))
  const state = applyAsk(await chat.stop(view), ask)
  if (state.open === null) return respond(204, null)
  await chat.send('ask', ask)
  const jobId = await chat.send('answer', answer)
  const previous = state.messages.at(-2)
  const isPageCurrent =
    previous?.id === after &&
    isDeepStrictEqual(
      previous,
      view.state.messages.find(({ id }) => id === after),
    )
  const mayBeDenied = !isQuestion && state.deadlines.some(([, at]) => at < ask.at)
  return isPageCurrent && !mayBeDenied ? await streamAnswer(chat, jobId, request, []) : respond(204, null)
}

function requireRoom(state: ChatState, bytesMax: number): void {
  try {
    encodeValue(state, 'message', bytesMax)
  } catch (error) {
    if (Object(error).code !== 'PAYLOAD_TOO_LARGE') throw error
    throw new Refusal(413, `The chat would exceed ${bytesMax} bytes. Send smaller files, or start a new chat.`)
  }
}

async function streamAnswer(
  chat: StoredChat,
  id: JobId,
  request: Request,
  opening: readonly Part[],
): Promise<Response> {
  const { runs, cursor } = await chat.readAnswer(id)
  const watch = chat.hf.watch(id, { after: cursor, signal: request.signal })
  const batches = followAnswer({ opening, stored: runs.at(-1) ?? [], watch, request })
  return new Response(toEventStream(batches, watch), { headers: EVENT_STREAM_HEADERS })
}
