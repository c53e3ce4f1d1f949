/**
 * The state that the models and tools of one run of a handler share. The SDK turns a tool's error into a result, and
 * `streamText` ends normally after a model's error. The run therefore records both, and fails the attempt itself.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import { invalidArgument } from '../../core/errors.ts'
import { show } from '../../core/options/config.ts'
import { DISCARD_ANSWER } from '../../core/steps/agent-options.ts'
import { attachMonitor, type FailureMonitor, monitorOf } from '../../core/steps/failure-monitor.ts'
import type { UnlimitedCode } from '../../core/warning-codes.ts'
import type { JobContext } from '../../definitions/job-context.ts'
import { badStep } from '../../rules/steps/errors.ts'
import type { ApprovalStatus, Policy } from './approval-policy.ts'
import type { DecidedCall } from './chat/decided-call.ts'
import { asError, findControlError, findFinalError } from './errors.ts'
import type { FailedCall } from './failed-calls.ts'
import type { CallOptions, ExecuteOptions, Part, Tool } from './sdk.ts'
import { StepNames } from './step-names.ts'
import { findRejectedAnswer, type StructuredAnswer } from './structured-answers.ts'
import { ToolState } from './tool-state.ts'
import { errorChunk } from './ui-chunks.ts'

/** The handler, or the step of one tool call. Steps cannot be nested, so the calls inside a tool are part of its step. */
export class CallScope {
  readonly names = new StepNames()
  readonly failedCalls: FailedCall[] = []
  /** The chunks that the tool has passed to `durableWriter`. */
  written: Part[] = []
  /** The error that has ended the agent, if a call in this scope has met it. */
  fatalError: Error | undefined

  /** `key` is the idempotency key of the tool call, or null for the handler. */
  constructor(
    readonly signal: AbortSignal,
    readonly key: string | null,
  ) {}

  get swallowed(): Error | undefined {
    return this.fatalError ?? this.failedCalls.find(({ swallowed }) => swallowed !== undefined)?.swallowed
  }
}

/** A tool call in the live output whose result the model has not received yet. */
export interface OpenToolCall {
  readonly toolName: string
  /** The JSON text that the model has sent. */
  readonly input: unknown
  /** Aborts the whole call of the SDK. The signal that a tool receives also has the timeout of that tool. */
  readonly agentSignal: AbortSignal | undefined
  readonly providerMetadata?: unknown
  /** True if the request has not offered a tool with this name. */
  readonly isUnknown?: boolean
  /** Set if `agentSignal` has interrupted the tool. */
  interruption?: Error
  /** True in a chat once a step decides about the approval. */
  isDecided?: boolean
  /** `valid` means that the SDK has accepted the input. */
  state: 'announced' | 'valid' | 'started'
}

/** In a chat, the SDK handles approvals: a request ends the job, and its answer starts the next one. */
export interface ChatRun {
  /** The time at which the approval of each tool call times out. */
  readonly deadlines: Map<string, number>
  /** The `approvalTimeout` of each tool whose approver is the server. */
  readonly serverTimeouts: Map<string, number>
  /** The call whose server approval this job delivers. */
  readonly decided?: DecidedCall | undefined
  readonly contexts: {
    restoreWhole(context: object): void
    restrict(request: CallOptions): CallOptions
    restore(toolName: string, options: ExecuteOptions): void
    hasOwnChanges(toolName: string): boolean
  }
  onToolStart(toolName: string, toolCallId: string): Promise<void>
  write?: (chunk: Part) => void
}

const toolScopes = new AsyncLocalStorage<CallScope>()

