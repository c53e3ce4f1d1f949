/**
 * Builds the arguments of a batch handler, and records how the handler marks its jobs. Inline handlers and handlers in
 * threads share this code, so it must not import the rest of the engine.
 */

import { HoldfastError } from '../../../core/errors.ts'
import type { Failure } from '../../../core/job.ts'
import { fieldsFirst, loggedLine } from '../../../core/values/log-fields.ts'
import type { OmittedOutput } from '../../../core/values/serializable-output.ts'
import type { UnlimitedCode } from '../../../core/warning-codes.ts'
import type { BatchContext, BatchJob } from '../../../definitions/batch-handler.ts'
import type { JobContext, JobLogger } from '../../../definitions/job-context.ts'
import type { ErrorTraits } from '../../pool/error-traits.ts'

export type BatchItem = Pick<
  BatchJob,
  'id' | 'recordId' | 'input' | 'attempt' | 'metadata' | 'concurrencyKey' | 'lastProgress'
>

/** The outcome of one job. `omitted` describes the parts of the output that a thread could not send. */
export type Mark = readonly [output: unknown, failure?: Failure | undefined, omitted?: OmittedOutput | null]

export interface BatchOutcome {
  /** The mark of each job, in order. Null if the job is unmarked. */
  readonly marks: readonly (Mark | null)[]
  /** The error that the handler threw, or null if it returned. */
  readonly thrown: Failure | null
  /** Describes `thrown` further, if the handler ran in a thread or process. */
  readonly traits?: ErrorTraits | undefined
}

/** Calls a batch handler. Never rejects. */
export async function callBatch(
  handler: (jobs: never, context: never) => unknown,
  items: readonly BatchItem[],
  context: JobContext<unknown>,
  failureOf: (error: unknown) => Failure,
): Promise<BatchOutcome> {
  const marks: (Mark | null)[] = items.map(() => null)
  let isFinished = false
  const jobs = items.map((item, index) => {
    const mark = (outcome: Mark): void => {
      // An error in a callback that outlives the handler would crash the process.
      if (isFinished)
        context.log.warn({ code: 'BATCH_MARK_LATE' satisfies UnlimitedCode, job_id: item.recordId }, LATE_MARK_WARNING)
      else if (marks[index] === null) marks[index] = outcome
      else throw alreadyMarkedError(item.id)
    }
    return new HandlerJob(item, context, mark, failureOf)
  })
  let thrown: Failure | null = null
  try {
    await handler(jobs as never, batchContextOf(context) as never)
  } catch (error) {
    thrown = failureOf(error)
  }
  isFinished = true
  return { marks, thrown }
}

const LATE_MARK_WARNING =
  'a job was marked after its batch handler had finished, so the mark was ignored. Await all work'

const alreadyMarkedError = (jobId: string): HoldfastError =>
  new HoldfastError('INVALID_STATE', `job ${jobId} is already marked; call complete() or fail() only once per job`, {
    details: { jobId },
  })

class HandlerJob implements BatchJob {
  readonly id: BatchJob['id']
  readonly recordId: BatchJob['recordId']
  readonly input: unknown
  readonly attempt: number
  readonly metadata: BatchJob['metadata']
  readonly concurrencyKey: string | null
  readonly lastProgress: unknown
  readonly complete: (output?: unknown) => void
  readonly fail: (error: unknown) => void
  readonly #context: JobContext<unknown>

  constructor(
    item: BatchItem,
    context: JobContext<unknown>,
    mark: (outcome: Mark) => void,
    failureOf: (error: unknown) => Failure,
  ) {
    this.id = item.id
    this.recordId = item.recordId
    this.input = item.input
    this.attempt = item.attempt
    this.metadata = item.metadata
    this.concurrencyKey = item.concurrencyKey
    this.lastProgress = item.lastProgress
    this.complete = (output) => mark([output])
    this.fail = (error) => mark([undefined, failureOf(error)])
    this.#context = context
  }

  /** The batch's logger stores a line with the job that its `job_id` field names. */
  get log(): JobLogger {
    const logAt =
      (level: keyof JobLogger): JobLogger['info'] =>
      (...args) => {
        const { fields, message } = loggedLine(...fieldsFirst(args))
        this.#context.log[level]({ job_id: this.recordId, ...fields }, message)
      }
    const [trace, debug, info] = [logAt('trace'), logAt('debug'), logAt('info')]
    return { trace, debug, info, warn: logAt('warn'), error: logAt('error'), fatal: logAt('fatal') }
  }
}

/** These members need a single job. They are absent from the type, and explain themselves when called from JavaScript. */
const SINGLE_JOB_CALLS = Object.fromEntries(
  [
    'step',
    'transaction',
    'sleep',
    'waitFor',
    'waitForEvent',
    'race',
    'invoke',
    'invokeMany',
    'ask',
    'callback',
    'patched',
    'parents',
    'emit',
  ].map((name) => [
    name,
    (): never => {
      const message = `ctx.${name} is not available in a batch handler. Use handle() for this job type`
      throw Object.assign(new HoldfastError('UNSUPPORTED', message, { details: { field: name } }), { permanent: true })
    },
  ]),
)

function batchContextOf(context: JobContext<unknown>): BatchContext<unknown> {
  const { type, queue, workerId, resources, progress, enqueue, publish, take, tempDir } = context
  return {
    ...SINGLE_JOB_CALLS,
    ...{ type, queue, workerId, resources, progress, enqueue, publish, take, tempDir, context: context.context },
    enqueueMany: context.enqueueMany,
    sendEvent: context.sendEvent,
    get signal() {
      return context.signal
    },
    get log() {
      return context.log
    },
  }
}

/** How the jobs of a batch travel to a handler thread or process. Tuples are cheaper to clone than objects. */
export type ItemMessage = readonly [
  recordId: BatchItem['recordId'],
  attempt: number,
  metadata: BatchItem['metadata'],
  concurrencyKey: string | null,
  input: unknown,
  /** True if `input` is the stored JSON text. */
  isEncoded: boolean,
  /** The job is left out of a call that starts at or after this `sharedMonotonic()` time. */
  startBefore: number | null,
  /** In cloneable form. */
  lastProgress: unknown,
  /** Set only in a redrive. */
  firstId: BatchItem['id'] | undefined,
]
