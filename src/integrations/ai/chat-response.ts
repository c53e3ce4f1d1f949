/** `chatResponse`, which serves the live output of an agent's job to `useChat`. */
import { constants } from 'node:buffer'
import type { Holdfast } from '../../client/client.ts'
import type { OutputWatch } from '../../client/live-output/output-watch.ts'
import { invalidArgument, isHoldfastError } from '../../core/errors.ts'
import { REQUEST_BYTES_MAX } from '../../core/heap.ts'
import { EVENT_STREAM_HEADERS } from '../../core/http/conventions.ts'
import { Refusal } from '../../core/http/refusal.ts'
import { withBody } from '../../core/http/request-body.ts'
import type { JobId } from '../../core/job.ts'
import { parseFlag, refuseUnknown, show } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { parseFunction } from '../../definitions/entity.ts'
import { type ApprovalAnswer, answerApproval, isServerApproval } from './approval.ts'
import { ChatTranscript } from './chat-transcript.ts'
import { FAILED, readStored, refuseMethod, requireRequest, respond, toEventStream } from './event-stream.ts'
import type { Part, UiMessage } from './sdk.ts'

const OPTIONS = new Set(['messages', 'sendReasoning', 'sendSources', 'onError'])
const HEADERS = { ...EVENT_STREAM_HEADERS, 'x-vercel-ai-ui-message-stream': 'v1' }
/** `useChat` sends the whole chat with its attachments. Nothing of it is stored, so only memory limits its size. */
const BODY_LIMIT = { bytesMax: Math.min(REQUEST_BYTES_MAX, constants.MAX_STRING_LENGTH) }
const INTERRUPTED = { type: 'error', errorText: 'The stream was interrupted. Call resumeStream() to continue.' }

/** Options of `chatResponse()`. */
export interface ChatResponseOptions {
  /** The messages of a POST whose body you have already read. Only the last one is used. Default: read from the body. */
  readonly messages?: readonly unknown[] | Unset
  /** Set to true to send the model's reasoning to the page. Default false. */
  readonly sendReasoning?: boolean | Unset
  /** Set to false to keep the model's sources from the page. Default true. */
  readonly sendSources?: boolean | Unset
  /** Returns the text that the page receives for a tool's error. Default: the error's message, as in the SDK. */
  readonly onError?: ((error: Error) => string) | Unset
}

/**
 * Answers a request of `useChat` with the assistant message of a job. The id of that message is the id of the job. POST
 * delivers the approvals in the last message and streams what follows. GET streams the whole message, or responds with
 * 204 if there is no such job. DELETE cancels the job, which a closed connection never does. Check that the user may
 * access the job before you call this function. The page sees the request for a server approval, but cannot answer it.
 */
export async function chatResponse(
  hf: Holdfast,
  jobId: JobId | null | undefined,
  request: Request,
  options: ChatResponseOptions = {},
): Promise<Response> {
  requireArguments(jobId, request, options)
  const { method } = request
  const refusal = refuseMethod(request)
  if (refusal !== null) return refusal
  const stream = (last: UiMessage | null): Promise<Response> =>
    streamMessage(hf, jobId ?? '', request, last?.role === 'assistant' ? last : null, options)
  try {
    if (method === 'GET') return await stream(null)
    if (method === 'POST' && options.messages !== undefined) return await stream(lastMessageOf(options))
    if (method === 'POST')
      return await withBody(request, BODY_LIMIT, (body) =>
        stream(lastMessageOf(body.parseJson({ isStored: false }).value)),
      )
    if (jobId) await hf.cancel(jobId)
    return respond(204, null)
  } catch (error) {
    if (error instanceof Refusal) return respond(error.status, error.message)
    if (!isHoldfastError(error)) throw error
    if (error.code === 'INVALID_ARGUMENT') return respond(400, error.message)
    if (error.code !== 'JOB_NOT_FOUND') throw error
    return method === 'POST' ? respond(404, 'The job does not exist.') : respond(204, null)
  }
}

function requireArguments(jobId: unknown, request: Request, options: ChatResponseOptions): void {
  refuseUnknown(options, OPTIONS, 'options')
  if (typeof (jobId ?? '') !== 'string') throw invalidArgument('jobId', `expected the id of a job; got ${show(jobId)}`)
  for (const flag of ['sendReasoning', 'sendSources'] as const) parseFlag(options[flag], flag)
  if (options.onError !== undefined) parseFunction(options.onError, 'onError', "() => 'The tool failed.'")
  requireRequest(request)
  if (request.method === 'POST' && request.bodyUsed && options.messages === undefined)
    throw invalidArgument('request', 'its body has already been read. Pass { messages } as the fourth argument')
}

function lastMessageOf(body: unknown): UiMessage {
  const { messages, message } = Object(body)
  const { id, role, parts } = Object(Array.isArray(messages) ? messages.at(-1) : message)
  if (Array.isArray(parts) && (role !== 'assistant' || typeof id === 'string'))
    return { id, role, parts: parts.map(Object) }
  throw invalidArgument('messages', 'expected an array of UI messages, each with an id, a role and parts')
}