export class AgentRun implements FailureMonitor {
  readonly tools = new Map<string, Tool>()
  readonly toolCalls = new Map<string, OpenToolCall>()
  /** The calls of models with `emit: false`. */
  readonly hiddenToolCalls = new Map<string, OpenToolCall>()
  /** The digests of the user messages that have an answer in this run. */
  readonly answeredMessages = new Set<string>()
  /** The model calls that have started, and that no checkpoint mentions yet. */
  readonly unrecordedCalls = new Set<string>()
  /** By step, the functions that store an error which the handler may have caught. */
  readonly unstoredFailures = new Map<string, () => Promise<unknown>>()
  /** The errors that came from a checkpoint, with their steps. */
  readonly replayedErrors = new Map<unknown, string>()
  readonly structuredAnswers: StructuredAnswer[] = []
  /** By `policyKey`, the valid calls of durable tools. Each function returns the status for the SDK. */
  readonly policyTargets = new Map<string, (policy: Policy) => Promise<ApprovalStatus>>()
  /** By `policyKey`, the policies that the first step of a call evaluates outside a chat. */
  readonly policies = new Map<string, Policy>()
  /** By tool, the functions that store a request for an approval which no step has decided. */
  readonly requestStores = new Map<string, (toolCallId: string) => Promise<void>>()
  readonly toolState = new ToolState()
  preliminaryBytes = 0
  /** Counts model calls, tools, steps, waits and enqueues. */
  startedCalls = 0
  hasModel = false
  /** The SDK inspects a model as soon as it receives it, and calls it later. */
  modelUse: 'inspected' | 'called' | null = null
  chat: ChatRun | null = null
  readonly #handlerScope: CallScope
  readonly #pendingSteps = new Set<string>()
  #isOwnCall = false
  #failureWrites: Promise<unknown> | null = null

  static of(ctx: JobContext<unknown>): AgentRun {
    if (typeof ctx?.step !== 'function' || typeof ctx.signal?.aborted !== 'boolean')
      throw invalidArgument('ctx', `expected the context of a handler as the first argument; got ${show(ctx)}`)
    return (monitorOf(ctx.signal) as AgentRun | undefined) ?? new AgentRun(ctx)
  }

  private constructor(readonly ctx: JobContext<unknown>) {
    this.#handlerScope = new CallScope(ctx.signal, null)
    attachMonitor(ctx.signal, this)
  }

  get scope(): CallScope {
    const scope = toolScopes.getStore()
    return scope?.signal === this.ctx.signal ? scope : this.#handlerScope
  }

  findToolCall(id: string): OpenToolCall | undefined {
    return this.toolCalls.get(id) ?? this.hiddenToolCalls.get(id)
  }

  /** Repeats the changes that the earlier jobs of a chat's answer have made to a tool's context. */
  restoreContext(toolName: string, options: ExecuteOptions): void {
    try {
      if (this.scope.key === null) this.chat?.contexts.restore(toolName, options)
    } catch (error) {
      throw this.fail(error)
    }
  }

  inScope<T>(scope: CallScope, call: () => T): T {
    return toolScopes.run(scope, call)
  }

  /** Makes a `ctx` call for a model or a tool. It may start while the SDK is waiting to retry another call. */
  async call<T>(step: string, start: (ctx: JobContext<unknown>) => Promise<T>): Promise<T> {
    this.requireNotFailed()
    this.#pendingSteps.add(step)
    try {
      this.#storeFailures()
      if (this.#failureWrites !== null) await this.#failureWrites
      this.requireNotFailed()
      return await this.startOwnCall(start)
    } finally {
      this.#pendingSteps.delete(step)
    }
  }

  /** Lets the handler return while the step of an aborted tool is still running. */
  abandon(step: string): void {
    this.#pendingSteps.delete(step)
  }

  #storeFailures(): void {
    this.startedCalls += 1
    for (const store of this.unstoredFailures.values()) {
      const write = this.startOwnCall(store).catch((error: unknown) => this.fail(error))
      this.#failureWrites = Promise.all([this.#failureWrites, write])
    }
    this.unstoredFailures.clear()
  }

  /** Makes a `ctx` call that a failed model call does not block. */
  startOwnCall<T>(start: (ctx: JobContext<unknown>) => T): T {
    this.#isOwnCall = true
    try {
      return start(this.ctx)
    } finally {
      this.#isOwnCall = false
    }
  }

