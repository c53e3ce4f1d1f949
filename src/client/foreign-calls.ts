/**
 * Stubs for method names from other job libraries. Each stub throws an error that names the Holdfast equivalent, which
 * is more helpful than "not a function". The stubs are not enumerable and are absent from the types.
 */
import { HoldfastError } from '../core/errors.ts'

const ENQUEUE = 'hf.enqueue(job, input, options)'
const MANY = 'hf.enqueueMany([{ job, input }])'
const WORKER = 'hf.worker({ handlers: [handle(job, handler)] })'
const SCHEDULE = 'hf.schedule(id, job, input, { cron })'

const REPLAY = 'hf.replay(id), which creates a new job with a new id'

const EQUIVALENTS = {
  ...{ add: ENQUEUE, addJob: ENQUEUE, send: ENQUEUE, push: ENQUEUE, insert: ENQUEUE, addBulk: MANY },
  ...{ process: WORKER, work: WORKER, consume: WORKER, every: SCHEDULE, upsertJobScheduler: SCHEDULE },
  ...{ getJob: 'hf.get(id)', getJobs: 'hf.list({ state })', getJobCounts: 'hf.stats()' },
  ...{ drain: 'hf.purge(queue, { state })', clean: 'hf.purge(queue, { state, olderThan })' },
  obliterate: 'hf.purge(queue, { state }), which removes no running job, limit or schedule',
  ...{ retry: REPLAY, retryJobs: REPLAY },
} as const

const stub = (name: string, equivalent: string) => () => {
  throw new HoldfastError('INVALID_ARGUMENT', `hf.${name} does not exist in Holdfast. Use ${equivalent}`)
}

export function withForeignCalls<Client extends object>(client: Client): Client {
  for (const [name, equivalent] of Object.entries(EQUIVALENTS))
    if (!(name in client)) Object.defineProperty(client, name, { value: stub(name, equivalent), enumerable: false })
  return client
}
