/** `durableApproval`. The SDK shows its `toolApproval` setting to no model and no tool, so it needs its own wrapper. */
import { setImmediate } from 'node:timers/promises'
import { invalidArgument } from '../../core/errors.ts'
import { show } from '../../core/options/config.ts'
import type { JobContext } from '../../definitions/job-context.ts'
import { badStep } from '../../rules/steps/errors.ts'
import { AgentRun } from './agent-run.ts'
import { type ApprovalStatus, NO_APPROVAL, policyKey } from './approval-policy.ts'
import { checkArguments } from './errors.ts'
import type { ExecuteOptions } from './sdk.ts'
import { toolStepName } from './step-names.ts'

const STATUSES = ['not-applicable', 'approved', 'denied', 'user-approval']

interface Call extends ExecuteOptions {
  readonly toolName: string
  readonly input: unknown
  readonly context: unknown
}

/**
 * Wraps the `toolApproval` setting of SDK 7, so that each decision is checkpointed. Outside a chat, `'user-approval'`
 * suspends the job until `answerApproval` is called. The `needsApproval` of a durable tool still applies.
 */
export function durableApproval<const Setting>(ctx: JobContext<unknown>, toolApproval: Setting): Setting {
  return checkArguments(() => {
    const run = AgentRun.of(ctx)
    if (typeof toolApproval === 'function')
      return (event: { readonly toolCall: Call; readonly toolsContext?: Readonly<Record<string, unknown>> }) => {
        const context = event.toolsContext?.[event.toolCall.toolName]
        return resolve(run, { ...event.toolCall, context }, () => toolApproval(event))
      }
    if (Object.prototype.toString.call(toolApproval) !== '[object Object]')
      throw invalidArgument('toolApproval', `expected a function, or an object by tool name; got ${show(toolApproval)}`)
    const wrap = (toolName: string, rule: unknown) => (input: unknown, options: ExecuteOptions) => {
      const call = { toolName, input, toolCallId: options.toolCallId, context: Object(options).toolContext }
      return resolve(run, call, () => (typeof rule === 'function' ? rule(input, options) : rule))
    }
    const rules = Object.entries(toolApproval as object).filter(([, rule]) => rule != null)
    return Object.fromEntries(rules.map(([toolName, rule]) => [toolName, wrap(toolName, rule)]))
  }) as Setting
}

function parseStatus(value: unknown = NO_APPROVAL): ApprovalStatus {
  const { type = value, reason } = Object(value)
  if (STATUSES.includes(type)) return { type, ...(typeof reason === 'string' && { reason }) }
  throw invalidArgument('toolApproval', `expected one of ${STATUSES.join(', ')}; got ${show(value)}`)
}

async function resolve(run: AgentRun, call: Call, evaluate: () => unknown): Promise<ApprovalStatus> {
  const { toolName, toolCallId, input } = call
  const policy = async (): Promise<ApprovalStatus> => {
    const value = await evaluate()
    return checkArguments(() => parseStatus(value))
  }
  // In a stream, the SDK asks before it has called the tool's `onInputAvailable`.
  await setImmediate()
  try {
    const isNested = run.scope.key !== null
    const applyPolicy = isNested ? undefined : run.policyTargets.get(policyKey(toolName, input, call))
    if (applyPolicy !== undefined) return await applyPolicy(policy)
    // The call is not a step, or the SDK checks it again after its approval in a chat.
    run.restoreContext(toolName, call)
    const step = run.scope.names.next(`${toolStepName(toolName, toolCallId)}:policy`)
    const status = await (isNested ? policy() : run.call(step, (ctx) => ctx.step(step, policy)))
    if (status.type !== 'user-approval' || (run.chat !== null && !isNested)) return status
    const problem = `the job cannot wait for an approval of '${toolName}'. Run that tool with durableTools, outside any other tool`
    throw badStep('agent', toolName, problem)
  } catch (error) {
    throw run.fail(error)
  }
}