  /** Ends the agent: no further model call or tool starts, and the attempt fails. */
  fail(error: unknown): Error {
    this.#handlerScope.fatalError ??= asError(error)
    this.scope.fatalError = this.#handlerScope.fatalError
    return this.#handlerScope.fatalError
  }

  requireNotFailed(): void {
    const { fatalError } = this.#handlerScope
    if (fatalError !== undefined) throw this.fail(fatalError)
  }

  get #failure(): Error | undefined {
    return this.#handlerScope.swallowed
  }

  beforeCall(): Error | undefined {
    if (this.#isOwnCall || this.scope.key !== null) return undefined
    if (this.#failure === undefined) this.#storeFailures()
    return this.#failure
  }

  afterReturn(): Error | undefined {
    // This is no error, because the SDK's middleware may have answered from a cache.
    if (this.modelUse === 'inspected')
      this.ctx.log.warn(
        { code: 'MODEL_NOT_CALLED' satisfies UnlimitedCode },
        'the handler returned before the AI SDK had called its model. Await the result, such as result.text, and serve it with chatResponse',
      )
    this.#reportInvalidCalls()
    // The SDK also ends a stream normally when its `abortSignal` fires.
    const { aborted, reason } = this.ctx.signal
    return this.#failure ?? (aborted ? asError(reason) : this.#findUnfinishedWork())
  }

  afterThrow(error: unknown): Error | undefined {
    // A branch that outlives the handler must not make an uncaught error final.
    this.unstoredFailures.clear()
    const rejected = findRejectedAnswer(this.structuredAnswers, error)
    // No call has started since the answer, so no checkpoint depends on it, and the job's retry can ask again.
    if (rejected?.startedCalls === this.startedCalls) {
      this.startOwnCall((ctx) => ctx.step(rejected.step, () => null, DISCARD_ANSWER)).catch(() => undefined)
      return undefined
    }
    const isFromSdk = String(Object(error).name).startsWith('AI_')
    const keptAnswer = isFromSdk && this.#failure === undefined ? rejected?.step : undefined
    const step = this.replayedErrors.get(Object(error).lastError ?? error) ?? keptAnswer
    // No retry can change a stored error, and a stored RateLimited would postpone the job forever.
    if (step !== undefined) {
      const problem = `the handler threw the error of '${step}', which is final because the job has continued after it. To call the model again, replay with fromStep: '${step}'. The error was: ${asError(error).message}`
      return badStep('agent', step, problem)
    }
    // The SDK's own errors, such as "No output generated", hide the reason.
    return isFromSdk ? (this.#failure ?? findControlError(error) ?? findFinalError(error)) : undefined
  }

  /** No prompt reports an invalid call of the last answer. The SDK would reject the page's next question without a result. */
  #reportInvalidCalls(): void {
    if (this.#failure !== undefined || this.ctx.signal.aborted) return
    for (const [id, { toolName, state, isUnknown }] of this.toolCalls) {
      if (state !== 'announced' || !(isUnknown || this.tools.get(toolName)?.execute)) continue
      this.toolCalls.delete(id)
      void this.ctx.emit(errorChunk(id, 'The tool call is invalid.'))
    }
  }

  #findUnfinishedWork(): Error | undefined {
    const [step] = this.#pendingSteps
    if (step !== undefined)
      return badStep(
        'agent',
        step,
        `the handler returned while '${step}' was running. Await the result, such as result.text`,
      )
    const calls = [...this.toolCalls.values(), ...this.hiddenToolCalls.values()]
    const name = calls.find(({ state }) => state === 'valid')?.toolName
    if (name === undefined || this.chat !== null) return undefined
    const problem = `the SDK did not run the tool '${name}'. To suspend the job for an approval, use toolApproval: durableApproval(ctx, setting)`
    return badStep('agent', name, problem)
  }
}
