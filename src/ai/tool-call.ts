/** Runs one call of a tool as a step or a sub-job. The tool's own error is a result, because the model has seen it. */
import { stepKey } from '../steps/key.ts'
import { type AgentRun, CallScope } from './agent-run.ts'
import { awaitApproval } from './approval.ts'
import { asError, findControlError } from './errors.ts'
import { type ExecuteOptions, eitherSignal, type Tool } from './sdk.ts'
import { digestOf, toolStepName } from './step-names.ts'
import { errorChunk, outputChunk } from './ui-chunks.ts'

export interface ToolSettings {
  readonly run: AgentRun
  readonly name: string
  readonly tool: Tool
  readonly job: unknown
  readonly needsApproval: unknown
  readonly approvalTimeoutMs: number
}

export interface ToolOutcome {
  readonly output?: unknown
  readonly error?: { readonly name: string; readonly message: string }
}

export class ToolCall {
  readonly #scope: CallScope
  readonly #baseName: string
  readonly #step: string
  #hasApproval = false

  constructor(
    private readonly settings: ToolSettings,
    private readonly input: unknown,
    private readonly options: ExecuteOptions,
  ) {
    this.#scope = settings.run.scope
    this.#baseName = toolStepName(settings.name, options.toolCallId)
    this.#step = this.#scope.names.next(this.#baseName)
  }

  /** Rejects only with an error that must fail the attempt. */
  async run(): Promise<ToolOutcome> {
    const { run, job } = this.settings
    const step = this.#step
    const denial = await this.#awaitApproval()
    if (denial !== null) return { error: { name: 'ToolDenied', message: denial } }
    if (job !== undefined) return this.#invoke()
    if (this.#scope.key !== null) return this.#execute(stepKey(this.#scope.key, step), run.ctx.signal)
    const digest = digestOf(this.#baseName, this.input)
    const stored = await run.call(step, (ctx) =>
      ctx.step(step, async ({ key, signal }) => {
        const outcome = await this.#execute(key, signal)
        await this.#emit(outcome)
        return { digest, ...outcome }
      }),
    )
    this.#scope.names.verify(step, digest, stored.digest)
    return stored
  }

  /** Returns the text of a denial. Every call stores whether it needs an approval, because the setting can change. */
  async #awaitApproval(): Promise<string | null> {
    const { run, name, tool, needsApproval, approvalTimeoutMs: timeoutMs } = this.settings
    const { input, options } = this
    if (this.#scope.key !== null && !needsApproval) return null
    const isNeeded = (): unknown =>
      typeof needsApproval === 'function' ? needsApproval.call(tool, input, options) : needsApproval
    const hiddenCall = this.#isVisible ? undefined : { toolName: name, input, dynamic: tool.type === 'dynamic' }
    const approval = await awaitApproval(run, { step: this.#step, options, timeoutMs, isNeeded, hiddenCall })
    this.#hasApproval = approval !== null
    return approval?.denial ?? null
  }

  async #invoke(): Promise<ToolOutcome> {
    const { run, job } = this.settings
    const step = this.#step
    const result = await run.call(step, (ctx) => ctx.invoke(step, job as string, this.input, { settle: true }))
    const outcome: ToolOutcome =
      result.status === 'fulfilled'
        ? { output: result.value }
        : { error: { name: result.reason.name ?? 'Error', message: result.reason.message } }
    await run.call(step, (ctx) => ctx.step(`${step}:result`, () => this.#emit(outcome)))
    return outcome
  }

  async #execute(idempotencyKey: string, signal: AbortSignal): Promise<ToolOutcome> {
    const { run } = this.settings
    const scope = new CallScope(run.ctx.signal, idempotencyKey)
    const options = { ...this.options, idempotencyKey, abortSignal: eitherSignal(signal, this.options.abortSignal) }
    let outcome: ToolOutcome
    try {
      outcome = { output: await run.inScope(scope, () => this.#finalOutput(options)) }
    } catch (thrown) {
      signal.throwIfAborted()
      const controlError = findControlError(thrown)
      if (controlError !== undefined) throw controlError
      const { name, message } = asError(thrown)
      outcome = { error: { name, message } }
    }
    if (scope.swallowed !== undefined) throw scope.swallowed
    return outcome
  }

  /** A tool that is a generator yields preliminary outputs, and the last one is its result. */
  async #finalOutput(options: ExecuteOptions): Promise<unknown> {
    const { tool, run } = this.settings
    const result = tool.execute?.(this.input, options)
    if (!(Symbol.asyncIterator in Object(result))) return result
    let output: unknown
    for await (output of result as AsyncIterable<unknown>)
      if (this.#isVisible) await run.ctx.emit({ ...outputChunk(options.toolCallId, output), preliminary: true })
    return output
  }

  get #isVisible(): boolean {
    return this.#scope.key === null && this.settings.run.toolCalls.has(this.options.toolCallId)
  }

  async #emit({ output, error }: ToolOutcome): Promise<void> {
    const { toolCallId } = this.options
    const { ctx } = this.settings.run
    if (this.#isVisible) await ctx.emit(error ? errorChunk(toolCallId, error.message) : outputChunk(toolCallId, output))
    // The page resends an approval until its call has a result. The real result stays hidden.
    else if (this.#hasApproval)
      await ctx.emit(error ? errorChunk(toolCallId, 'The tool failed.') : outputChunk(toolCallId, null))
  }
}
