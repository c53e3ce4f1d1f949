/** Serializes a worker's heartbeat for storage. Unreadable records, such as those of a newer version, are skipped. */

import type { Failure } from '../../core/job.ts'
import type { SuspectJobs } from '../../core/suspect-jobs.ts'
import { isPackedOutcomes } from '../../core/worker-outcomes.ts'
import type { WorkerProblem } from '../../core/worker-problem.ts'
import type { HandlerUsage, PoolUsage, ResourceUsage, WorkerUsage } from '../../core/worker-usage.ts'
import type { BlobError, Heartbeat, RetentionCounts, StoredWorker } from '../protocol/index.ts'

/** The stored record calls queues lanes. */
const STORED_NAME = { queues: 'lanes', moreQueues: 'moreLanes' } as const

export function writeWorker({ id: _id, queues, moreQueues, ...info }: Heartbeat): string {
  const text = JSON.stringify({ [STORED_NAME.queues]: queues, [STORED_NAME.moreQueues]: moreQueues, ...info })
  // The record of a loading worker is a JSON string, which `readWorker` skips unless it is asked for such workers.
  return info.isLoading ? JSON.stringify(text) : text
}

const isText = (value: unknown): value is string => typeof value === 'string'
const stringsOrEmpty = (value: unknown): readonly string[] => (Array.isArray(value) ? value.filter(isText) : [])
const numberOrZero = (value: unknown): number => (typeof value === 'number' && Number.isFinite(value) ? value : 0)

const parseStep = (step: Readonly<Record<string, unknown>> | null): NonNullable<Heartbeat['steps']> =>
  isText(step?.id) && isText(step.name) ? [{ id: step.id, name: step.name, forMs: numberOrZero(step.forMs) }] : []

const parseQueueType = (entry: Readonly<Record<string, unknown>> | null): NonNullable<Heartbeat['queueTypes']> =>
  isText(entry?.queue) && isText(entry.type) ? [{ queue: entry.queue, type: entry.type }] : []

type Fields = Readonly<Record<string, unknown>>

const isFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null

const isCounts = (value: unknown): value is RetentionCounts =>
  isFields(value) && isFields(value.all) && isFields(value.queues)

/** Returns the finite numbers among these fields. */
const numbersIn = (fields: Fields, names: readonly string[]): Readonly<Record<string, number>> =>
  Object.fromEntries(names.flatMap((name) => (Number.isFinite(fields[name]) ? [[name, fields[name] as number]] : [])))

const parseResource = ({ name, capacity, used }: Fields): readonly ResourceUsage[] =>
  isText(name) ? [{ name, capacity: numberOrZero(capacity), used: numberOrZero(used) }] : []

const parseBlobError = ({ type, message, isPostponed }: Fields): readonly BlobError[] =>
  isText(type) && isText(message) ? [{ type, message, isPostponed: isPostponed === true }] : []

const parseLimitWait = ({ id, name, isSlotLent }: Fields): NonNullable<Heartbeat['limitWaits']> =>
  isText(id) && isText(name) ? [{ id, name, isSlotLent: isSlotLent === true }] : []

const isError = (value: unknown): value is Failure => isFields(value) && isText(value.code) && isText(value.message)

const parseStepRetry = ({ id, name, tries, error, inMs }: Fields): NonNullable<Heartbeat['stepRetries']> =>
  isText(id) && isText(name) && isError(error)
    ? [{ id, name, tries: numberOrZero(tries), error, inMs: numberOrZero(inMs) }]
    : []

function parseSuspects({ quiet, repeated, inBackoff }: Fields): SuspectJobs {
  const parse = <T>(list: unknown, numbersOf: (fields: Fields) => T) =>
    (Array.isArray(list) ? list.filter(isFields) : []).flatMap(({ id, type, ...fields }) =>
      isText(id) && isText(type) ? [{ id, type, ...numbersOf(fields) }] : [],
    )
  return {
    quiet: parse(quiet, (job) => ({ quietMs: numberOrZero(job.quietMs), ...numbersIn(job, ['paceMs']) })),
    repeated: parse(repeated, (job) => ({
      unstartedRuns: numberOrZero(job.unstartedRuns),
      unchangedMs: numberOrZero(job.unchangedMs),
    })),
    ...(Array.isArray(inBackoff) && { inBackoff: parse(inBackoff, () => ({})) }),
  }
}

/** Accepts any kind, so that the problems of a later release are shown too. */
const isProblem = (value: unknown): value is WorkerProblem =>
  isFields(value) &&
  [value.kind, value.text, value.type ?? ''].every(isText) &&
  (value.error === undefined || isError(value.error))

function parsePool(pool: Fields): readonly PoolUsage[] {
  const { kind, types, size, running, limit, skippedFlags } = pool
  if (kind !== 'thread' && kind !== 'process') return []
  const counts = { size: numberOrZero(size), running: numberOrZero(running), limit: numberOrZero(limit) }
  const flags = Array.isArray(skippedFlags) && { skippedFlags: stringsOrEmpty(skippedFlags) }
  return [{ types: stringsOrEmpty(types), kind, ...counts, ...numbersIn(pool, ['memoryMb']), ...flags }]
}

