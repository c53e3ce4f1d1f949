/** `durableTools`, which wraps the tools of an agent. */
import { invalidArgument } from '../../core/errors.ts'
import { parseFlag, refuseUnknown, show } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { type Duration, parseDuration } from '../../core/time/duration.ts'
import type { JobContext } from '../../definitions/job-context.ts'
import { badStep } from '../../rules/steps/errors.ts'
import { AgentRun, type OpenToolCall } from './agent-run.ts'
import { decideApproval, NO_APPROVAL, policyKey } from './approval-policy.ts'
import { needsChatApproval, storeDecision, storeSdkRequest } from './chat/approval.ts'
import { checkArguments } from './errors.ts'
import type { ExecuteOptions, Tool } from './sdk.ts'
import { ToolCall, type ToolSettings } from './tool-call.ts'
import { restoreToolError, type ToolOutcome } from './tool-errors.ts'

const OPTIONS = new Set(['job', 'needsApproval', 'approver', 'approvalTimeout'])

/** The options of one tool in `durableTools()`. */
export interface DurableToolOptions<Input = unknown> {
  /** A job definition or job type. Each call runs as a sub-job with the tool's input, instead of calling `execute`. */
  readonly job?: string | { readonly type: string; readonly queue: string } | Unset
  /** The call waits until it is approved or denied. Default: the tool's own `needsApproval`. */
  readonly needsApproval?: boolean | ((input: Input) => boolean | PromiseLike<boolean>) | Unset
  /**
   * Who answers an approval. With `'server'`, only `answerApproval` and the dashboard can, and a tool without
   * `needsApproval` needs one for every call. Default `'user'`, the chat's page.
   */
  readonly approver?: 'user' | 'server' | Unset
  /** A call that has no answer after this time is denied. Default 1 day. */
  readonly approvalTimeout?: Duration | Unset
}

/** The input type of a tool. */
export type ToolInput<Definition> = Definition extends { onInputAvailable?: (options: infer Options) => unknown }
  ? Options[keyof Options & 'input']
  : unknown

/**
 * Wraps tools so that each call is a step. A finished call is not repeated, even if it threw. `options` has an entry
 * for each tool that needs an approval or runs as a sub-job. Use the tools with a model from `durableModel`.
 */
export function durableTools<Tools extends Readonly<Record<string, object>>>(
  ctx: JobContext<unknown>,
  tools: Tools,
  options: { readonly [Name in keyof NoInfer<Tools>]?: DurableToolOptions<ToolInput<Tools[Name]>> | Unset } = {},
): Tools {
  return checkArguments(() => {
    const run = AgentRun.of(ctx)
    if (typeof tools !== 'object' || tools === null || Array.isArray(tools) || tools instanceof Promise)
      throw invalidArgument('tools', `expected an object with a tool for each name; got ${show(tools)}`)
    refuseUnknown(options, new Set(Object.keys(tools)), 'options')
    const optionsByName = new Map(Object.entries(options as Readonly<Record<string, DurableToolOptions>>))
    const wrapped = Object.entries(tools).map(
      ([name, tool]) => [name, wrapTool(parseSettings(run, name, tool, optionsByName.get(name)))] as const,
    )
    for (const [name, tool] of wrapped) run.tools.set(name, tool)
    return Object.fromEntries(wrapped) as Tools
  })
}

/** Returns the idempotency key of a durable tool call, which is the same in every attempt. Pass the second argument of `execute`. */
export function toolCallKey(options: { readonly toolCallId: string }): string {
  const { idempotencyKey } = Object(options)
  if (typeof idempotencyKey === 'string') return idempotencyKey
  throw invalidArgument('options', 'expected the second argument of execute, in a tool that durableTools has wrapped')
}

