/**
 * Lets the SDK ask for the approval of a durable tool in a chat. Each call stores its decision. After a deployment, a
 * finished call could otherwise be approved and run again.
 */
import { badStep } from '../../../rules/steps/errors.ts'
import type { AgentRun } from '../agent-run.ts'
import { type ApprovalStatus, decideApproval, type Policy, USER_APPROVAL } from '../approval-policy.ts'
import type { ExecuteOptions, Tool } from '../sdk.ts'
import { toolStepName } from '../step-names.ts'

export interface ApprovalSettings {
  readonly run: AgentRun
  readonly name: string
  readonly tool: Tool
  readonly needsApproval: unknown
  readonly approvalTimeoutMs: number
}

export async function storeDecision(
  { run, name, approvalTimeoutMs }: ApprovalSettings,
  toolCallId: string,
  policy: Policy,
): Promise<ApprovalStatus> {
  const call = run.findToolCall(toolCallId)
  if (call !== undefined) call.isDecided = true
  const step = run.scope.names.next(`${toolStepName(name, toolCallId)}:request`)
  const decide = async () => ({ ...(await policy()), deadline: Date.now() + approvalTimeoutMs })
  const { deadline, ...status } = await run
    .call(step, (ctx) => ctx.step(step, decide))
    .catch((error: unknown) => Promise.reject(run.fail(error)))
  if (status.type === 'user-approval') run.chat?.deadlines.set(toolCallId, deadline)
  return status
}

export function needsChatApproval(
  settings: ApprovalSettings,
): (input: unknown, options: ExecuteOptions) => Promise<boolean> {
  const { run, name } = settings
  return async (input, options) => {
    const { toolCallId } = options
    // `ToolCall` rejects an approval inside another tool.
    if (run.scope.key !== null) return false
    run.restoreContext(name, options)
    // The SDK asks again before it runs an approved call.
    if (run.chat?.deadlines.has(toolCallId) && run.toolCalls.get(toolCallId)?.state === 'started') return true
    const { type } = await storeDecision(settings, toolCallId, () =>
      decideApproval(settings, input, options, undefined),
    )
    return type === 'user-approval' || type === 'denied'
  }
}

/** Stores a request that an unwrapped `toolApproval` has made. Such a request cannot be withdrawn. */
export async function storeSdkRequest(settings: ApprovalSettings, toolCallId: string): Promise<void> {
  const { run, name } = settings
  const { type } = await storeDecision(settings, toolCallId, async () => USER_APPROVAL)
  if (type === 'user-approval' || type === 'denied') return
  const problem = `toolApproval asks about a call of '${name}' that an earlier run has allowed, so the tool could run twice. Use toolApproval: durableApproval(ctx, setting)`
  throw run.fail(badStep('agent', name, problem))
}
