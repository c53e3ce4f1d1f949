/** Decides whether a tool call may run, from the SDK's `toolApproval` setting and the tool's `needsApproval`. */
import type { ExecuteOptions, Tool } from './sdk.ts'
import { digestOf } from './step-names.ts'

export interface ApprovalStatus {
  readonly type: 'not-applicable' | 'approved' | 'denied' | 'user-approval'
  readonly reason?: string
}

/** Evaluates `toolApproval` for one call. */
export type Policy = () => Promise<ApprovalStatus>

export const NO_APPROVAL: ApprovalStatus = { type: 'not-applicable' }
export const USER_APPROVAL: ApprovalStatus = { type: 'user-approval' }

/** Some providers reuse the ids of tool calls. */
export const policyKey = (name: string, input: unknown, { toolCallId }: ExecuteOptions): string =>
  digestOf(name, toolCallId, input)

/** The stricter of the two settings applies. */
export async function decideApproval(
  { tool, needsApproval }: { readonly tool: Tool; readonly needsApproval: unknown },
  input: unknown,
  options: ExecuteOptions,
  policy: Policy | undefined,
): Promise<ApprovalStatus> {
  const status = policy === undefined ? NO_APPROVAL : await policy()
  if (status.type === 'denied' || status.type === 'user-approval') return status
  const isNeeded = typeof needsApproval === 'function' ? needsApproval.call(tool, input, options) : needsApproval
  return (await isNeeded) ? USER_APPROVAL : status
}
