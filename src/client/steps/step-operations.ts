/** Client operations on durable steps: sending signals to jobs and reading their checkpoints. */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { loadEach } from '../../actors/kernel/blobs.ts'
import { readSteps } from '../../actors/kernel/store-reads.ts'
import { encodeValue } from '../../backends/codec.ts'
import {
  alwaysIfSmall,
  type NewSignal,
  SIGNALS_MAX,
  type SignalOutcome,
  type StoredJob,
  validationField,
} from '../../backends/protocol/index.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import { LIMITS, parseText, refuseUnknown } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { originOf } from '../../core/origin.ts'
import { createUlidFactory } from '../../core/random.ts'
import { sharedReplayId } from '../../core/replay-id.ts'
import type { JobContract } from '../../definitions/job-definition.ts'
import type { SentValue, SignalSchemas } from '../../definitions/signals.ts'
import type { StepRecord } from '../../definitions/step.ts'
import type { SubJobGroup } from '../../definitions/sub-jobs.ts'
import { toRecords } from '../../rules/steps/checkpoint.ts'
import { isCallbackName } from '../../rules/steps/markers.ts'
import { parseSignalName } from '../../rules/steps/options.ts'
import { parseSignal, requireListedSignal } from '../../rules/steps/signal-validation.ts'
import { idsInInputOrder, storedCalls } from '../../rules/steps/sub-jobs.ts'
import type { Engine } from '../../worker/engine.ts'
import { isJobId } from '../jobs/job-id.ts'
import { readRecord } from '../jobs/replay-links.ts'
import { notFound } from '../results/result-outcome.ts'

export interface SignalOptions<Signals extends SignalSchemas = SignalSchemas> {
  /** Idempotency key. If you send several signals with the same key, the job receives only the first. */
  readonly key?: string | Unset
  /** The definition of the job. The name and the value are then checked against its `signals` option. */
  readonly job?: JobContract<unknown, unknown, unknown, unknown, Signals> | Unset
}

/** The step methods of a client. */
export interface StepClient {
  /**
   * Sends a signal to a job, which receives it with `ctx.waitFor`. Returns `delivered` if the signal woke the job.
   * Returns `stored` if Holdfast buffered the signal for a later `ctx.waitFor`. A dead letter stores the signal for its
   * replay, and forwards later signals to that replay. Rejects with JOB_NOT_FOUND or SIGNALS_FULL. With `options.job`,
   * a wrong name rejects with INVALID_ARGUMENT, and a wrong value with VALIDATION_FAILED.
   *
   * A `key` deduplicates only in the addressed job and its later replays, so send a repeated signal to the same id. If
   * you have removed an earlier replay, the signal is not forwarded, and the call returns `already_terminal`.
   *
   * @example
   * await hf.signal(id, 'approved', { by: 'ada' })
   */
  signal<Signals extends SignalSchemas = SignalSchemas, Name extends keyof Signals & string = keyof Signals & string>(
    id: JobId,
    name: Name,
    value?: NoInfer<SentValue<Signals[Name]>>,
    options?: SignalOptions<Signals>,
  ): Promise<'delivered' | 'stored' | 'already_terminal'>
  /**
   * Returns the stored steps and waits of a job in order, even after it has finished. Empty if the job does not exist.
   * The list includes steps that were since removed from the handler, but not retries that wait in memory.
   */
  steps(id: JobId): Promise<readonly StepRecord[]>
  /**
   * Returns the sub-jobs that a job has started with `ctx.invoke` and `ctx.invokeMany`, one group per call, in call
   * order. Empty if the job does not exist.
   */
  subJobs(id: JobId): Promise<readonly SubJobGroup[]>
}

export interface StepOperationsContext extends Pick<Engine, 'backend' | 'clock' | 'random' | 'payloadBytesMax'> {
  readonly namespace: string
}

const SIGNAL_OPTIONS = new Set(['key', 'job'])

