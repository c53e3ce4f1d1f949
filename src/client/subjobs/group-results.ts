/** Reads the outputs and failures of the sub-jobs of one `invoke` or `invokeMany` call, for its caller or a replay. */

import type { CallOutcome } from '../../actors/attempt/steps/sub-job-service.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { shareOfReply } from '../../actors/kernel/job-reads.ts'
import { decodeValue, encodeValue, sizeOf } from '../../backends/codec.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import { isBlobRef } from '../../backends/value/blob-ref.ts'
import { isHoldfastError } from '../../core/errors.ts'
import { type Failure, failureClass, type JobId, type Payload } from '../../core/job.ts'
import type { InvokeMethod } from '../../core/steps/invoke-arguments.ts'
import { expandProperties, propertiesOf } from '../../core/values/failure-properties.ts'
import type { SubJobResult } from '../../definitions/sub-jobs.ts'
import {
  type InheritedResult,
  idsInInputOrder,
  type StoredCall,
  subJobId,
  subJobIds,
} from '../../rules/steps/sub-jobs.ts'
import { readableFailure } from '../codec/stored-errors.ts'
import { eachJob } from '../dependencies/relatives.ts'

export interface ResultsContext {
  readonly backend: BackendActor
  readonly payloadBytesMax: number
}

/** The limit on the results of one call, as a multiple of the maximum payload size. */
const PAYLOADS_MAX = 4
/** The size of a batch follows the size of the outputs read so far. */
const READ = { firstJobs: 16, growth: 8, maxJobs: 1_000, bytes: 2 * 1024 * 1024 } as const

const readOutput = async (id: JobId, backend: BackendActor): Promise<Payload | null> =>
  (await backend.ask('job.states', { ids: [id], withOutputs: true })).outputs?.[0] ?? null

/** Yields each id with its output, which is null unless the job has completed and its output was stored. */
async function* readOutputs(
  allIds: readonly JobId[],
  backend: BackendActor,
): AsyncGenerator<readonly (readonly [JobId, Payload | null])[]> {
  let largestBytes = 1
  for (let from = 0, size: number = READ.firstJobs; from < allIds.length; ) {
    const ids = allIds.slice(from, from + size)
    const { states, outputs = [] } = await backend.ask('job.states', { ids, withOutputs: true, ...shareOfReply(ids) })
    const batch: (readonly [JobId, Payload | null])[] = []
    for (const [index, id] of ids.entries()) {
      const mayBeOmitted = outputs[index] === null && states[index] === 'completed'
      const output = mayBeOmitted ? await readOutput(id, backend) : (outputs[index] ?? null)
      largestBytes = Math.max(largestBytes, output?.length ?? 0)
      const isBlob = isBlobRef(output)
      batch.push([id, isBlob && backend.blobs ? await backend.blobs.load(output) : output])
      // Large outputs are loaded one at a time, so that the caller can stop at its size limit.
      if (mayBeOmitted || isBlob) yield batch.splice(0)
    }
    yield batch
    from += size
    size = Math.min(READ.maxJobs, READ.growth * size, Math.ceil(READ.bytes / largestBytes))
  }
}

/**
 * Returns the encoded results in input order, or the failure of the call. `failedId` is a sub-job that is already known
 * to fail the call. With the option `settle` (`isSettled`), failures become results, as in `Promise.allSettled`.
 */
export async function readOutcome(
  call: StoredCall,
  method: InvokeMethod,
  failedId: JobId | undefined,
  { backend, payloadBytesMax }: ResultsContext,
): Promise<CallOutcome> {
  const ids = idsInInputOrder(call)
  const failedAt = async (id: JobId): Promise<CallOutcome> => {
    const [job = null] = (await backend.ask('job.get', { ids: [id] })).jobs
    return { value: '', failure: describeFailure(job), failedSubJob: { id, index: ids.indexOf(id) } }
  }
  if (failedId !== undefined) return failedAt(failedId)
  const bytesMax = PAYLOADS_MAX * payloadBytesMax
  const { isSettled } = call.group
  const toResult = (value: unknown): unknown => (isSettled ? { status: 'fulfilled', value } : value)
  const results = new Map(call.inherited.map(([, id, output]) => [id, toResult(output)]))
  let bytes = 0
  for await (const batch of readOutputs(subJobIds(call.group), backend)) {
    for (const [id, output] of batch) {
      bytes += sizeOf(output ?? '')
      if (bytes > bytesMax) return tooLarge(bytesMax)
      if (output !== null) results.set(id, toResult(decodeValue(output)))
      else if (!isSettled) return failedAt(id)
    }
  }
  const failedIds = ids.filter((id) => !results.has(id))
  for await (const job of eachJob(failedIds, backend)) results.set(job.id, rejected(describeFailure(job), method))
  const ordered = ids.map((id) => (results.has(id) ? results.get(id) : rejected(describeFailure(null), method)))
  return encodeOutcome(method === 'invokeMany' ? ordered : ordered[0], bytesMax)
}

