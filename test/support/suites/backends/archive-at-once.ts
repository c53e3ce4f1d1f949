/**
 * Makes a Redis backend archive every finished job, however small, before a call that reads or deletes it.
 * `HOLDFAST_ARCHIVE=1` or `0` overrides the choice of the store under test.
 */
import type { Backend } from '#dist/src/backends/backend.js'
import type { MessageType } from '#dist/src/backends/protocol/index.js'
import type { RedisBackendOptions } from '#dist/src/backends/redis/backend.js'
import { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { archiveAll, archiveIds } from '../../redis/archive/support.ts'

const BY_ID: readonly MessageType[] = [
  'job.get',
  'job.history',
  'job.logs',
  'job.steps',
  'job.liveOutput',
  'job.states',
  'job.remove',
]
const OF_ALL_JOBS: readonly MessageType[] = ['job.list', 'queue.purge', 'store.maintain', 'value.scan']

interface Selection {
  readonly ids?: readonly string[]
  readonly queries?: readonly { readonly id: string }[]
  readonly cursor?: string | null
  readonly isContinuation?: boolean
}

export async function openRedis(options: RedisBackendOptions, archivesAtOnce: boolean): Promise<Backend> {
  const backend = await RedisBackend.open(options)
  if (!Number(process.env.HOLDFAST_ARCHIVE ?? archivesAtOnce)) return backend
  const call = backend.call.bind(backend)
  backend.call = (type, request) => {
    const { ids, queries = [], cursor, isContinuation } = request as Selection
    const send = () => call(type, request)
    if (BY_ID.includes(type)) return archiveIds(backend, ids ?? queries.map(({ id }) => id)).then(send)
    return OF_ALL_JOBS.includes(type) && !cursor && !isContinuation ? archiveAll(backend).then(send) : send()
  }
  return backend
}
