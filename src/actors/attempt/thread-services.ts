/**
 * Serves the `ctx` calls that arrive from a handler thread or process. It unpacks each call and passes it to the inline
 * transport.
 */

import type {
  EmittedValue,
  MainMessage,
  ThreadEnqueue,
  ThreadPublish,
  ThreadTake,
} from '../../../workers/handler-protocol.ts'
import type { LimitChange } from '../../backends/protocol/index.ts'
import type { InContext } from '../../core/async-context.ts'
import { HoldfastError } from '../../core/errors.ts'
import { LOG_LEVELS } from '../../core/telemetry.ts'
import { fromCloneable, toCloneable } from '../../core/values/structured-clone.ts'
import type { TakeRequest } from '../../definitions/named-limit.ts'
import type { PublishOptions } from '../../definitions/stream.ts'
import type { TraceCarrier } from '../kernel/spans.ts'
import type { ThreadServices } from '../pool/run-services.ts'
import { inJobContext, isWorkflow } from './attempt.ts'
import type { AttemptOwner } from './attempt-owner.ts'
import { type Deferred, type Enqueued, newDeferred } from './attempt-updates.ts'
import { InlineTransport } from './inline-transport.ts'
import { UnrepeatedCalls } from './steps/step-enqueue.ts'
import { restoreEnqueue, ThreadSteps } from './steps/thread-steps.ts'

export class AttemptServices implements ThreadServices {
  readonly #owner: AttemptOwner
  readonly #inline: InlineTransport
  readonly #inHooks: InContext | null
  #steps: ThreadSteps | null = null
  readonly #validations: Deferred[] = []

  /** `inHooks` enters the async context that the middleware has set up. Null if the worker has no `run` hooks. */
  constructor(owner: AttemptOwner, inHooks: InContext | null, inline = new InlineTransport(owner)) {
    this.#inHooks = inHooks
    this.#owner = owner
    this.#inline = inline
    // The inline transport would otherwise create steps of its own, to report its pending calls.
    if (isWorkflow(owner.env, owner.job)) void this.steps
  }

  get steps(): ThreadSteps {
    this.#steps ??= new ThreadSteps(this.#owner, this.#inHooks ?? this.#owner.env.inContext)
    return this.#steps
  }

  /** Returns the context that an inline handler would have, including the spans and baggage of the middleware. */
  traceCarrier(): TraceCarrier | undefined {
    const { on } = this.#owner.env.spans
    return on === null ? undefined : this.#inSpan(() => on.carrier())
  }

  progress(value: unknown): Promise<void> {
    // The inline transport would otherwise create steps of its own, to check whether the code is replayed.
    if (this.#owner.job.resumed === true) void this.steps
    return this.#inline.progress(value)
  }

  async emit(values: readonly EmittedValue[]): Promise<void> {
    const { output } = this.#inline
    this.#owner.activity?.touch()
    let whenRoom: Promise<void> | undefined
    for (const [value, step] of values) whenRoom = output.emit(fromCloneable(value), step && this.steps.emitterOf(step))
    if (whenRoom !== undefined) await this.#inline.waitForStore(whenRoom)
  }

  async rejectEmit(message: string, details: HoldfastError['details']): Promise<void> {
    this.#inline.output.reject(new HoldfastError('BAD_EMIT', message, { details }))
  }

  enqueue(type: string, input: unknown, request: unknown): Promise<Enqueued> {
    const { step, trace } = request as ThreadEnqueue
    const restored = restoreEnqueue(type, input, request as ThreadEnqueue)
    const enqueue = () => this.#inline.enqueueRequest(restored)
    return this.#inCallerSpan(trace, step === undefined ? enqueue : () => this.steps.inCall(step, enqueue))
  }

  validating(isPending: boolean): void {
    if (!isPending) {
      this.#validations.pop()?.resolve()
      return
    }
    const validation = newDeferred()
    this.#validations.push(validation)
    this.#owner.updates.steps?.holdDuring(validation.promise)
  }

  publish({ stream, event, value, options, step, trace }: ThreadPublish): Promise<unknown> {
    const publishOptions = (fromCloneable(options) as PublishOptions | null) ?? undefined
    const publish = () => this.#inline.publish(stream, event, fromCloneable(value), publishOptions)
    return this.#inCallerSpan(trace, step === undefined ? publish : () => this.steps.inCall(step, publish))
  }

  unrepeatedCalls(): UnrepeatedCalls | null {
    return UnrepeatedCalls.of(this.#owner)
  }

  async parents(): Promise<unknown> {
    return toCloneable(await this.#inline.parents())
  }

  take(take: ThreadTake, post: (message: MainMessage) => void): Promise<readonly number[]> {
    const { env, job } = this.#owner
    return env.handlers.get(job)?.batch === undefined ? this.steps.take(take, post) : this.#inline.take(take.requests)
  }

  adjustLimit(request: TakeRequest, change: LimitChange): Promise<void> {
    return this.#inline.adjustLimit(request, change)
  }

  tempDir(): Promise<string> {
    return this.#inline.tempDir()
  }

  log(level: string, fields: object, message: string | undefined): void {
    const validLevel = LOG_LEVELS.find((each) => each === level) ?? 'info'
    const inContext = this.#inHooks ?? this.#owner.env.inContext
    inContext(() => this.#inline.log[validLevel](fields, message))
  }

  #inCallerSpan<T>(trace: TraceCarrier | undefined, call: () => T): T {
    const { on } = this.#owner.env.spans
    return this.#inSpan(on === null || trace === undefined ? call : () => on.continueFrom(trace, call))
  }

  #inSpan<T>(call: () => T): T {
    // The hooks run inside the job's span.
    if (this.#inHooks !== null) return this.#inHooks(call)
    return inJobContext(this.#owner.env, this.#owner.job, call)
  }
}
