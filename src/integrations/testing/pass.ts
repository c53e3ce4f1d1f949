/**
 * One pass of a rehearsal: runs a job from enqueue to finish on its own memory store. Later passes are compared with
 * the first. With the `crash` option, they simulate a crash after each checkpoint.
 */

import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual, types } from 'node:util'
import { isThenable } from '../../actors/attempt/user-values.ts'
import type { Backend } from '../../backends/backend.ts'
import { encodeValue } from '../../backends/codec.ts'
import { MemoryBackend } from '../../backends/memory/backend.ts'
import type { Ack, Request } from '../../backends/protocol/index.ts'
import { connectWith, type Holdfast } from '../../client/client.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import { systemRandom } from '../../core/random.ts'
import { silentLogger } from '../../core/telemetry.ts'
import type { InlineHandler } from '../../definitions/handler.ts'
import type { StepRecord } from '../../definitions/step.ts'
import { importWorkerCode } from '../../load-worker.ts'
import { headOf, isFailedTry, isReceipts, type StepHead } from '../../rules/steps/checkpoint.ts'
import { RECORDS_MAX } from '../../rules/steps/checkpoint-cache.ts'
import { callbackSignal } from '../../rules/steps/markers.ts'
import { WAIT_MS_MAX } from '../../rules/steps/options.ts'
import { withDefaultResources } from './default-resources.ts'
import { DeploymentCheck } from './deployment-check.ts'
import { parseCheckpoints, toCheckpoints } from './given-checkpoints.ts'
import type { Rehearsal, RehearseOptions } from './rehearsal.ts'
import { SkippingTime } from './skipping-time.ts'
import { StubbedSubJobs } from './stubbed-sub-jobs.ts'
import { CALLBACK_BASE_URL, type RunWatcher, WatchedRun } from './watched-run.ts'

/** A dedicated queue, so that jobs that the handler enqueues do not run. */
const QUEUE = 'rehearsal'
const RUNS_MAX = 2 * RECORDS_MAX

export const mismatchError = (problem: string, step?: string): HoldfastError =>
  new HoldfastError('BAD_STEP', `with a crash after each checkpoint, ${problem}`, {
    details: { reason: 'rehearsal', ...(step !== undefined && { step }) },
  })

const isPause = (type: string, request: unknown): boolean =>
  (type === 'queue.policy' || type === 'key.change') &&
  (request as Request<'queue.policy' | 'key.change'>).changes.some(({ paused }) => paused === true)

/** A result, a final failure or a failed try. A checkpoint with `lost` only repeats the head of a failed try. */
const isCrashPoint = (head: StepHead): boolean =>
  head.outcome === 'open' ? isFailedTry(head) && head.lost === undefined : !isReceipts(head)

/** Uses pages instead of `watch()`, whose timers would wait for the rehearsal's clock. */
async function readEmitted(hf: Holdfast, id: JobId): Promise<readonly unknown[]> {
  const values: unknown[] = []
  let after: string | undefined
  for (;;) {
    const { entries, more } = await hf.liveOutput(id, { after })
    for (const { value } of entries) values.push(value)
    if (!more) return values
    after = entries.at(-1)?.cursor
  }
}

export class Pass implements RunWatcher {
  readonly time = new SkippingTime()
  readonly queue: string
  readonly names = new Set<string>()
  readonly signals = new Set<string>()
  /** The step results and sub-job inputs that differ from those of the first pass, keyed by step name. */
  readonly changedResults = new Map<string, unknown>()
  readonly #handler: InlineHandler<unknown>
  readonly #options: RehearseOptions<unknown>
  readonly #baselinePass: Pass | null
  readonly #store: Backend
  readonly #givenSteps: readonly StepRecord[]
  readonly #deployment: DeploymentCheck
  readonly #subJobs: StubbedSubJobs
  readonly #effectCounts = new Map<string, number>()
  readonly #transactions = new Set<string>()
  #records = new Map<string, StepRecord>()
  #enqueued: Request<'job.enqueue'> | null = null
  #run: WatchedRun | null = null
  #runs = 0
  #problem: HoldfastError | null = null

