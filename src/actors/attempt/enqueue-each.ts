/**
 * Implements `ctx.enqueueMany` with one `ctx.enqueue` per entry, so that both follow the same rules in steps,
 * transactions and threads. Concurrent enqueues share their store calls. Handler threads load this file.
 */
import { isDeepStrictEqual } from 'node:util'
import { type ErrorCode, invalidArgument, isHoldfastError, withEntryIndex } from '../../core/errors.ts'
import { refuseUnknown, show } from '../../core/options/config.ts'
import { isPlainObject } from '../../core/values/type-checks.ts'
import { checkInput, requireJobDefinition } from '../../definitions/input-validation.ts'
import type { EnqueueOptions, JobContract } from '../../definitions/job-definition.ts'
import type { EnqueueRequest } from '../../definitions/job-requests.ts'
import type { JoinedCalls } from '../../transactions/joined-calls.ts'
import type { Enqueued } from './attempt-updates.ts'

/** All jobs of a thread share its limit of 10,000 pending calls. */
const CONCURRENCY = 500
const ENTRY_FIELDS = new Set(['job', 'input', 'options'])
/** Other errors, such as a lost lease, are not about one entry. */
const ENTRY_ERRORS: readonly ErrorCode[] = [
  'INVALID_ARGUMENT',
  'INVALID_DURATION',
  'INVALID_INSTANT',
  'INVALID_NAME',
  'INVALID_PAYLOAD',
  'PAYLOAD_TOO_LARGE',
  'VALIDATION_FAILED',
  'IDEMPOTENCY_KEY_CONFLICT',
]
const IGNORE = (): void => undefined

export interface EnqueueTransport {
  /** Set if the current code runs in the function of `ctx.transaction`. */
  readonly joinedCalls: JoinedCalls | undefined
  /** Returns the input as a schema sees it. Throws if it cannot be serialized. */
  copyInput(input: unknown): unknown
  enqueue(job: JobContract | string, input: unknown, options?: EnqueueOptions): Promise<Enqueued>
}

interface Entry extends Pick<EnqueueRequest, 'input' | 'options'> {
  readonly job: JobContract | string
  readonly index: number
  /** The input at the time of the call. */
  readonly copy: unknown
}

const atIndex = (index: number, error: unknown): unknown =>
  isHoldfastError(error) && ENTRY_ERRORS.includes(error.code) ? withEntryIndex('requests', index, error) : error

/** Not async, because a synchronous transaction must see every write and error before it commits. */
export function enqueueEach(requests: unknown, transport: EnqueueTransport): Promise<Enqueued[]> {
  const entries = parseEntries(requests, transport)
  const size = transport.joinedCalls?.caller.isSynchronous ? entries.length : CONCURRENCY
  return send(entries.slice(0, size), transport).then(async (results) => {
    while (results.length < entries.length) {
      const next = entries.slice(results.length, results.length + size).map((entry) => asCalled(entry, transport))
      results.push(...(await send(next, transport)))
    }
    return results
  })
}

/** The handler may have changed the input since its call. If not, key functions get the original, with its methods. */
function asCalled(entry: Entry, transport: EnqueueTransport): Entry {
  return isDeepStrictEqual(transport.copyInput(entry.input), entry.copy) ? entry : { ...entry, input: entry.copy }
}

function parseEntries(requests: unknown, transport: EnqueueTransport): readonly Entry[] {
  if (!Array.isArray(requests)) throw invalidArgument('requests', `expected an array; got ${show(requests)}`)
  // An asynchronous schema may call a server, so it is left to the enqueues.
  const asynchronous = new Set<unknown>()
  return Array.from(requests, (request: EnqueueRequest, index) => {
    try {
      if (request?.as !== undefined)
        throw invalidArgument(
          'as',
          'is not supported by ctx.enqueueMany. Enqueue the parents first, and pass their ids in after',
        )
      refuseUnknown(request, ENTRY_FIELDS, 'request')
      const { input, options } = request
      const job = typeof request.job === 'string' ? request.job : requireJobDefinition(request.job as JobContract)
      const copy = transport.copyInput(input)
      const isChecked = typeof job !== 'string' && job.input !== null && !asynchronous.has(job)
      if (isChecked && checkInput(job, copy)?.catch(IGNORE) !== undefined) asynchronous.add(job)
      return { job, input, options: options && isPlainObject(options) ? { ...options } : options, index, copy }
    } catch (error) {
      throw atIndex(index, error)
    }
  })
}

/** Settles after all of its enqueues, so that a step has their receipts before it fails. */
function send(entries: readonly Entry[], transport: EnqueueTransport): Promise<Enqueued[]> {
  const calls = entries.map(({ job, input, options, index }) => {
    const fail = (error: unknown): never => {
      throw atIndex(index, error)
    }
    try {
      const call = transport.enqueue(job, input, options).catch(fail)
      // A later entry may throw before anything awaits this call.
      call.catch(IGNORE)
      return call
    } catch (error) {
      return fail(error)
    }
  })
  return Promise.allSettled(calls).then(() => Promise.all(calls))
}