function parseSettings(run: AgentRun, name: string, tool: Tool, options: DurableToolOptions = {}): ToolSettings {
  if (typeof tool !== 'object' || tool === null)
    throw invalidArgument(`tools.${name}`, `expected a tool; got ${show(tool)}`)
  const field = `options.${name}`
  refuseUnknown(options, OPTIONS, field)
  const { job, approver = 'user', approvalTimeout = '1d' } = options
  if (approver !== 'user' && approver !== 'server')
    throw invalidArgument(`${field}.approver`, `expected 'user' or 'server'; got ${show(approver)}`)
  const needsApproval = options.needsApproval ?? tool.needsApproval ?? approver === 'server'
  if (typeof needsApproval !== 'function') parseFlag(needsApproval, `${field}.needsApproval`)
  if (needsApproval && (run.chat === null || approver === 'server') && job === undefined && tool.execute === undefined)
    throw invalidArgument(
      `${field}.needsApproval`,
      'the job does not run this tool. Give it an execute function or a job',
    )
  return {
    run,
    name,
    tool,
    job,
    needsApproval,
    approver,
    approvalTimeoutMs: parseDuration(approvalTimeout, `${field}.approvalTimeout`),
  }
}

/**
 * In version 7, a tool that the answer has not used yet may share objects with the context of this one. The SDK passes
 * a context to a description before each model call, so those objects are restored in time.
 */
function restoringDescription({ run, name, tool }: ToolSettings): (options: ExecuteOptions) => unknown {
  return (options) => {
    run.restoreContext(name, options)
    return typeof tool.description === 'function' ? tool.description(options) : tool.description
  }
}

/** Lets `durableApproval` find the call. */
function acceptPolicy(settings: ToolSettings, options: ExecuteOptions): void {
  const { run, name } = settings
  const { input } = Object(options)
  const key = policyKey(name, input, options)
  run.policyTargets.set(key, async (policy) => {
    if (run.chat !== null)
      return await storeDecision(settings, options.toolCallId, () => decideApproval(settings, input, options, policy))
    run.policies.set(key, policy)
    return NO_APPROVAL
  })
}

function wrapTool(settings: ToolSettings): Tool {
  const { run, name, tool, job } = settings
  // The page or the provider runs such a tool.
  if (tool.execute === undefined && job === undefined)
    return settings.needsApproval ? { ...tool, needsApproval: needsChatApproval(settings) } : tool
  const setState = ({ toolCallId }: ExecuteOptions, state: OpenToolCall['state']): void => {
    const call = run.findToolCall(toolCallId)
    if (call !== undefined && call.state !== 'started') call.state = state
  }
  if (settings.approver === 'server') run.chat?.serverTimeouts.set(name, settings.approvalTimeoutMs)
  run.requestStores.set(name, (toolCallId) => storeSdkRequest(settings, toolCallId))
  return {
    ...tool,
    ...(run.chat?.contexts.hasOwnChanges(name) && { description: restoringDescription(settings) }),
    // Outside a chat, nothing would continue the agent after the SDK's own approval.
    needsApproval: run.chat !== null && needsChatApproval(settings),
    onInputAvailable(options) {
      setState(options, 'valid')
      run.restoreContext(name, options)
      if (run.scope.key === null) acceptPolicy(settings, options)
      return tool.onInputAvailable?.(options)
    },
    execute(input, options) {
      setState(options, 'started')
      return execute(settings, input, options)
    },
  }
}

async function outcomeOf(settings: ToolSettings, input: unknown, options: ExecuteOptions): Promise<ToolOutcome> {
  const { chat, scope } = settings.run
  const decided = scope.key === null && chat?.decided?.id === options.toolCallId ? chat.decided : undefined
  if (decided) decided.hasStarted = true
  const outcome = await new ToolCall(settings, input, options).run()
  // A provider can reuse the id for a later call.
  if (decided) decided.outcome ??= outcome
  return outcome
}

/** The SDK turns any error into a tool result. After `run.fail`, the model refuses the call that would deliver it. */
async function execute(settings: ToolSettings, input: unknown, options: ExecuteOptions): Promise<unknown> {
  const { run, name } = settings
  if (!run.hasModel) {
    const problem = `the tool '${name}' was called by a model that is not durable, so a retry would run it again. Use durableModel(ctx, model)`
    throw run.fail(badStep('agent', name, problem))
  }
  const { output, error } = await outcomeOf(settings, input, options).catch((thrown: unknown) => {
    throw run.fail(thrown)
  })
  if (error === undefined) return output
  throw restoreToolError(error)
}
