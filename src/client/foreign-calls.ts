/**
 * Stubs for method names from other job libraries. Each stub throws an error that names the Holdfast equivalent, which
 * is more helpful than "not a function". The stubs are not enumerable and are absent from the types.
 */
import { HoldfastError } from '../core/errors.ts'

const ENQUEUE = 'hf.enqueue(job, input, options)'
const MANY = 'hf.enqueueMany([{ job, input }])'
const WORKER = 'hf.worker({ handlers: [handle(job, handler)] })'
const BY_CLOCK = 'hf.schedule(id, job, input, { cron })'

const REPLAY = 'hf.replay(id), which creates a new job with a new id'

const MEANT = {
  ...{ add: ENQUEUE, addJob: ENQUEUE, send: ENQUEUE, push: ENQUEUE, insert: ENQUEUE, addBulk: MANY },
  ...{ process: WORKER, work: WORKER, consume: WORKER, every: BY_CLOCK, upsertJobScheduler: BY_CLOCK },
  ...{ getJob: 'hf.get(id)', getJobs: 'hf.list({ state })', getJobCounts: 'hf.stats()' },
  ...{ drain: 'hf.purge(queue, { state })', clean: 'hf.purge(queue, { state, olderThan })' },
  obliterate: 'hf.purge(queue, { state }), which removes no running job, limit or schedule',
  ...{ retry: REPLAY, retryJobs: REPLAY },
} as const

const refusing = (name: string, meant: string) => () => {
  throw new HoldfastError('INVALID_ARGUMENT', `hf.${name} does not exist in Holdfast. Use ${meant}`)
}

export function withForeignCalls<Client extends object>(client: Client): Client {
  for (const [name, meant] of Object.entries(MEANT))
    if (!(name in client)) Object.defineProperty(client, name, { value: refusing(name, meant), enumerable: false })
  return client
}
