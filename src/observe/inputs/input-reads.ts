/** Reads the inputs of jobs for a search or a preview, within a bounded amount of memory. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { loadField } from '../../actors/kernel/blobs.ts'
import { readInParts } from '../../actors/kernel/job-reads.ts'
import type { PacedReader } from '../../actors/kernel/paced-reader.ts'
import { decodeValue } from '../../backends/codec.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import { isBlobRef, loadedLength } from '../../backends/value/blob-ref.ts'
import { isUnavailable, isWrapped, unreadableError } from '../../backends/value/envelope.ts'
import type { HookCause, JobId } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { type InputText, toInputText } from './input-text.ts'

/** A store also does work for the values that it omits, so few jobs are read beyond the end of a page. */
const JOBS_PER_READ = 50

export interface InputReadOptions {
  /** A larger input is not decoded, and its blob is not downloaded. */
  readonly bytesMax?: number
  /** Returns the part of the input that the user may see, or undefined to hide all of it. */
  readonly redact?: (input: unknown, type: string, hookOf?: HookCause) => unknown
  /** Is charged for the reads from the store. Downloads and decoding do not load the store. */
  readonly reader?: PacedReader | undefined
}

/** The text is null if the job does not exist. `isNextLoaded` is true if the next entry needs no further read. */
export type InputTexts = AsyncIterable<readonly [id: JobId, text: InputText | null, isNextLoaded?: boolean]>

/** Yields one entry per ID, in order. Throws BLOB_UNAVAILABLE during an outage of the blob store. */
export async function* readInputTexts(
  ids: readonly JobId[],
  backend: BackendActor,
  options: InputReadOptions = {},
): InputTexts {
  for (const batch of batchesOf(ids, JOBS_PER_READ))
    for await (const part of readInParts(batch, options.reader ?? backend))
      for (const [index, id] of part.ids.entries()) {
        const [job, next] = [part.jobs[index], part.jobs[index + 1]]
        const isNextLoaded = next === null || (next !== undefined && !isBlobRef(next.payload))
        yield [id, job ? await loadText(job, backend, options) : null, isNextLoaded]
      }
}

async function loadText(job: StoredJob, backend: BackendActor, options: InputReadOptions): Promise<InputText> {
  const { bytesMax = Number.POSITIVE_INFINITY, redact = (input) => input } = options
  if (loadedLength(job.payload) > bytesMax) return { text: '', reason: 'too_large' }
  const { payload } = await loadField(backend, job, 'payload')
  // Skipping the job would make each further blob wait for its own timeout. The caller can retry from its cursor.
  if (isUnavailable(payload)) throw unreadableError(payload)
  if (isWrapped(payload)) return { text: '', reason: isBlobRef(payload) ? 'blob' : 'encrypted' }
  try {
    const input = decodeValue(payload)
    const shown = redact(input, job.type, originOf(job.metadata)?.hookOf)
    return shown === undefined && input !== undefined ? { text: '', reason: 'hidden' } : toInputText(shown)
  } catch {
    // One corrupt value must not block the search of all older jobs.
    return { text: '', reason: 'undecodable' }
  }
}
