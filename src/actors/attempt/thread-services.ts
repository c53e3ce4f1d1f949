/** What a handler's `ctx` asks for from inside a thread, answered by the same context that an inline handler gets. */
import type { ThreadEnqueue } from '../../../workers/handler-protocol.ts'
import { LOG_LEVELS } from '../../core/telemetry.ts'
import { fromCloneable, toCloneable } from '../../core/values/structured-clone.ts'
import type { EnqueueOptions, JobContract } from '../../definitions/job-definition.ts'
import type { PublishOptions } from '../../definitions/stream.ts'
import type { ThreadServices } from '../pool/thread-run.ts'
import { ThreadSteps } from '../steps/thread-steps.ts'
import type { AttemptOwner } from './attempt-owner.ts'
import { HandlerContext } from './handler-context.ts'

/** Its context is made at the first use: most attempts use none of it. */
export class AttemptServices implements ThreadServices {
  readonly #owner: AttemptOwner
  #context: HandlerContext | null = null
  #steps: ThreadSteps | null = null

  constructor(owner: AttemptOwner) {
    this.#owner = owner
  }

  get #ctx(): HandlerContext {
    this.#context ??= new HandlerContext(this.#owner)
    return this.#context
  }

  get steps(): ThreadSteps {
    this.#steps ??= new ThreadSteps(this.#owner)
    return this.#steps
  }

  progress(value: unknown): Promise<void> {
    return this.#ctx.progress(value)
  }

  enqueue(type: string, input: unknown, request: unknown): Promise<{ id: string; deduplicated: boolean }> {
    const { contract, options: sent, step } = request as ThreadEnqueue
    const options = fromCloneable(sent) as EnqueueOptions | null
    // The input has passed the contract's schema in the thread; schemas themselves do not cross, and the lease is the matter of a worker.
    const bare = { type, input: null, output: null, leaseMs: null }
    const target: JobContract | string = contract === null ? type : { ...bare, ...contract }
    const enqueue = () => this.#ctx.enqueue(target as JobContract, input, options ?? {})
    return this.#inSpan(step === undefined ? enqueue : () => this.steps.inCall(step, enqueue))
  }

  #inSpan<T>(call: () => T): T {
    const { env, job } = this.#owner
    return env.spans.on === null ? call() : env.spans.on.within(job, call)
  }

  publish(stream: string, type: string, value: unknown, options: unknown): Promise<unknown> {
    return this.#inSpan(() =>
      this.#ctx.publish(stream, type, value, (fromCloneable(options) as PublishOptions | null) ?? undefined),
    )
  }

  async parents(): Promise<unknown> {
    return toCloneable(await this.#ctx.parents())
  }

  log(level: string, fields: object, message: string | undefined): void {
    const known = LOG_LEVELS.find((each) => each === level) ?? 'info'
    this.#owner.env.inContext(() => this.#ctx.log[known](fields, message))
  }
}
