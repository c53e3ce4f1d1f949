/** Predicts the state of a chat after the jobs that still wait for a worker. */
import { loadField } from '../../../actors/kernel/blobs.ts'
import type { Holdfast } from '../../../client/client.ts'
import { clientInternals } from '../../../client/client-internals.ts'
import { readSequence } from '../../../client/entities/read-sequence.ts'
import { stateOf } from '../../../client/entities/state-watch.ts'
import type { JobId, JobRecord, JobState } from '../../../core/job.ts'
import { LIMITS } from '../../../core/options/config.ts'
import { BlobReference } from '../../../core/values/blob-store.ts'
import { batchesOf } from '../../../core/values/chunks.ts'
import type { AnyEntity } from '../../../definitions/entity.ts'
import { DELETE_MESSAGE, ERASE_MESSAGE } from '../../../rules/entities/header.ts'
import { applyWriteJob, followUpOf } from './follow-up.ts'
import { type Ask, applyAsk, applyStop, type Stop } from './history.ts'
import { measureJson } from './size-limit.ts'
import { type ChatState, newChat, type Write } from './state.ts'

export const FAILED_STATES: readonly JobState[] = ['dlq', 'cancelled']
/** The limits of a client's cache. The latest prediction stays even if it is larger. */
const CACHE_SIZE = 16
const CACHE_BYTES = LIMITS.payloadBytes

type SequenceJob = JobRecord & { readonly input?: unknown }

interface Prediction {
  readonly state: ChatState
  /** The job that has stored the state from which the prediction starts. */
  readonly writtenBy: JobId | undefined
  /** The unfinished jobs that the prediction includes, in order. */
  readonly ids: readonly JobId[]
  /** The job that answers each turn. The turn of a decision has the id of its job. */
  readonly answers: ReadonlyMap<unknown, JobId>
  readonly isDeciding: boolean
}

type Cache = Map<string, Prediction & { readonly bytes: number }>

/** The input of a job never changes, so each read of a backlog needs only the jobs that were added since. */
const caches = new WeakMap<Holdfast, Cache>()

function evict(cache: Cache): void {
  let total = 0
  for (const [index, [key, { bytes }]] of [...cache].reverse().entries()) {
    total += bytes
    if (index >= CACHE_SIZE || (index > 0 && total > CACHE_BYTES)) cache.delete(key)
  }
}

function extend(earlier: Prediction, jobs: readonly SequenceJob[]): Prediction {
  let { state, isDeciding } = earlier
  const answers = new Map(earlier.answers)
  for (const { id, entity, input, metadata } of jobs.filter((job) => !FAILED_STATES.includes(job.state))) {
    const type = entity?.message
    if (type === DELETE_MESSAGE || type === ERASE_MESSAGE) state = newChat()
    if (type === 'answer' && !answers.has(metadata?.chatTurn)) answers.set(metadata?.chatTurn, id)
    // A message without a value reports a cancelled job, and answers nothing.
    if (type === 'approval' && 'value' in Object(input))
      answers.set(followUpOf(state, entity?.task?.name)?.turn ?? id, id)
    if (!input) continue
    if (type === 'ask') state = applyAsk(state, input as Ask)
    if (type === 'stop') state = applyStop(state, input as Stop)
    // The job of a decision will change the version, and will make its own backups unnecessary.
    if (type === 'approval') isDeciding ||= state.approvals?.some((each) => each.id === entity?.task?.name) === true
    const { version, backupOf, opens } = input as Write
    // A follow-up that is still running does the same.
    const isPremature = backupOf === undefined ? isDeciding && version : isDeciding || answers.has(backupOf)
    if (type === 'write' && (opens || !isPremature)) state = applyWriteJob(state, input as Write)
  }
  return { ...earlier, state, answers, isDeciding }
}

/** Skips deleted jobs. */
export async function readJobs(hf: Holdfast, ids: readonly JobId[]): Promise<readonly SequenceJob[]> {
  const jobs: SequenceJob[] = []
  for (const batch of batchesOf(ids, LIMITS.listLimit))
    for (const job of await Promise.all(batch.map((id) => hf.get(id)))) if (job) jobs.push(job)
  return jobs
}

/** Later reads share the result, so the caller must not change it. */
export async function predictChat(
  hf: Holdfast,
  entity: AnyEntity,
  key: string,
): Promise<Pick<Prediction, 'state' | 'answers'>> {
  const { backend } = clientInternals(hf).engine
  const { type: name, queue } = entity.job
  const cache: Cache = caches.get(hf) ?? new Map()
  caches.set(hf, cache)
  const cacheKey = JSON.stringify([queue, name, key])
  const ids = await readSequence(backend, { queue, name, key })
  const cached = cache.get(cacheKey)
  const known = cached?.ids.every((id, index) => id === ids[index]) ? cached : undefined
  const jobs = await readJobs(hf, ids.slice(known?.ids.length))
  // The state is read last, so it has the change of any job that finishes meanwhile.
  const [record = null] = (await backend.ask('entity.get', { queries: [{ queue, name, key }] })).entities
  const writtenBy = record?.writtenBy
  if (known !== undefined && known.writtenBy !== writtenBy) {
    cache.delete(cacheKey)
    return await predictChat(hf, entity, key)
  }
  const stored = known?.state ?? (await stateOf(entity, await loadField(backend, record, 'state'))) ?? newChat()
  const start = known ?? { state: stored as ChatState, writtenBy, ids, answers: new Map(), isDeciding: false }
  // The state remembers too few writes to recognize all those that a worker has applied during this read.
  const applied = new Set(ids.slice(0, ids.indexOf(writtenBy ?? '') + 1))
  const prediction = {
    ...extend(
      start,
      jobs.filter(({ id }) => !applied.has(id)),
    ),
    ids,
  }
  cache.delete(cacheKey)
  // An input stays a reference while the blob store is unavailable.
  if (ids.length === 0 || jobs.some(({ input }) => input instanceof BlobReference)) return prediction
  const added = measureJson([known ? null : stored, jobs.map(({ input }) => input)], CACHE_BYTES)
  cache.set(cacheKey, { ...prediction, bytes: (known?.bytes ?? 0) + added })
  evict(cache)
  return prediction
}