export function stepCalls(context: StepOperationsContext): StepClient {
  const { backend, clock, random } = context
  const ulid = createUlidFactory(clock, random)
  return {
    signal: async (id, name, value, options = {}) => {
      refuseUnknown(options, SIGNAL_OPTIONS, 'options')
      const signal = {
        id,
        name: parseSignalName(name),
        // A generated key deduplicates the signal if it is resent after a lost reply. The prefixes keep generated
        // keys and the caller's keys apart.
        key: options.key === undefined ? `:${ulid()}` : `=${parseText(options.key, 'key', LIMITS.idempotencyKeyChars)}`,
        value: encodeValue(value ?? null, 'value', context.payloadBytesMax),
      }
      if (isCallbackName(signal.name))
        throw invalidArgument('name', 'belongs to a callback. Send a request to its signed URL instead')
      const hasSchema = listsSignals(options.job) && requireListedSignal(options.job, signal.name) !== null
      if (hasSchema) await parseSignal(options.job as JobContract, signal, context.payloadBytesMax)
      if (!isJobId(id)) throw notFound(String(id), context.namespace)
      return requireAccepted(
        await sendSignal({ ...signal, ...validationField(hasSchema) }, backend),
        id,
        context.namespace,
      )
    },
    steps: async (id) => (isJobId(id) ? toRecords(await loadEach(backend, await readSteps(id, backend), 'value')) : []),
    subJobs: async (id) => {
      const calls = isJobId(id) ? storedCalls(id, await readSteps(id, backend)) : []
      return calls.map((call) => {
        const { type, queue } = call.head
        return { step: call.name, type, queue, ids: idsInInputOrder(call) }
      })
    },
  }
}

function listsSignals(job: JobContract | undefined): job is JobContract {
  if (job === undefined) return false
  if (typeof job?.type === 'string') return job.signals !== undefined
  throw invalidArgument('job', 'expected a job definition from defineJob()')
}

type FinalOutcome = Extract<SignalOutcome, string>
export type SignalResult = Awaited<ReturnType<StepClient['signal']>>

/** When several replays continue one job, the first of these that any of them reports is the result. */
const OUTCOME_PRECEDENCE: readonly FinalOutcome[] = ['full', 'delivered', 'stored']

/** Sends a signal to a job. If the job has finished, forwards the signal to every replay that continues it. */
async function sendSignal(signal: NewSignal, backend: BackendActor): Promise<FinalOutcome> {
  const first = await storeSignal(signal, backend)
  const outcome = first === 'already_terminal' ? await keepForReplay(signal, backend) : first
  if (typeof outcome === 'string') return outcome
  const forwarded = await Promise.all(outcome.forwardTo.map((id) => sendSignal({ ...signal, id }, backend)))
  return OUTCOME_PRECEDENCE.find((each) => forwarded.includes(each)) ?? 'already_terminal'
}

const storeSignal = async (signal: NewSignal, backend: BackendActor): Promise<SignalOutcome> =>
  (await backend.ask('job.signal', { signals: [signal], ...alwaysIfSmall(signal.value) })).outcomes[0] ?? 'not_found'

/** Handles a signal to a finished job under which no replay is recorded. */
async function keepForReplay(signal: NewSignal, backend: BackendActor): Promise<SignalOutcome> {
  const job = await readRecord(signal.id, backend)
  if (job?.state === 'cancelled' && (await isInterruptedSubJob(job, backend)))
    return storeSignal({ ...signal, keepIf: 'cancelled' }, backend)
  if (job?.state !== 'dlq') return 'already_terminal'
  // A stored plain replay can be missing from the list. The second read rules out a replay that was just recorded.
  const replay = await readRecord(sharedReplayId(job), backend)
  if (replay !== null && (await backend.ask('job.replays', { ids: [job.id] })).replays[0]?.length === 0)
    return { forwardTo: [replay.id] }
  return storeSignal({ ...signal, keepIf: 'dlq' }, backend)
}

/** True for a cancelled sub-job that the replay of a dead caller will resume. */
async function isInterruptedSubJob(subJob: StoredJob, backend: BackendActor): Promise<boolean> {
  let job: StoredJob | null = subJob
  while (job?.state === 'cancelled') {
    const caller: JobId | undefined = originOf(job.metadata)?.invokedBy
    job = caller === undefined ? null : await readRecord(caller, backend)
  }
  return job?.state === 'dlq' && (await readSteps(subJob.id, backend)).length > 0
}

function requireAccepted(outcome: FinalOutcome, id: JobId, namespace: string): SignalResult {
  if (outcome === 'not_found') throw notFound(id, namespace)
  if (outcome !== 'full') return outcome
  const problem = `the job has reached the limit of unconsumed signals (${SIGNALS_MAX}, or 64 MiB on SQLite and PostgreSQL). Check that it waits for these signal names.`
  throw new HoldfastError('SIGNALS_FULL', problem, { details: { jobId: id, limit: SIGNALS_MAX } })
}