/** Builds the outcome of a call from results in input order, for sub-jobs that are not in the store. */
export function toOutcome(
  call: StoredCall,
  method: InvokeMethod,
  results: readonly SubJobResult<unknown>[],
  payloadBytesMax: number,
): CallOutcome {
  const { isSettled } = call.group
  const values: unknown[] = []
  for (const [index, result] of results.entries()) {
    if (result.status === 'fulfilled') values.push(isSettled ? result : result.value)
    else if (isSettled) values.push(rejected(result.reason, method))
    else return { value: '', failure: result.reason, failedSubJob: { id: subJobId(call.group, index), index } }
  }
  return encodeOutcome(method === 'invokeMany' ? values : values[0], PAYLOADS_MAX * payloadBytesMax)
}

/** Only a single call keeps the cause and the properties, because thousands of them would exceed the size limit. */
function rejected(failure: Failure, method: InvokeMethod): SubJobResult<never> {
  const { code, message, name, cause } = failure
  const properties = method === 'invoke' && {
    ...propertiesOf(failure),
    ...(cause && { cause: expandProperties(cause) }),
  }
  return { status: 'rejected', reason: { ...properties, code, message, ...(name !== undefined && { name }) } }
}

function encodeOutcome(results: unknown, bytesMax: number): CallOutcome {
  try {
    return { value: encodeValue(results, 'results', bytesMax) }
  } catch (error) {
    if (!isHoldfastError(error)) throw error
    if (error.code === 'PAYLOAD_TOO_LARGE') return tooLarge(bytesMax)
    return { value: '', failure: { code: 'INVALID_PAYLOAD', message: error.message } }
  }
}

function tooLarge(bytesMax: number): CallOutcome {
  const message = `the results of the sub-jobs exceed the limit of ${bytesMax} bytes; store them elsewhere and return references`
  return { value: '', failure: { code: 'PAYLOAD_TOO_LARGE', message } }
}

function describeFailure(job: StoredJob | null): Failure {
  if (job?.state === 'dlq')
    return readableFailure(job.lastFailure) ?? { code: job.dlqCode ?? 'PERMANENT', message: 'dead-lettered' }
  if (job?.state === 'cancelled') {
    // The last failure of a cancelled job may be the error of an earlier attempt.
    const lastFailure = readableFailure(job.lastFailure)
    const isCancellation = lastFailure !== null && failureClass(lastFailure.code) === 'cancelled'
    return isCancellation ? lastFailure : { code: 'CANCELLED', message: 'the job was cancelled' }
  }
  if (job?.state === 'completed' && job.output === null)
    return { code: 'RESULT_NOT_KEPT', message: "the job's output is too large or cannot be serialized; see its log" }
  return { code: 'JOB_NOT_FOUND', message: 'the job was removed' }
}

/** Returns the results of the sub-jobs that have completed, for a replay of the caller, up to the size limit. */
export async function readCompleted(
  call: StoredCall,
  { backend, payloadBytesMax }: ResultsContext,
): Promise<readonly InheritedResult[]> {
  const indexes = new Map(idsInInputOrder(call).map((id, index) => [id, index]))
  const results = [...call.inherited]
  let bytes = sizeOf(encodeValue(results, 'results', Number.POSITIVE_INFINITY))
  for await (const batch of readOutputs(subJobIds(call.group), backend)) {
    for (const [id, output] of batch) {
      bytes += sizeOf(output ?? '')
      if (bytes > PAYLOADS_MAX * payloadBytesMax) return results
      if (output !== null) results.push([indexes.get(id) ?? 0, id, decodeValue(output)])
    }
  }
  return results
}
