/** `chatResponse`, which serves the live output of an agent's job to `useChat`. */
import type { Holdfast } from '../client/client.ts'
import type { OutputEntry, OutputWatch } from '../client/live-output/output-watch.ts'
import { invalidArgument, isHoldfastError } from '../core/errors.ts'
import { COMMENT, EVENT_STREAM_HEADERS, KEEP_ALIVE_MS, NO_STORE } from '../core/http.ts'
import type { JobId } from '../core/job.ts'
import { refuseUnknown, show } from '../core/options/config.ts'
import { type ApprovalAnswer, answerApproval } from './approval.ts'
import { ChatTranscript } from './chat-transcript.ts'
import type { Part, UiMessage } from './sdk.ts'

const OPTIONS = new Set(['messages'])
const HEADERS = { ...EVENT_STREAM_HEADERS, 'x-vercel-ai-ui-message-stream': 'v1' }
/** Pages compare an error with this text. The job's own error could reveal secrets. */
const FAILED = 'The answer failed.'
const INTERRUPTED = { type: 'error', errorText: 'The stream was interrupted. Call resumeStream() to continue.' }

/** Options of `chatResponse()`. */
export interface ChatResponseOptions {
  /** The messages of a POST whose body you have already read. Only the last one is used. Default: read from the body. */
  readonly messages?: readonly unknown[]
}

/**
 * Answers a request of `useChat` with the assistant message of a job. The id of that message is the id of the job.
 * POST delivers the approvals in the last message and streams what follows. GET streams the whole message, or responds
 * with 204 if there is no such job. DELETE cancels the job, which a closed connection never does. Check that the user
 * may access the job before you call this function.
 */
export async function chatResponse(
  hf: Holdfast,
  jobId: JobId | null | undefined,
  request: Request,
  options: ChatResponseOptions = {},
): Promise<Response> {
  requireArguments(jobId, request, options)
  const { method } = request
  if (!['GET', 'POST', 'DELETE'].includes(method))
    return new Response(null, { status: 405, headers: { allow: 'GET, POST, DELETE' } })
  try {
    const last = method === 'POST' ? await readLastMessage(request, options) : null
    if (method !== 'DELETE')
      return await streamMessage(hf, jobId ?? '', request, last?.role === 'assistant' ? last : null)
    if (jobId) await hf.cancel(jobId)
    return respond(204, null)
  } catch (error) {
    if (!isHoldfastError(error)) throw error
    if (error.code === 'INVALID_ARGUMENT') return respond(400, error.message)
    if (error.code !== 'JOB_NOT_FOUND') throw error
    return method === 'POST' ? respond(404, 'The job does not exist.') : respond(204, null)
  }
}

const respond = (status: number, text: string | null): Response => new Response(text, { status, headers: NO_STORE })

function requireArguments(jobId: unknown, request: Request, options: ChatResponseOptions): void {
  refuseUnknown(options, OPTIONS, 'options')
  if (typeof (jobId ?? '') !== 'string') throw invalidArgument('jobId', `expected the id of a job; got ${show(jobId)}`)
  if (typeof request?.headers?.get !== 'function')
    throw invalidArgument(
      'request',
      `expected a web Request; got ${show(request)}. Use toNodeHandler from holdfast/node`,
    )
  if (request.method === 'POST' && request.bodyUsed && !('messages' in options))
    throw invalidArgument('request', 'its body has already been read. Pass { messages } as the fourth argument')
}

async function readLastMessage(request: Request, options: ChatResponseOptions): Promise<UiMessage> {
  const { messages, message } = Object('messages' in options ? options : await request.json().catch(() => null))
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
): Promise<Response> {
  const { entries, isFinished } = await readStored(hf, id)
  const chunks = entries.map(({ value }): Part => Object(value))
  const pageParts = continued === null ? [] : partsFromJob(continued, id, chunks)
  const transcript = new ChatTranscript(pageParts)
  for (const entry of entries) transcript.add(entry)
  for (const answer of newAnswers(pageParts, chunks)) await answerApproval(hf, id, answer)
  const after = entries.at(-1)?.cursor
  const watch = hf.watch(id, { after, withdrawals: true, signal: request.signal })
  const batches = follow({ messageId: continued?.id ?? id, transcript, watch, isFinished, request })
  return new Response(toEventStream(batches, watch), { headers: HEADERS })
}

/** Reads all stored output before anything is sent, so that a new viewer never receives withdrawn text. */
async function readStored(hf: Holdfast, id: JobId): Promise<{ entries: readonly OutputEntry[]; isFinished: boolean }> {
  const entries: OutputEntry[] = []
  for (;;) {
    const page = await hf.liveOutput(id, { after: entries.at(-1)?.cursor, withdrawals: true, limit: 10_000 })
    entries.push(...page.entries)
    if (!page.more) return { entries, isFinished: page.isFinished }
  }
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
  const open = new Set<unknown>()
  for (const { type, approvalId } of chunks) {
    if (type === 'tool-approval-request') open.add(approvalId)
    if (type === 'tool-approval-response') open.delete(approvalId)
  }
  return pageParts
    .map(({ approval }) => Object(approval))
    .filter(({ id, approved }) => approved !== undefined && open.delete(id))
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

const toEvent = (chunk: Part): string =>
  `data: ${JSON.stringify(chunk, (_, value) => (typeof value === 'bigint' ? String(value) : value))}\n\n`

/** Reads the job's output only when the connection asks for more. */
function toEventStream(batches: AsyncGenerator<readonly Part[]>, watch: OutputWatch): ReadableStream<Uint8Array> {
  let isCancelled = false
  const pull = async (controller: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
    const timer = setInterval(() => controller.enqueue(Buffer.from(COMMENT)), KEEP_ALIVE_MS).unref()
    const { done, value } = await batches.next().finally(() => clearInterval(timer))
    if (isCancelled) return
    controller.enqueue(Buffer.from(done ? 'data: [DONE]\n\n' : value.map(toEvent).join('')))
    if (done) controller.close()
  }
  const cancel = async (): Promise<void> => {
    isCancelled = true
    await watch.return()
  }
  return new ReadableStream({ pull, cancel }, { highWaterMark: 0 })
}
