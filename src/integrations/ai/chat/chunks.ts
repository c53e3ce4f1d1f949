/** The chunks of an answer: how the worker emits them, and how they become a message. */
import type { OutputEntry } from '../../../client/live-output/output-watch.ts'
import { PREVIEW } from '../../../core/live-output.ts'
import type { Part, UiMessage } from '../sdk.ts'
import { errorChunk } from '../ui-chunks.ts'

/** Each run of the handler emits the whole answer, between these two marks. */
export const RUN_START = 'run-start'
export const RUN_END = 'run-end'
/** A tool has started before its call has left the stream, for example behind `smoothStream`. Pages do not receive it. */
export const EARLY_START = 'early-start'
/** A call needs a server approval, which is requested only if the answer is stored. Pages do not receive it. */
export const SERVER_REQUEST = 'server-request'

const NOT_REQUESTED = 'The answer was stopped before the approval of this call was requested. The tool has not run.'

export const chunkOf = ({ value }: OutputEntry): Part | undefined => Object(value)[PREVIEW]

/** True for a chunk that leaves no trace in the finished message, and that a replay may omit. */
export const isTransient = ({ type, transient, preliminary }: Part): boolean =>
  transient === true || preliminary === true || type === 'tool-input-delta'

/** Joins the deltas of one text. As in the SDK, the latest metadata applies. */
export function appendChunk(chunks: Part[], chunk: Part): void {
  const last = chunks.at(-1)
  if (chunk.delta === undefined || last?.type !== chunk.type || last.id !== chunk.id) chunks.push(chunk)
  else chunks[chunks.length - 1] = { ...last, ...chunk, delta: last.delta + chunk.delta }
}

/** Returns the chunks of each run of the handler. */
export function runsOf(entries: readonly OutputEntry[]): readonly (readonly Part[])[] {
  const runs: Part[][] = []
  for (const chunk of entries.flatMap((entry) => chunkOf(entry) ?? [])) {
    if (chunk.type === RUN_START) runs.push([])
    else appendChunk(runs.at(-1) ?? [], chunk)
  }
  return runs.map(withOneId)
}

/** The latest run may have ended before it had replayed the finished calls. The history must have their results. */
export function furthestRun(runs: readonly (readonly Part[])[]): readonly Part[] {
  const countFinished = (chunks: readonly Part[]): number =>
    chunks.filter(
      ({ type, preliminary }) => /^tool-output-|^tool-input-available$|^finish-step$/.test(type) && !preliminary,
    ).length
  return runs
    .map(withStartedCalls)
    .reduce((furthest, run) => (countFinished(run) < countFinished(furthest) ? furthest : run), [])
}

/** Adds the facts about an unfinished answer that its parts alone would not show. */
export function withEnding(run: readonly Part[]): readonly Part[] {
  const notRequested = run
    .filter(({ type }) => type === SERVER_REQUEST)
    .map(({ toolCallId = '' }) => errorChunk(toolCallId, NOT_REQUESTED))
  // A durable model releases its tool calls only once the response is complete.
  const boundary = run.findLast(
    ({ type, providerExecuted }) =>
      /^(?:start|finish)-step$/.test(type) || (type === 'tool-input-available' && !providerExecuted),
  )
  // A response can end between two parts. `closeAnswer` recognizes it by this empty text, and removes the text.
  const cutOff = boundary?.type === 'start-step' ? [{ type: 'text-start', id: 'cut off' }] : []
  return [...run, ...notRequested, ...cutOff]
}

/** Adds the started calls that never left the stream. They have no input, which a transform may have been hiding. */
function withStartedCalls(run: readonly Part[]): readonly Part[] {
  const missing = run.filter(
    ({ type, toolCallId }, index) =>
      type === EARLY_START &&
      !run.slice(index).some((later) => later.type === 'tool-input-available' && later.toolCallId === toolCallId),
  )
  return [...run, ...missing.map(({ transient: _, ...call }) => ({ ...call, type: 'tool-input-available', input: {} }))]
}

/** The SDK starts a second message if the id changes. */
function withOneId(chunks: readonly Part[]): readonly Part[] {
  const messageId = chunks.findLast(({ type }) => type === 'start')?.messageId
  return chunks.map((chunk) => (chunk.type === 'start' ? { ...chunk, messageId } : chunk))
}

/** Uses the application's own SDK, so that the stored message equals the message on the page. */
export async function toMessage(
  chunks: readonly Part[],
  continued: UiMessage | undefined,
): Promise<UiMessage | undefined> {
  const { readUIMessageStream } = await import('ai')
  const lasting = chunks.filter((chunk) => !isTransient(chunk) && chunk.type !== 'error')
  const stream = ReadableStream.from(structuredClone(withOneId(lasting)))
  const options = { stream, message: structuredClone(continued), terminateOnError: true }
  let message: unknown = continued
  for await (message of readUIMessageStream(options as never));
  return message === undefined ? undefined : JSON.parse(JSON.stringify(message))
}