  constructor(handler: InlineHandler<unknown>, options: RehearseOptions<unknown>, baselinePass: Pass | null) {
    const { topic: _topic, key: _key, ...contract } = handler.contract
    this.queue = contract.queue
    this.#options = options
    this.#baselinePass = baselinePass
    this.#givenSteps = parseCheckpoints(options)
    this.#deployment = new DeploymentCheck(baselinePass === null ? this.#givenSteps : [])
    this.#store = new MemoryBackend('', {
      namespace: 'default',
      clock: this.time,
      random: systemRandom,
      warn: () => undefined,
      openDeadlineMs: 0,
    })
    this.#subJobs = new StubbedSubJobs({
      stubs: options.subJobs ?? {},
      baseline: baselinePass === null ? null : baselinePass.#subJobs,
      fail: (problem) => this.#fail(problem),
      holdTime: (work) => this.#run?.holdTime(work) ?? work,
    })
    this.#handler = {
      kind: 'inline',
      contract: { ...contract, queue: QUEUE, keepResultMs: null },
      ...(handler.needs && { needs: handler.needs }),
      run: (input, context) => {
        const run = new WatchedRun(context, this)
        this.#run = run
        this.#runs += 1
        if (this.#runs > RUNS_MAX)
          this.#fail(invalidArgument('handler', `the job did not finish within ${RUNS_MAX} runs`))
        return run.isKilled ? undefined : run.outcomeOf(() => handler.run(input, run.context))
      },
    }
  }

  async play(input: unknown): Promise<Rehearsal> {
    // Virtual time would not wait for an import.
    await importWorkerCode()
    const { time } = this
    const call: Backend['call'] = (type, request) => this.#store.call(type, this.#intercept(type, request) as never)
    const backend: Backend = Object.assign(Object.create(this.#store), { call })
    const hf = connectWith({
      backend,
      clock: time,
      timers: time,
      random: systemRandom,
      options: {
        logger: silentLogger(),
        middleware: this.#options.middleware ?? [],
        callbacks: { baseUrl: CALLBACK_BASE_URL, secret: randomUUID() },
      },
      replaceSubJobs: (subJobs) => this.#subJobs.createService(subJobs),
    })
    try {
      const id = await this.#enqueue(hf, input)
      await this.#runToCompletion(hf, id)
      const steps = (await hf.steps(id)).map(
        (step): StepRecord => (this.#transactions.has(step.name) ? { ...step, kind: 'transaction' } : step),
      )
      this.#records = new Map(steps.map((step) => [step.name, step]))
      const output = await hf.result(id)
      this.#deployment.verify()
      const invocations = [...this.names].flatMap((name) => this.#subJobs.invocations.get(name) ?? [])
      this.#recordChangedInputs()
      return { output, steps, invocations, emitted: await readEmitted(hf, id), runs: this.#runs }
    } finally {
      await hf.close()
    }
  }

  #recordChangedInputs(): void {
    if (this.#baselinePass === null) return
    for (const { step, inputs } of this.#subJobs.invocations.values())
      if (!isDeepStrictEqual(inputs, this.#baselinePass.#subJobs.invocations.get(step)?.inputs))
        this.changedResults.set(step, inputs)
  }

  /** Every pass enqueues the identical job, because its id and step keys may appear in step names and in the output. */
  async #enqueue(hf: Holdfast, input: unknown): Promise<JobId> {
    const { signals = {}, callbacks = {} } = this.#options
    this.#enqueued = this.#baselinePass === null ? null : this.#baselinePass.#enqueued
    if (this.#enqueued !== null) await this.#store.call('job.enqueue', this.#enqueued)
    const { id } =
      this.#enqueued?.jobs[0] ?? (await hf.enqueue(this.#handler.contract, input, { unique: null, debounce: null }))
    for (const [name, value] of Array.isArray(signals) ? signals : Object.entries(signals))
      await hf.signal(id, name, value, { job: this.#handler.contract })
    for (const [event, key, value] of this.#options.events ?? [])
      await hf.sendEvent({ ...event, keepMs: WAIT_MS_MAX }, key, value)
    for (const [name, body] of Object.entries(callbacks)) {
      // `hf.signal` refuses the names of callbacks.
      const signal = { id, name: callbackSignal({ jobId: id, name }), key: `=${name}` }
      await this.#store.call('job.signal', { signals: [{ ...signal, value: encodeValue(body ?? null, 'callbacks') }] })
    }
    return id
  }

  async #runToCompletion(hf: Holdfast, id: JobId): Promise<void> {
    const handlers = [this.#handler]
    const resources = withDefaultResources(handlers, this.#options.resources)
    for (;;) {
      await hf.runUntilEmpty<unknown>({ handlers, resources, context: this.#options.context, concurrency: 1 })
      if (this.#problem !== null) throw this.#problem
      const job = await hf.get(id)
      if (job === null || isTerminal(job.state)) return
      this.time.skip(job.runAt - this.time.now())
    }
  }

  /** Intercepts store requests. The ack of a killed run is replaced by a release, which does not use an attempt. */
  #intercept(type: string, request: unknown): unknown {
    // A rehearsal skips ahead to the job's run time, which a pause does not change. Without the pause, a rate-limited
    // job is snoozed instead.
    if (isPause(type, request)) throw new HoldfastError('UNSUPPORTED', 'a rehearsal does not pause its queue')
    if (type === 'job.enqueue' && this.#enqueued === null) {
      this.#enqueued = this.#withCheckpoints(request as Request<'job.enqueue'>)
      return this.#enqueued
    }
    if (type === 'job.update' && this.#baselinePass !== null && this.#options.crash !== undefined) {
      const steps = (request as Request<'job.update'>).updates.flatMap((update) => update.steps ?? [])
      if (steps.map(headOf).some(isCrashPoint)) this.#run?.kill()
    }
    if (type === 'job.ackAndClaim' && (request as Request<'job.ackAndClaim'>).acks.length > 0) this.#run?.end()
    if (type !== 'job.ackAndClaim' || this.#run?.isKilled !== true || this.#problem !== null) return request
    const ackAndClaim = request as Request<'job.ackAndClaim'>
    const released = ({ id, token, durationMs }: Ack): Ack => ({
      kind: 'release',
      id,
      token,
      durationMs,
      retentionMs: null,
      started: true,
    })
    return { ...ackAndClaim, acks: ackAndClaim.acks.map(released) }
  }

  #withCheckpoints(request: Request<'job.enqueue'>): Request<'job.enqueue'> {
    if (this.#givenSteps.length === 0) return request
    const now = this.time.now()
    return {
      ...request,
      jobs: request.jobs.map((job) => ({ ...job, steps: toCheckpoints(this.#givenSteps, job.id, now) })),
    }
  }

  #fail(problem: HoldfastError): void {
    this.#problem ??= problem
    this.#run?.kill()
  }

  recordReturn(name: string): void {
    this.#deployment.onReturned(name)
  }

  recordName(name: string, isTransaction: boolean): void {
    this.names.add(name)
    this.#deployment.onCalled(name, isTransaction)
    if (isTransaction) this.#transactions.add(name)
    if (this.#baselinePass?.names.has(name) === false)
      this.#fail(
        mismatchError(
          `the handler calls '${name}', which it did not call without crashes: step names and branches must depend only on the input and on step results`,
          name,
        ),
      )
  }

  async call(name: string, run: () => unknown): Promise<unknown> {
    const { results = {} } = this.#options
    const baselineRecord = this.#baselinePass === null ? null : this.#baselinePass.#records.get(name)
    const isStubbed = Object.hasOwn(results, name)
    if (isStubbed && types.isNativeError(results[name])) throw results[name]
    const value = isStubbed ? results[name] : await run()
    if (baselineRecord?.outcome !== 'done') return value
    if (!isDeepStrictEqual(value, baselineRecord.value)) this.changedResults.set(name, value)
    // Return the first pass's result. The difference may be random, and it must not send this pass down another branch.
    return baselineRecord.value
  }

  async transact(name: string, run: (transaction: never) => unknown): Promise<unknown> {
    const { transaction } = this.#options
    if (transaction === undefined)
      this.#fail(invalidArgument('transaction', `'${name}' needs this option, or an entry in \`results\``))
    let result: unknown
    await transaction?.((tx) => {
      result = run(tx as never)
      // A query builder runs its query each time it is awaited, so convert it to a promise once.
      if (isThenable(result)) result = Promise.resolve(result)
      return result as never
    })
    return result
  }

  recordEffect(description: string): void {
    const count = (this.#effectCounts.get(description) ?? 0) + 1
    this.#effectCounts.set(description, count)
    if (this.#baselinePass !== null && count > (this.#baselinePass.#effectCounts.get(description) ?? 0))
      this.#fail(mismatchError(`${description} more often than without crashes: move that call into a step`))
  }
}
