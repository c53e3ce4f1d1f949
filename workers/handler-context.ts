/**
 * The `ctx` of a handler in a thread: the same members as inline, answered by the main thread over the thread's port.
 * Everything is made on first use, so that a handler that touches nothing pays for nothing. Once its attempt has ended a
 * context is dead: calls reject with LEASE_LOST, logs are dropped. Made by `handler-worker.ts`, once an attempt.
 */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { HoldfastError } from '../src/core/errors.ts'
import type { RetryPolicy } from '../src/core/job.ts'
import { parseJobType, parseName } from '../src/core/options/config.ts'
import { race } from '../src/core/steps/awaited.ts'
import { writtenForm } from '../src/core/time/instant.ts'
import { loggedLine } from '../src/core/values/log-fields.ts'
import { fromCloneable } from '../src/core/values/structured-clone.ts'
import type { EnqueueOptions, JobContext, JobContract, JobLogger } from '../src/definitions/job-definition.ts'
import type { EventPlace } from '../src/definitions/stream.ts'
import type { TopicKey } from '../src/definitions/topic.ts'
import type { OpenTransaction } from '../src/transactions/caller-transaction.ts'
import { sendable } from './clonable.ts'
import type { LogLevel, RunMessage, ThreadContract, ThreadEnqueue } from './handler-protocol.ts'
import type { MainChannel, TaskScope } from './main-channel.ts'
import { ThreadProgress } from './thread-progress.ts'
import { currentStepCall, ThreadSteps } from './thread-steps.ts'

type Enqueued = Awaited<ReturnType<JobContext['enqueue']>>

const SILENT = (): void => undefined

/** A log line must never fail its handler, nor run code of what it says. */
function createLogger(scope: TaskScope, link: MainChannel, from: number): JobLogger {
  const at = (level: LogLevel, index: number): JobLogger['info'] => {
    if (index < from) return SILENT
    return (first, second) => {
      if (scope.isEnded) return
      try {
        link.log(scope, { level, ...loggedLine(first, second) })
      } catch {
        // Such as a value too deep for the stack that is left: it costs the line.
      }
    }
  }
  return {
    trace: at('trace', 0),
    debug: at('debug', 1),
    info: at('info', 2),
    warn: at('warn', 3),
    error: at('error', 4),
    fatal: at('fatal', 5),
  }
}

function plainContract(contract: JobContract): ThreadContract {
  const { queue, timeoutMs, maxCrashes, keepResultMs } = contract
  const retry: RetryPolicy | null = typeof contract.retry === 'function' ? null : contract.retry
  return { queue, timeoutMs, maxCrashes, keepResultMs, retry }
}

type Validation = Awaited<ReturnType<StandardSchemaV1['~standard']['validate']>>

function requireValid(contract: JobContract, result: Validation): void {
  if (result.issues === undefined) return
  const issues = result.issues.map(({ message, path }) => ({
    message,
    path: (path ?? []).map((part) => String(typeof part === 'object' ? part.key : part)).join('.'),
  }))
  const first = issues[0]
  const place = first === undefined || first.path === '' ? 'input' : `input.${first.path}`
  throw new HoldfastError('VALIDATION_FAILED', `${contract.type}: ${place}: ${first?.message ?? 'refused'}`, {
    details: { type: contract.type, issues },
  })
}

/** An instant or duration of a library is an instance, which does not cross; what it writes does. */
const withTimesWritten = (options: unknown): unknown =>
  typeof options !== 'object' || options === null
    ? options
    : Object.fromEntries(Object.entries(options).map(([key, value]) => [key, writtenForm(value)]))

/** The function that gives the key of a job does not cross; what it gives does. */
function withKey({ job, input, options }: EnqueueCall): EnqueueOptions | undefined {
  if (typeof job === 'string' || job.topic === undefined || options?.key !== undefined) return options
  const keyOf = job.key as ((input: unknown) => TopicKey) | undefined
  return keyOf === undefined ? options : { topic: job.topic, key: keyOf(input), ...options }
}

async function enqueue(scope: TaskScope, link: MainChannel, call: EnqueueCall): Promise<Enqueued> {
  const contract = typeof call.job === 'string' ? null : call.job
  const jobType = typeof call.job === 'string' ? call.job : call.job.type
  const step = currentStepCall()
  // Taken now: a schema may answer when the handler has gone on with the same objects.
  const options: ThreadEnqueue = {
    contract: contract === null ? null : plainContract(contract),
    options: (sendable(withTimesWritten(withKey(call)), 'options') as EnqueueOptions | undefined) ?? null,
    ...(step !== undefined && { step }),
  }
  const input = sendable(call.input, 'input')
  const result = contract?.input?.['~standard'].validate(fromCloneable(input))
  // Awaited only when it must be: a handler may enqueue with its last statement and return, which ends the context.
  if (contract !== null && result !== undefined) {
    requireValid(contract, result instanceof Promise ? await result : result)
  }
  const { task } = scope
  const reply = link.call(scope, (id) => ({ type: 'enqueue', task, call: id, jobType, input, options }))
  return (await reply) as Enqueued
}

