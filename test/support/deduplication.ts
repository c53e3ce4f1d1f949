/** Protocol helpers for unique and debounced jobs. */
import { expect } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Ack, ClaimedJob, EnqueueResult } from '#dist/src/backends/protocol/index.js'
import type { Deduplication, JobDefinition } from '#dist/src/core/job.js'
import { cancelled, complete, dead, definition, retryIn, sendAck } from './protocol.ts'

export const MINUTE = 60_000
export const HOUR = 3_600_000

type Debounce = Extract<Deduplication, { kind: 'debounce' }>
type Fields = Partial<JobDefinition>

export const unique = (fields: Fields = {}, key = 'k'): JobDefinition =>
  definition({ deduplication: { kind: 'unique', key }, ...fields })

export const throttled = (forMs: number, fields: Fields = {}): JobDefinition =>
  definition({ deduplication: { kind: 'throttle', key: 'k', forMs }, ...fields })

/** A debounced job whose input is the number `input`. */
export const debounced = (input: number, rule: Partial<Debounce> = {}, fields: Fields = {}): JobDefinition =>
  definition({
    payload: String(input),
    deduplication: { kind: 'debounce', key: 'k', waitMs: 0, maxWaitMs: null, sender: 'sender01', ...rule },
    ...fields,
  })

export async function send(backend: Backend, job: JobDefinition, resend = false): Promise<EnqueueResult> {
  return (await backend.call('job.enqueue', { jobs: [job], resend })).results[0] as EnqueueResult
}

/** Stores a job that must be created, and returns its id. */
export async function create(backend: Backend, job: JobDefinition): Promise<string> {
  expect(await send(backend, job)).toMatchObject({ outcome: 'created', id: job.id })
  return job.id
}

export async function holders(backend: Backend, key = 'k'): Promise<readonly string[]> {
  return (await backend.call('job.keyHolders', { queue: 'default', type: 'task', key })).ids
}

interface Ending {
  readonly backend: Backend
  /** A claimed job. */
  readonly job: ClaimedJob
  /** Advances the store's clock. */
  readonly advance: (ms: number) => Promise<void>
}

const acked =
  (ackOf: (job: ClaimedJob) => Ack) =>
  ({ backend, job }: Ending): Promise<unknown> =>
    sendAck(backend, ackOf(job))

const afterRetry =
  (end: (ending: Ending) => Promise<unknown>) =>
  async (ending: Ending): Promise<unknown> => {
    await sendAck(ending.backend, retryIn(ending.job, 100 * HOUR))
    return end(ending)
  }

const cancel = ({ backend, job }: Ending, force: boolean): Promise<unknown> =>
  backend.call('job.cancel', { ids: [job.id], force, retentionMs: null })

/** Every way in which a claimed job can finish or disappear. The job must have a deadline within ten hours. */
export const ENDINGS: Readonly<Record<string, (ending: Ending) => Promise<unknown>>> = {
  completes: acked(complete),
  'completes with zero retention': acked((job) => ({ ...complete(job), retentionMs: 0 })),
  'is dead-lettered': acked(dead),
  'is dead-lettered with zero retention': acked((job) => ({ ...dead(job), retentionMs: 0 })),
  'is cancelled by its worker': acked(cancelled),
  'is cancelled by force': (ending) => cancel(ending, true),
  'is cancelled instead of retried': async (ending) => {
    await cancel(ending, false)
    return sendAck(ending.backend, retryIn(ending.job, 0))
  },
  'is dead-lettered by the reaper': async ({ backend, job, advance }) => {
    await advance(MINUTE)
    return backend.call('lease.reap', { decisions: [dead(job)], limit: 10 })
  },
  'is cancelled while it waits for a retry': afterRetry((ending) => cancel(ending, false)),
  'is removed': afterRetry(({ backend, job }) => backend.call('job.remove', { ids: [job.id] })),
  'is purged': afterRetry(({ backend }) =>
    backend.call('queue.purge', { queue: 'default', states: ['retry_wait'], olderThanMs: 0, limit: 100, cursor: null }),
  ),
  'misses its deadline': afterRetry(async ({ backend, advance }) => {
    await advance(11 * HOUR)
    return backend.call('store.maintain', { limit: 100, deadRetentionMs: null })
  }),
}
