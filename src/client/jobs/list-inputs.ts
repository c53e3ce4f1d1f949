/** Loads the inputs for one page of `hf.list()`, within a bounded amount of memory. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { loadField } from '../../actors/kernel/blobs.ts'
import { readInParts } from '../../actors/kernel/job-reads.ts'
import { decodeForDisplay } from '../../backends/codec.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import { isUnavailable, unreadableError } from '../../backends/value/envelope.ts'
import type { JobId, Payload } from '../../core/job.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import type { ListedJob } from '../../definitions/job-requests.ts'
import { toRecord } from './job-record.ts'

/** A page ends with the input that reaches this total, so that it has at least one job. */
const PAGE_BYTES = 16 * 1024 * 1024
/** A store also does work for the values that it omits, so few jobs are read beyond the end of a page. */
const JOBS_PER_READ = 25

export class PageInputs {
  /** Null stands for a job that was deleted after it was listed. */
  readonly #payloads = new Map<JobId, Payload | null>()
  #bytes = 0

  constructor(private readonly backend: BackendActor) {}

  get isFull(): boolean {
    return this.#bytes >= PAGE_BYTES
  }

  /** Loads inputs in order until the page is full. Returns how many of `jobs`, from the first, are on the page. */
  async load(jobs: readonly StoredJob[]): Promise<number> {
    const ids = jobs.map(({ id }) => id)
    // A store page that is read again can start with new jobs. The inputs after the first difference are dropped.
    let count = 0
    for (const [index, [id, payload]] of [...this.#payloads].entries()) {
      if (index === count && ids[index] === id) count += 1
      else {
        this.#payloads.delete(id)
        this.#bytes -= payload?.length ?? 0
      }
    }
    if (this.isFull) return count
    for await (const [id, payload] of this.#read(ids.slice(count))) {
      this.#payloads.set(id, payload)
      this.#bytes += payload?.length ?? 0
      count += 1
      if (this.isFull) break
    }
    return count
  }

  async *#read(ids: readonly JobId[]): AsyncGenerator<readonly [JobId, Payload | null]> {
    for (const batch of batchesOf(ids, JOBS_PER_READ))
      for await (const part of readInParts(batch, this.backend))
        for (const [index, id] of part.ids.entries()) {
          const payload = (await loadField(this.backend, part.jobs[index] ?? null, 'payload'))?.payload ?? null
          // During an outage of the blob store, each further input would wait for its own timeout.
          if (isUnavailable(payload)) throw unreadableError(payload ?? '')
          yield [id, payload]
        }
  }

  addTo(jobs: readonly StoredJob[]): readonly ListedJob[] {
    return jobs.flatMap((job) => {
      const payload = this.#payloads.get(job.id) ?? null
      return payload === null ? [] : [{ ...toRecord(job), input: decodeForDisplay(payload) }]
    })
  }
}