interface EnqueueCall {
  readonly job: JobContract | string
  readonly input: unknown
  readonly options: EnqueueOptions | undefined
}

async function publish(scope: TaskScope, link: MainChannel, call: PublishCall): ReturnType<JobContext['publish']> {
  const [stream, type, given, options] = call
  const { task } = scope
  const fields = { stream: parseName(stream, 'stream'), event: parseJobType(type), value: sendable(given, 'value') }
  const sent = sendable(options, 'options')
  const reply = link.call(scope, (id) => ({ type: 'publish', task, call: id, ...fields, options: sent ?? null }))
  return (await reply) as EventPlace
}

type PublishCall = Parameters<JobContext['publish']>

function parentsOf(scope: TaskScope, link: MainChannel): ReturnType<JobContext['parents']> {
  const { task } = scope
  const promise = link
    .call(scope, (call) => ({ type: 'parents', task, call }))
    .then((parents) => fromCloneable(parents) as Awaited<ReturnType<JobContext['parents']>>)
  promise.catch(() => undefined)
  return promise
}

/**
 * Members are the context's own, so that they work destructured and spread; `signal` alone is a getter of the class, which
 * a spread leaves out: to make one each time costs 4.7 µs, an own accessor 1.4 µs (2 cores, November 2026).
 */
class ThreadContext implements JobContext<unknown> {
  readonly jobId: string
  readonly type: string
  readonly queue: string
  readonly lane: string
  readonly attempt: number
  readonly maxAttempts: number
  readonly isLastAttempt: boolean
  readonly leaseEpoch: number
  readonly workerId: string
  readonly deadlineAt: Date | null
  readonly scheduleId: string | null
  readonly scheduledFor: Date | null
  readonly metadata: Readonly<Record<string, unknown>> | null
  readonly traceId: string | null
  readonly context: unknown
  readonly log: JobLogger
  readonly progress: JobContext['progress']
  readonly enqueue: JobContext['enqueue']
  readonly publish: JobContext['publish']
  readonly parents: JobContext['parents']
  readonly step: JobContext['step']
  readonly transaction: JobContext['transaction']
  readonly sleep: JobContext['sleep']
  readonly waitFor: JobContext['waitFor']
  readonly race: JobContext['race'] = race
  readonly #scope: TaskScope

  constructor(scope: TaskScope, link: MainChannel, setup: ContextSetup) {
    const { message } = setup
    this.#scope = scope
    this.jobId = message[4]
    this.type = message[5]
    this.queue = message[6]
    this.lane = this.queue
    this.attempt = message[7]
    this.maxAttempts = message[8]
    this.isLastAttempt = message[9]
    this.leaseEpoch = message[10]
    this.workerId = message[11]
    this.deadlineAt = message[12] === null ? null : new Date(message[12])
    this.scheduleId = message[18]?.id ?? null
    this.scheduledFor = message[18] === null ? null : new Date(message[18].at)
    this.metadata = message[13]
    this.traceId = message[14]
    this.context = setup.context
    this.log = createLogger(scope, link, message[16])
    let progress: ThreadProgress | null = null
    this.progress = (value) => {
      progress ??= new ThreadProgress(scope, link)
      return progress.report(value)
    }
    this.enqueue = (job, input, options) => {
      const promise = enqueue(scope, link, { job: job as JobContract | string, input, options })
      promise.catch(() => undefined)
      return promise
    }
    this.publish = (...call) => {
      const promise = publish(scope, link, call)
      promise.catch(() => undefined)
      return promise
    }
    this.parents = () => parentsOf(scope, link)
    let steps: ThreadSteps | null = null
    const inSteps = (): ThreadSteps => {
      steps ??= new ThreadSteps(scope, link)
      return steps
    }
    this.step = (...call) => inSteps().step(...call)
    this.transaction = (name, run) => inSteps().transaction(name, run, setup.transaction) as Promise<never>
    this.sleep = (...call) => inSteps().sleep(...call)
    this.waitFor = (...call) => inSteps().waitFor(...call)
  }

  get signal(): AbortSignal {
    return this.#scope.signal
  }
}

export interface ContextSetup {
  readonly message: RunMessage
  /** What the module's `setup()` returned. */
  readonly context: unknown
  readonly transaction: OpenTransaction | null
}

export function createContext(scope: TaskScope, link: MainChannel, setup: ContextSetup): JobContext<unknown> {
  return new ThreadContext(scope, link, setup)
}
