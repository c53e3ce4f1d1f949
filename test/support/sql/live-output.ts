/** Checks the page size of live output, and that each way of deleting a job deletes its output and no other job's. */
import { expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { LeaseRef, OutputChunk, Request } from '#dist/src/backends/protocol/index.js'
import { OUTPUT_PAGE_BYTES } from '#dist/src/backends/protocol/index.js'
import { claimOne, complete, put, retryIn, sendAck } from '../protocol.ts'

export interface OutputStore {
  backend(): Backend
  /** Only PostgreSQL has the table `job_emitter`. */
  readonly hasEmitters: boolean
  /** Returns the number of rows in `job_chunk` or `job_emitter`. */
  count(table: 'job_chunk' | 'job_emitter'): Promise<number>
}

export async function emit(backend: Backend, { id, token }: LeaseRef, emitted: readonly OutputChunk[]): Promise<void> {
  await backend.call('job.update', { updates: [{ id, token, progress: null, lines: [], maxLogLines: 0, emitted }] })
}

/** Returns a running job that has stored `count` chunks. */
export async function emittingJob(backend: Backend, count: number, queue = 'default'): Promise<LeaseRef> {
  await put(backend, { queue })
  const job = await claimOne(backend, { queues: [queue] })
  await emit(
    backend,
    job,
    Array.from({ length: count }, (_, index) => ({ end: index + 1, data: '[1]' })),
  )
  return job
}

export const readOutput = async (backend: Backend, id: string, after = 0) =>
  (await backend.call('job.liveOutput', { queries: [{ id, after }] })).pages[0]

export const maintain = (backend: Backend, options: Partial<Request<'store.maintain'>> = {}) =>
  backend.call('store.maintain', { limit: 1_000, deadRetentionMs: null, ...options })

const purge = (backend: Backend, state: 'completed' | 'retry_wait') =>
  backend.call('queue.purge', { queue: 'default', states: [state], olderThanMs: 0, limit: 10, cursor: null })

const DELETIONS: Readonly<Record<string, (backend: Backend, job: LeaseRef) => Promise<unknown>>> = {
  'completed without retention': (backend, job) => sendAck(backend, { ...complete(job), retentionMs: 0 }),
  'cancelled without retention': (backend, { id }) =>
    backend.call('job.cancel', { ids: [id], force: true, retentionMs: 0 }),
  'pruned by count': async (backend, job) => {
    await sendAck(backend, complete(job))
    await put(backend)
    await sendAck(backend, complete(await claimOne(backend)))
    await maintain(backend, { retentionCounts: { all: { completed: 1, cancelled: 1, dlq: 1 }, queues: {} } })
  },
  'removed after it finished': async (backend, job) => {
    await sendAck(backend, complete(job))
    await backend.call('job.remove', { ids: [job.id] })
  },
  'removed between attempts': async (backend, job) => {
    await sendAck(backend, retryIn(job, 3_600_000))
    await backend.call('job.remove', { ids: [job.id] })
  },
  'purged after it finished': async (backend, job) => {
    await sendAck(backend, complete(job))
    await purge(backend, 'completed')
  },
  'purged between attempts': async (backend, job) => {
    await sendAck(backend, retryIn(job, 3_600_000))
    await purge(backend, 'retry_wait')
  },
}

/** `store` must be empty at the start of each test. `advance` moves its clock forward. */
export function liveOutputTests(store: OutputStore, advance: (ms: number) => void): void {
  it('ends a page with the chunk that reaches the size limit', async () => {
    const backend = store.backend()
    const job = await emittingJob(backend, 1)
    const data = 'x'.repeat(OUTPUT_PAGE_BYTES / 2)
    await emit(
      backend,
      job,
      [2, 3, 4].map((end) => ({ end, data })),
    )
    const page = await readOutput(backend, job.id)
    expect([page?.last, page?.chunks.map(({ end }) => end)]).toEqual([4, [1, 2, 3]])
  })

  const pruneByAge = async (backend: Backend, job: LeaseRef): Promise<void> => {
    await sendAck(backend, { ...complete(job), retentionMs: 1_000 })
    advance(2_000)
    await maintain(backend)
  }
  it.each(Object.entries({ ...DELETIONS, 'pruned by age': pruneByAge }))(
    'leaves no live output after a job is %s',
    async (_way, deleteJob) => {
      const backend = store.backend()
      const other = await emittingJob(backend, 2, 'other')
      const job = await emittingJob(backend, 3)
      expect(await store.count('job_chunk')).toBe(5)
      await deleteJob(backend, job)
      expect([await readOutput(backend, job.id), await store.count('job_chunk')]).toEqual([null, 2])
      await maintain(backend)
      if (store.hasEmitters) expect(await store.count('job_emitter')).toBe(1)
      expect((await readOutput(backend, other.id))?.chunks).toHaveLength(2)
    },
  )
}
