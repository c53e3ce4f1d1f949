/** Lets the SDK ask for the approval of a durable tool in a chat. */
import type { ExecuteOptions } from '../sdk.ts'
import { toolStepName } from '../step-names.ts'
import type { ToolSettings } from '../tool-call.ts'

/** Each call stores its decision. After a deployment, a finished call could otherwise be approved and run again. */
export function needsChatApproval(
  settings: ToolSettings,
): (input: unknown, options: ExecuteOptions) => Promise<boolean> {
  const { run, name, tool, needsApproval, approvalTimeoutMs } = settings
  return async (input, options) => {
    const { toolCallId } = options
    // `ToolCall` rejects an approval inside another tool.
    if (run.scope.key !== null) return false
    try {
      run.chat?.contexts.restore(name, options)
    } catch (error) {
      throw run.fail(error)
    }
    // The SDK asks again before it runs an approved call.
    if (run.chat?.deadlines.has(toolCallId) && run.toolCalls.get(toolCallId)?.state === 'started') return true
    const decide = async (): Promise<number | null> => {
      const isNeeded = typeof needsApproval === 'function' ? needsApproval.call(tool, input, options) : needsApproval
      return (await isNeeded) ? Date.now() + approvalTimeoutMs : null
    }
    const step = run.scope.names.next(`${toolStepName(name, toolCallId)}:request`)
    const deadline = await run
      .call(step, (ctx) => ctx.step(step, decide))
      .catch((error: unknown) => Promise.reject(run.fail(error)))
    if (deadline !== null) run.chat?.deadlines.set(toolCallId, deadline)
    return deadline !== null
  }
}
