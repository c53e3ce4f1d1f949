/** The client's methods for reading the values that handlers pass to `ctx.emit`. */

import { parseChunk } from '../../actors/attempt/live-output/chunk.ts'
import { PIN_GRACE_MS } from '../../actors/attempt/live-output/output-pin.ts'
import type { TriggerHandler } from '../../actors/features/dependencies/triggers.ts'
import { loadOutputPage } from '../../actors/kernel/blobs.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import { parseFlag, parseInteger, refuseUnknown } from '../../core/options/config.ts'
import { isJobId } from '../jobs/job-id.ts'
import { notFound } from '../results/result-outcome.ts'
import { invalidCursor, parseCursor } from './cursor.ts'
import { eventStreamResponse, type WatchRequest } from './event-stream.ts'
import type { OutputReader } from './output-reader.ts'
import { entryAfter, hasEntries, type OutputEntry, type OutputWatch, Watch, type WatchOptions } from './output-watch.ts'

const PAGE_OPTIONS = new Set(['after', 'limit', 'withdrawals'])
const PAGE_ENTRIES = 1_000
const PAGE_ENTRIES_MAX = 10_000

/** Options of `liveOutput()`. */
export interface LiveOutputOptions extends Pick<WatchOptions, 'after' | 'withdrawals'> {
  /** The maximum number of entries, from 1 to 10,000. Default 1,000. */
  readonly limit?: number | undefined
}

/** One page of a job's live output. */
export interface LiveOutputPage<Value = unknown> {
  /** The entries, in order. A page can have fewer than `limit` entries even if `more` is true. */
  readonly entries: readonly OutputEntry<Value>[]
  /** True if more output is stored. To read it, pass the cursor of the last entry as `after`. */
  readonly more: boolean
  /** True if the job has finished, so that no further output will be stored. */
  readonly isFinished: boolean
}

export interface LiveOutputClient {
  /**
   * Iterates over the values that a job passes to `ctx.emit`, from any process. The loop receives every value once and
   * in order, waits through store outages, and ends when the job has finished. All viewers of a job that use the same
   * client share their reads.
   *
   * Fails with JOB_NOT_FOUND if the job does not exist or was deleted with unread values, with INVALID_ARGUMENT if
   * `after` is not one of its cursors, and with CLOSED if the client is closed.
   */
  watch<Value = unknown>(id: JobId, options?: WatchOptions): OutputWatch<Value>
  /** Returns one page of a job's stored live output, without waiting for more. Rejects with JOB_NOT_FOUND. */
  liveOutput<Value = unknown>(id: JobId, options?: LiveOutputOptions): Promise<LiveOutputPage<Value>>
  /**
   * Returns a `Response` that streams a job's live output as Server-Sent Events, and resumes from the request's
   * `Last-Event-ID` header. The status is 404 if the job does not exist, 400 if the header is invalid, and 204 if the
   * viewer has already received the final event. During a store outage, the stream starts without these checks. A
   * closed client returns an empty stream, so that the viewer reconnects. Check that the user may see the job before
   * you call this method. With `withdrawals`, the stream also has `step` and `withdraw` events.
   *
   * - `attempt`: `{"attempt":2}`. Precedes the first value of each attempt.
   * - `message`: The value as JSON. The event's id is the cursor.
   * - `step`: `{"step":"draft"}`, or `null` outside steps. Applies to the following values.
   * - `withdraw`: `{"withdrawn":["draft"]}`.
   * - `end`: `{"state":"completed"}`.
   *
   * Dates are sent as ISO strings, and `undefined` as `null`. Other types that JSON lacks are tagged, as in
   * `{"$bigint":"7"}`, `{"$bytes":"AQ=="}` or `{"$set":[1,2]}`. An idle stream sends a comment every 15 s.
   */
  watchResponse(id: JobId, request: WatchRequest, options?: Pick<WatchOptions, 'withdrawals'>): Promise<Response>
}

export function liveOutputCalls(reader: OutputReader): LiveOutputClient {
  return {
    watch<Value>(id: JobId, options: WatchOptions = {}) {
      if (!isJobId(id)) throw notFound(id, reader.options.namespace)
      return new Watch(reader, { id, mayAppear: false, wasSeen: false }, options) as OutputWatch<Value>
    },
    liveOutput: <Value>(id: JobId, options: LiveOutputOptions = {}) =>
      readPage(reader, id, options) as Promise<LiveOutputPage<Value>>,
    watchResponse: (id, request, options = {}) => eventStreamResponse(reader, id, request, options),
  }
}

async function readPage(reader: OutputReader, id: JobId, options: LiveOutputOptions): Promise<LiveOutputPage> {
  const { backend, namespace } = reader.options
  refuseUnknown(options, PAGE_OPTIONS, 'options')
  const limit = parseInteger(options.limit ?? PAGE_ENTRIES, 'limit', 1, PAGE_ENTRIES_MAX)
  const withdrawals = parseFlag(options.withdrawals, 'withdrawals')
  let position = parseCursor(options.after)
  const [page] = isJobId(id) ? (await backend.ask('job.liveOutput', { queries: [{ id, after: position }] })).pages : []
  if (!page) throw notFound(id, namespace)
  if (position > page.last) throw invalidCursor(options.after)
  const entries: OutputEntry[] = []
  for (const stored of (await loadOutputPage(backend, page)).chunks) {
    const chunk = parseChunk(stored)
    if (!hasEntries(chunk, withdrawals)) position = chunk.end
    while (position < chunk.end && entries.length < limit) entries.push(entryAfter(position++, chunk))
    if (position < chunk.end) break
  }
  return { entries, more: position < page.last, isFinished: isTerminal(page.state) }
}

/** Keeps a job that `output-pin.ts` has pinned for a grace period, so that viewers can read the end of its output. */
export const outputTrigger: TriggerHandler = {
  fire: async () => [],
  retain: async (triggers) => triggers.filter(({ finishedAgoMs }) => finishedAgoMs < PIN_GRACE_MS),
}