function parseHandler(handler: Fields): readonly HandlerUsage[] {
  const { type, queue, running, needs, shortage } = handler
  if (!isText(type)) return []
  const parseShortage = ({ resource, reservedFor, heldBy, isLoading, hasLoadFailed }: Fields) => ({
    resource: isText(resource) ? resource : null,
    ...(isText(reservedFor) && { reservedFor }),
    ...(Array.isArray(heldBy) && { heldBy: stringsOrEmpty(heldBy) }),
    ...(isLoading === true && { isLoading: true as const }),
    ...(hasLoadFailed === true && { hasLoadFailed: true as const }),
  })
  return [
    {
      type,
      ...(isText(queue) && { queue }),
      running: numberOrZero(running),
      ...numbersIn(handler, ['concurrency']),
      ...(isFields(needs) && { needs: numbersIn(needs, Object.keys(needs)) }),
      ...(isFields(shortage) && { shortage: parseShortage(shortage) }),
    },
  ]
}

function parseUsage(info: Fields): WorkerUsage {
  const { resources, pools, limitedHandlers: handlers } = info
  return {
    ...numbersIn(info, ['memoryMb', 'childMemoryMb', 'cpuCores', 'childCpuCores']),
    ...(Array.isArray(resources) && { resources: resources.filter(isFields).flatMap(parseResource) }),
    ...(Array.isArray(pools) && { pools: pools.filter(isFields).flatMap(parsePool) }),
    ...(Array.isArray(handlers) && { limitedHandlers: handlers.filter(isFields).flatMap(parseHandler) }),
  }
}

/** Returns an array with the worker, or an empty array if the record is unreadable or an unwanted loading one. */
export function readWorker(
  id: string,
  text: string,
  heartbeatAgoMs: number,
  withLoading = false,
): readonly StoredWorker[] {
  let info: Readonly<Record<string, unknown>> | null
  try {
    info = JSON.parse(text)
    if (withLoading && typeof info === 'string') info = JSON.parse(info)
  } catch {
    return []
  }
  if (typeof info !== 'object' || info === null) return []
  return [
    {
      id,
      queues: stringsOrEmpty(info[STORED_NAME.queues]),
      types: stringsOrEmpty(info.types),
      moreTypes: numberOrZero(info.moreTypes),
      moreQueues: numberOrZero(info[STORED_NAME.moreQueues]),
      concurrency: numberOrZero(info.concurrency),
      running: numberOrZero(info.running),
      // The record of a paused worker can have both flags.
      isStopping: info.isStopping === true && info.isPaused !== true,
      ...(info.isPaused === true && { isPaused: true }),
      ...(info.hasCodec === true && { hasCodec: true }),
      host: isText(info.host) ? info.host : '',
      pid: numberOrZero(info.pid),
      upMs: numberOrZero(info.upMs),
      nodeVersion: isText(info.nodeVersion) ? info.nodeVersion : '',
      version: isText(info.version) ? info.version : '',
      ...(typeof info.leaseMs === 'number' && info.leaseMs > 0 ? { leaseMs: info.leaseMs } : {}),
      ...(isText(info.release) ? { release: info.release } : {}),
      ...(Array.isArray(info.queueTypes) ? { queueTypes: info.queueTypes.flatMap(parseQueueType) } : {}),
      ...(Array.isArray(info.topics) ? { topics: stringsOrEmpty(info.topics) } : {}),
      ...(Array.isArray(info.groups) ? { groups: stringsOrEmpty(info.groups) } : {}),
      ...(Array.isArray(info.steps) ? { steps: info.steps.flatMap(parseStep) } : {}),
      ...(Array.isArray(info.definitions)
        ? { definitions: info.definitions.filter((each) => isText(each?.type)) }
        : {}),
      ...(info.isLoading === true ? { isLoading: true } : {}),
      ...(info.isWaitingForJobs === true ? { isWaitingForJobs: true } : {}),
      ...(Array.isArray(info.unreadableTypes) ? { unreadableTypes: stringsOrEmpty(info.unreadableTypes) } : {}),
      ...(Array.isArray(info.blobErrors) && { blobErrors: info.blobErrors.filter(isFields).flatMap(parseBlobError) }),
      ...(Array.isArray(info.stepRetries) && {
        stepRetries: info.stepRetries.filter(isFields).flatMap(parseStepRetry),
      }),
      ...(isFields(info.suspects) && { suspects: parseSuspects(info.suspects) }),
      ...(Array.isArray(info.limitWaits) && { limitWaits: info.limitWaits.filter(isFields).flatMap(parseLimitWait) }),
      ...(Array.isArray(info.problems) && { problems: info.problems.filter(isProblem) }),
      ...(Array.isArray(info.retentionMs) && { retentionMs: info.retentionMs.filter((each) => each !== null) }),
      ...(isCounts(info.retentionCounts) && { retentionCounts: info.retentionCounts }),
      ...(Array.isArray(info.outcomes) && { outcomes: info.outcomes.filter(isPackedOutcomes) }),
      ...parseUsage(info),
      heartbeatAgoMs: Math.max(0, heartbeatAgoMs),
    },
  ]
}