/** `continued` is the message that the page appends to. It comes from an earlier job if the page has run a tool. */
async function streamMessage(
  hf: Holdfast,
  id: JobId,
  request: Request,
  continued: UiMessage | null,
  options: ChatResponseOptions,
): Promise<Response> {
  const { entries, isFinished } = await readStored(hf, id)
  const chunks = entries.map(({ value }): Part => Object(value))
  const pageParts = continued === null ? [] : partsFromJob(continued, id, chunks)
  const transcript = new ChatTranscript(pageParts, (chunk) => redact(chunk, options))
  for (const entry of entries) transcript.add(entry)
  for (const answer of newAnswers(pageParts, chunks)) await answerApproval(hf, id, answer)
  const after = entries.at(-1)?.cursor
  const watch = hf.watch(id, { after, withdrawals: true, signal: request.signal })
  const batches = follow({ messageId: continued?.id ?? id, transcript, watch, isFinished, request })
  return new Response(toEventStream(batches, watch), { headers: HEADERS })
}

/** Like the SDK, keeps the error of a provider's own tool, which the provider needs in the next prompt. */
function redact(chunk: Part, { sendReasoning, sendSources, onError }: ChatResponseOptions): Part | null {
  const { type, providerExecuted, errorText } = chunk
  if (sendReasoning !== true && type.startsWith('reasoning-')) return null
  if (sendSources === false && type.startsWith('source-')) return null
  if (onError === undefined || errorText === undefined || providerExecuted) return chunk
  return { ...chunk, errorText: onError(new Error(String(errorText))) }
}

/** In a message that an earlier job has started, this job's parts begin with the model call of its first tool call. */
function partsFromJob({ id, parts }: UiMessage, jobId: JobId, chunks: readonly Part[]): readonly Part[] {
  if (id === jobId) return parts
  const ids = new Set(chunks.flatMap(({ toolCallId }) => toolCallId ?? []))
  const first = parts.findIndex(({ toolCallId = '' }) => ids.has(toolCallId))
  if (first < 0 || !parts.some(({ state }) => state === 'approval-responded')) return []
  // The page has no model call for a hidden tool call.
  if (chunks.find(({ toolCallId }) => toolCallId !== undefined)?.hiddenCall) return parts.slice(first)
  return parts.slice(parts.findLastIndex(({ type }, index) => index < first && type === 'step-start'))
}

/** Ignores answers that the job has not asked for, so that a page cannot approve a call in advance. */
function newAnswers(pageParts: readonly Part[], chunks: readonly Part[]): readonly ApprovalAnswer[] {
  const open = new Map<unknown, 'provider' | 'job'>()
  for (const { type, approvalId, alongside } of chunks) {
    if (type === 'tool-approval-request') open.set(approvalId, alongside === undefined ? 'provider' : 'job')
    if (type === 'tool-approval-response') open.delete(approvalId)
  }
  const answers = pageParts
    .map(({ approval }) => Object(approval))
    .filter(({ id, approved }) => approved !== undefined && open.has(id))
  // Without an error, the page would resend the answer forever.
  if (answers.length > 0 && answers.every(({ id }) => open.get(id) === 'provider'))
    throw invalidArgument('messages', 'a job cannot receive an approval that its provider has asked for. Use chatRoute')
  const own = answers.filter(({ id }) => !isServerApproval(id))
  if (answers.length > 0 && own.length === 0)
    throw invalidArgument('messages', 'only the server can answer this approval. Use answerApproval or the dashboard')
  return own.filter(({ id }) => open.delete(id))
}

interface Viewer {
  readonly messageId: string
  readonly transcript: ChatTranscript
  readonly watch: OutputWatch
  readonly isFinished: boolean
  /** The whole request is kept, because its signal stops following the connection once it is garbage-collected. */
  readonly request: Request
}

async function* follow({ messageId, transcript, watch, isFinished, request }: Viewer): AsyncGenerator<readonly Part[]> {
  try {
    yield [{ type: 'start', messageId }, ...transcript.take()]
    while (!transcript.isStale && (isFinished || !transcript.needsAnswer)) {
      const next = await watch.next()
      if (next.done) break
      transcript.add(next.value)
      const chunks = transcript.take()
      if (chunks.length > 0) yield chunks
    }
    yield lastChunks(transcript, watch.state)
  } catch (error) {
    if (!request.signal.aborted && !isHoldfastError(error)) throw error
    // A stream that only ended would look like a complete answer.
    yield [INTERRUPTED]
  } finally {
    await watch.return()
  }
}

function lastChunks(
  { isStale, toolCalls, finishReason }: ChatTranscript,
  state: OutputWatch['state'],
): readonly Part[] {
  if (isStale) return [INTERRUPTED]
  if (state === null || state === 'completed') return [{ type: 'finish', finishReason }]
  if (state === 'cancelled') return [...toolCalls.failUnfinished('The answer was stopped.'), { type: 'abort' }]
  return [...toolCalls.failUnfinished(FAILED), { type: 'error', errorText: FAILED }]
}
