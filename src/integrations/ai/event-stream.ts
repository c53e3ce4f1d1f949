/** The HTTP parts that `chatRoute` and `chatResponse` share. */
import type { Holdfast } from '../../client/client.ts'
import type { OutputEntry } from '../../client/live-output/output-watch.ts'
import { invalidArgument } from '../../core/errors.ts'
import { COMMENT, KEEP_ALIVE_MS, NO_STORE } from '../../core/http/conventions.ts'
import type { JobId } from '../../core/job.ts'
import { show } from '../../core/options/config.ts'
import type { Part } from './sdk.ts'

/** Pages compare an error with this text. The job's own error could reveal secrets. */
export const FAILED = 'The answer failed.'

export const respond = (status: number, text: string | null): Response =>
  new Response(text, { status, headers: NO_STORE })

export function requireRequest(request: Request): void {
  if (typeof request?.headers?.get !== 'function')
    throw invalidArgument(
      'request',
      `expected a web Request; got ${show(request)}. Use toNodeHandler from holdfast/node`,
    )
}

export const refuseMethod = ({ method }: Request): Response | null =>
  ['GET', 'POST', 'DELETE'].includes(method)
    ? null
    : new Response(null, { status: 405, headers: { allow: 'GET, POST, DELETE' } })

/** Reads all stored output before anything is sent, so that a new viewer never receives withdrawn text. */
export async function readStored(
  hf: Holdfast,
  id: JobId,
): Promise<{ entries: readonly OutputEntry[]; isFinished: boolean }> {
  const entries: OutputEntry[] = []
  for (;;) {
    const page = await hf.liveOutput(id, { after: entries.at(-1)?.cursor, withdrawals: true, limit: 10_000 })
    entries.push(...page.entries)
    if (!page.more) return { entries, isFinished: page.isFinished }
  }
}

export const toJson = (chunk: unknown): string =>
  JSON.stringify(chunk, (_, value) => (typeof value === 'bigint' ? String(value) : value))

export const toEvent = (chunk: Part): string => `data: ${toJson(chunk)}\n\n`

/** Reads the job's output only when the connection asks for more. */
export function toEventStream(
  batches: AsyncGenerator<readonly Part[]>,
  watch: { return(): Promise<unknown> },
): ReadableStream<Uint8Array> {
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
