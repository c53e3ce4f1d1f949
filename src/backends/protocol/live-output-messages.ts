/**
 * Protocol messages for live output: the values that a handler passes to `ctx.emit`. The lease holder writes them in
 * chunks, as part of its job updates and acks, so the fencing token protects them. A store retains a job's chunks for as
 * long as it retains the job's record, and deletes them with the record.
 */
import type { JobId, JobState, Payload } from '../../core/job.ts'

/**
 * Consecutive values of one job. Values are numbered from 1, and the numbers continue across attempts. A chunk may arrive
 * twice, so a store ignores a chunk whose `end` is not greater than that of the job's last stored chunk.
 */
export interface OutputChunk {
  /** The number of the chunk's last value. A chunk without values also uses one number. */
  readonly end: number
  /** Opaque to stores, which must return it with the same type: text or bytes. */
  readonly data: Payload
}

/** The maximum number of chunks in one page. */
export const OUTPUT_PAGE_CHUNKS = 500
/** A page ends with the chunk that brings its size to this many bytes. The limit is approximate. */
export const OUTPUT_PAGE_BYTES = 1024 * 1024

export interface OutputQuery {
  readonly id: JobId
  /** Returns only chunks whose `end` is greater than this. */
  readonly after: number
}

export interface OutputPage {
  /** The job's state, read no later than the chunks. If it is terminal, `last` is final. */
  readonly state: JobState
  /** The `end` of the job's last stored chunk, or 0 if it has none. More pages follow if `chunks` ends before it. */
  readonly last: number
  /** In ascending order. */
  readonly chunks: readonly OutputChunk[]
}

/**
 * Pass this name to `Backend.onJobsFinished` to be notified when any process stores live output of the job. The
 * notification is only a hint, and a listener may also be called for other jobs.
 */
export const outputHint = (id: JobId): string => `@${id}`
/** True for a hint about live output or signals. These hints are sent even if no process listens. */
export const isJobHint = (name: string): boolean => name.startsWith('@')

export interface LiveOutputProtocol {
  /** A page is null if the job does not exist. */
  'job.liveOutput': {
    request: { readonly queries: readonly OutputQuery[] }
    reply: { readonly pages: readonly (OutputPage | null)[] }
  }
}
